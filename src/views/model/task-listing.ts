import type { Task } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { Change, ClusterState } from './cluster-state';
import { noChange } from './cluster-state';
import { prefetch, sliceServices, tasksPerSlice } from './task-slices';

/** The interval at which a long task listing reports changes, in wall milliseconds. */
const reportInterval = 150;

export interface TaskListener {
  /** Receives a change. Returns false if it was empty. */
  onChange(change: Change): boolean;
  /** Called when everything except the tasks is loaded, if loading the tasks will take a while. */
  onOpened(): void;
  /** Called with the duration of a long task listing. */
  onFinished(milliseconds: number): void;
}

/** Lists the tasks of services, in slices if there are many. */
export class TaskListing {
  readonly #client: EngineClient;
  readonly #objects: ClusterState;
  readonly #listener: TaskListener;

  constructor(client: EngineClient, objects: ClusterState, listener: TaskListener) {
    this.#client = client;
    this.#objects = objects;
    this.#listener = listener;
  }

  /**
   * Lists the tasks of some or all services, and reports the changes together with `before`. Returns true if any
   * occurred.
   */
  async list(stale: Set<string> | 'all', before: Change, signal: AbortSignal): Promise<boolean> {
    const known = this.#objects.services.values().filter(({ ID }) => stale === 'all' || stale.has(ID));
    const slices = sliceServices(known, this.#objects);
    let change = before;
    if (slices.length <= 1) {
      const taken = await this.#store(stale, await this.tasksOf(stale), change, signal);
      return taken && this.#listener.onChange(change);
    }
    let changed = this.#listener.onChange(change);
    this.#listener.onOpened();
    change = noChange();
    const began = Date.now();
    let reportedAt = began;
    // List removed services too, so that their tasks disappear once they have stopped.
    const gone = [...this.#objects.serviceIDsOfTasks()].filter((id) => !this.#objects.services.get(id));
    const parts = [...slices, ...(gone.length > 0 ? [gone] : [])].map((slice) => new Set(slice));
    for await (const [services, tasks] of prefetch(parts, (part) => this.tasksOf(part))) {
      if (!(await this.#store(services, tasks, change, signal))) return false;
      if (Date.now() - reportedAt > reportInterval) {
        changed = this.#listener.onChange(change) || changed;
        change = noChange();
        reportedAt = Date.now();
      }
      await new Promise((done) => setTimeout(done));
      if (signal.aborted) return false;
    }
    this.#listener.onFinished(Date.now() - began);
    return this.#listener.onChange(change) || changed;
  }

  /** Stores the tasks of some or all services. Returns false if aborted. */
  async #store(
    services: Set<string> | 'all',
    tasks: readonly Task[],
    change: Change,
    signal: AbortSignal,
  ): Promise<boolean> {
    const scope = services === 'all' ? undefined : services;
    if (signal.aborted) return false;
    // Yield between steps, since a single service may have too many tasks for one step.
    for (const _ of this.#objects.replacingTasks(change, tasks, scope, tasksPerSlice)) {
      if (tasks.length > tasksPerSlice) await new Promise((done) => setTimeout(done));
      if (signal.aborted) return false;
    }
    return true;
  }

  /**
   * Lists the tasks of some services. If the engine refuses the filter, as it does for a removed service (API-22),
   * lists all tasks and filters them here.
   */
  async tasksOf(services: Set<string> | 'all'): Promise<readonly Task[]> {
    if (services === 'all') return this.#client.tasks.list();
    try {
      return await this.#client.tasks.list({ service: [...services] });
    } catch {
      return (await this.#client.tasks.list()).filter((task) => services.has(task.ServiceID ?? ''));
    }
  }
}
