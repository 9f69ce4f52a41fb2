import type { LiveCluster } from '../engine/live-cluster';
import { millisecond } from '../sim';

export interface SimulationClock {
  /** Returns the virtual time in milliseconds since the epoch. */
  now(): number;
  /** Resolves after this many milliseconds of virtual time, or when `signal` aborts. */
  sleep(milliseconds: number, signal?: AbortSignal): Promise<void>;
}

/** The wall milliseconds between a sleep's checks for a replaced cluster, since a reset discards its timer. */
const lookEvery = 500;

export function simulationClock(live: LiveCluster): SimulationClock {
  const now = (): number => {
    live.pacer.catchUp();
    return live.cluster.sim.now / millisecond;
  };
  return {
    now,
    sleep: (milliseconds, signal) =>
      new Promise<void>((resolve) => {
        const { cluster } = live;
        let stopLooking = (): void => {};
        let cancel = (): void => {};
        const done = (): void => {
          signal?.removeEventListener('abort', done);
          stopLooking();
          cancel();
          resolve();
        };
        const look = (): void => {
          stopLooking = live.host.schedule(lookEvery, () => (live.cluster === cluster ? look() : done()));
        };
        if (signal?.aborted) {
          resolve();
          return;
        }
        signal?.addEventListener('abort', done);
        look();
        void live.pacer.enter(() => {
          const timer = cluster.sim.after(milliseconds * millisecond, done);
          cancel = () => timer.cancel();
          if (signal?.aborted) cancel();
        });
      }),
  };
}
