// Decides whether a rollback helps an update that is paused or stuck.

import type { Service, Task } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import { isDeclaredOneShot, minute } from '../../observation/ends';
import type { Advice } from '../../observation/fixes';
import { joinSentences } from '../../observation/fixes';
import type { TrackRecord } from '../../observation/history';
import { isRolledBack, runsNow } from '../../observation/observation';
import type { ServiceView, Slot } from '../../observation/slots';
import { hasSpec } from '../../observation/slots';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import type { Symptom } from '../in-swarm';

export type UpdateAdvice = Partial<Pick<Symptom, 'fix' | 'command' | 'repair' | 'mayRollBack'>>;

/** Returns what the version before the last update has done. */
function previousRecord({ service, history }: ServiceView): TrackRecord {
  const previous = service.PreviousSpec?.TaskTemplate;
  const start = Date.parse(service.UpdateStatus?.StartedAt ?? '');
  // An update of the ports or the placement leaves tasks that match both specs.
  const isEarlier = (task: Task) => !hasSpec(task, service.Spec.TaskTemplate) || Date.parse(task.CreatedAt) < start;
  return history.recordOf(history.tasks.filter((task) => previous && hasSpec(task, previous) && isEarlier(task)));
}

const rollbackFix = ({ name }: Pick<ServiceView, 'name'>, fix: Message): UpdateAdvice => ({
  fix,
  command: `docker service rollback ${quoteIfNeeded(name)}`,
  repair: { title: fix, steps: [{ kind: 'rollback', service: name }] },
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
export function rollBack(view: ServiceView, fix: Message): UpdateAdvice {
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

/** A failure may begin so many milliseconds after a change has ended, and the nodes' clocks may differ by so many. */
const delays = { failure: 2 * minute, clocks: 5_000 };

/**
 * True if a service has a previous version, which it left just before a failure. The failure began after `lastGood`,
 * and showed at `first`. Both are in milliseconds since 1970.
 */
export function changedJustBefore(
  service: Service | undefined,
  { first, lastGood = first }: { readonly first: number; readonly lastGood?: number | undefined },
): boolean {
  if (!service?.PreviousSpec || isRolledBack(service)) return false;

  const { Spec, PreviousSpec, UpdateStatus, UpdatedAt } = service;
  // `docker stack deploy` also updates the services that stay the same.
  if (sameSpec(PreviousSpec.TaskTemplate, Spec.TaskTemplate) && sameSpec(PreviousSpec.Labels, Spec.Labels))
    return false;

  const start = Date.parse(UpdateStatus?.StartedAt ?? UpdatedAt);
  const end = Date.parse(UpdateStatus?.CompletedAt ?? UpdatedAt);
  return start <= first + delays.clocks && end >= lastGood - delays.failure;
}

/** Adds the rollback of the services that changed just before a failure. Only one service gets a command. */
export function offerRollback(advice: Advice, changed: readonly string[]): Advice {
  const [name] = changed;
  if (name === undefined) return advice;

  const offer = say('Or roll back what changed just before the failure: {0}.', changed.join(', '));
  const fix = joinSentences(advice.fix, offer);
  return changed.length === 1 ? { ...rollbackFix({ name }, fix), fix } : { ...advice, fix };
}
