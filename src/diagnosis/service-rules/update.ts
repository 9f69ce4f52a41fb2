import type { Task } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { causeOf } from '../causes';
import { healthCheckTimes, restartsAfterSuccess } from '../ends';
import { classifyTaskEnd, showsError, taskEvidence } from '../failures';
import { verbatim } from '../finding';
import { changeFix, stopFirst } from '../fixes';
import { localhostAdvice } from '../localhost';
import type { Observation } from '../observation';
import { isRolledBack, isRunning, runsNow, sharesDataInUpdates, stackOf, stateSince } from '../observation';
import type { ServiceView, Symptom } from '../slots';
import { hasSpec } from '../slots';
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
const hasCompleted = ({ service, slots }: ServiceView): boolean =>
  slots.length > 0 &&
  slots.every(
    ({ current }) =>
      current.Status.State === 'complete' &&
      !restartsAfterSuccess(current) &&
      hasSpec(current, service.Spec.TaskTemplate),
  );

const hasFailed = ({ Status }: Task): boolean => Status.State === 'failed' || Status.State === 'rejected';

/** Explains why a task of an update ended. Such a task starts without a restart delay. */
function whyEnded(task: Task, swarm: Observation): Message[] {
  const isClean = task.Status.State === 'complete';
  const evidence = taskEvidence(task, swarm);
  if (classifyTaskEnd(task, 0) !== 'unhealthy')
    return isClean && !healthCheckTimes(task)
      ? [say("The task exited with 0: its command ended, or its image's health check failed."), ...evidence]
      : evidence;
  return [
    isClean
      ? say('The health check probably failed: the task exited with 0 once the check had had time to fail.')
      : say('The health check failed, so the engine stopped the task.'),
    healthCheckEvidence(task),
    // If the engine stopped the program, its last log line isn't the cause, so show the log only if it has an error.
    ...(showsError(swarm.logs?.get(task.ID) ?? []) ? evidence : evidence.slice(-1)),
  ];
}

function paused(view: ServiceView, symptom: Symptom | undefined): Symptom {
  const { service, name, slots, swarm } = view;
  const { State, Message = '' } = service.UpdateStatus!;
  const failed = slots.flatMap(({ tasks }) => tasks).find(({ ID }) => Message.includes(ID));
  const why = symptom ? [symptom.message, ...symptom.evidence] : failed ? whyEnded(failed, swarm) : [];
  const isPartial = slots.some(({ current }) => !hasSpec(current, service.Spec.TaskTemplate));
  return {
    ...causeOf('update-paused', name),
    severity: symptom || isPartial ? 'error' : 'warning',
    evidence: [...why, verbatim(Message)],
    task: symptom ? symptom.task : failed?.Status.State === 'failed' ? failed.ID : undefined,
    ...(State === 'paused'
      ? { reason: say('update paused'), ...afterPausedUpdate(view, symptom) }
      : {
          reason: say('rollback paused'),
          message: say('The rollback of {0} is paused, because a task failed.', name),
          ...afterPausedRollback(view, symptom),
        }),
  };
}

type Advice = Partial<Pick<Symptom, 'fix' | 'command' | 'mayRollBack'>>;

/** Advises a rollback only with evidence that the previous spec ran. The swarm keeps only a slot's last few tasks. */
function afterPausedUpdate(view: ServiceView, symptom: Symptom | undefined): Advice {
  const { service, name, slots, swarm } = view;
  if (!symptom) return resume(view);
  const previous = service.PreviousSpec?.TaskTemplate;
  const earlier = slots.flatMap(({ tasks }) =>
    tasks.filter((task) => previous && hasSpec(task, previous) && !hasSpec(task, service.Spec.TaskTemplate)),
  );
  const hasRun = ({ Status }: Task) => Status.State === 'shutdown' && Boolean(Status.ContainerStatus?.ContainerID);
  const hasLasted = (task: Task) =>
    runsNow(task, swarm) && Date.parse(stateSince(task)) < Date.parse(service.UpdateStatus?.StartedAt ?? '');
  const isBroken = earlier.some(hasFailed) && !earlier.some(hasLasted);
  if (isBroken)
    return {
      fix: say("Correct the cause and update again. The previous version failed too, so a rollback won't help."),
    };
  if (symptom.code === 'task-failed' && symptom.severity === 'warning')
    return {
      mayRollBack: true,
      fix: say(
        'Only one task has failed so far. If its replacement keeps running, "docker service update {0}" lets the update continue. If not, roll back.',
        name,
      ),
    };
  if (earlier.some((task) => hasRun(task) || runsNow(task, swarm)))
    return { command: `docker service rollback ${name}` };
  return {
    mayRollBack: true,
    fix: say(
      'Correct the cause and update again. Roll back only if you know that the previous version ran: the swarm no longer lists its tasks.',
    ),
  };
}

function afterPausedRollback(view: ServiceView, symptom: Symptom | undefined): Advice {
  if (sharesDataInUpdates(view.service))
    return changeFix(view, say('With start-first, two tasks use the same data at once. Stop the old task first.'), {
      ...stopFirst('--rollback-order stop-first'),
      key: 'deploy.update_config.order, deploy.rollback_config.order',
    });
  return symptom ? { fix: symptom.fix, command: symptom.command } : resume(view);
}

/**
 * Returns the advice to resume a paused update. An update without a change replaces only the tasks that are still out
 * of date.
 */
const resume = ({ name }: ServiceView): Advice => ({
  fix: say('No task fails now. Let the update continue.'),
  command: `docker service update ${name}`,
});

function stuck(view: ServiceView, symptom: Symptom): Symptom {
  const { service, name, slots } = view;
  const waitsForOld =
    symptom.needsRoom && slots.some(({ current, tasks }) => !isRunning(current) && tasks.some(isRunning));
  return {
    ...symptom,
    ...causeOf('update-stuck', name, symptom.reason),
    fix: symptom.fix,
    reason: say('update stuck: {0}', [symptom.reason]),
    ...(waitsForOld &&
      service.UpdateStatus?.State === 'updating' &&
      // Advise a rollback or `--force`, because changing the update order alone leaves the waiting task pending.
      (sharesDataInUpdates(service) || stackOf(service) !== undefined
        ? {
            fix: say(
              'With start-first, the new task needs room while the old one still runs. Roll back, and deploy again with stop-first.',
            ),
            command: `docker service rollback ${name}`,
          }
        : changeFix(
            view,
            say('With start-first, the new task needs room while the old one still runs. Stop the old one first.'),
            stopFirst('--force'),
          ))),
  };
}

/**
 * Reports that a rollback left the service on an older version. A manual rollback, which keeps `PreviousSpec`, gets
 * only a note.
 */
function rolledBack({ service, name, slots, swarm }: ServiceView): Symptom {
  const { State, Message = '' } = service.UpdateStatus!;
  const [failed] = slots
    .flatMap(({ tasks }) => tasks)
    .filter(
      (task) => (hasFailed(task) || task.Status.State === 'complete') && !hasSpec(task, service.Spec.TaskTemplate),
    )
    .sort((a, b) => Date.parse(b.CreatedAt) - Date.parse(a.CreatedAt));
  return {
    ...causeOf('rolled-back', name),
    severity: service.PreviousSpec ? 'note' : 'warning',
    ...(State === 'rollback_started'
      ? { reason: say('rolling back'), message: say('The swarm is rolling back the last update of {0}.', name) }
      : { reason: say('rolled back') }),
    evidence: [...(failed ? whyEnded(failed, swarm) : []), ...(State === 'completed' ? [] : [verbatim(Message)])],
    task: failed?.Status.State === 'rejected' ? undefined : failed?.ID,
    ...(failed &&
      classifyTaskEnd(failed, 0) === 'unhealthy' && { fix: localhostAdvice(failed) ?? causeOf('unhealthy', name).fix }),
  };
}
