import type { Task } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isLabelledOneShot, isServer, oneShotLabel } from '../../observation/ends';
import { hasPassedChecks, outlivedHealthCheck } from '../../observation/history/outcome';
import { localhostAdvice } from '../../observation/localhost';
import type { Observation } from '../../observation/observation';
import { isJob } from '../../observation/observation';
import type { ServiceView } from '../../observation/slots';
import { unclearEndsOf } from '../../observation/slots';
import type { Cause } from '../cause';
import type { Symptom } from '../in-swarm';
import { healthCheckEvidence, healthCommandOf } from './end-evidence';
import { failuresByEnd, taskEvidence } from './failures';
import { withRestart } from './given-up';

/** Capture the program that a shell or the engine doesn't find, in the output of a check. */
export const missingProgram = [
  /^\S*sh: (?:(?:line )?\d+: )?([\w./+-]+): (?:command )?not found$/m,
  /exec: "([\w./+-]+)": executable file not found/,
];

export const failingHealthCheck: Cause = {
  code: 'unhealthy',
  errorTexts: [/dockerexec: unhealthy container|Health check exceeded timeout/i],
  isTaskFailure: true,
  page: {
    title: 'A health check fails',
    what: 'The engine stops a container when its health check fails several times in a row. The service’s name resolves only to healthy tasks.',
    details: [
      '`doctor` can read the output of a health check only if it can reach the task’s node. If that output shows that the check’s command doesn’t exist, `doctor --wait` fails without waiting for the retries.',
    ],
    sample: 'The health check of shop_web fails, so the engine stops its tasks.',
    fix: 'Read the output of the health check with `docker inspect CONTAINER` on the task’s node. Correct the check, or raise its `start_period` if the application starts slowly.',
    manual: 'doctor.md#problems',
  },
  isCrash: true,
  layer: 'programs',
  inTasks: (view) => findUnrunnableCheck(view) ?? [...findFailedChecks(view), ...findShownChecks(view)],
};

const failsCheck = (name: string): Message =>
  say('The health check of {0} fails, so the engine stops its tasks.', name);

const readOutput = say(
  "Read the health check's output on the task's node. Correct the check, or give it a longer start period.",
);
const correctCheck = say('Correct the health check or what it reports, or give it a longer start period.');

export const healthCheckFix = (task: Task, { failedChecks }: Observation): Message =>
  localhostAdvice(task) ?? (failedChecks?.has(task.ID) ? correctCheck : readOutput);

const labelHint = say("If the service's tasks are meant to exit, give it the label {0}=true.", oneShotLabel);

/** Finds a starting task whose image lacks the program of its health check. */
function findUnrunnableCheck({ name, slots, swarm }: ServiceView): Symptom[] | undefined {
  const task = slots.find(
    ({ current }) => current.Status.State === 'starting' && swarm.unrunnableChecks?.has(current.ID),
  )?.current;
  const program = task && swarm.unrunnableChecks?.get(task.ID);
  if (!program) return undefined;

  return [
    {
      level: 'failure',
      isFinal: true,
      reason: say('its health check lacks {0}', program),
      message: say("The health check of {0} can't run, because its container has no {1}.", name, program),
      evidence: healthCheckEvidence(task, swarm),
      task: task.ID,
      fix: say('Use a program that the image has in the health check, or add {0} to the image.', program),
      command: healthCommandOf(task),
    },
  ];
}

/** Finds tasks that the engine stops because their health check fails. */
function findFailedChecks(view: ServiceView): Symptom[] {
  const found = failuresByEnd('unhealthy', view) ?? stoppedForGood(view);
  if (!found) return [];
  const { last, level, evidence } = found;
  const isInferred = last.Status.State === 'complete' && !view.swarm.failedChecks?.has(last.ID);
  return [
    withRestart(view, {
      level,
      reason: isInferred ? say('probably unhealthy') : say('unhealthy'),
      message: isInferred
        ? say(
            'The health check of {0} probably fails. Its tasks exit with 0, as many servers do when Docker stops them, and the time of the exits matches the check’s interval and retries.',
            view.name,
          )
        : failsCheck(view.name),
      evidence: [
        ...healthCheckEvidence(last, view.swarm),
        ...suspectProgram(last, view),
        ...evidence,
        ...(isInferred && !isServer(view.service) ? [labelHint] : []),
      ],
      task: last.ID,
      fix: healthCheckFix(last, view.swarm),
      command: view.swarm.failedChecks?.has(last.ID) ? undefined : healthCommandOf(last),
    }),
  ];
}

/** Captures the program with which a check begins, if many images lack it. */
const oftenMissing = /^CMD(?:-SHELL)? (curl|wget) /;

/** A missing program is only a guess, for a node that wasn't seen. */
function suspectProgram({ ID, Spec }: Task, { swarm }: ServiceView): Message[] {
  const program = oftenMissing.exec(Spec.ContainerSpec?.Healthcheck?.Test?.join(' ') ?? '')?.[1];
  if (!program || swarm.failedChecks?.has(ID)) return [];

  return [say("The manager doesn't show this check's output. Many images lack {0}, so check that first.", program)];
}

/**
 * Finds a server that exited with 0 when it was stopped as unhealthy. With the restart condition `on-failure`, the
 * swarm never restarts it, so its slot has no failures.
 */
function stoppedForGood({ service, history, slots, swarm }: ServiceView) {
  if (isJob(service) || isLabelledOneShot(service)) return undefined;

  const ends = slots
    .filter(({ current }) => current.Status.State === 'complete')
    .map(({ current }) => history.runOf(current));
  const failed = ends.find(({ outcome }) => outcome === 'unhealthy');
  const run =
    failed ??
    ends.find(
      ({ task, outcome, duration }) =>
        outcome === 'done' && outlivedHealthCheck(task, duration) && !hasPassedChecks(task, swarm),
    );
  if (!run) return undefined;

  return {
    last: run.task,
    level: failed ? ('failure' as const) : ('warning' as const),
    evidence: [...taskEvidence(run.task, swarm), say('The restart policy allows no more restarts.')],
  };
}

/** Finds exits with 0 that only the output of a failed check tells from periodic work. */
function findShownChecks(view: ServiceView): Symptom[] {
  const { name, swarm } = view;
  const ends = unclearEndsOf(view);
  const [last] = ends;
  if (!last || !swarm.failedChecks?.has(last.ID) || failuresByEnd('exited', view)?.level === 'failure') return [];

  return [
    {
      message: failsCheck(name),
      fix: correctCheck,
      level: ends.length > 1 ? 'failure' : 'warning',
      reason: say('unhealthy'),
      evidence: [...healthCheckEvidence(last, swarm), ...taskEvidence(last, swarm)],
      task: last.ID,
    },
  ];
}
