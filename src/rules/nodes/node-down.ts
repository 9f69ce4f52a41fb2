import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const nodeDown: Cause = {
  code: 'node-down',
  page: {
    title: 'A node is down',
    what: 'The managers no longer get heartbeats from a worker. This is only a note if the node was drained, because it was probably switched off on purpose.',
    sample: 'The node node-2 is down.',
    fix: 'Start the node and its engine, and check that it reaches the managers on port 2377/tcp. If the machine is gone for good, remove it with `docker node rm NODE`.',
    manual: 'doctor.md#findings',
  },
};

export function describeNodeDown(node: string): Description {
  return {
    code: nodeDown.code,
    message: say('The node {0} is down.', node),
    fix: say(
      'Start the node {0} and its engine, and check that it reaches the managers on 2377/tcp. If it is gone for good, remove it from the swarm.',
      node,
    ),
  };
}
