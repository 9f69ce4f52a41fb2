import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { SwarmProblem } from '../../observation/swarm-problem';
import type { Cause, Description } from '../cause';

export const waitTimeout: Cause = {
  code: 'wait-timeout',
  page: {
    title: 'The wait ended before a service was ready',
    what: '`doctor --wait` reached its time limit while a service was still starting or updating.',
    details: [
      'If the timeout expires before `--min-uptime` is reached, the wait still succeeds if each task has run on a ready node for five seconds.',
    ],
    sample: "shop_web isn't ready yet: 1 of 3 tasks run.",
    fix: 'Look at the tasks with `docker service ps SERVICE`. If the service only needs more time, raise `--timeout`.',
    manual: 'doctor.md#wait-for-a-deployment',
  },
};

export function describeWaitTimeout(service: string, progress: Message): Description {
  return {
    code: waitTimeout.code,
    message: say("{0} isn't ready yet: {1}.", service, [progress]),
    fix: say("Look at the service's tasks. If the service only needs more time, raise --timeout."),
  };
}

/** Whatever its cause, a service that doesn't get well during a wait is a failure. One look can't show that. */
export const toLasting = (problem: Omit<SwarmProblem, 'level'>): SwarmProblem => ({
  ...problem,
  level: 'failure',
  endsWait: true,
});
