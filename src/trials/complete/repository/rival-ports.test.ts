import { expect, it } from 'vitest';
import { english } from '../../../formats/message';
import { loadStack } from '../../../stack/compose/load';
import { rivalProblem, separateRivals } from './rival-stacks';

function stackWith(stack: string, ports: readonly unknown[], edge: object = { external: true }, deploy = {}) {
  const text = JSON.stringify({
    services: { web: { image: 'nginx', ports, deploy, networks: ['edge'] } },
    networks: { edge },
  });
  return { stack, loaded: loadStack({ files: [{ name: 's.yml', text }], folder: '/', env: {} }) };
}

const usual = ['80:80'];
const long = [{ published: 80, target: 80 }];
const onHost = [{ published: 80, target: 80, mode: 'host' }];

it.each([
  ['TCP by default', usual, long],
  ['TCP by default, the other way round', long, usual],
  ['host mode beside the mesh', usual, onHost],
])('two stacks are rivals for a port with %s', (_, first, second) => {
  expect(separateRivals([stackWith('a', first), stackWith('b', second)], ['b']).rivalries).toHaveLength(1);
});

it.each([
  [{}, 0],
  [{ mode: 'global' }, 1],
  [{ placement: { constraints: ['node.role==manager'] } }, 1],
])('two stacks with one port in host mode and %j have %i rivalries', (deploy, count) => {
  const stacks = ['a', 'b'].map((stack) => stackWith(stack, onHost, undefined, deploy));
  expect(separateRivals(stacks, ['b']).rivalries).toHaveLength(count);
});

it('a deployed neighbour is the rival of a stack that no command deploys', () => {
  const neighbour = { ...stackWith('b', usual), isNeighbour: true };
  expect(separateRivals([stackWith('a', usual), neighbour], ['a']).rivalries).toMatchObject([{ stack: 'b' }]);
});

it('a stack is no rival of an earlier one that needs its network', () => {
  const stacks = [stackWith('a', usual), stackWith('b', usual, { name: 'edge' })];
  expect(separateRivals(stacks, ['a', 'b']).rivalries).toEqual([]);
});

it('the warning names at most three ports', () => {
  const ports = ['80-83:80-83'];
  const { rivalries } = separateRivals([stackWith('a', ports), stackWith('b', ports)], ['b']);
  expect(english(rivalProblem(rivalries[0]!).message)).toContain('publishes ports 80, 81, 82 and more.');
});
