import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const whatIfFailed: Cause = {
  code: 'what-if-failed',
  page: {
    title: 'The swarm couldn’t be copied',
    what: 'The test that you requested with `--what-if` has no result, so the effects of losing a node aren’t checked.',
    fix: 'Correct the error that the report quotes, and run the command again.',
    manual: 'doctor.md#may-i-reboot-this-node',
  },
};

export function describeWhatIfFailed(): Description {
  return {
    code: whatIfFailed.code,
    message: say("Swarmscope couldn't make a simulated copy of the swarm."),
    fix: say('Fix the error, and try again.'),
  };
}
