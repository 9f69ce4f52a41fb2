import type { Task } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { formatSize } from '../../formats/size';
import { quoteIfNeeded } from '../../formats/words';
import { healthCheckTimes, isDeclaredOneShot, minute } from '../../observation/ends';
import { exceededLimitOf, showsError, taskEvidence } from '../../observation/failures';
import { verbatim } from '../../observation/finding';
import { changeFix, forced, joinSentences, resendFix, stopFirst } from '../../observation/fixes';
import type { TrackRecord } from '../../observation/history';
import { hasFailed } from '../../observation/history';
import { hadContainer } from '../../observation/history/tasks';
import { localhostAdvice } from '../../observation/localhost';
import { isRolledBack, isRunning, runsNow, sharesDataInUpdates, stackOf } from '../../observation/observation';
import type { ServiceView, Slot, Symptom } from '../../observation/slots';
import { hasSpec, isLive } from '../../observation/slots';
import { describeFailingHealthCheck } from '../../rules/tasks/unhealthy';
import { describeRolledBack } from '../../rules/updates/rolled-back';
import { describeUpdatePaused } from '../../rules/updates/update-paused';
import { describeUpdateStuck } from '../../rules/updates/update-stuck';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import { ranBeforeEvidence } from './early-exit';
import { healthCheckEvidence } from './unhealthy';

/** Adds the update's state to the symptoms. A stalled update and the symptom that blocks it become one finding. */
export function withUpdate(view: ServiceView, symptoms: readonly Symptom[]): readonly Symptom[] {
  const held = () =>
    symptoms.map((symptom) =>
      ['no-suitable-node', 'no-address'].includes(symptom.code) ? stuck(view, symptom) : symptom,
    );
  switch (view.service.UpdateStatus?.State) {
    case 'paused':
    case 'rollback_paused': {
      if (hasCompleted(view)) return symptoms;
      const cause = symptoms.find(({ severity }) => severity !== 'note');
      return [paused(view, cause), ...symptoms.filter((symptom) => symptom !== cause)];
    }
    case 'updating':
      return held();
    case 'rollback_started':
      return [...held(), rolledBack(view)];
    default:
      return isRolledBack(view.service) ? [...symptoms, rolledBack(view)] : symptoms;
  }
}

/**
 * True if a one-shot service has completed. The swarm pauses the service's update when the task ends, although the work
 * is done.
 */
const hasCompleted = ({ service, history, slots }: ServiceView): boolean =>
  slots.length > 0 &&
  slots.every(
    ({ current }) => history.runOf(current).outcome === 'done' && hasSpec(current, service.Spec.TaskTemplate),
  );

function limitEvidence(task: Task | undefined): Message[] {
  const limit = task && exceededLimitOf(task);
  return limit ? [say('The process was killed, probably at its memory limit of {0}.', formatSize(limit))] : [];
}

/** Explains why a task of an update ended. */
function whyEnded(task: Task, view: ServiceView): Message[] {
  const { history, swarm } = view;
  const isClean = task.Status.State === 'complete';
  const evidence = taskEvidence(task, swarm);
  const hasFailedCheck = swarm.failedChecks?.has(task.ID);
  if (history.runOf(task).outcome !== 'unhealthy' && !hasFailedCheck)
    return isClean && !healthCheckTimes(task)
      ? [
          say("The task exited with code 0: its command ended, or its image's health check failed."),
          ...evidence,
          ...ranBeforeEvidence(task, view),
        ]
      : [...evidence, ...limitEvidence(task)];
  return [
    isClean && !hasFailedCheck
      ? say(
          'The health check probably failed. The task exited with 0, as many servers do when Docker stops them, and the time of the exit matches the check’s interval and retries.',
        )
      : say('The health check failed, so the engine stopped the task.'),
    ...healthCheckEvidence(task, swarm),
    // If the engine stopped the program, its last log line isn't the cause, so show the log only if it has an error.
    ...(showsError(swarm.logs?.get(task.ID) ?? []) ? evidence : evidence.slice(-1)),
  ];
}

function paused(view: ServiceView, symptom: Symptom | undefined): Symptom {
  const { service, name, slots } = view;
  const { State, Message = '' } = service.UpdateStatus!;
  const tasks = slots.flatMap((slot) => slot.tasks);
  const failed = tasks.find(({ ID }) => Message.includes(ID));
  let why = failed ? whyEnded(failed, view) : [];
  if (symptom)
    why = [symptom.message, ...symptom.evidence, ...limitEvidence(tasks.find(({ ID }) => ID === symptom.task))];

  const isPartial = slots.some(({ current }) => !hasSpec(current, service.Spec.TaskTemplate));
  return {
    ...describeUpdatePaused(name),
    severity: symptom || isPartial ? 'error' : 'warning',
    evidence: [...why, verbatim(Message)],
    task: symptom ? symptom.task : failed && hadContainer(failed) ? failed.ID : undefined,
    suggestedImage: symptom?.suggestedImage,
    ...(State === 'paused'
      ? { reason: say('update paused'), ...afterPausedUpdate(view, symptom) }
      : {
          reason: say('rollback paused'),
          message: say('The rollback of {0} is paused, because a task failed.', name),
          ...afterPausedRollback(view, symptom),
        }),
  };
}

type Advice = Partial<Pick<Symptom, 'fix' | 'command' | 'repair' | 'mayRollBack'>>;

/** Returns what the version before the last update has done. */
function previousRecord({ service, history }: ServiceView): TrackRecord {
  const previous = service.PreviousSpec?.TaskTemplate;
  const start = Date.parse(service.UpdateStatus?.StartedAt ?? '');
  // An update of the ports or the placement leaves tasks that match both specs.
  const isEarlier = (task: Task) => !hasSpec(task, service.Spec.TaskTemplate) || Date.parse(task.CreatedAt) < start;
  return history.recordOf(history.tasks.filter((task) => previous && hasSpec(task, previous) && isEarlier(task)));
}

const rollbackFix = ({ name }: ServiceView, fix: Message): Advice => ({
  fix,
  command: `docker service rollback ${quoteIfNeeded(name)}`,
  repair: { service: name, step: { kind: 'rollback' }, advice: fix },
});

/** True if the tasks of the present spec fill a slot's history. A rollback of a one-shot service would repeat its work. */
function hasLostEarlierTasks({ service, slots, swarm }: ServiceView): boolean {
  const limit = swarm.self?.Cluster?.Spec?.Orchestration?.TaskHistoryRetentionLimit ?? 5;
  const isFull = ({ tasks }: Slot) =>
    tasks.length >= limit && tasks.every((task) => hasSpec(task, service.Spec.TaskTemplate));
  // A version that was replaced so soon after the service's creation has never proved itself.
  const earlierTime = Date.parse(service.UpdateStatus?.StartedAt ?? '') - Date.parse(service.CreatedAt);
  return (
    earlierTime >= minute / 2 &&
    limit >= 0 &&
    service.PreviousSpec !== undefined &&
    !isDeclaredOneShot(service) &&
    slots.some(isFull)
  );
}

/** Advises a rollback unless the history speaks against it. `fix` is the advice for that case. */
function rollBack(view: ServiceView, fix: Message): Advice {
  const { Spec, PreviousSpec } = view.service;
  if (
    sameSpec(PreviousSpec?.TaskTemplate, Spec.TaskTemplate) &&
    sameSpec(PreviousSpec?.EndpointSpec, Spec.EndpointSpec)
  )
    return {
      fix: say(
        "Correct the cause of the failure, and update again. The previous version has the same task settings, so a rollback won't help.",
      ),
    };

  const { kind, proofs } = previousRecord(view);
  if (kind === 'failed' && !proofs.some(({ task }) => runsNow(task, view.swarm)))
    return {
      fix: say(
        "Correct the cause of the failure, and update again. The previous version failed too, so a rollback won't help.",
      ),
    };
  if (proofs.some(({ outcome }) => outcome !== 'done')) return rollbackFix(view, fix);
  if (proofs.length > 0)
    return {
      mayRollBack: true,
      fix: say(
        'Correct the cause of the failure, and update again. A rollback would run the job of the previous version again.',
      ),
    };

  if (kind === 'unknown' && hasLostEarlierTasks(view)) {
    const caution = say(
      "Swarmscope couldn't confirm that the previous version worked, because the failed tasks have pushed its tasks out of the history.",
    );
    return rollbackFix(view, joinSentences(fix, caution));
  }

  return {
    mayRollBack: true,
    fix: say(
      "Correct the cause of the failure, and update again. The task history doesn't show whether the previous version worked, so roll back only if you know that it did.",
    ),
  };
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

function afterPausedUpdate(view: ServiceView, symptom: Symptom | undefined): Advice {
  if (!symptom && hasSoundNewTasks(view)) return resume(view);

  const isRetrying = view.slots.some(
    ({ current }) => isLive(current) && hasSpec(current, view.service.Spec.TaskTemplate),
  );
  if (isRetrying && symptom?.severity !== 'error')
    return rollBack(
      view,
      say('It is too early to tell whether the new tasks keep running. Roll back, or check again in a minute.'),
    );
  return rollBack(view, describeUpdatePaused(view.name).fix);
}

function afterPausedRollback(view: ServiceView, symptom: Symptom | undefined): Advice {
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
const resume = (view: ServiceView): Advice =>
  resendFix(view, say('The new tasks are running normally now. Resume the update.'));

function stuck(view: ServiceView, symptom: Symptom): Symptom {
  const { service, name, slots } = view;
  const waitsForOld =
    symptom.needsRoom && slots.some(({ current, tasks }) => !isRunning(current) && tasks.some(isRunning));
  return {
    ...symptom,
    ...describeUpdateStuck(name, symptom.reason),
    fix: symptom.fix,
    reason: say('update stuck: {0}', [symptom.reason]),
    ...(waitsForOld &&
      service.UpdateStatus?.State === 'updating' &&
      // Advise a rollback or `--force`, because changing the update order alone leaves the waiting task pending.
      (sharesDataInUpdates(service) || stackOf(service) !== undefined
        ? {
            command: undefined,
            repair: undefined,
            ...rollBack(
              view,
              say(
                'With start-first, the new task needs free capacity on a node while the old one still runs. Roll back, and deploy again with stop-first.',
              ),
            ),
          }
        : changeFix(
            view,
            say(
              'With start-first, the new task needs free capacity on a node while the old one still runs. Use stop-first, which stops the old task first.',
            ),
            stopFirst(forced),
          ))),
  };
}

/**
 * Reports that a rollback left the service on an older version. A manual rollback, which keeps `PreviousSpec`, gets
 * only a note.
 */
function rolledBack(view: ServiceView): Symptom {
  const { service, name, history, slots } = view;
  const { State, Message = '' } = service.UpdateStatus!;
  const [failed] = slots
    .flatMap(({ tasks }) => tasks)
    .filter(
      (task) =>
        (hasFailed(history.runOf(task)) || task.Status.State === 'complete') &&
        !hasSpec(task, service.Spec.TaskTemplate),
    )
    .sort((a, b) => Date.parse(b.CreatedAt) - Date.parse(a.CreatedAt));
  return {
    ...describeRolledBack(name),
    severity: service.PreviousSpec ? 'note' : 'warning',
    ...(State === 'rollback_started'
      ? { reason: say('rolling back'), message: say('The swarm is rolling back the last update of {0}.', name) }
      : { reason: say('rolled back') }),
    evidence: [...(failed ? whyEnded(failed, view) : []), ...(State === 'completed' ? [] : [verbatim(Message)])],
    task: failed?.Status.State === 'rejected' ? undefined : failed?.ID,
    ...(failed &&
      history.runOf(failed).outcome === 'unhealthy' && {
        fix: localhostAdvice(failed) ?? describeFailingHealthCheck(name).fix,
      }),
  };
}
