import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const crashLoop: Cause = {
  code: 'crash-loop',
  isTaskFailure: true,
  page: {
    title: 'A service keeps crashing',
    what: 'The process of a service has exited with an error several times.',
    details: [
      '`doctor --wait` tolerates crashes for its `--grace-period`. The default is only ten seconds for a service that can’t be waiting for another: it uses no network from outside its stack, and either it is the stack’s only service, or its update is paused and no other service has a new task.',
    ],
    sample: 'shop_web keeps crashing: it exited with 1 at least 3 times.',
    fix: 'Read the error with `docker service logs SERVICE`, and correct its cause. Exit code 137 often means that the task exceeded its memory limit.',
    manual: 'doctor.md#findings',
  },
};

export function describeCrashLoop(service: string, status: number, count: number): Description {
  return {
    code: crashLoop.code,
    message: say('{0} keeps crashing: it exited with {1} at least {2} times.', service, status, count),
    fix: say("Look for the error in the service's logs."),
  };
}
