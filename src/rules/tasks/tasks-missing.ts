import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const tasksMissing: Cause = {
  code: 'tasks-missing',
  page: {
    title: 'A service has too few tasks',
    what: 'A service runs fewer tasks than it should, and the swarm isn’t starting the missing ones. Usually its restart policy allows no further attempt.',
    sample: 'The service shop_web is missing 1 of the tasks that it should have.',
    fix: 'Find out why the tasks stopped, and start new ones with `docker service update --force SERVICE`. If the service should always run, give it the restart condition `any` without `max_attempts`.',
    manual: 'doctor.md#findings',
  },
};

export function describeTasksMissing(service: string, count: number): Description {
  return {
    code: tasksMissing.code,
    message: say('The service {0} is missing {1} of the tasks that it should have.', service, count),
    fix: say('Restart the service. If it should always run, give it the restart condition "any".'),
  };
}
