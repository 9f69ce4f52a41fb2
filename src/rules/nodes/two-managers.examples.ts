import { table } from '../testing/table';
import { inSwarm, manager } from './testing/nodes';
import { twoManagers } from './two-managers';

export const tables = [
  table(
    inSwarm(twoManagers),
    [
      'a swarm has two managers and a worker',
      { nodes: { a: manager, b: manager, c: {} } },
      /^warning: .*RUN: docker node promote NODE\n/s,
    ],
    ['it has three managers', { nodes: { c: manager } }],
    ['it has no worker', { nodes: { c: undefined } }, 'RUN: none'],
  ),
];
