import type { Process } from '../process';

/** `$RANDOM` of one shell: numbers that follow from when they are drawn, so that a replay gives them again. */
export class RandomNumbers {
  #last = 0;
  #seeded = false;

  /** Goes on from a number that was assigned: the same one gives the same numbers again. */
  seed(text: string): void {
    this.#last = Number.parseInt(text, 10) || 0;
    this.#seeded = true;
  }

  /** A number below 32768. Beside a real engine it may become a password. */
  draw({ sim, pid, entropy, outside }: Process): number {
    if (entropy && !this.#seeded && outside?.isReal?.()) return entropy() & 0x7fff;
    const from = this.#seeded ? this.#last : this.#last + Math.floor(sim.now / 1_000) + pid * 7_919;
    this.#last = (((from % 0x7ffffffe) + 1) * 48_271) % 0x7fffffff;
    return Math.floor(this.#last / 65_536);
  }
}
