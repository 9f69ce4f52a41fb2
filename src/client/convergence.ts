import type { Service, Task } from '../api';
import { compareTaskStates } from '../api';

/** A service's current tasks, and how many of them have reached their desired state. */
export interface TaskCount {
  /** One task per slot, or per node for global services and global jobs. */
  readonly tasks: ReadonlyMap<number | string, Task>;
  readonly done: number;
  readonly wanted: number;
}

type KeyOf = (task: Task) => number | string;

const bySlot: KeyOf = (task) => task.Slot ?? 0;
const byNode: KeyOf = (task) => task.NodeID ?? '';

/**
 * Counts tasks as `docker service` does while it waits (API-111). `tasks` are the tasks of the newest spec, and
 * `active` the nodes that aren't down.
 */
export function countTasks(service: Service, tasks: readonly Task[], active: ReadonlySet<string>): TaskCount {
  const { Replicated, Global, ReplicatedJob, GlobalJob } = service.Spec.Mode ?? {};
  if (ReplicatedJob || GlobalJob) {
    const found = tasksOfRun(service, tasks, ReplicatedJob ? bySlot : byNode);
    const done = [...found.values()].filter((task) => task.Status.State === 'complete').length;
    const { TotalCompletions, MaxConcurrent } = ReplicatedJob ?? {};
    return { tasks: found, done, wanted: ReplicatedJob ? (TotalCompletions ?? MaxConcurrent ?? 1) : found.size };
  }
  const isActive = (task: Task) => !task.NodeID || active.has(task.NodeID);
  const found = newest(tasks, Global ? byNode : bySlot, (task) => Global !== undefined || isActive(task));
  const counted = new Map([...found].filter(([, task]) => isActive(task)));
  const done = [...counted.values()].filter(isRunning).length;
  // The service's status has the number of eligible nodes. If the status is absent, the nodes with a task are counted.
  const nodes = Math.max(found.size, service.ServiceStatus?.DesiredTasks ?? 0);
  return { tasks: counted, done, wanted: Global ? nodes : (Replicated?.Replicas ?? 1) };
}

function isRunning({ DesiredState, Status }: Task): boolean {
  return compareTaskStates(DesiredState, 'running') <= 0 && Status.State === 'running';
}

/** Picks one task per key: the task with the earliest desired state, then with the earliest actual state. */
function newest(tasks: readonly Task[], keyOf: KeyOf, counts: (task: Task) => boolean) {
  const found = new Map<number | string, Task>();
  for (const task of tasks) {
    const isGone = [task.DesiredState, task.Status.State].some((state) => compareTaskStates(state, 'remove') >= 0);
    const known = found.get(keyOf(task));
    const order =
      known &&
      (compareTaskStates(task.DesiredState, known.DesiredState) ||
        compareTaskStates(task.Status.State, known.Status.State));
    if (!isGone && (order === undefined || order < 0) && counts(task)) found.set(keyOf(task), task);
  }
  return found;
}

/** Picks the least advanced task for each key, among the tasks of the job's current iteration. */
function tasksOfRun(service: Service, tasks: readonly Task[], keyOf: KeyOf) {
  const found = new Map<number | string, Task>();
  for (const task of tasks) {
    if (task.JobIteration?.Index !== service.JobStatus?.JobIteration.Index) continue;
    const known = found.get(keyOf(task));
    if (!known || compareTaskStates(task.Status.State, known.Status.State) < 0) found.set(keyOf(task), task);
  }
  return found;
}

/** The default time for which tasks must run to count as stable, in nanoseconds. */
const defaultMonitor = 5e9;

/** Tracks whether a service's tasks have run for the whole monitor period (API-110). Times are in milliseconds. */
export class StabilityMonitor {
  #since: number | undefined;

  /** Records whether all tasks are running. Returns `relapsed` if they were at the last poll, but no longer are. */
  note(allRun: boolean, now: number): 'moving' | 'relapsed' | 'stable' {
    const before = this.#since;
    this.#since = allRun ? (before ?? now) : undefined;
    if (allRun) return 'stable';
    return before === undefined ? 'moving' : 'relapsed';
  }

  /** Returns the milliseconds until the service counts as converged, or undefined unless all tasks are running. */
  timeLeft({ Spec: { UpdateConfig } }: Service, now: number): number | undefined {
    return this.#since === undefined
      ? undefined
      : (UpdateConfig?.Monitor || defaultMonitor) / 1e6 - (now - this.#since);
  }
}
