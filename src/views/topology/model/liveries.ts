/** Colours are given to stacks, and to services without one, by name. They are remembered, so that a stack looks the same tomorrow. */

/** Colours that are told apart; a livery is a main colour with a second one for services beyond them. */
export const hues = 8;
/** Liveries that look different. */
export const liveryCount = hues * hues;
const mostRemembered = 2_000;

/** Main and second colour of a livery, as numbers of colours; the same for the first of them. */
export function coloursOf(livery: number): readonly [number, number] {
  const main = livery % hues;
  return [main, (main + Math.floor(livery / hues)) % hues];
}

/** Gives services their liveries: the first one that is used least, so plain colours come first. */
export class Liveries {
  readonly #given: Map<string, number>;
  readonly #used = new Array<number>(liveryCount).fill(0);
  #changed = false;

  /** `remembered`: what `remember` gave, or anything else, which is left out. */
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

  /** What to keep until next time; undefined when nothing is new. */
  remember(): unknown {
    if (!this.#changed) return undefined;
    this.#changed = false;
    return [...this.#given].slice(-mostRemembered);
  }
}
