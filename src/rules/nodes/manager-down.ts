import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const managerDown: Cause = {
  code: 'manager-down',
  page: {
    title: 'A manager is down or unreachable',
    what: 'The other managers can’t reach a manager. The swarm accepts changes only while more than half of its managers are reachable.',
    sample: 'The manager node-2 is down.',
    fix: 'Start the manager and its engine, and check that it reaches the other managers on port 2377/tcp. If the machine is gone for good, demote it and remove it from the swarm.',
    manual: 'doctor.md#findings',
  },
};

export function describeManagerDown(node: string, isDown: boolean): Description {
  return {
    code: managerDown.code,
    message: isDown ? say('The manager {0} is down.', node) : say('The manager {0} is unreachable.', node),
    fix: say(
      'Start the node {0} and its engine, and check that it reaches the managers on 2377/tcp. If it is gone for good, remove it from the swarm.',
      node,
    ),
  };
}
