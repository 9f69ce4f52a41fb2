import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const runsNowhere: Cause = {
  code: 'runs-nowhere',
  page: {
    title: 'A global service has no task',
    what: 'A global service runs one task on each node that meets its placement constraints, but no node meets them.',
    sample: 'The global service shop_web runs nowhere: no node meets its constraints.',
    fix: 'Change the constraints, or label or add a node so that it meets them.',
    manual: 'doctor.md#findings',
  },
};

export function describeRunsNowhere(service: string): Description {
  return {
    code: runsNowhere.code,
    message: say('The global service {0} runs nowhere: no node meets its constraints.', service),
    fix: say('Change the constraint, or add a node that meets it.'),
  };
}
