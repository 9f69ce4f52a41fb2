import type { Task } from '../../../api';
import { memoizeByObject } from '../../runtime/once';
import type { StoredTask } from '../../swarm/objects';
import type { Store } from '../../swarm/store';
import { projectTask } from './task';

/**
 * Caches the API form of a store's immutable tasks, indexed by their position in the store. A WeakMap of 100,000 tasks
 * would pause the garbage collector for most of a second.
 */
class TaskProjectionCache {
  readonly #store: Store;
  readonly #tasks: (StoredTask | undefined)[] = [];
  readonly #projected: (Task | undefined)[] = [];

  constructor(store: Store) {
    this.#store = store;
  }

  /** Converts tasks to their API form. The tasks must be the store's current versions. */
  project(tasks: readonly StoredTask[], volumes: boolean): readonly Task[] {
    this.#compact();
    return tasks.map((task) => {
      const place = this.#store.placeOf('task', task.ID);
      if (this.#tasks[place] !== task) {
        this.#tasks[place] = task;
        this.#projected[place] = projectTask(task, volumes);
      }
      return this.#projected[place]!;
    });
  }

  /** Drops the entries of removed tasks once they outnumber the live ones. */
  #compact(): void {
    if (this.#tasks.length <= 2 * this.#store.count('task') + 1_000) return;
    for (let place = 0; place < this.#tasks.length; place++) {
      if (this.#store.at('task', place) === this.#tasks[place]) continue;
      this.#tasks[place] = undefined;
      this.#projected[place] = undefined;
    }
    while (this.#tasks.length > 0 && this.#tasks.at(-1) === undefined) {
      this.#tasks.pop();
      this.#projected.pop();
    }
  }
}

export const taskProjectionCache = memoizeByObject((store: Store) => new TaskProjectionCache(store));
