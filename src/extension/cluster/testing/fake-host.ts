import type { HostTimers } from '../../../simulation/engine/lifecycle/pacer';

const { setImmediate: turn, clearImmediate: noTurn } = globalThis;

/** Timers for a simulation whose time follows the fake timers of a test. */
export const fakeHost: HostTimers = {
  now: () => Date.now() * 1_000,
  schedule(milliseconds, run) {
    if (milliseconds <= 0) {
      const next = turn(run);
      return () => noTurn(next);
    }
    const timer = setTimeout(run, milliseconds);
    return () => clearTimeout(timer);
  },
  drain: () => new Promise((resolve) => turn(resolve)),
};
