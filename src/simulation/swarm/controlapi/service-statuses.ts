import type { ServiceStatus } from '../../../api';
import { compareTaskStates } from '../../../api';
import type { StoredService, StoredTask } from '../objects';
import type { Store } from '../store';
import type { ControlAPIContext } from './context';

/** Counts each service's running and desired tasks incrementally, because views poll these numbers constantly. */
export class TaskCounts {
  readonly #counts = new Map<string, { running: number; wanted: number }>();

  readonly #store: Store;

  constructor(store: Store) {
    this.#store = store;
    this.recount();
    store.observe(['task'], (changes) => {
      for (const { kind, action, object, previous } of changes) {
        if (kind !== 'task') continue;
        if (previous && countsAlike(previous, object)) continue;
        if (previous) this.#count(previous, -1);
        this.#count(object, action === 'remove' ? -1 : 1);
      }
    });
  }

  /** Recounts all tasks, for example after the store was restored. */
  recount(): void {
    this.#counts.clear();
    for (const task of this.#store.all('task')) this.#count(task, 1);
  }

  of(serviceID: string): { readonly running: number; readonly wanted: number } {
    return this.#counts.get(serviceID) ?? { running: 0, wanted: 0 };
  }

  #count({ ServiceID, Status, DesiredState }: StoredTask, by: 1 | -1): void {
    const runs = Status.State === 'running';
    const wanted = DesiredState === 'running';
    if (!ServiceID || !(runs || wanted)) return;
    let counts = this.#counts.get(ServiceID);
    if (!counts) {
      counts = { running: 0, wanted: 0 };
      this.#counts.set(ServiceID, counts);
    }
    if (runs) counts.running += by;
    if (wanted) counts.wanted += by;
    if (counts.running === 0 && counts.wanted === 0) this.#counts.delete(ServiceID);
  }
}

function countsAlike(a: StoredTask, b: StoredTask): boolean {
  return (
    (a.Status.State === 'running') === (b.Status.State === 'running') &&
    (a.DesiredState === 'running') === (b.DesiredState === 'running')
  );
}

/** Returns a service's running, desired and completed task counts for `GET /services?status=true` (API-30). */
export function serviceStatus(store: Store, service: StoredService, counts?: TaskCounts): ServiceStatus {
  const { Replicated, Global, ReplicatedJob, GlobalJob } = service.Spec.Mode ?? {};
  if (counts && !ReplicatedJob && !GlobalJob) {
    const { running, wanted } = counts.of(service.ID);
    return { RunningTasks: running, DesiredTasks: Global ? wanted : (Replicated?.Replicas ?? 1), CompletedTasks: 0 };
  }
  const job = ReplicatedJob !== undefined || GlobalJob !== undefined;
  const iteration = service.JobStatus?.JobIteration.Index ?? 0;
  let RunningTasks = 0;
  let CompletedTasks = 0;
  let wanted = 0;
  for (const task of store.tasksOfService(service.ID).values()) {
    if (job && (task.JobIteration?.Index ?? 0) !== iteration) continue;
    if (task.Status.State === 'running') RunningTasks++;
    if (job && task.Status.State === 'complete') CompletedTasks++;
    if (Global ? task.DesiredState === 'running' : GlobalJob && willComplete(task)) wanted++;
  }
  const DesiredTasks = ReplicatedJob
    ? (ReplicatedJob.MaxConcurrent ?? 1)
    : Global || GlobalJob
      ? wanted
      : (Replicated?.Replicas ?? 1);
  return { RunningTasks, DesiredTasks, CompletedTasks };
}

function willComplete(task: StoredTask): boolean {
  return task.DesiredState === 'complete' && compareTaskStates(task.Status.State, 'complete') < 0;
}

/** Returns the statuses of services by ID, skipping unknown IDs (API-30). */
export function listServiceStatuses(
  { store, counts }: ControlAPIContext,
  ids: readonly string[],
): ReadonlyMap<string, ServiceStatus> {
  const statuses = new Map<string, ServiceStatus>();
  for (const id of ids) {
    const service = store.get('service', id);
    if (service) statuses.set(id, serviceStatus(store, service, counts));
  }
  return statuses;
}
