import type { Task } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { ClusterState } from './cluster-state';

/** A task that stays `new` for this many wall milliseconds counts as stuck. */
const stuckAfter = 1_000;

/**
 * Finds out why unscheduled tasks wait for addresses, ports or networks. A real engine only logs that, but a simulation
 * explains it on request. A service's tasks share the reason, so only one is queried.
 */
export class WaitReasons {
  readonly #client: EngineClient;
  readonly #objects: ClusterState;
  readonly #onFound: (service: string) => void;
  readonly #reasons = new Map<string, { readonly task: string; readonly text: string }>();
  readonly #timers = new Map<string, ReturnType<typeof setTimeout>>();

  constructor(client: EngineClient, objects: ClusterState, found: (service: string) => void) {
    this.#client = client;
    this.#objects = objects;
    this.#onFound = found;
  }

  of({ ServiceID = '', Status }: Task): string | undefined {
    return Status.State === 'new' ? this.#reasons.get(ServiceID)?.text : undefined;
  }

  /** Checks changed services for stuck tasks. */
  check(services: Iterable<string>): void {
    for (const id of services) {
      const known = this.#reasons.get(id);
      if (known && this.#objects.tasks.get(known.task)?.Status.State !== 'new') this.#reasons.delete(id);
      if (this.#reasons.has(id) || this.#timers.has(id) || !this.#waiting(id)) continue;
      this.#timers.set(
        id,
        setTimeout(() => {
          this.#timers.delete(id);
          void this.#ask(id).catch(() => {});
        }, stuckAfter),
      );
    }
  }

  clear(): void {
    for (const timer of this.#timers.values()) clearTimeout(timer);
    this.#timers.clear();
    this.#reasons.clear();
  }

  async #ask(service: string): Promise<void> {
    const task = this.#waiting(service);
    if (!task) return;
    const { message, remedies } = await this.#client.lab.explain(task.ID);
    const full = remedies.flatMap((remedy) => /: (.* has no address left)$/.exec(remedy)?.[1] ?? []);
    const text = full[0] ?? message;
    if (!text || this.#objects.tasks.get(task.ID)?.Status.State !== 'new') return;
    this.#reasons.set(service, { task: task.ID, text });
    this.#onFound(service);
  }

  #waiting(service: string): Task | undefined {
    if (![...this.#objects.countOfService(service).movingOn()].includes('')) return undefined;
    return this.#objects.tasksOfService(service).find(({ Status }) => Status.State === 'new');
  }
}
