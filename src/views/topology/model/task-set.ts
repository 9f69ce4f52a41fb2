import type { TaskItem } from './items';
import { isStandalone, isTrouble } from './items';

/** The tasks and standalone containers of one node or service. They are sorted lazily. */
export class TaskSet {
  readonly #tasks = new Set<TaskItem>();
  #sorted: readonly TaskItem[] | undefined;
  #trouble = 0;
  #containers = 0;
  /** The counts of all tasks and of tasks with problems, by service. */
  readonly #services = new Map<number, { count: number; trouble: number }>();

  get size(): number {
    return this.#tasks.size;
  }

  /** Returns the number of standalone containers in the set. */
  get containers(): number {
    return this.#containers;
  }

  get trouble(): number {
    return this.#trouble;
  }

  get services(): ReadonlyMap<number, { readonly count: number; readonly trouble: number }> {
    return this.#services;
  }

  add(task: TaskItem): void {
    this.#tasks.add(task);
    this.#count(task, 1);
  }

  remove(task: TaskItem): void {
    if (this.#tasks.delete(task)) this.#count(task, -1);
  }

  #count(task: TaskItem, by: 1 | -1): void {
    const trouble = isTrouble(task) ? by : 0;
    this.#trouble += trouble;
    if (isStandalone(task)) this.#containers += by;
    this.#sorted = undefined;
    const service = this.#services.get(task.service);
    if (!service) this.#services.set(task.service, { count: by, trouble });
    else {
      service.count += by;
      service.trouble += trouble;
      if (service.count === 0) this.#services.delete(task.service);
    }
  }

  /** Discards the cached order after names changed. */
  unsort(): void {
    this.#sorted = undefined;
  }

  sorted(order: (a: TaskItem, b: TaskItem) => number): readonly TaskItem[] {
    this.#sorted ??= [...this.#tasks].sort(order);
    return this.#sorted;
  }

  [Symbol.iterator](): Iterator<TaskItem> {
    return this.#tasks.values();
  }
}
