import type { TaskLook } from './look';
import { isAlone, isTrouble } from './look';

/** The tasks and standalone containers of one node or service. They are sorted lazily. */
export class Crowd {
  readonly #tasks = new Set<TaskLook>();
  #sorted: readonly TaskLook[] | undefined;
  #trouble = 0;
  #alone = 0;
  /** The counts of all tasks and of troubled tasks, by service. */
  readonly #services = new Map<number, { count: number; trouble: number }>();

  get size(): number {
    return this.#tasks.size;
  }

  /** Returns the number of standalone containers in the set. */
  get alone(): number {
    return this.#alone;
  }

  get trouble(): number {
    return this.#trouble;
  }

  get services(): ReadonlyMap<number, { readonly count: number; readonly trouble: number }> {
    return this.#services;
  }

  add(task: TaskLook): void {
    this.#tasks.add(task);
    this.#count(task, 1);
  }

  remove(task: TaskLook): void {
    if (this.#tasks.delete(task)) this.#count(task, -1);
  }

  #count(task: TaskLook, by: 1 | -1): void {
    const trouble = isTrouble(task) ? by : 0;
    this.#trouble += trouble;
    if (isAlone(task)) this.#alone += by;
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

  sorted(order: (a: TaskLook, b: TaskLook) => number): readonly TaskLook[] {
    this.#sorted ??= [...this.#tasks].sort(order);
    return this.#sorted;
  }

  [Symbol.iterator](): Iterator<TaskLook> {
    return this.#tasks.values();
  }
}
