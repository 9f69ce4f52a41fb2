import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const failingHealthCheck: Cause = {
  code: 'unhealthy',
  isTaskFailure: true,
  page: {
    title: 'A health check fails',
    what: 'The engine stops a container when its health check fails several times in a row. The service’s name resolves only to healthy tasks.',
    details: ['The report has the check’s own output only for a container on the manager.'],
    sample: 'The health check of shop_web fails, so the engine stops its tasks.',
    fix: 'Read the output of the health check with `docker inspect CONTAINER` on the task’s node. Correct the check, or raise its `start_period` if the application starts slowly.',
    manual: 'doctor.md#findings',
  },
};

export function describeFailingHealthCheck(service: string): Description {
  return {
    code: failingHealthCheck.code,
    message: say('The health check of {0} fails, so the engine stops its tasks.', service),
    fix: say("Read the health check's output on the task's node. Correct the check, or give it a longer start period."),
  };
}
