import { say } from '../../formats/message';
import {
  isLabelledOneShot,
  minute,
  oneShotLabel,
  publishesPorts,
  restartDelayOf,
  taskLifetime,
} from '../../observation/ends';
import { hasPassedChecks, suggestsRepeats } from '../../observation/history/outcome';
import type { ServiceView } from '../../observation/slots';
import { unclearEndsOf } from '../../observation/slots';
import type { Cause } from '../cause';
import type { Symptom } from '../in-swarm';
import { ranBeforeEvidence } from './end-evidence';
import { exitsWith, failuresByEnd, taskEvidence } from './failures';

export const exitLoop: Cause = {
  code: 'exit-loop',
  isTaskFailure: true,
  page: {
    title: 'A service keeps exiting without an error',
    what: 'The tasks of a service exit with code 0, and the swarm keeps replacing them. Either the command finishes, or the image’s own health check stops the container. The report says so if the tasks might be doing periodic work.',
    details: [
      'A service’s spec doesn’t show the image’s own `HEALTHCHECK`, and a server often exits with 0 when Docker stops it. If a task stayed in the state "starting" until it exited, `doctor` therefore usually reports `unhealthy`. If an earlier version of the service kept running, or the service publishes a port, the code is `exit-loop` or `tasks-missing`.',
      'A task looks periodic if its restart delay is above five seconds, if it runs for at least ten seconds, or if its command has a time limit. Such a task is no problem if it exited by itself. `doctor` assumes so if it has seen the task running, if the task exited at once or at its time limit, or if the restart delay is at least a minute. Otherwise it asks the task’s node, and says that the cause is unclear if it can’t reach that node.',
      'Use the label `swarmscope.one-shot=true` if the work normally ends before the image’s health check first passes.',
    ],
    sample:
      "shop_web keeps exiting with 0: either its command finishes, or the image's health check fails and Docker stops the task.",
    fix: 'Give a server a command that stays in the foreground. Give periodic work a longer restart delay, and give work that runs once the restart condition `on-failure`. The label `swarmscope.one-shot=true` tells Swarmscope that the tasks are meant to exit.',
    manual: 'doctor.md#problems',
  },
  isCrash: true,
  layer: 'programs',
  inTasks: findExits,
};

/**
 * Finds tasks that keep exiting with 0. Suggests no command, because another restart condition would stop periodic
 * work.
 */
function findExits(view: ServiceView): Symptom[] {
  const found = failuresByEnd('exited', view);
  if (found?.level !== 'failure') return unclearEndsOf(view).length > 0 ? describeUnclearEnds(view) : findRepeats(view);

  const { last, evidence } = found;
  const runsNowhere = view.slots.every(({ current }) => current.Status.State !== 'running');
  const isDown = runsNowhere && isLabelledOneShot(view.service) === false;
  return [
    {
      message: hasPassedChecks(last, view.swarm)
        ? say('{0} keeps exiting with 0, because its command finishes.', view.name)
        : say(
            "{0} keeps exiting with 0: either its command finishes, or the image's health check fails and Docker stops the task.",
            view.name,
          ),
      level: isDown || taskLifetime(last) < minute ? 'failure' : 'warning',
      reason: exitsWith(0, found),
      evidence: [...evidence, ...ranBeforeEvidence(last, view)],
      task: last.ID,
      fix: publishesPorts(view.service)
        ? say('Give the service a command that stays in the foreground.')
        : say(
            'A server needs a command that stays in the foreground. A periodic job needs a longer restart delay, and a one-time job needs the restart condition on-failure.',
          ),
    },
  ];
}

/** Reports exits with 0 that nobody saw running. Repeated ones are a warning, unless the spec suggests periodic work. */
function describeUnclearEnds(view: ServiceView): Symptom[] {
  const { name, swarm } = view;
  const ends = unclearEndsOf(view);
  const [last] = ends;
  // The output of a failed health check makes the end clear.
  if (!last || swarm.failedChecks?.has(last.ID)) return [];

  return [
    {
      level: ends.length > 1 && !suggestsRepeats(last) ? 'warning' : 'note',
      reason: say('exits and restarts'),
      message: say(
        "The service {0} exits with 0 and starts again. The swarm doesn't show whether it is a periodic job, or whether its image's health check stops it.",
        name,
      ),
      evidence: taskEvidence(last, swarm),
      task: last.ID,
      fix: say(
        'Give the service the label {0}=true if its tasks are meant to exit, or {0}=false if they should keep running.',
        oneShotLabel,
      ),
    },
  ];
}

/**
 * Reports tasks that repeat quickly, as a note. That is probably intended, but a server that daemonizes looks the same.
 */
function findRepeats({ name, slots }: ServiceView): Symptom[] {
  const quick = slots.some(
    ({ lastEnd }) =>
      lastEnd?.outcome === 'repeated' &&
      restartDelayOf(lastEnd.task) < minute / 2 &&
      taskLifetime(lastEnd.task) < minute,
  );
  if (!quick) return [];
  return [
    {
      level: 'note',
      reason: say('repeats'),
      message: say(
        'The service {0} exits and restarts within a minute. That is normal for a periodic job, but not for a server.',
        name,
      ),
      evidence: [],
      fix: say('If the service is a server, give it a command that stays in the foreground.'),
    },
  ];
}
