import { table } from '../testing/table';
import { singleManager } from './single-manager';
import { down, inSwarm, manager } from './testing/nodes';

export const tables = [
  table(
    inSwarm(singleManager),
    [
      'a swarm has one manager and two workers',
      { nodes: { a: manager, b: {}, c: {} } },
      /^note: .*RUN: docker node promote NODE OTHER/s,
    ],
    ['it has two managers', { nodes: { b: manager } }],
    ['one worker is down', { nodes: { c: down } }, 'RUN: none'],
  ),
];
