import type { Micros } from '../../../runtime';

/** Counts the failures among the tasks that one update created (ORCH-90). */
export class UpdateFailures {
  /** The start time of each task that this update created; undefined until the task starts. */
  readonly #created = new Map<string, Micros | undefined>();
  readonly #failed = new Set<string>();
  readonly #slots: number;
  readonly #maxRatio: number;

  constructor(dirtySlots: number, maxFailureRatio: number) {
    this.#slots = dirtySlots;
    this.#maxRatio = Math.fround(maxFailureRatio);
  }

  created(taskID: string): void {
    this.#created.set(taskID, undefined);
  }

  cameUp(taskID: string, now: Micros): void {
    this.#created.set(taskID, now);
  }

  /** Records that a task of the update has ended. Returns true if this failure exceeds the allowed ratio. */
  exceededBy(taskID: string, now: Micros, monitor: Micros): boolean {
    if (this.#failed.has(taskID) || !this.#created.has(taskID)) return false;
    const since = this.#created.get(taskID);
    if (since !== undefined && now - since > monitor) return false;
    this.#failed.add(taskID);
    // Compare as 32-bit floats like the engine, where 1 of 10 equals the ratio 0.1 exactly.
    return Math.fround(this.#failed.size / this.#slots) > this.#maxRatio;
  }
}
