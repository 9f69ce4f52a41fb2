// Turns the failures in a real service's history into precedents, which let the same specs fail in a copy.

import type { Endpoint, Service, Task } from '../../api';
import { latestChange } from '../../diagnosis/read';
import { minute } from '../../observation/ends';
import { hasFailed, historyOf } from '../../observation/history';
import type { Observation } from '../../observation/observation';
import { isJob, isRolledBack, stateSince, timeInState } from '../../observation/observation';
import { isUnclear } from '../../observation/slots';
import type { Cause } from '../../rules/cause';
import { isProvenBy } from '../../rules/cause';
import { imageMissing } from '../../rules/images/image-missing';
import { subnetOverlap } from '../../rules/networks/subnet-overlap';
import { heldPort } from '../../rules/ports/held-port';
import { bindPathMissing } from '../../rules/tasks/bind-path-missing';
import { exitStatusOf } from '../../rules/tasks/failures';
import { failedMount, missingCommand, otherPlatform } from '../../rules/tasks/start-failed';
import type { Outcome, Precedent, Trait } from '../../simulation/swarm/precedent';
import { precedentFor, precedentOf } from '../../simulation/swarm/precedent';
import type { ClusterView } from '../../stack/checks';

/** A task of the original swarm, with its real timestamps but the copy's IDs in its spec. */
export type ObservedTask = Task & { readonly Endpoint: Endpoint };

/** The parts of a spec that may cause a program to exit. */
const exitTraits: readonly Trait[] = ['ContainerSpec', 'Limits', 'Networks', 'LogDriver'];

/** Errors with a known cause, each with the only parts of a spec that can fix the error. */
const causes: readonly (readonly [Pick<Cause, 'errorTexts'>, readonly Trait[]])[] = [
  [imageMissing, ['Image']],
  [{ errorTexts: [otherPlatform] }, ['Image']],
  [bindPathMissing, ['Mounts']],
  [{ errorTexts: [failedMount] }, ['Mounts']],
  [heldPort, ['Ports']],
  [{ errorTexts: [missingCommand] }, ['Image', 'Command', 'Args']],
  [subnetOverlap, ['Networks']],
];

/** This error comes from a node's state, and not from the spec. */
export const nodeStateError = 'missing network attachments';

export const slotOf = ({ Slot, NodeID }: Task): number | string | undefined => Slot || NodeID;
const changedAt = (task: Task): number => Date.parse(stateSince(task));

/**
 * Returns the failures that would happen again, as precedents (known outcomes) for the copy. `tasks` is sorted newest
 * first.
 */
export function precedentsOf(service: Service, tasks: readonly ObservedTask[], swarm: Observation): Precedent[] {
  const history = historyOf(service, tasks, swarm);
  const failed = tasks.filter((task) => hasFailed(history.runOf(task)) && !task.Status.Err?.includes(nodeStateError));
  const hasStopped = isRolledBack(service) || service.UpdateStatus?.State === 'paused';
  const found: Precedent[] = [];
  const judged: Precedent[] = [];

  for (const task of failed) {
    if (precedentFor(task, found) ?? precedentFor(task, judged)) continue;
    const cause = causes.find(([known]) => isProvenBy(known, task.Status.Err ?? ''))?.[1];
    const anywhere = precedentOf(task, cause ?? exitTraits, outcomeOf(task));
    const here = { ...anywhere, When: { ...anywhere.When, NodeID: task.NodeID } };
    judged.push(here);

    const alike = tasks.filter((other) => precedentFor(other, [anywhere]));
    const { failures, proofs } = history.recordOf(alike);
    const isOver = !failures.some((run) => run.task.ID === task.ID);
    if (isOver && !lacksOnNode(task, cause, swarm)) continue;

    // A single failure may be an accident, unless it stopped an update or was a job's last attempt.
    const isInSlot = (other: Task) => slotOf(other) === slotOf(task);
    const repeats = failures.filter((run) => isInSlot(run.task)).length > 1;
    if (!cause && !repeats && !hasStopped && !(alike.find(isInSlot) === task && isJob(service))) continue;

    const working = proofs.filter((run) => run.outcome === 'running' || changedAt(run.task) >= changedAt(task));
    const retries = alike.filter((other) => isWanted(other) && !working.some((run) => run.task.ID === other.ID));
    const IsPast = retries.length === 0 && !followsFromImage(task);

    // A change of the constraints may fix the failure, by selecting a node that has what the task needs.
    const placedAlike = precedentOf(task, [...(cause ?? exitTraits), 'Constraints'], outcomeOf(task));
    if (working.length === 0) found.push({ ...here, IsPast }, { ...placedAlike, IsPast });
    else if ((cause || !task.Slot) && !working.some((run) => run.task.NodeID === task.NodeID))
      found.push({ ...here, IsPast });
  }
  return found;
}

/** While the swarm still wants such a task, a repair would have let it start. */
const isWanted = ({ DesiredState }: Task): boolean => DesiredState === 'running' || DesiredState === 'ready';

/** An image with a digest never changes, so nobody can repair what it lacks. */
const followsFromImage = ({ Spec, Status: { Err = '' } }: Task): boolean =>
  Boolean(Spec.ContainerSpec?.Image?.includes('@')) && (otherPlatform.test(Err) || missingCommand.test(Err));

/**
 * True if a task's node lacked a bound path, or an image that no registry has, within the last hour. The service
 * recovers on another node, but that doesn't heal this one.
 */
function lacksOnNode(task: Task, cause: readonly Trait[] | undefined, swarm: Observation): boolean {
  const isLocalImage = cause?.includes('Image') && !task.Spec.ContainerSpec?.Image?.includes('@');
  const isMissing = isLocalImage || task.Status.Err?.includes('bind source path does not exist');
  return Boolean(isMissing) && timeInState(task, swarm) < 60 * minute;
}

/** True if a service's tasks keep exiting with 0, and nothing shows that this is periodic work. */
export function hasUnclearExits(name: string, { services, tasks = [], time }: ClusterView): boolean {
  const service = services?.find(({ Spec }) => Spec.Name === name);
  if (!service) return false;

  const own = tasks.filter(({ ServiceID }) => ServiceID === service.ID);
  const { slots } = historyOf(service, own, { now: Date.parse(time ?? '') || latestChange(own) });
  return slots.some(isUnclear);
}

function outcomeOf(task: Task): Outcome {
  const { Spec, Status } = task;
  const { State, Err = '' } = Status;
  if (State === 'rejected') return { Kind: 'rejected', Err };
  const hasExited = State === 'complete' || /^task: non-zero exit \(\d+\)$/.test(Err);
  // Predict a plain exit only without a health check: with one, a task that exits early never reaches the state
  // `running`.
  const isChecked = Spec.ContainerSpec?.Healthcheck?.Test?.[0]?.startsWith('CMD');
  if (hasExited && !isChecked) return { Kind: 'exits', ExitCode: State === 'complete' ? 0 : exitStatusOf(task) };
  return { Kind: 'failed', Err: Err || 'the container ends or is unhealthy, as in the swarm' };
}
