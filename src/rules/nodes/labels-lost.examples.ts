import { table } from '../testing/table';
import { labelsLost } from './labels-lost';
import { down, inSwarm, labelled, rejoined } from './testing/nodes';

export const tables = [
  table(
    inSwarm(labelsLost),
    [
      'a worker has joined again without its labels',
      { nodes: { b: { ...down, ...labelled }, new: rejoined } },
      /^warning: .*--label-add disk=ssd new && docker node rm b/s,
    ],
    ['it hasn’t joined again', { nodes: { new: undefined } }],
    ['the new entry has the labels', { nodes: { new: labelled } }],
  ),
];
