import type { Micros } from '../../runtime';

/** The maximum number of concurrent forwarded queries for one resolver (DISC-26, since 19.03). */
export const maxOutstanding = 1_024;

/** The sorted end times of one resolver's pending forwarded queries. */
export class PendingQueries {
  #ends: Micros[] = [];
  /** The index of the first query that hasn't ended. */
  #first = 0;

  /** Counts the pending queries. `now` must not decrease between calls. */
  count(now: Micros): number {
    while (this.#first < this.#ends.length && this.#ends[this.#first]! <= now) this.#first++;
    if (this.#first > maxOutstanding) {
      this.#ends = this.#ends.slice(this.#first);
      this.#first = 0;
    }
    return this.#ends.length - this.#first;
  }

  /** Returns the earliest time at which a forwarding slot is free. */
  roomAt(now: Micros): Micros {
    const waiting = this.count(now);
    return waiting < maxOutstanding ? now : this.#ends[this.#first + waiting - maxOutstanding]!;
  }

  add(end: Micros): void {
    let at = this.#ends.length;
    while (at > this.#first && this.#ends[at - 1]! > end) at--;
    this.#ends.splice(at, 0, end);
  }
}
