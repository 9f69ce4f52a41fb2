// Measures how long the extension host's thread stalls.
import fs from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { Result } from './result';

const late = 16;

/**
 * Returns this thread's processor time in milliseconds, or the whole process's if the system doesn't report threads.
 * Unlike wall time, it doesn't depend on other programs.
 */
const processor = ((): (() => number) => {
  try {
    const file = fs.openSync('/proc/thread-self/schedstat', 'r');
    const text = Buffer.alloc(64);
    return () => Number(text.toString('latin1', 0, fs.readSync(file, text, 0, 64, 0)).split(' ')[0]) / 1e6;
  } catch {
    return () => {
      const { user, system } = process.cpuUsage();
      return (user + system) / 1_000;
    };
  }
})();

export class Meter {
  readonly results: Result[] = [];

  /** Records the event loop's delay during an action, and the processor time between two turns of the loop. */
  async watch(name: string, act: () => Promise<unknown>): Promise<void> {
    const delay = monitorEventLoopDelay({ resolution: 1 });
    const pieces: number[] = [];
    const began = processor();
    let last = began;
    const turns = setInterval(() => {
      const now = processor();
      pieces.push(now - last);
      last = now;
    }, 1);
    delay.enable();
    await act();
    delay.disable();
    clearInterval(turns);
    pieces.sort((one, other) => one - other);
    this.#add(`${name}: event loop late, p99`, Math.max(0, delay.percentile(99) / 1e6 - 1), 'ms', late);
    this.#add(`${name}: work in one piece, p99`, pieces[Math.floor(pieces.length * 0.99)]!, 'ms', late);
    this.#add(`${name}: work in one piece, longest`, pieces.at(-1)!, 'ms');
    this.#add(`${name}: work`, (processor() - began) / 1_000, 's');
  }

  /** Records the median and the worst of several times. */
  times(name: string, goal: number, times: readonly number[]): void {
    const sorted = times.toSorted((one, other) => one - other);
    this.#add(`${name}, median of ${sorted.length}`, sorted[sorted.length >> 1]!, 'ms', goal);
    this.#add(`${name}, worst`, sorted.at(-1)!, 'ms', goal);
  }

  count(name: string, value: number, unit: string): void {
    this.#add(name, value, unit);
  }

  #add(name: string, value: number, unit: string, goal?: number): void {
    this.results.push({
      name: `host: ${name}`,
      value,
      unit,
      ...(goal !== undefined && { anchor: 'goal', anchorValue: goal }),
    });
  }
}
