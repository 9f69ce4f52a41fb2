import { taskStateOrder } from '../../../../api';
import type { Micros, Timer } from '../../../runtime';
import { millisecond } from '../../../runtime';
import type { ControlContext, ControlLoop } from '../../control-loop';
import type { StoredTask } from '../../objects';
import type { Change, Watch } from '../../store';
import { slotKey } from '../../store';
import { modeOf } from '../service-mode';
import { historyLimit, surplusHistory } from './history';

/** The time for which the reaper collects marked slots and tasks before processing them (ORCH-72). */
const batchingInterval: Micros = 250 * millisecond;

/** The reaper runs at once if more slots and tasks than this are marked for checking (ORCH-72). */
const maxMarks = 1000;

/** The default number of tasks that a slot keeps (ORCH-70). */
const defaultHistoryLimit = 5;

interface SlotMark {
  readonly serviceID: string;
  readonly slot: number | undefined;
  readonly nodeID: string | undefined;
}

/** Returns true if a task is due for removal and has nothing left running on a node (ORCH-73). */
function isRemovable(task: StoredTask): boolean {
  const state = taskStateOrder[task.Status.State];
  if (!task.ServiceID && state >= taskStateOrder.orphaned) return true;
  return task.DesiredState === 'remove' && (state < taskStateOrder.assigned || state >= taskStateOrder.complete);
}

/** Deletes tasks whose desired state is REMOVE, and task history beyond its limit (ORCH-70 to ORCH-74). */
export class TaskReaper implements ControlLoop {
  readonly #context: ControlContext;
  #watch: Watch | undefined;
  #timer: Timer | undefined;
  /** The slots whose history must be checked: those with a new task, and deferred slots that changed. */
  readonly #dirty = new Map<string, SlotMark>();
  /**
   * The slots whose history check is deferred because several tasks may still run in them. Each is rechecked only when
   * one of its tasks changes, which avoids scanning them all.
   */
  readonly #deferred = new Map<string, SlotMark>();
  readonly #cleanup = new Set<string>();

  constructor(context: ControlContext) {
    this.#context = context;
  }

  start(): void {
    const { store } = this.#context;
    this.#watch = store.watch(['task', 'cluster'], (changes) => this.#react(changes));
    for (const task of store.all('task')) if (isRemovable(task)) this.#cleanup.add(task.ID);
    if (this.#cleanup.size > 0) this.#reap();
  }

  stop(): void {
    this.#watch?.stop();
    this.#watch = undefined;
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#dirty.clear();
    this.#deferred.clear();
    this.#cleanup.clear();
  }

  #react(changes: readonly Change[]): void {
    let marked = false;
    for (const change of changes) {
      if (change.kind === 'task') this.#touch(change.object);
      if (change.action === 'remove') continue;
      marked = true;
      if (change.kind === 'task') this.#mark(change.object, change.action === 'create');
      else this.#recheckDeferred();
    }
    if (!marked) return;
    if (this.#dirty.size + this.#deferred.size + this.#cleanup.size > maxMarks) this.#reap();
    else this.#timer ??= this.#context.store.after(batchingInterval, () => this.#reap());
  }

  /** Marks all deferred slots for checking, because the history limit may have changed. */
  #recheckDeferred(): void {
    for (const [key, mark] of this.#deferred) this.#dirty.set(key, mark);
    this.#deferred.clear();
  }

  /** Marks a task's slot for checking, if an earlier check of that slot was deferred. */
  #touch(task: StoredTask): void {
    if (this.#deferred.size === 0 || !task.ServiceID) return;
    const key = slotKey(task.ServiceID, task.Slot, task.NodeID);
    const mark = this.#deferred.get(key);
    if (!mark) return;
    this.#deferred.delete(key);
    this.#dirty.set(key, mark);
  }

  #mark(task: StoredTask, created: boolean): void {
    if (created) {
      if (!task.ServiceID) return;
      const { ServiceID: serviceID, Slot: slot, NodeID: nodeID } = task;
      this.#dirty.set(slotKey(serviceID, slot, nodeID), { serviceID, slot, nodeID });
    } else if (isRemovable(task)) {
      this.#cleanup.add(task.ID);
    }
  }

  #reap(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    if (this.#dirty.size + this.#cleanup.size === 0) return;
    const { store } = this.#context;
    const doomed = new Set(this.#cleanup);
    this.#cleanup.clear();
    for (const [key, mark] of this.#dirty) {
      if (this.#examine(mark, doomed)) this.#deferred.set(key, mark);
    }
    this.#dirty.clear();
    const present = [...doomed].filter((id) => store.get('task', id));
    if (present.length === 0) return;
    store.update((tx) => {
      for (const id of present) tx.remove('task', id);
    });
  }

  /** Adds a slot's surplus tasks to `doomed`. Returns true if the slot must be checked again. */
  #examine({ serviceID, slot, nodeID }: SlotMark, doomed: Set<string>): boolean {
    const { store } = this.#context;
    const service = store.get('service', serviceID);
    if (!service) return false;
    const mode = modeOf(service.Spec);
    // Jobs keep all their tasks (ORCH-74).
    if (mode !== 'replicated' && mode !== 'global') return false;
    const clusterLimit = store.cluster?.Spec.Orchestration?.TaskHistoryRetentionLimit ?? defaultHistoryLimit;
    const tasks = [...store.tasksInSlot(serviceID, slot, nodeID).values()];
    const { surplus, lookAgain } = surplusHistory(tasks, historyLimit(service, clusterLimit));
    for (const id of surplus) doomed.add(id);
    return lookAgain;
  }
}
