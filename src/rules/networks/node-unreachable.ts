import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const nodeUnreachable: Cause = {
  code: 'node-unreachable',
  page: {
    title: 'Two nodes can’t reach each other',
    what: 'No packets pass between two nodes, so the tasks on one node can’t reach the tasks on the other.',
    sample: 'The node node-1 can’t reach the node node-2 at all.',
    fix: 'Check that both nodes have power, that their engines run, and that their network links are up.',
    manual: 'network-troubles.md#between-nodes',
  },
  onTrace: {
    explain: ({ from, to }: TroubleOf<'node-unreachable'>) =>
      say('The node {0} can’t reach the node {1} at all.', from, to),
    fix: () => say('Check the power, the engine and the network link of both nodes.'),
  },
};
