import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const startFailed: Cause = {
  code: 'start-failed',
  isTaskFailure: true,
  page: {
    title: 'A container can’t start',
    what: 'The engine fails before the container’s process runs. Common causes are a command that doesn’t exist, a host port that is in use, and an image for another platform.',
    sample: "The containers of shop_web can't start on node-2.",
    fix: 'Read the whole error with `docker service ps --no-trunc SERVICE`, and correct its cause.',
    manual: 'doctor.md#findings',
  },
};

export function describeStartFailed(service: string, nodes: string): Description {
  return {
    code: startFailed.code,
    message: say("The containers of {0} can't start on {1}.", service, nodes),
    fix: say("Read the task's error message, and fix its cause."),
  };
}
