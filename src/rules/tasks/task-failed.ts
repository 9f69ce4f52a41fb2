import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const taskFailed: Cause = {
  code: 'task-failed',
  isTaskFailure: true,
  page: {
    title: 'A task has failed',
    what: 'The process of a task has exited with an error. The service’s task history shows only one such failure so far.',
    sample: 'A task of shop_web exited with 1.',
    fix: 'Read the error with `docker service logs SERVICE`, and correct its cause.',
    manual: 'doctor.md#findings',
  },
};

export function describeTaskFailed(service: string, status: number): Description {
  return {
    code: taskFailed.code,
    message: say('A task of {0} exited with {1}.', service, status),
    fix: say("Look for the error in the service's logs."),
  };
}
