import { isTerminal } from '../../../../api';
import type { Micros, Timer } from '../../../runtime';
import { millisecond, second } from '../../../runtime';
import type { ControlContext } from '../../control-loop';
import type { StoredNode, StoredService, StoredTask } from '../../objects';
import { DirtyCheck } from '../dirty';
import type { RestartSupervisor } from '../restart/supervisor';
import type { Slot } from '../slot';
import type { EffectiveUpdateConfig } from './config';
import { updateConfigOf } from './config';
import { UpdateFailures } from './failures';
import type { UpdateContext } from './slot-update';
import { SlotUpdate } from './slot-update';
import { completeUpdate, pauseUpdate, rollbackUpdate, startUpdate } from './status';

/**
 * An update's phase. `feeding`: workers take slots. `draining`: no more slots start, and workers finish. `monitoring`:
 * the new tasks are watched for failures. `over`: the update has ended.
 */
type Phase = 'feeding' | 'draining' | 'monitoring' | 'over';

/** One rolling update of one service to one version of its spec (ORCH-84 to ORCH-93). */
export class Updater {
  readonly #context: ControlContext;
  readonly #restarts: RestartSupervisor;
  readonly #ended: () => void;
  readonly service: StoredService;
  readonly #config: EffectiveUpdateConfig;
  #tools: UpdateContext | undefined;
  #phase: Phase = 'feeding';
  /** True if a failure paused or rolled back the update, so it must not complete. */
  #stopped = false;
  #slots: readonly Slot[] = [];
  #next = 0;
  #workers = 0;
  #monitor: Micros;
  #monitorTimer: Timer | undefined;
  readonly #delays = new Set<Timer>();
  /**
   * The slot updates in progress, by the ID of the task that each created. Those that keep an existing task are only in
   * `#active`.
   */
  readonly #byTask = new Map<string, SlotUpdate>();
  readonly #active = new Set<SlotUpdate>();
  /** The tasks that failed while the last slots were being updated. They are evaluated when monitoring begins. */
  #unjudged: string[] = [];

  /** `ended` is called when the update completes or stops, but not when it is cancelled. */
  constructor(context: ControlContext, restarts: RestartSupervisor, service: StoredService, ended: () => void) {
    this.#context = context;
    this.#restarts = restarts;
    this.service = service;
    this.#ended = ended;
    this.#config = updateConfigOf(service);
    this.#monitor = this.#config.monitor;
  }

  /** Starts updating the dirty slots, in the given or a random order (ORCH-86). */
  run(slots: readonly Slot[], order: 'given' | 'random'): void {
    const { service } = this;
    const state = service.UpdateStatus?.State;
    if (state === 'paused' || state === 'rollback_paused') {
      this.#end();
      return;
    }
    const dirty = new DirtyCheck(service);
    const nodeOf = (task: StoredTask): StoredNode | undefined =>
      task.NodeID ? this.#context.store.get('node', task.NodeID) : undefined;
    const found = slots.filter((slot) => dirty.isSlotDirty(slot, nodeOf));
    if (found.length === 0) {
      if (state === 'updating' || state === 'rollback_started') completeUpdate(this.#context, service.ID);
      this.#end();
      return;
    }
    if (state === undefined) startUpdate(this.#context, service.ID);
    this.#slots = order === 'random' ? this.#context.random.shuffle(found) : found;
    this.#tools = {
      context: this.#context,
      service,
      restarts: this.#restarts,
      dirty,
      failures: new UpdateFailures(found.length, this.#config.maxFailureRatio),
      order: this.#config.order,
    };
    this.#workers = Math.min(this.#config.parallelism || found.length, found.length);
    // Let the failed task restart first, so that lists show the rollback's task as the newest.
    const wait = state === 'rollback_started' ? millisecond : 0;
    for (let worker = 0; worker < this.#workers; worker++) this.#later(wait, () => this.#take());
  }

  /** Cancels the update. Slots already begun continue by themselves, and no more are started (ORCH-83). */
  cancel(): void {
    this.#phase = 'over';
    for (const timer of this.#delays) timer.cancel();
    this.#delays.clear();
    this.#monitorTimer?.cancel();
    for (const update of this.#active) update.cancel();
    this.#active.clear();
    this.#byTask.clear();
  }

  observe(task: StoredTask): void {
    if (this.#phase === 'over') return;
    const failed = isTerminal(task.Status.State) && this.#config.failureAction !== 'continue';
    const update = this.#byTask.get(task.ID);
    if (failed && this.#phase === 'feeding' && this.#judge(task.ID)) this.#phase = 'draining';
    else if (failed && this.#phase === 'draining' && !this.#stopped) this.#unjudged.push(task.ID);
    else if (failed && this.#phase === 'monitoring' && this.#judge(task.ID)) {
      this.#finishMonitoring();
      return;
    }
    update?.observe(task);
  }

  taskRemoved(taskID: string): void {
    this.#byTask.get(taskID)?.taskRemoved();
  }

  #later(delay: Micros, run: () => void): void {
    const timer = this.#context.store.after(delay, () => {
      this.#delays.delete(timer);
      run();
    });
    this.#delays.add(timer);
  }

  /** Gives one of the update's parallel workers the next slot, or ends the worker if none is left. */
  #take(): void {
    const slot = this.#phase === 'feeding' ? this.#slots[this.#next] : undefined;
    if (!slot) {
      this.#workers--;
      if (this.#workers === 0) this.#drained();
      return;
    }
    this.#next++;
    if (this.#next === this.#slots.length) this.#phase = 'draining';
    let update: SlotUpdate | undefined;
    let ended = false;
    update = new SlotUpdate(this.#tools as UpdateContext, slot, () => {
      ended = true;
      if (update) this.#forget(update);
      // Each of the update's workers waits for the delay after each slot, including its last (ORCH-86).
      this.#later(this.#config.delay, () => this.#take());
    });
    if (ended) return;
    this.#active.add(update);
    if (update.taskID) this.#byTask.set(update.taskID, update);
  }

  #forget(update: SlotUpdate): void {
    this.#active.delete(update);
    if (update.taskID) this.#byTask.delete(update.taskID);
  }

  /** Starts the update's monitoring period, once all slots in progress have finished (ORCH-93). */
  #drained(): void {
    if (this.#stopped) {
      this.#end();
      return;
    }
    this.#phase = 'monitoring';
    if (this.#config.delay >= this.#monitor) this.#monitor = this.#config.delay + second;
    const unjudged = this.#unjudged;
    this.#unjudged = [];
    for (const taskID of unjudged) {
      if (this.#judge(taskID)) {
        this.#finishMonitoring();
        return;
      }
    }
    this.#monitorTimer = this.#context.store.after(this.#monitor, () => this.#finishMonitoring());
  }

  #finishMonitoring(): void {
    if (!this.#stopped) completeUpdate(this.#context, this.service.ID);
    this.#end();
  }

  /**
   * Counts a task's failure. If that exceeds the allowed ratio, applies the failure action and returns true (ORCH-91).
   */
  #judge(taskID: string): boolean {
    const { sim } = this.#context;
    if (!this.#tools?.failures.exceededBy(taskID, sim.now, this.#monitor)) return false;
    const { ID, UpdateStatus } = this.service;
    if (this.#config.failureAction === 'pause') {
      this.#stopped = true;
      pauseUpdate(this.#context, ID, `update paused due to failure or early termination of task ${taskID}`);
    } else if (UpdateStatus?.State === 'rollback_started') {
      // Like the engine, don't mark the updater as stopped, so the paused rollback later completes (ORCH-92).
      pauseUpdate(this.#context, ID, `rollback paused due to failure or early termination of task ${taskID}`);
    } else {
      this.#stopped = true;
      rollbackUpdate(this.#context, ID, `update rolled back due to failure or early termination of task ${taskID}`);
    }
    return true;
  }

  #end(): void {
    this.cancel();
    this.#ended();
  }
}
