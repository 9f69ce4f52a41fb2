import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const startStalled: Cause = {
  code: 'start-stalled',
  isTaskFailure: true,
  page: {
    title: 'A task doesn’t finish starting',
    what: 'A task has been assigned to a node, but still isn’t running after an unusually long time.',
    sample: 'A task of shop_web has been in the state "preparing" for 20 minutes.',
    fix: 'If the task is "preparing", look in the engine’s log on its node for an image pull or a mount that hangs. If it is "starting", find out why its health check hasn’t passed.',
    manual: 'doctor.md#findings',
  },
};

export function describeStartStalled(node: string, service: string, state: string, minutes: number): Description {
  return {
    code: startStalled.code,
    message:
      minutes < 120
        ? say('A task of {0} has been in the state "{1}" for {2} minutes.', service, state, minutes)
        : say('A task of {0} has been in the state "{1}" for {2} hours.', service, state, Math.floor(minutes / 60)),
    fix: say("Check the engine's log on {0} for an image pull or a mount that hangs.", node),
  };
}
