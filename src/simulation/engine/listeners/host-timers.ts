import type { HostTimers } from '../lifecycle/pacer';

/** Node's monotonic clock and event loop, for hosting a simulation. */
export const nodeTimers: HostTimers = {
  now: () => Math.floor(performance.now() * 1_000),
  schedule: (milliseconds, run) => {
    if (milliseconds <= 0) {
      const turn = setImmediate(run);
      return () => clearImmediate(turn);
    }
    const timer = setTimeout(run, milliseconds);
    return () => clearTimeout(timer);
  },
  drain: () => new Promise((resolve) => setImmediate(resolve)),
};

/** Returns the wall-clock time in microseconds since the epoch. */
export function wallClock(): number {
  return Date.now() * 1_000;
}
