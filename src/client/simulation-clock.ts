import type { LiveCluster } from '../simulation/engine/lifecycle/live-cluster';
import { millisecond } from '../simulation/runtime';

export interface SimulationClock {
  /** Returns the virtual time in milliseconds since the epoch. */
  now(): number;
  /** Resolves after this many milliseconds of virtual time, or when `signal` aborts. */
  sleep(milliseconds: number, signal?: AbortSignal): Promise<void>;
}

/** The wall milliseconds between checks during a sleep for a replaced cluster. A reset discards the sleep's timer. */
const pollInterval = 500;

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
        let stopPolling = (): void => {};
        let cancel = (): void => {};
        const done = (): void => {
          signal?.removeEventListener('abort', done);
          stopPolling();
          cancel();
          resolve();
        };
        const poll = (): void => {
          stopPolling = live.host.schedule(pollInterval, () => (live.cluster === cluster ? poll() : done()));
        };
        if (signal?.aborted) {
          resolve();
          return;
        }
        signal?.addEventListener('abort', done);
        poll();
        void live.pacer.enter(() => {
          const timer = cluster.sim.after(milliseconds * millisecond, done);
          cancel = () => timer.cancel();
          if (signal?.aborted) cancel();
        });
      }),
  };
}
