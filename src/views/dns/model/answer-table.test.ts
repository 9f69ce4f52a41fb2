import { describe, expect, it } from 'vitest';
import type { Asker } from '../protocol';
import { askersByNode, markDifferences } from './answer-table';

const container = (name: string, node: string, networks: string[]): Asker => ({
  id: `id-${name}`,
  name,
  node,
  networks,
});

describe('the same DNS query from every node', () => {
  it('a DNS query from every node uses the container that shares most networks, and skips nodes with none', () => {
    const asker = container('client', 'swarm-1', ['front', 'back']);
    const best = askersByNode(asker, [
      container('a', 'swarm-1', ['front', 'back']),
      container('b', 'swarm-2', ['front']),
      container('c', 'swarm-2', ['front', 'back']),
      container('d', 'swarm-3', ['other']),
    ]);
    expect([...best].map(([node, { name }]) => `${node} ${name}`).sort()).toEqual(['swarm-1 client', 'swarm-2 c']);
  });

  it('marks the DNS answers that differ from the most common one', () => {
    const answers = ['10.0.1.3', '10.0.1.3', 'NXDOMAIN', ''].map((answer, index) => ({
      node: `swarm-${index}`,
      asker: 'c',
      answer,
      learned: '',
    }));
    expect(markDifferences(answers).map(({ differs }) => differs)).toEqual([false, false, true, false]);
  });
});
