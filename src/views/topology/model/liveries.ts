/**
 * Assigns colours by name to stacks, and to services without a stack. They are saved, so that a stack keeps its colour.
 */

/** The number of distinguishable colours. Beyond that, a scheme adds a second colour to the main one. */
export const hues = 8;
export const liveryCount = hues * hues;
const mostRemembered = 2_000;

/** Returns the indexes of a scheme's main and second colour. They are equal in the first `hues` schemes. */
export function coloursOf(livery: number): readonly [number, number] {
  const main = livery % hues;
  return [main, (main + Math.floor(livery / hues)) % hues];
}

/** Assigns each name the first least-used colour scheme, so that single colours come first. */
export class Liveries {
  readonly #given: Map<string, number>;
  readonly #used = new Array<number>(liveryCount).fill(0);
  #changed = false;

  /** `remembered` is a result of `takeSnapshot`. Invalid data is ignored. */
  constructor(remembered?: unknown) {
    const entries = Array.isArray(remembered) ? remembered : [];
    this.#given = new Map(
      entries.filter(
        (entry): entry is [string, number] =>
          Array.isArray(entry) && typeof entry[0] === 'string' && Number.isInteger(entry[1]) && entry[1] >= 0,
      ),
    );
    for (const livery of this.#given.values()) this.#used[livery % liveryCount]!++;
  }

  of(service: string): number {
    const known = this.#given.get(service);
    if (known !== undefined) return known % liveryCount;
    const best = this.#used.indexOf(Math.min(...this.#used));
    this.#used[best]!++;
    this.#given.set(service, best);
    this.#changed = true;
    return best;
  }

  /** Returns the assignments to save, or undefined if they haven't changed. */
  remember(): unknown {
    if (!this.#changed) return undefined;
    this.#changed = false;
    return [...this.#given].slice(-mostRemembered);
  }
}
