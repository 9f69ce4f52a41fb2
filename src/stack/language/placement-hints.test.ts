import { expect, it } from 'vitest';
import type { Service, Task } from '../../api';
import { readCluster } from '../checks';
import { english } from '../checks/file-problem';
import { StackView } from '../checks/stack-view';
import { loadStack } from '../compose/load';
import type { LiveCluster } from './facts';
import { complete, hints, hover, StackSymbols } from './index';

const symbolsOf = (text: string) =>
  new StackSymbols(new StackView(loadStack({ files: [{ name: 's.yml', text }], folder: '/', env: {} }), 'shop'));
const stackWith = (deploy: string) => `services:\n  web:\n    image: nginx\n    deploy: {${deploy}}\n`;

/** A swarm with the nodes `n1`, `n2` and so on. `places` has the index of the node of each task of `shop_web`. */
function swarmOf(count: number, places?: readonly number[]): LiveCluster {
  const names = Array.from({ length: count }, (_, index) => `n${index + 1}`);
  const { nodes = [] } = readCluster(`nodes: [${names}]`);
  const Spec = { Name: 'shop_web', Labels: { 'com.docker.stack.namespace': 'shop' }, TaskTemplate: {} };
  const running = { DesiredState: 'running', Status: { State: 'running' } };
  const tasks = (places ?? []).map((index) => ({ NodeID: nodes[index]?.ID, ...running }) as Task);

  const services = places ? [{ ID: 'web', Spec } as unknown as Service] : [];
  return { nodes, services, networks: [], tasksOf: () => tasks } as unknown as LiveCluster;
}

it.each<[string, LiveCluster | undefined, string[]]>([
  ['', undefined, []],
  ['', swarmOf(1), ['# fits on the only node']],
  ['placement: {constraints: [node.hostname == n1]}', swarmOf(2), ['# fits on 1 of 2 nodes']],
  ['placement: {constraints: [node.hostname != n9]}', swarmOf(2), ['# fits on every node']],
  ['placement: {constraints: [node.hostname == gone]}', swarmOf(2), ['# fits on no node']],
  ['', swarmOf(2, [0, 0, 1]), ['# runs on n1 (2), n2']],
  ['', swarmOf(5, [0, 1, 2, 3, 4]), ['# runs on 5 nodes']],
])('the hint after "replicas" says where the tasks run or fit (%#)', (placement, swarm, expected) => {
  const found = hints(symbolsOf(stackWith(`replicas: 3, ${placement}`)), swarm);
  expect(found.map(({ text }) => english(text))).toEqual(expected);
});

it('a network that no service joins gets no hint', () => {
  expect(hints(symbolsOf(`${stackWith('')}networks: {spare: {}}`))).toEqual([]);
});

it.each([
  ['replicas: 1', 'The task fits on n1'],
  ['replicas: 2', 'Tasks would run on n1'],
  ['replicas: 1', 'No other service of this stack is there'],
  ['replicas: 1, endpoint_mode: dnsrr', 'resolves to the address of the task'],
  ['replicas: 2, endpoint_mode: dnsrr', 'resolves to the addresses of all tasks'],
])('the hover of a service with %s says %j', (deploy, words) => {
  const text = stackWith(deploy);
  const lines = hover(symbolsOf(text), text.indexOf('web') + 1, swarmOf(1))?.lines ?? [];
  expect(lines.map(english).join('\n')).toContain(words);
});

it.each([
  ['command: serve --db-host ', ['db: on the network default']],
  ['command: serve --name ', []],
  ['user: http://', []],
])('completion after %j offers the hosts %j', (line, expected) => {
  const start = 'services:\n  db: {image: redis}\n  web:\n    image: nginx\n';
  const text = `${start}    ${line}`;
  const found = complete(text, text.length, symbolsOf(start));
  expect(found.map(({ label, detail }) => `${label}: ${english(detail)}`)).toEqual(expected);
});
