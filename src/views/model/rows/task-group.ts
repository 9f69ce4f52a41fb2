import type { Task } from '../../../api';
import { compareTaskStates, isTerminal } from '../../../api';
import { holdsRoom } from '../../../observation/room';

/** Returns true if a task has ended, or its desired state is past running. */
export function isEndedOrStopping(task: Task): boolean {
  return isTerminal(task.Status.State) || compareTaskStates(task.DesiredState, 'running') > 0;
}

/** The counts of a service's or node's tasks, updated with each added or removed task. */
export interface TaskCounts {
  readonly all: number;
  /** The number of tasks that haven't ended and aren't being stopped. */
  readonly live: number;
  /** The number of live tasks that report an error. */
  readonly stuck: number;
  /** The sums of the reservations that the tasks hold. */
  readonly nanoCPUs: number;
  readonly memoryBytes: number;
  /** Returns the IDs of nodes with unsettled tasks. An empty ID stands for tasks whose progress depends on no node. */
  movingOn(): Iterable<string>;
}

export class TaskGroup implements TaskCounts {
  readonly #tasks = new Set<Task>();
  readonly #moving = new Map<string, number>();
  live = 0;
  stuck = 0;
  nanoCPUs = 0;
  memoryBytes = 0;

  get all(): number {
    return this.#tasks.size;
  }

  [Symbol.iterator](): Iterator<Task> {
    return this.#tasks.values();
  }

  movingOn(): Iterable<string> {
    return this.#moving.keys();
  }

  add(task: Task): void {
    if (this.#tasks.has(task)) return;
    this.#tasks.add(task);
    this.#count(task, 1);
  }

  delete(task: Task): void {
    if (this.#tasks.delete(task)) this.#count(task, -1);
  }

  #count(task: Task, by: 1 | -1): void {
    if (!isEndedOrStopping(task)) {
      this.live += by;
      if (task.Status.Err) this.stuck += by;
    }
    const reserved = task.Spec.Resources?.Reservations;
    if (reserved && holdsRoom(task)) {
      this.nanoCPUs += by * (reserved.NanoCPUs ?? 0);
      this.memoryBytes += by * (reserved.MemoryBytes ?? 0);
    }
    const node = unsettledNodeOf(task);
    if (node === undefined) return;
    const count = (this.#moving.get(node) ?? 0) + by;
    if (count > 0) this.#moving.set(node, count);
    else this.#moving.delete(node);
  }
}

/**
 * Returns the node of a live task that hasn't reached its desired state. Returns '' for an ended task that awaits
 * removal.
 */
function unsettledNodeOf({ Status, DesiredState, NodeID = '' }: Task): string | undefined {
  if (isTerminal(Status.State)) return DesiredState === 'remove' ? '' : undefined;
  return Status.State === 'running' && DesiredState === 'running' ? undefined : NodeID;
}
