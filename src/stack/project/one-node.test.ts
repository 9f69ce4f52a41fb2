import { expect, it } from 'vitest';
import { readCluster } from '../checks';
import { loadStack } from '../compose/load';
import { hasOneNode } from './one-node';

function load(service: string, volume = '') {
  const text = `services: {db: {image: x, ${service}}}\nvolumes: {rows: {${volume}}}`;
  return loadStack({ files: [{ name: 's.yml', text }], folder: '/', env: {} }).config;
}

function judge(service: string, volume = '', nodes?: string) {
  return hasOneNode([load(service, volume)], nodes ? readCluster(`nodes: [${nodes}]`) : undefined);
}

const placed = (text: string) => `deploy: {placement: {${text}}}`;

it('takes a project for one node unless its placement or storage suggests more', () => {
  expect([
    judge(''),
    judge(placed('constraints: [node.role == manager]')),
    judge('', 'driver_opts: {type: none}'),
  ]).not.toContain(false);
  expect([
    judge(placed('constraints: [node.labels.db == true]')),
    judge(placed('max_replicas_per_node: 1')),
    judge('', 'driver_opts: {type: nfs4}'),
    judge('', 'driver: rexray'),
  ]).not.toContain(true);
});

it('believes a known swarm more than the files', () => {
  expect(judge(placed('max_replicas_per_node: 1'), '', '{name: a, role: manager}')).toBe(true);
  expect(judge('', '', '{name: a, role: manager}, {name: b}')).toBe(false);
});

it('believes the project more than the files, and a known swarm more than the project', () => {
  const spread = load(placed('max_replicas_per_node: 1'));

  expect(hasOneNode([spread], undefined, true)).toBe(true);
  expect(hasOneNode([load('')], undefined, false)).toBe(false);
  expect(hasOneNode([spread], readCluster('nodes: [{name: a, role: manager}]'), false)).toBe(true);
});
