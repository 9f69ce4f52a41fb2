import type { Micros, Random } from '../../runtime';
import { millisecond, second } from '../../runtime';

/** The default heartbeat period of agents (ORCH-101). */
export const defaultHeartbeatPeriod = 5 * second;
/** The maximum jitter of the period, so that nodes don't all send heartbeats at once. */
const epsilon = 500 * millisecond;
/** A node is marked DOWN after this many periods without a heartbeat. */
const grace = 3;

/** Returns the time that a node has to register after a change of leader: twice the usual grace period (ORCH-104). */
export function unknownNodeGracePeriod(period: Micros): Micros {
  return 2 * grace * period;
}

/**
 * One node's heartbeat schedule. Successful heartbeats cause no events; their times are computed from the start and
 * period (ORCH-101).
 */
export class Heartbeat {
  readonly #start: Micros;
  readonly #period: Micros;

  constructor(start: Micros, period: Micros) {
    this.#start = start;
    this.#period = period;
  }

  /** Starts a heartbeat now, with a random jitter on its period. */
  static begin(now: Micros, period: Micros, random: Random): Heartbeat {
    return new Heartbeat(now, Math.max(1, period + random.integer(-epsilon, epsilon)));
  }

  get state(): readonly [start: Micros, period: Micros] {
    return [this.#start, this.#period];
  }

  /** Returns the time at which the node is marked DOWN if all heartbeats after `now` are lost. */
  expiry(now: Micros): Micros {
    const beats = Math.floor((now - this.#start) / this.#period);
    return this.#start + (beats + grace) * this.#period;
  }

  /** Returns the time of the first heartbeat at or after `now`. */
  next(now: Micros): Micros {
    return this.#start + Math.ceil((now - this.#start) / this.#period) * this.#period;
  }
}
