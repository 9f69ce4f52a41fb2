import type { ClockReading } from './messages';

/**
 * The most wall milliseconds by which the extrapolated clock may be ahead of the simulation and just wait for it. With
 * a larger lead, the simulation counts as having jumped back in time.
 */
const maxClockLead = 1_000;

/** The clock of a simulation in another thread. It is synchronized by each response, and extrapolated in between. */
export class RemoteClock {
  #reading: ClockReading;
  #readAt: number;
  #lastReturned = 0;

  constructor(reading: ClockReading) {
    this.#reading = reading;
    this.#readAt = performance.now();
  }

  read(reading: ClockReading): void {
    this.#reading = reading;
    this.#readAt = performance.now();
  }

  /** Returns milliseconds since the epoch. A response's small latency never moves the clock backwards. */
  now(): number {
    const { now, speed } = this.#reading;
    const present = now / 1_000 + (performance.now() - this.#readAt) * speed;
    const ahead = this.#lastReturned - present;
    if (ahead <= 0 || ahead > maxClockLead * Math.max(1, speed)) this.#lastReturned = present;
    return this.#lastReturned;
  }
}
