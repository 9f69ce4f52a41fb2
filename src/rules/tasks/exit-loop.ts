import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const exitLoop: Cause = {
  code: 'exit-loop',
  isTaskFailure: true,
  page: {
    title: 'A service keeps exiting without an error',
    what: 'The tasks of a service exit with code 0, and the swarm keeps replacing them. Either the command finishes, or the image’s own health check stops the container. The finding says so if the tasks might be doing periodic work.',
    details: [
      'A service’s spec doesn’t show the image’s own `HEALTHCHECK`, and a server often exits with 0 when Docker stops it. So a task that stayed in the state "starting" until it exited is usually `unhealthy`. If an earlier version kept running, or the service publishes a port, the finding is `exit-loop` or `tasks-missing`.',
      'A task looks periodic if its restart delay is above five seconds, if it runs for at least ten seconds, or if its command has a time limit. `doctor` accepts such a task if it exited by itself: `doctor` has seen it running, it exited at once or at its time limit, or its restart delay is at least a minute. Otherwise the finding says that the cause is unclear.',
      'Use the label `swarmscope.one-shot=true` if the work normally ends before the image’s health check first passes.',
    ],
    sample:
      "shop_web keeps exiting with 0: either its command finishes, or the image's health check fails and Docker stops the task.",
    fix: 'Give a server a command that stays in the foreground. Give periodic work a longer restart delay, and give work that runs once the restart condition `on-failure`. The label `swarmscope.one-shot=true` tells Swarmscope that the tasks are meant to exit.',
    manual: 'doctor.md#findings',
  },
};

export function describeExitLoop(service: string): Description {
  return {
    code: exitLoop.code,
    message: say(
      "{0} keeps exiting with 0: either its command finishes, or the image's health check fails and Docker stops the task.",
      service,
    ),
    fix: say(
      'A server needs a command that stays in the foreground. A periodic job needs a longer restart delay, and a one-time job needs the restart condition on-failure.',
    ),
  };
}
