import type { Task } from '../../api';
import { say } from '../../formats/message';
import { changeFix, resendFix, stopFirst } from '../../observation/fixes';
import { hadContainer } from '../../observation/history/tasks';
import { runsNow, sharesDataInUpdates } from '../../observation/observation';
import type { ServiceView, Slot } from '../../observation/slots';
import { hasSpec, isLive } from '../../observation/slots';
import type { ServiceProblem } from '../../observation/swarm-problem';
import { verbatim } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import type { Cause } from '../cause';
import type { Symptom } from '../in-swarm';
import type { ChangeFacts } from '../on-copy';
import { effectOf, realSwarmOf, startingServices } from '../on-copy';
import type { UpdateAdvice } from './rollback-advice';
import { rollBack } from './rollback-advice';
import { limitEvidence, whyEnded } from './why-ended';

export const updatePaused: Cause = {
  code: 'update-paused',
  errorTexts: [/(?:update|rollback) paused due to failure/i],
  isTaskFailure: true,
  page: {
    title: 'An update is paused',
    what: 'A new task failed during an update or a rollback, so the swarm stopped replacing tasks. The service may now run a mix of two versions.',
    details: [
      '`doctor` suggests resuming the update only if all updated replicas run steadily. It suggests a rollback if a task of the previous version ran successfully. Docker keeps only a few old tasks, so the history may no longer show that version. `doctor` then suggests the rollback with a warning, provided that the service had existed for at least 30 seconds before the update.',
      'For `doctor --wait`, a paused or rolled back update is only a warning if it is more than an hour old, or if a later deployment has created a service or replaced tasks.',
    ],
    sample: 'The update of shop_web is paused, because a new task failed.',
    fix: 'Correct the cause of the failure, and update the service again. If the previous version worked, you can return to it with `docker service rollback SERVICE`.',
    manual: 'doctor.md#problems',
  },
  layer: 'updates',
  inTasks: findPause,
  onCopy: findResumedFailures,
};

const usualFix = say('Roll back the service, or correct the cause of the failure and update again.');

/**
 * True if a one-shot service has completed. The swarm pauses the service's update when the task ends, although the work
 * is done.
 */
const hasCompleted = ({ service, history, slots }: ServiceView): boolean =>
  slots.length > 0 &&
  slots.every(
    ({ current }) => history.runOf(current).outcome === 'done' && hasSpec(current, service.Spec.TaskTemplate),
  );

/** Finds a paused update. It takes the place of the problem that has paused it. */
function findPause(view: ServiceView, earlier: readonly ServiceProblem[]): Symptom[] {
  const { service, name, slots } = view;
  const { State, Message = '' } = service.UpdateStatus ?? {};
  if ((State !== 'paused' && State !== 'rollback_paused') || hasCompleted(view)) return [];

  const symptom = earlier.find(({ level }) => level !== 'note');
  const tasks = slots.flatMap((slot) => slot.tasks);
  const failed = tasks.find(({ ID }) => Message.includes(ID));
  let why = failed ? whyEnded(failed, view) : [];
  if (symptom)
    why = [
      symptom.message,
      ...symptom.evidence,
      ...limitEvidence(
        tasks.find(({ ID }) => ID === symptom.task),
        view.swarm,
      ),
    ];

  const isPartial = slots.some(({ current }) => !hasSpec(current, service.Spec.TaskTemplate));
  return [
    {
      replaces: symptom,
      fix: usualFix,
      level: symptom || isPartial ? 'failure' : 'warning',
      evidence: [...why, verbatim(Message)],
      task: symptom ? symptom.task : failed && hadContainer(failed) ? failed.ID : undefined,
      suggestedImage: symptom?.suggestedImage,
      ...(State === 'paused'
        ? {
            reason: say('update paused'),
            message: say('The update of {0} is paused, because a new task failed.', name),
            ...afterPausedUpdate(view, symptom),
          }
        : {
            reason: say('rollback paused'),
            message: say('The rollback of {0} is paused, because a task failed.', name),
            ...afterPausedRollback(view, symptom),
          }),
    },
  ];
}

/** Without the ended tasks, a copy can't repeat a failure. But the paused update shows that its spec has failed. */
function* findResumedFailures(facts: ChangeFacts): Generator<Problem> {
  if (!realSwarmOf(facts)?.lacksHistory) return;

  for (const { name, before, running, after, stopped } of startingServices(facts)) {
    if (before?.UpdateStatus?.State !== 'paused' || stopped.length === 0) continue;

    const keepsSpec = sameSpec(after.Spec.TaskTemplate, after.PreviousSpec?.TaskTemplate);
    if (!keepsSpec || running.some((task) => hasSpec(task, before.Spec.TaskTemplate))) continue;

    const message = say(
      'The update of {0} is paused, because a new task failed. The deployment continues it with the same settings, and replaces tasks that still run.',
      name,
    );
    yield { ...effectOf(updatePaused, [name], message, usualFix), level: 'failure' };
  }
}

/** True if each slot that the update has reached has a new task that is well, and there is such a slot. */
function hasSoundNewTasks({ service, history, slots, swarm }: ServiceView): boolean {
  const { TaskTemplate } = service.Spec;
  const start = Date.parse(service.UpdateStatus?.StartedAt ?? '');
  const isNew = (task: Task) => hasSpec(task, TaskTemplate) && Date.parse(task.CreatedAt) >= start;
  const { kind, proofs } = history.recordOf(slots.flatMap(({ tasks }) => tasks.filter(isNew)));
  if (kind !== 'ran' && kind !== 'recovered') return false;

  const proven = new Set(proofs.map(({ task }) => task.ID));
  const isWell = ({ current, lastEnd }: Slot) =>
    (proven.has(current.ID) && runsNow(current, swarm)) ||
    lastEnd?.outcome === 'repeated' ||
    lastEnd?.outcome === 'done';
  const reached = slots.filter(({ current }) => isNew(current));
  return reached.length > 0 && reached.every(isWell);
}

function afterPausedUpdate(view: ServiceView, symptom: ServiceProblem | undefined): UpdateAdvice {
  if (!symptom && hasSoundNewTasks(view)) return resume(view);

  const isRetrying = view.slots.some(
    ({ current }) => isLive(current) && hasSpec(current, view.service.Spec.TaskTemplate),
  );
  if (isRetrying && symptom?.level !== 'failure')
    return rollBack(
      view,
      say('It is too early to tell whether the new tasks keep running. Roll back, or check again in a minute.'),
    );
  return rollBack(view, usualFix);
}

function afterPausedRollback(view: ServiceView, symptom: ServiceProblem | undefined): UpdateAdvice {
  if (sharesDataInUpdates(view.service))
    return changeFix(
      view,
      say('With start-first, two tasks use the same data at once. Use stop-first, which stops the old task first.'),
      {
        ...stopFirst({ flags: '--rollback-order stop-first' }),
        key: 'deploy.update_config.order, deploy.rollback_config.order',
      },
    );
  if (symptom) return { fix: symptom.fix, command: symptom.command, repair: symptom.repair };
  if (hasSoundNewTasks(view)) return resume(view);
  return { fix: say('It is too early to tell whether the new tasks keep running. Check again in a minute.') };
}

/**
 * Returns the advice to resume a paused update. An update without a change replaces only the tasks that are still out
 * of date.
 */
const resume = (view: ServiceView): UpdateAdvice =>
  resendFix(view, say('The new tasks are running normally now. Resume the update.'));
