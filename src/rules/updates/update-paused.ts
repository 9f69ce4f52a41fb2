import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const updatePaused: Cause = {
  code: 'update-paused',
  isTaskFailure: true,
  page: {
    title: 'An update is paused',
    what: 'A new task failed during an update or a rollback, so the swarm stopped replacing tasks. The service may now run a mix of two versions.',
    details: [
      '`doctor` suggests resuming the update only if all updated replicas run steadily. It suggests a rollback if a task of the previous version ran successfully. If the failed tasks have pushed that version out of the history, it suggests the rollback with a caution, provided that the service was at least 30 seconds old at its update.',
      'For `doctor --wait`, a paused or rolled back update is only a warning if it is more than an hour old, or if a later deployment has created a service or replaced tasks.',
    ],
    sample: 'The update of shop_web is paused, because a new task failed.',
    fix: 'Correct the cause of the failure, and update the service again. If the previous version worked, you can return to it with `docker service rollback SERVICE`.',
    manual: 'doctor.md#findings',
  },
};

export function describeUpdatePaused(service: string): Description {
  return {
    code: updatePaused.code,
    message: say('The update of {0} is paused, because a new task failed.', service),
    fix: say('Roll back the service, or correct the cause of the failure and update again.'),
  };
}
