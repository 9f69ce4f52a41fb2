import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const probeFailed: Cause = {
  code: 'probe-failed',
  page: {
    title: 'The probe didn’t finish',
    what: 'The test that you requested with `--probe` has no result, so the traffic between the nodes isn’t checked.',
    fix: 'Correct the error that the report quotes, and run the probe again.',
    manual: 'doctor.md#test-the-traffic-between-nodes',
  },
};

export function describeProbeFailed(): Description {
  return {
    code: probeFailed.code,
    message: say("The network probe didn't finish."),
    fix: say('Fix the error, and try again.'),
  };
}
