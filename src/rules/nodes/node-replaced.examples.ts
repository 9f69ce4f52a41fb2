import { table } from '../testing/table';
import { nodeReplaced } from './node-replaced';
import { down, inSwarm, labelled, rejoined } from './testing/nodes';

export const tables = [
  table(
    inSwarm(nodeReplaced),
    ['a worker has joined again', { nodes: { b: down, new: rejoined } }, /^note: .*RUN: docker node rm b/s],
    ['it hasn’t joined again', { nodes: { new: undefined } }],
    ['it has lost labels, which is another cause', { nodes: { b: labelled } }],
  ),
];
