import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const oldTask: Cause = {
  code: 'old-task',
  level: 'harm',
  page: {
    title: 'An old task still runs',
    what: 'A task still runs minutes after its replacement has started. This happens after updates in quick succession, or when a node can’t stop a container. Two versions of the service may then answer.',
    sample: 'An old task of shop_web still runs on node-2 beside its replacement, so both may answer requests.',
    fix: 'Run `docker service update SERVICE` without options. If the swarm has already ordered the task to shut down, stop its container on the node.',
    manual: 'doctor.md#findings',
  },
};

export function describeOldTask(service: string, node: string): Description {
  return {
    code: oldTask.code,
    message: say(
      'An old task of {0} still runs on {1} beside its replacement, so both may answer requests.',
      service,
      node,
    ),
    fix: say('Update the service without a change. The swarm then stops the old task.'),
  };
}
