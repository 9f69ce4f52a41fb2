import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const updateStuck: Cause = {
  code: 'update-stuck',
  page: {
    title: 'An update makes no progress',
    what: 'An update neither finishes nor fails. Usually a new task is pending, and the swarm waits for it without a time limit.',
    sample: 'The update of shop_web makes no progress.',
    fix: 'Remove the obstacle that the finding names. With `order: start-first`, the old task may hold the port or the resources that the new task needs, so use `stop-first`. If the finding names no cause, read the engine’s log on the leader.',
    manual: 'doctor.md#findings',
  },
};

export function describeUpdateStuck(service: string, reason?: Message): Description {
  return {
    code: updateStuck.code,
    message: reason
      ? say('The update of {0} is stuck: {1}.', service, [reason])
      : say('The update of {0} makes no progress.', service),
    fix: say("Look for the cause in the log of the leader's engine."),
  };
}
