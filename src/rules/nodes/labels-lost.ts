import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const labelsLost: Cause = {
  code: 'labels-lost',
  page: {
    title: 'A node has lost its labels',
    what: 'Labels belong to a node’s ID, and a machine gets a new ID when it joins again. Services whose constraints need the old labels can’t run there.',
    sample: 'The node node-2 has left the swarm and joined again, so it has lost its labels: disk=ssd.',
    fix: 'Add the labels to the new entry with `docker node update --label-add KEY=VALUE ID`. Then remove the old entry.',
    manual: 'doctor.md#findings',
  },
};

export function describeLabelsLost(node: string, labels: string): Description {
  return {
    code: labelsLost.code,
    message: say('The node {0} has left the swarm and joined again, so it has lost its labels: {1}.', node, labels),
    fix: say('Add the labels to the rejoined node again. Then remove its old entry from the node list.'),
  };
}
