import { isTerminal } from '../../../../api';
import type { Micros, Timer } from '../../../runtime';
import { minute } from '../../../runtime';
import type { StoredTask } from '../../objects';
import type { Change, Store } from '../../store';

/** The longest time that a replacement waits for the old task to stop (ORCH-56). */
const oldTaskTimeout: Micros = minute;

interface DelayedStart {
  readonly taskID: string;
  readonly timers: Timer[];
  delayPassed: boolean;
  /** True once the old task no longer blocks the start, so only the delay remains. */
  oldTaskGone: boolean;
  readonly oldTaskID: string | undefined;
  readonly oldNodeID: string | undefined;
  readonly whenOver: (() => void) | undefined;
}

/**
 * Holds tasks at the desired state READY until a delay has passed and their old task has stopped (ORCH-56). Kept in
 * memory only.
 */
export class DelayedStarts {
  readonly #store: Store;
  readonly #release: (taskID: string) => void;
  readonly #starts = new Map<string, DelayedStart>();
  readonly #byOldTask = new Map<string, Set<DelayedStart>>();
  readonly #byOldNode = new Map<string, Set<DelayedStart>>();

  /** `release` is the callback that starts a waiting task. It is called outside transactions. */
  constructor(store: Store, release: (taskID: string) => void) {
    this.#store = store;
    this.#release = release;
  }

  get size(): number {
    return this.#starts.size;
  }

  /**
   * Releases `taskID` after `delay`. With `oldTask`, also waits up to a minute until that task is past RUNNING or its
   * node is DOWN or deleted. Replaces any pending start of the task. Calls `whenOver` after the start or its
   * cancellation.
   */
  add(taskID: string, delay: Micros, oldTask?: StoredTask, whenOver?: () => void): void {
    this.cancel(taskID);
    const waits = oldTask !== undefined && !isTerminal(oldTask.Status.State);
    const start: DelayedStart = {
      taskID,
      timers: [],
      delayPassed: false,
      oldTaskGone: !waits,
      oldTaskID: waits ? oldTask.ID : undefined,
      oldNodeID: waits ? oldTask.NodeID : undefined,
      whenOver,
    };
    this.#starts.set(taskID, start);
    if (start.oldTaskID) link(this.#byOldTask, start.oldTaskID, start);
    if (start.oldNodeID) link(this.#byOldNode, start.oldNodeID, start);
    if (waits) start.timers.push(this.#store.after(oldTaskTimeout, () => this.#oldTaskGone(start)));
    start.timers.push(
      this.#store.after(delay, () => {
        start.delayPassed = true;
        this.#check(start);
      }),
    );
  }

  has(taskID: string): boolean {
    return this.#starts.has(taskID);
  }

  cancel(taskID: string): void {
    const start = this.#starts.get(taskID);
    if (start) this.#end(start);
  }

  /** Drops all pending starts without calling their callbacks, when leadership is lost. */
  clear(): void {
    for (const start of this.#starts.values()) for (const timer of start.timers) timer.cancel();
    this.#starts.clear();
    this.#byOldTask.clear();
    this.#byOldNode.clear();
  }

  /** Cancels a delayed start whose task was removed, and releases one whose old task or node is gone. */
  observe(change: Change): void {
    if (change.kind === 'task') {
      if (change.action === 'remove') this.cancel(change.object.ID);
      else if (isTerminal(change.object.Status.State)) this.#allGone(this.#byOldTask.get(change.object.ID));
    } else if (change.kind === 'node') {
      if (change.action === 'remove' || change.object.Status.State === 'down') {
        this.#allGone(this.#byOldNode.get(change.object.ID));
      }
    }
  }

  #allGone(starts: ReadonlySet<DelayedStart> | undefined): void {
    if (starts) for (const start of [...starts]) this.#oldTaskGone(start);
  }

  #oldTaskGone(start: DelayedStart): void {
    start.oldTaskGone = true;
    this.#check(start);
  }

  #check(start: DelayedStart): void {
    if (!start.delayPassed || !start.oldTaskGone || this.#starts.get(start.taskID) !== start) return;
    this.#end(start);
    if (this.#store.get('task', start.taskID)) this.#release(start.taskID);
  }

  #end(start: DelayedStart): void {
    for (const timer of start.timers) timer.cancel();
    this.#starts.delete(start.taskID);
    if (start.oldTaskID) unlink(this.#byOldTask, start.oldTaskID, start);
    if (start.oldNodeID) unlink(this.#byOldNode, start.oldNodeID, start);
    // Defer the callback, since a delayed start may be cancelled inside a transaction.
    if (start.whenOver) this.#store.after(0, start.whenOver);
  }
}

function link(index: Map<string, Set<DelayedStart>>, key: string, start: DelayedStart): void {
  const starts = index.get(key);
  if (starts) starts.add(start);
  else index.set(key, new Set([start]));
}

function unlink(index: Map<string, Set<DelayedStart>>, key: string, start: DelayedStart): void {
  const starts = index.get(key);
  if (!starts) return;
  starts.delete(start);
  if (starts.size === 0) index.delete(key);
}
