import { expect, it } from 'vitest';
import { loadStack } from '../../../stack/compose/load';
import { rivalAssumption, separateRivals } from './rival-stacks';

function stackWith(stack: string, ports: readonly unknown[], edge: object = { external: true }) {
  const text = JSON.stringify({ services: { web: { image: 'nginx', ports, networks: ['edge'] } }, networks: { edge } });
  return { stack, loaded: loadStack({ files: [{ name: 's.yml', text }], folder: '/', env: {} }) };
}

const [a, b] = [stackWith('a', ['80:80']), stackWith('b', ['80:80', '20000:81'])];
const onHost = [{ published: 80, target: 80, mode: 'host' }];

it.each([
  ['the later of two found stacks moves', [a, b], ['a', 'b'], '80 | 20001,20000'],
  ['a deployed stack keeps its port', [a, b], ['a'], '20001 | 80,20000'],
  ['a neighbour gives way', [{ ...a, isNeighbour: true }, b], ['a', 'b'], '20001 | 80,20000'],
  ['two deployed stacks clash', [a, b], [], '80 | 80,20000'],
  ['a stack clashes with one that it needs', [stackWith('c', ['80:80'], { name: 'edge' }), a], ['a', 'c'], '80 | 80'],
  ['another protocol is no clash', [a, stackWith('c', ['80:80/udp'])], ['a', 'c'], '80 | 80'],
  ['two ports in host mode are no clash', [stackWith('a', onHost), stackWith('c', onHost)], ['a', 'c'], '80 | 80'],
])('%s', (_, given, undeployed, expected) => {
  const { stacks } = separateRivals(given, undeployed);
  const ports = stacks.map(({ loaded }) => loaded.config.services.web?.ports?.map(({ published }) => published));

  expect(ports.join(' | ')).toBe(expected);
});

it('says what it assumes', () => {
  expect(separateRivals([a, b], ['b']).rivalries.map((rivalry) => rivalAssumption(rivalry).text)).toEqual([
    'Swarmscope assumes that the stacks a and b never run together, because both publish port 80; here b gets port 20001.',
  ]);
});
