import type { Micros, Simulation } from '../../runtime';
import { millisecond } from '../../runtime';
import type { Wait } from '../process';
import { sleep } from '../process';

/**
 * Charges virtual time for loop iterations, so that no loop freezes time or floods it with events. Without a sleep,
 * each of the first 1,000 iterations costs 0.1 ms, each up to the 10,000th costs 1 ms, and later ones cost 20 ms.
 */
export class Pace {
  /** In real time, the callback `own` replaces this pacing. */
  constructor(private readonly own?: () => Wait) {}

  #turns = 0;
  #last: Micros = 0;

  turn(sim: Simulation): Wait {
    if (this.own) return this.own();
    const cost = this.#turns < 1_000 ? millisecond / 10 : this.#turns < 10_000 ? millisecond : 20 * millisecond;
    // Reset the count if the loop has slept since the last iteration.
    if (sim.now > this.#last) this.#turns = 0;
    this.#turns++;
    this.#last = sim.now + cost;
    return sleep(sim, cost);
  }
}
