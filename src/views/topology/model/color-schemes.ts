/**
 * Assigns colours by name to stacks, and to services without a stack. They are saved, so that a stack keeps its colour.
 */

/** The number of distinguishable colours. When they are used up, further schemes combine two colours. */
export const hues = 8;
export const schemeCount = hues * hues;
const maxSaved = 2_000;

/** Returns the indexes of a scheme's main and second colour. They are equal in the first `hues` schemes. */
export function coloursOf(scheme: number): readonly [number, number] {
  const main = scheme % hues;
  return [main, (main + Math.floor(scheme / hues)) % hues];
}

/**
 * Assigns each name the least-used colour scheme. The first scheme wins a tie, so that single colours are used before
 * pairs.
 */
export class ColorSchemes {
  readonly #assigned: Map<string, number>;
  readonly #used = new Array<number>(schemeCount).fill(0);
  #changed = false;

  /** `remembered` is a result of `takeSnapshot`. Invalid data is ignored. */
  constructor(remembered?: unknown) {
    const entries = Array.isArray(remembered) ? remembered : [];
    this.#assigned = new Map(
      entries.filter(
        (entry): entry is [string, number] =>
          Array.isArray(entry) && typeof entry[0] === 'string' && Number.isInteger(entry[1]) && entry[1] >= 0,
      ),
    );
    for (const scheme of this.#assigned.values()) this.#used[scheme % schemeCount]!++;
  }

  of(service: string): number {
    const known = this.#assigned.get(service);
    if (known !== undefined) return known % schemeCount;
    const best = this.#used.indexOf(Math.min(...this.#used));
    this.#used[best]!++;
    this.#assigned.set(service, best);
    this.#changed = true;
    return best;
  }

  /** Returns the assignments to save, or undefined if they haven't changed. */
  takeSnapshot(): unknown {
    if (!this.#changed) return undefined;
    this.#changed = false;
    return [...this.#assigned].slice(-maxSaved);
  }
}
