// Infers from a real swarm's tasks which specs fail there.

import type { Endpoint, Service, Task } from '../../api';
import { isTerminal } from '../../api';
import { isJob, isRolledBack, stateSince } from '../../diagnosis/observation';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import type { Outcome, Precedent, Trait } from '../../simulation/swarm/precedent';
import { precedentFor, precedentOf } from '../../simulation/swarm/precedent';

/** A task of the original swarm, with its real timestamps but the copy's IDs in its spec. */
export type ObservedTask = Task & { readonly Endpoint: Endpoint };

/** The parts of a spec that may cause a program to exit. */
const exitTraits: readonly Trait[] = ['ContainerSpec', 'Limits', 'Networks', 'LogDriver'];

/** Errors with a known cause, each with the only parts of a spec that can fix the error. */
const causes: readonly (readonly [RegExp, readonly Trait[]])[] = [
  [/No such image|pull access denied|failed to resolve reference|manifest/, ['Image']],
  [/invalid mount config|mount(ing| local) volume/, ['Mounts']],
  [/port is already allocated|bind.*address already in use/, ['Ports']],
  [/executable file not found/, ['Image', 'Command', 'Args']],
  [/Pool overlaps/, ['Networks']],
];

/** Matches errors caused by a node's state rather than the spec. */
const nodeStateErrors = /no longer meets|missing network attachments|No such container/;

/**
 * Task lifetimes in milliseconds: running for `proven` counts as a successful start, and ending after `longest` isn't a
 * startup failure.
 */
const life = { proven: 10_000, longest: 10 * 60_000 };

export const slotOf = ({ Slot, NodeID }: Task): number | string | undefined => Slot || NodeID;
const changedAt = (task: Task): number => Date.parse(stateSince(task));
const lifeOf = (task: Task): number => changedAt(task) - Date.parse(task.CreatedAt);

/** True if a service's tasks may complete without being restarted. */
export const mayComplete = (service: Service): boolean =>
  isJob(service) || (service.Spec.TaskTemplate.RestartPolicy?.Condition ?? 'any') !== 'any';

/**
 * Returns the failures that would happen again, as precedents (known outcomes) for the copy. `tasks` is sorted newest
 * first, and `now` is the engine's time in milliseconds.
 */
export function failuresOf(service: Service, tasks: readonly ObservedTask[], now: number): Precedent[] {
  const hasFailed = ({ Status: { State } }: Task) =>
    State === 'failed' || State === 'rejected' || (State === 'complete' && !mayComplete(service));
  const failed = tasks.filter(
    (task) => hasFailed(task) && lifeOf(task) < life.longest && !nodeStateErrors.test(task.Status.Err ?? ''),
  );
  const hasStopped = isRolledBack(service) || service.UpdateStatus?.State === 'paused';
  const found: Precedent[] = [];
  const judged: Precedent[] = [];
  for (const task of failed) {
    if (precedentFor(task, found) ?? precedentFor(task, judged)) continue;
    const cause = causes.find(([text]) => text.test(task.Status.Err ?? ''))?.[1];
    const anywhere = precedentOf(task, cause ?? exitTraits, outcomeOf(task));
    const here = { ...anywhere, When: { ...anywhere.When, NodeID: task.NodeID } };
    judged.push(here);
    const alike = tasks.filter((other) => precedentFor(other, [anywhere]));
    const slot = alike.filter((other) => slotOf(other) === slotOf(task));
    const repeats = slot.filter(hasFailed).length > 1;
    // A single failure may be an accident, unless it stopped an update or was a job's last attempt.
    if (!cause && !repeats && !hasStopped && !(slot[0] === task && isJob(service))) continue;
    const enough = anywhere.Kind === 'exits' ? (repeats ? 2 : 1) * lifeOf(task) : 0;
    const works = (other: Task): boolean => {
      const { State, ContainerStatus } = other.Status;
      if (State === 'running') return now - changedAt(other) >= enough;
      if (hasFailed(other) || changedAt(other) < changedAt(task)) return false;
      return (
        State === 'complete' ||
        (isTerminal(State) && !!ContainerStatus?.ContainerID && lifeOf(other) > 2 * lifeOf(task) + life.proven)
      );
    };
    const working = alike.filter(works);
    // A change of the constraints may fix the failure, by selecting a node that has what the task needs.
    if (working.length === 0)
      found.push(here, precedentOf(task, [...(cause ?? exitTraits), 'Constraints'], outcomeOf(task)));
    else if ((cause || !task.Slot) && !working.some(({ NodeID }) => NodeID === task.NodeID)) found.push(here);
  }
  return found;
}

function outcomeOf({ Spec, Status: { State, Err = '', ContainerStatus } }: Task): Outcome {
  if (State === 'rejected') return { Kind: 'rejected', Err };
  const hasExited = State === 'complete' || /^task: non-zero exit \(\d+\)$/.test(Err);
  // Predict a plain exit only without a health check: with one, a task that exits early never reaches the state
  // `running`.
  const isChecked = Spec.ContainerSpec?.Healthcheck?.Test?.[0]?.startsWith('CMD');
  if (hasExited && !isChecked) return { Kind: 'exits', ExitCode: ContainerStatus?.ExitCode ?? 1 };
  return { Kind: 'failed', Err: Err || 'the container ends or is unhealthy, as in the swarm' };
}

/**
 * Infers failures from snapshots of earlier releases, which lack ended tasks. An empty slot is assumed to be between
 * two attempts. `idle` lists the nodes on which a global service has no task.
 */
export function impliedFailures(
  service: Service,
  tasks: readonly ObservedTask[],
  now: number,
  idle: readonly string[],
): Precedent[] {
  const { Spec, PreviousSpec, UpdateStatus, UpdatedAt } = service;
  const state = UpdateStatus?.State ?? '';
  const isPaused = state.endsWith('paused');
  if (isJob(service) || /updating|started/.test(state)) return [];
  // Infer no failure for a run-once service, whose slots are also empty after it succeeds.
  const isServer = Spec.EndpointSpec?.Ports?.length || (isPaused && tasks.length > 0);
  if (mayComplete(service) && !isServer) return [];
  const current = tasks.filter((task) => sameSpec(task.Spec.ContainerSpec, Spec.TaskTemplate.ContainerSpec));
  const isEmpty = idle.length > 0 || new Set(tasks.map(slotOf)).size < (Spec.Mode?.Replicated?.Replicas ?? 0);
  if (!isPaused && !isEmpty && !current.some(({ Status }) => isTerminal(Status.State))) return [];
  const works = (task: Task) =>
    task.Status.State === 'running' &&
    (now - changedAt(task) > life.proven || changedAt(task) - Date.parse(UpdatedAt) < life.proven);
  const outcome = {
    Kind: 'failed',
    Err: "this spec fails in the swarm now, and the snapshot doesn't say why",
  } as const;
  const task = { Spec: Spec.TaskTemplate };
  if (current.some(works))
    return idle.map((NodeID) => precedentOf({ ...task, NodeID }, [...exitTraits, 'NodeID'], outcome));
  // If only the previous image has a digest, the registry didn't find the new one, so blame the image.
  const [was, is] = [PreviousSpec, Spec].map((spec) => spec?.TaskTemplate.ContainerSpec?.Image?.includes('@'));
  return [precedentOf(task, was && !is ? ['Image'] : exitTraits, outcome)];
}
