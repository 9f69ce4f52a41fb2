import type { Profile } from '../../api';
import type { Random, Simulation } from '../runtime';
import type { Store } from './store';

/** The only dependencies of the managers' control loops. */
export interface ControlContext {
  readonly sim: Simulation;
  readonly store: Store;
  /** The loop's own random stream. */
  readonly random: Random;
  readonly profile: Profile;
}

/**
 * A control loop of the leader, which watches the store and writes to it. Loops never call one another. A loop's memory
 * is lost with the leader (ORCH-59, ALLOC-5, SCHED-41): `stop()` drops it and cancels timers and watches, and `start()`
 * rebuilds it from the store.
 */
export interface ControlLoop {
  /** `resumes` is true if the same leader is restored from stored state. The start must then have no visible effect. */
  start(resumes?: boolean): void;
  stop(): void;
}
