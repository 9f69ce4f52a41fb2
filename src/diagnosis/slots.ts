import type { Node, Service, Task, TaskSpec } from '../api';
import { compareTaskStates, isTerminal } from '../api';
import { groupBy } from '../formats/collections';
import { nodeMatches, parseConstraints } from '../simulation/swarm/constraint';
import { sameSpec } from '../simulation/swarm/orchestrator/spec-equality';
import { isInterrupted, minute, repeatsOnPurpose, restartsAfterSuccess, taskLifetime } from './ends';
import type { ServiceFinding } from './finding';
import type { Observation } from './observation';
import { byID, isDown, isGlobal, isJob, takesTasks, timeInState } from './observation';

/** The tasks of one replica, or those of a global service on one node. */
export interface Slot {
  /** The newest task that is meant to run, or else the newest task. */
  readonly current: Task;
  /** The slot's tasks, newest first. */
  readonly tasks: readonly Task[];
  /** The ended tasks that show that the slot is failing now, newest first. Old failures are excluded. */
  readonly failures: readonly Task[];
}

/** The data about one service that the diagnosis rules examine. */
export interface ServiceView {
  readonly service: Service;
  readonly name: string;
  readonly slots: readonly Slot[];
  /** The number of slots that the service wants. */
  readonly wanted: number;
  readonly swarm: Observation;
}

export type Symptom = Omit<ServiceFinding, 'subject' | 'services'>;

export type ServiceRule = (view: ServiceView) => Symptom | undefined;

export const isLive = ({ Status, DesiredState }: Task): boolean =>
  !isTerminal(Status.State) && compareTaskStates(DesiredState, 'complete') <= 0;

export function nodeMeetsConstraints(constraints: readonly string[] | undefined, node: Node): boolean {
  try {
    return nodeMatches(parseConstraints(constraints ?? []), { ...node, Role: node.Spec.Role });
  } catch {
    return true; // SCHED-14: the scheduler ignores constraints that it can't read.
  }
}

/**
 * Corrects the end time of an exited task that the managers rewrote later. They created its successor when it ended, so
 * that time is used.
 */
function withEndBefore(successor: Task | undefined, task: Task): Task {
  if (!successor || (task.Status.State !== 'failed' && task.Status.State !== 'complete')) return task;
  const { CreatedAt } = successor;
  return Date.parse(task.UpdatedAt) > Date.parse(CreatedAt) + 1_000 ? { ...task, UpdatedAt: CreatedAt } : task;
}

/** Returns the slots that a service still wants. */
export function slotsOf(service: Service, tasks: readonly Task[], swarm: Observation): Slot[] {
  const iteration = service.JobStatus?.JobIteration?.Index ?? 0;
  const own = tasks.filter((task) => task.DesiredState !== 'remove' && (task.JobIteration?.Index ?? 0) === iteration);
  const groups = groupBy(own, (task) => (isGlobal(service) ? task.NodeID : (task.Slot ?? 0)));
  const slots = [...groups.values()].map((listed): Slot => {
    listed.sort((a, b) => Date.parse(b.CreatedAt) - Date.parse(a.CreatedAt));
    const group = listed.map((task, index) => withEndBefore(listed[index - 1], task));
    const current = group.find(isLive) ?? group[0]!;
    return { current, tasks: group, failures: failuresOf(service, current, group, swarm) };
  });
  if (isGlobal(service)) {
    return slots.filter(({ current }) => {
      const node = byID(swarm.nodes, current.NodeID);
      if (isDown(node)) return false;
      return (
        isLive(current) ||
        (node?.Spec.Availability === 'active' &&
          nodeMeetsConstraints(service.Spec.TaskTemplate.Placement?.Constraints, node))
      );
    });
  }
  const filled = slots.filter(({ current }) => isLive(current) || current.Status.State === 'complete');
  return !isJob(service) && filled.length >= replicasOf(service) ? filled : slots;
}

export const replicasOf = ({ Spec }: Service): number => Spec.Mode?.Replicated?.Replicas ?? 1;

export function serviceViewOf(service: Service, tasks: readonly Task[], swarm: Observation): ServiceView {
  const slots = slotsOf(service, tasks, swarm);
  return { service, name: service.Spec.Name, slots, wanted: wantedBy(service, slots, swarm), swarm };
}

function wantedBy(service: Service, slots: readonly Slot[], { nodes = [] }: Observation): number {
  const { Mode, TaskTemplate } = service.Spec;
  if (Mode?.ReplicatedJob) return Mode.ReplicatedJob.TotalCompletions ?? Mode.ReplicatedJob.MaxConcurrent ?? 1;
  if (!isGlobal(service)) return replicasOf(service);
  // A global job skips nodes that joined after its start.
  if (isJob(service) && slots.length > 0) return slots.length;
  const served = new Set(slots.map(({ current }) => current.NodeID));
  const constraints = TaskTemplate.Placement?.Constraints;
  return (
    slots.length +
    nodes.filter((node) => !served.has(node.ID) && takesTasks(node) && nodeMeetsConstraints(constraints, node)).length
  );
}

/**
 * True if a task matches the spec, ignoring placement: a changed placement replaces no task whose node still suits it
 * (ORCH-80).
 */
export const hasSpec = ({ Spec }: Task, spec: TaskSpec): boolean =>
  sameSpec(
    { ...Spec, Placement: spec.Placement, Runtime: spec.Runtime, Networks: spec.Networks ?? Spec.Networks },
    spec,
  );

/**
 * Returns the longest task lifetime at which two crashes count as a loop. The limit is shorter for kills and reboots,
 * which may happen twice by chance.
 */
function longestLife([last, before]: readonly Task[]): number {
  const error = last?.Status.Err ?? '';
  const isOwn =
    /exit \((?!255|137)/.test(error) || last?.Spec.Resources?.Limits?.MemoryBytes || error.includes('unhealthy');
  return (isOwn && error === before?.Status.Err ? 30 : 2) * minute;
}

function failuresOf(service: Service, current: Task, tasks: readonly Task[], swarm: Observation): Task[] {
  const mayComplete = isJob(service) || !restartsAfterSuccess(current);
  const ends: Task[] = [];
  for (const task of tasks.slice(tasks.indexOf(current) + (isLive(current) ? 1 : 0))) {
    const { State, Err } = task.Status;
    // Evictions don't count as failures. One that comes soon after a task's start doesn't end a series of failures
    // either.
    const isEvicted = !['failed', 'rejected', 'complete'].includes(State) || Err?.includes('no longer meets');
    if (
      isEvicted &&
      Date.parse(tasks[tasks.indexOf(task) - 1]?.CreatedAt ?? '') - Date.parse(task.CreatedAt) < minute / 2
    )
      continue;
    const isIntended = (State === 'complete' && mayComplete) || repeatsOnPurpose(service, task, current);
    if (isEvicted || isIntended || !sameSpec(task.Spec, current.Spec)) break;
    if (isInterrupted(task, swarm)) break;
    ends.push(task);
  }
  const recent = ends.filter((task) => timeInState(task, swarm) < 60 * minute);
  if (current.Status.State === 'pending' && current.Status.Err) return [];
  if (current.Status.State !== 'running') return recent.length > 0 ? recent : ends.slice(0, 1);
  // A task in a crash loop runs briefly too, so it counts as recovered only after it clearly outlives its predecessors.
  const crashes = recent.filter((task) => task.Status.State !== 'rejected');
  const isLoop =
    crashes.length > 2 || (crashes.length === 2 && crashes.every((task) => taskLifetime(task) < longestLife(crashes)));
  if (!isLoop) return [];
  const proof = Math.max(10_000, 1.5 * taskLifetime(crashes[0]!), 1.5 * taskLifetime(crashes[1]!));
  return timeInState(current, swarm) < proof ? crashes : [];
}
