// Measures the work of programs in steps. A trial counts them, and stops the containers that spin.
import type { Process, Wait } from './process';
import { forever, processAtWork } from './process';

/** The steps that each piece of work counts as. One step takes about ten microseconds to simulate. */
export const stepsOf = {
  event: 10,
  command: 4,
  program: 25,
  interpreter: 2_500,
  /** One instruction of an interpreter's WebAssembly. */
  instruction: 1 / 8_000,
  /** One operation of `jq` or `bc`. */
  operation: 1 / 50,
  /** One record or loop iteration of `awk` or `sed`. */
  iteration: 1 / 4,
  folderEntry: 1,
  /** More than a trial allows any service. */
  endlessLoop: 1_000_000,
  character: 1 / 500,
} as const;

/** Charges the process that is executing right now. */
export function countWork(steps: number): void {
  processAtWork()?.countWork?.(steps);
}

/** Stands in for an endless loop that an interpreter has given up on. */
export function* spinForever(process: Process): Generator<Wait, void, void> {
  process.countWork?.(stepsOf.endlessLoop);
  yield forever;
}
