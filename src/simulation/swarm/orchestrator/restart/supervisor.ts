import type { Micros } from '../../../runtime';
import type { ControlContext } from '../../control-loop';
import type { StoredService, StoredTask } from '../../objects';
import type { Change, Transaction } from '../../store';
import { setDesired } from '../desired';
import { newTask } from '../new-task';
import { isGlobal, isJob, modeOf } from '../service-mode';
import type { Slot } from '../slot';
import { isLive, isLiveInJob, newestTask } from '../slot';
import { DelayedStarts } from './delayed-starts';
import { RestartHistory } from './history';
import { restartPolicyOf } from './policy';

/**
 * Replaces tasks that ended or lost their node, according to their restart policy (ORCH-50 to ORCH-58). Each
 * orchestrator has its own supervisor, whose state is in memory only.
 */
export class RestartSupervisor {
  readonly #context: ControlContext;
  readonly #starts: DelayedStarts;
  readonly history = new RestartHistory();

  constructor(context: ControlContext) {
    this.#context = context;
    this.#starts = new DelayedStarts(context.store, (taskID) =>
      context.store.update((tx) => this.startNow(tx, taskID)),
    );
  }

  get pending(): number {
    return this.#starts.size;
  }

  /**
   * Shuts `task` down and, if its policy allows, creates a replacement at READY with a delayed start (ORCH-51). Does
   * nothing while `task` still waits for its own delayed start; the orchestrator sees it again when that delay ends
   * (ORCH-58).
   */
  restart(tx: Transaction, service: StoredService, task: StoredTask): void {
    if (this.#starts.has(task.ID) || !isLiveInJob(task)) return;
    const { store } = this.#context;
    const old = setDesired(store, tx, task.ID, 'shutdown') as StoredTask;
    if (!this.shouldRestart(old, service)) return;

    const byNode = modeOf(service.Spec) === 'global' || modeOf(service.Spec) === 'global-job';
    const draft = byNode
      ? newTask(this.#context, service, 0, old.NodeID)
      : newTask(this.#context, service, old.Slot ?? 0);
    const replacement = tx.create('task', { ...draft, DesiredState: 'ready' });
    this.history.record(replacement);

    const node = old.NodeID ? store.get('node', old.NodeID) : undefined;
    const delay = node?.Spec.Availability === 'drain' ? 0 : restartPolicyOf(old.Spec).delay;
    this.delayStart(replacement.ID, delay, old);
  }

  /**
   * Starts a waiting task once `delay` has passed and `oldTask`, if given, has stopped or lost its node (ORCH-56).
   * Calls `whenOver` after the start or its cancellation.
   */
  delayStart(taskID: string, delay: Micros, oldTask?: StoredTask, whenOver?: () => void): void {
    const { store } = this.#context;
    const node = oldTask?.NodeID ? store.get('node', oldTask.NodeID) : undefined;
    const lost = oldTask?.NodeID && (!node || node.Status.State === 'down');
    this.#starts.add(taskID, delay, lost ? undefined : oldTask, whenOver);
  }

  /** Sets a waiting task's desired state to RUNNING, or to COMPLETE for jobs (ORCH-56). */
  startNow(tx: Transaction, taskID: string): void {
    const task = this.#context.store.get('task', taskID);
    if (task) setDesired(this.#context.store, tx, taskID, task.JobIteration ? 'complete' : 'running');
  }

  /** Returns true if the task's own restart policy allows a replacement (ORCH-52, ORCH-53; for jobs ORCH-42). */
  shouldRestart(task: StoredTask, service: StoredService): boolean {
    const { condition } = restartPolicyOf(task.Spec);
    if (condition === 'none') return false;
    const completed = task.Status.State === 'complete';
    if (completed && (condition === 'on-failure' || isJob(service))) return false;
    return this.history.allows(task, isGlobal(service) ? task.NodeID : undefined);
  }

  /**
   * Returns the tasks that keep a slot occupied (ORCH-21): those meant to run, or else the newest task if it must not
   * be restarted. An empty array means a dead slot. A task that is still stopping after a scale-down can occupy its
   * slot, so scaling up too soon yields fewer replicas, as in a real engine.
   */
  updatableTasks(slot: Slot, service: StoredService): Slot {
    const live = slot.filter(isLive);
    if (live.length > 0) return live;
    if (service.UpdateStatus?.State === 'rollback_started') return [];
    const newest = newestTask(slot);
    return newest && !this.shouldRestart(newest, service) ? [newest] : [];
  }

  /** Passes a committed change of a task or node to the delayed starts. */
  observe(change: Change): void {
    this.#starts.observe(change);
  }

  /** Drops all state and cancels all timers (ORCH-59). */
  clear(): void {
    this.#starts.clear();
    this.history.clear();
  }
}
