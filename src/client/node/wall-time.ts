import { delay } from 'es-toolkit/promise';

export const wallTime = {
  now: () => Date.now(),
  /** Resolves early when `signal` aborts. */
  sleep: (milliseconds: number, signal?: AbortSignal) =>
    delay(Math.min(milliseconds, 2 ** 31 - 1), { signal }).catch(() => {}),
};
