// Compares each service of a change with its original.

import type { Service, Task, TaskSpec } from '../../../api';
import { isRolledBack, isRunning } from '../../../observation/observation';
import type { PlannedRollout } from '../../../observation/rollout';
import { isLive } from '../../../observation/slots';
import type { StoredService } from '../../../simulation/swarm/objects';
import { isFailure, precedentFor } from '../../../simulation/swarm/precedent';
import type { TrialService } from '../../../stack/change/changed-service';
import { imageOf, withoutDigest } from '../../../stack/change/specs';
import { changedFields } from '../../../stack/compare/compare-stack';
import { emptyConfig } from '../../../stack/compose/load';
import { shortName } from '../../../stack/convert/namespace';
import type { ChangeContext } from '../../plan/context';
import type { TriedPart } from '../../plan/services';
import { avoidsFailures } from './past-failures';
import type { Course } from './result';
import type { Baseline } from './touched';

/** Returns the judged services that exist after the change, except those that a stack's files no longer have. */
export function triedServices(
  { trial, old, written, runningTasks }: Course,
  { stack = '', loaded }: ChangeContext,
  { judged, sent, requested }: TriedPart,
  originals: readonly Service[],
  rollouts: readonly PlannedRollout[],
): TrialService[] {
  const { store } = trial.swarm;
  const originalOf = new Map(originals.map((service) => [service.Spec.Name, service]));
  const rolloutOf = new Map(rollouts.map((rollout) => [rollout.service, rollout]));
  const isKept = ({ ID }: Task) => {
    const task = store.get('task', ID);
    return task !== undefined && isRunning(task);
  };

  return [...judged].flatMap((name): TrialService[] => {
    const after = store.named('service', name);
    const spec = written.get(name)?.Spec;
    if (!after || !spec || requested?.get(name)?.change === 'leave') return [];

    const before = originalOf.get(name);
    const rollout = rolloutOf.get(name);
    const running = (before && runningTasks.get(before.ID)) ?? [];
    const runningSpecs = running.flatMap(({ ID }) => old.tasks.get(ID)?.Spec ?? []);
    const placed = [...store.tasksOfService(after.ID).values()].filter((task) => isLive(task) && task.NodeID);
    const started = placed.filter(({ ID }) => !old.tasks.get(ID)?.NodeID);

    return [
      {
        name,
        image: loaded?.config.services[shortName(stack, name)]?.image ?? withoutDigest(imageOf(spec.TaskTemplate)),
        before,
        running,
        wanted: sent?.get(name) ?? spec,
        after,
        rollout,
        starts: !!rollout && (started.length > 0 || rollout.tasks.some(({ id }) => !old.tasks.has(id))),
        isReplaced: old.services.has(name) && !!rollout && replacesTasks(rollout, old),
        isRevert: isRevert(old.services.get(name), runningSpecs, spec.TaskTemplate),
        avoidsFailures: avoidsFailures(old.services.get(name)?.Precedents ?? [], runningSpecs, spec.TaskTemplate),
        stopped: running.filter((task) => !isKept(task)),
        kept: running.filter(isKept),
        started,
      },
    ];
  });
}

function replacesTasks({ tasks, updates, isJob }: PlannedRollout, old: Baseline): boolean {
  if (tasks.every(({ id }) => old.tasks.has(id))) return false;

  const stopsOld = tasks.some(
    ({ id, states, lostAt }) => old.tasks.has(id) && (states.at(-1)?.state === 'shutdown' || lostAt !== undefined),
  );
  return isJob || updates.length > 0 || stopsOld;
}

/** True if a service with failures returns to the program of its previous spec, or of a task that still runs. */
export function isRevert(service: StoredService | undefined, running: readonly TaskSpec[], wanted: TaskSpec): boolean {
  const failures = service?.Precedents?.filter(isFailure) ?? [];
  if (!service || failures.length === 0) return false;

  const programOf = ({ ContainerSpec, Resources, Networks, LogDriver }: TaskSpec) => ({
    Name: service.Spec.Name,
    TaskTemplate: { ContainerSpec, Resources, Networks, LogDriver },
  });
  const isWanted = (spec: TaskSpec) =>
    imageOf(spec) === imageOf(wanted) &&
    changedFields(programOf(spec), programOf(wanted), emptyConfig, '', new Map(), true).length === 0;
  if (isWanted(service.Spec.TaskTemplate)) return false;

  // After a rollback, the previous spec is the one that failed.
  const previous = service.PreviousSpec && !isRolledBack(service) ? [service.PreviousSpec.TaskTemplate] : [];
  return [...previous, ...running].some((Spec) => isWanted(Spec) && !precedentFor({ Spec }, failures));
}
