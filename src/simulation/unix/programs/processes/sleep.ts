import { isGnu } from '../../gnu';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import { forever, sleep } from '../../process';
import { parseSleepDuration } from '../duration';

/** Prints sleep's error for invalid or missing durations, and returns the exit code. */
function refusal(process: Process, wrong: readonly string[]): number {
  if (isGnu(process)) {
    const intervals = wrong.map((word) => `invalid time interval ‘${word}’`).join('\nsleep: ');
    return usage(process, '', readOptions(wrong, {}).wrong ?? (intervals || undefined));
  }
  process.stderr(
    wrong.length > 0 ? `sleep: invalid number '${wrong[0]}'\n` : 'BusyBox multi-call binary.\n\nUsage: sleep [N]...\n',
  );
  return 1;
}

export const sleepProgram: Program = function* (process) {
  const words = process.argv.slice(1);
  const parts = words.map((word) =>
    /^inf(inity)?$/i.test(word) ? Number.POSITIVE_INFINITY : parseSleepDuration(word),
  );
  const wrong = words.filter((_, at) => parts[at] === undefined);
  if (words.length === 0 || wrong.length > 0) return refusal(process, wrong);
  const total = parts.reduce<number>((sum, part) => sum + part!, 0);
  // A duration beyond the range of the clock sleeps forever.
  if (process.sim.now + total > Number.MAX_SAFE_INTEGER) yield forever;
  else yield sleep(process.sim, total);
  return 0;
};

export const usleep: Program = function* ({ argv, sim }) {
  yield sleep(sim, Math.max(0, Number(argv[1] ?? 0) || 0));
  return 0;
};
