import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const rolledBack: Cause = {
  code: 'rolled-back',
  page: {
    title: 'An update was rolled back',
    what: 'The swarm or an operator has undone the last update of a service. The service doesn’t run the version that was deployed last.',
    sample: 'The last update of shop_web was rolled back, so it runs the previous version.',
    fix: 'Find out why the update was undone before you deploy it again. `docker service ps --no-trunc SERVICE` shows the errors of its tasks.',
    manual: 'doctor.md#findings',
  },
};

export function describeRolledBack(service: string): Description {
  return {
    code: rolledBack.code,
    message: say('The last update of {0} was rolled back, so it runs the previous version.', service),
    fix: say('Find out why the update failed before you deploy it again.'),
  };
}
