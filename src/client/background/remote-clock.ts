import type { Reading } from './messages';

/** A clock that is ahead by up to this many wall milliseconds waits; a larger lead counts as a jump in time. */
const patience = 1_000;

/** The clock of a simulation in another thread. It is synchronized by each response, and extrapolated in between. */
export class RemoteClock {
  #reading: Reading;
  #readAt: number;
  #shown = 0;

  constructor(reading: Reading) {
    this.#reading = reading;
    this.#readAt = performance.now();
  }

  read(reading: Reading): void {
    this.#reading = reading;
    this.#readAt = performance.now();
  }

  /** Returns milliseconds since the epoch. A response's small latency never moves the clock backwards. */
  now(): number {
    const { now, speed } = this.#reading;
    const present = now / 1_000 + (performance.now() - this.#readAt) * speed;
    const ahead = this.#shown - present;
    if (ahead <= 0 || ahead > patience * Math.max(1, speed)) this.#shown = present;
    return this.#shown;
  }
}
