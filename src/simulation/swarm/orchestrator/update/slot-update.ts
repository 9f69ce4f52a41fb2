import type { UpdateOrder } from '../../../../api';
import { taskStateOrder } from '../../../../api';
import type { ControlContext } from '../../control-loop';
import type { StoredNode, StoredService, StoredTask } from '../../objects';
import type { Transaction } from '../../store';
import { setDesired } from '../desired';
import type { DirtyCheck } from '../dirty';
import { newTask } from '../new-task';
import type { RestartSupervisor } from '../restart/supervisor';
import { isGlobal } from '../service-mode';
import type { Slot } from '../slot';
import { isLive } from '../slot';
import type { UpdateFailures } from './failures';

export interface UpdateContext {
  readonly context: ControlContext;
  readonly service: StoredService;
  readonly restarts: RestartSupervisor;
  readonly dirty: DirtyCheck;
  readonly failures: UpdateFailures;
  readonly order: UpdateOrder;
}

/**
 * Updates one slot: keeps an existing up-to-date task or creates one, and shuts the others down in the configured order
 * (ORCH-87, ORCH-88). Finishes when the new task runs or fails, with no timeout (ORCH-89). Like the engine, it uses a
 * snapshot of the slot from the update's start.
 */
export class SlotUpdate {
  readonly #tools: UpdateContext;
  readonly #done: () => void;
  readonly #slot: Slot;
  #released = false;
  #cameUp = false;
  #ended = false;
  /** The ID of the created task, or undefined if an existing task was kept. */
  readonly taskID: string | undefined;

  constructor(tools: UpdateContext, slot: Slot, done: () => void) {
    this.#tools = tools;
    this.#done = done;
    this.#slot = slot;
    this.taskID = this.#begin();
  }

  observe(task: StoredTask): void {
    if (this.#ended || this.#cameUp || taskStateOrder[task.Status.State] < taskStateOrder.running) return;
    this.#cameUp = true;
    if (this.#tools.order === 'start-first' && task.Status.State === 'running') this.#shutDown(this.#slot);
    this.#check();
  }

  /** Finishes the slot's update because its new task was deleted, for example with its node. */
  taskRemoved(): void {
    this.#finish();
  }

  /** Stops this slot's update without undoing the steps already begun. */
  cancel(): void {
    this.#ended = true;
  }

  #begin(): string | undefined {
    const { context, dirty, service } = this.#tools;
    if (!context.store.get('service', service.ID)) return this.#finish();
    const clean = this.#slot.filter((task) => isLive(task) && !dirty.isTaskDirty(task, this.#nodeOf(task)));
    const kept = clean.find((task) => task.DesiredState === 'running') ?? clean.at(-1);
    return kept ? this.#keep(kept) : this.#create();
  }

  #keep(kept: StoredTask): undefined {
    const others = this.#slot.filter((task) => task.ID !== kept.ID);
    if (this.#isOvertaken(others)) return this.#finish();
    const stopped = this.#shutDown(others);
    if (kept.DesiredState === 'running') return this.#finish();
    this.#tools.restarts.delayStart(kept.ID, 0, stopped, () => this.#finish());
  }

  #create(): string | undefined {
    const { context, service, restarts, failures, order } = this.#tools;
    if (order === 'stop-first' && this.#isOvertaken(this.#slot)) return this.#finish();
    const first = this.#slot[0]!;
    const draft = newTask(context, service, first.Slot ?? 0, isGlobal(service) ? first.NodeID : undefined);
    failures.created(draft.ID);
    const stopped = context.store.update((tx) => {
      tx.create('task', { ...draft, DesiredState: 'ready' });
      return order === 'stop-first' ? this.#shutDownIn(tx, this.#slot) : undefined;
    });
    restarts.delayStart(draft.ID, 0, stopped, () => {
      this.#released = true;
      this.#check();
    });
    return draft.ID;
  }

  /**
   * Returns true if all these tasks were shut down since the update began, for example by a restart. The engine then
   * skips the slot, except with start-first, where the slot gets an extra task until the next reconciliation (seen on a
   * real engine).
   */
  #isOvertaken(tasks: Slot): boolean {
    const { store } = this.#tools.context;
    const wereLive = tasks.filter(isLive);
    const areLive = ({ ID }: StoredTask): boolean => {
      const task = store.get('task', ID);
      return task !== undefined && isLive(task);
    };
    return wereLive.length > 0 && !wereLive.some(areLive);
  }

  #nodeOf(task: StoredTask): StoredNode | undefined {
    return task.NodeID ? this.#tools.context.store.get('node', task.NodeID) : undefined;
  }

  #shutDown(tasks: Slot): StoredTask | undefined {
    return this.#tools.context.store.update((tx) => this.#shutDownIn(tx, tasks));
  }

  /** Shuts down the live tasks, and returns one of them. */
  #shutDownIn(tx: Transaction, tasks: Slot): StoredTask | undefined {
    const { store } = this.#tools.context;
    let stopped: StoredTask | undefined;
    for (const { ID } of tasks) {
      const task = store.get('task', ID);
      if (task && isLive(task)) stopped = setDesired(store, tx, ID, 'shutdown');
    }
    return stopped;
  }

  #check(): void {
    if (!this.#released || !this.#cameUp) return;
    // Monitoring of the new task starts only now, so it counts as failed even if it was rejected while the old task was
    // stopping (ORCH-90).
    this.#tools.failures.cameUp(this.taskID!, this.#tools.context.sim.now);
    this.#finish();
  }

  #finish(): undefined {
    if (this.#ended) return;
    this.#ended = true;
    this.#done();
  }
}
