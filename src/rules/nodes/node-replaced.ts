import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const nodeReplaced: Cause = {
  code: 'node-replaced',
  page: {
    title: 'A node is listed twice',
    what: 'A machine that leaves the swarm and joins it again gets a new node ID. The swarm still lists the old ID as down.',
    sample: 'The node node-2 has joined the swarm again, and its old entry is still in the node list.',
    fix: 'Remove the old entry with `docker node rm ID`.',
    manual: 'doctor.md#findings',
  },
};

export function describeNodeReplaced(node: string): Description {
  return {
    code: nodeReplaced.code,
    message: say('The node {0} has joined the swarm again, and its old entry is still in the node list.', node),
    fix: say("Remove the node's old entry from the node list."),
  };
}
