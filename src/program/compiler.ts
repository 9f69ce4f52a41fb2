import { setFlagsFromString } from 'node:v8';

/**
 * Makes V8 optimize only the hottest functions, and collect young objects less often and in one thread. An analysis is
 * brief, and the defaults would cost a third of its processor time. Later versions of Node have a cheaper compiler.
 */
export function tuneForShortRun(): void {
  if (!process.versions.node.startsWith('20.')) return;

  setFlagsFromString('--interrupt-budget=2000000 --no-parallel-scavenge --semi-space-growth-factor=16');
  // The code cache is written at the end, and a long run would have dropped the code of the start by then.
  setFlagsFromString('--no-flush-bytecode');
  // V8 then collects the garbage of earlier trials when the heap has 2.5 times its live objects, instead of four times.
  setFlagsFromString('--heap-growing-percent=150');
}
