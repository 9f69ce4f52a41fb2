import type { Process } from '../process';

/** Generates a shell's `$RANDOM`. The numbers depend on the simulated time, so that a replay repeats them. */
export class RandomNumbers {
  #last = 0;
  #seeded = false;

  /** Seeds the generator with an assigned value. The same seed produces the same numbers. */
  seed(text: string): void {
    this.#last = Number.parseInt(text, 10) || 0;
    this.#seeded = true;
  }

  /**
   * Returns a number below 32768. With a real engine it uses real entropy, because the number may become a password.
   */
  draw({ sim, pid, entropy, outside }: Process): number {
    if (entropy && !this.#seeded && outside?.isReal?.()) return entropy() & 0x7fff;
    const from = this.#seeded ? this.#last : this.#last + Math.floor(sim.now / 1_000) + pid * 7_919;
    this.#last = (((from % 0x7ffffffe) + 1) * 48_271) % 0x7fffffff;
    return Math.floor(this.#last / 65_536);
  }
}
