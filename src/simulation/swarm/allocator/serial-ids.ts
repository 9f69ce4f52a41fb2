/**
 * Allocates numbers from `first` to `last` serially: the next free one after the previous, wrapping around (ALLOC-17,
 * ALLOC-50).
 */
export class SerialIDs {
  readonly #used = new Set<number>();
  #cursor: number;

  constructor(
    readonly first: number,
    readonly last: number,
  ) {
    this.#cursor = first;
  }

  /** Claims the next free number, or returns undefined if all are used. */
  next(): number | undefined {
    const size = this.last - this.first + 1;
    if (this.#used.size >= size) return undefined;
    while (this.#used.has(this.#cursor)) this.#advance(this.#cursor);
    const id = this.#cursor;
    this.#used.add(id);
    this.#advance(id);
    return id;
  }

  /** Claims a specific number without moving the cursor. Returns false if it is used or out of range. */
  claim(id: number): boolean {
    if (!this.covers(id) || this.#used.has(id)) return false;
    this.#used.add(id);
    return true;
  }

  release(id: number): void {
    this.#used.delete(id);
  }

  covers(id: number): boolean {
    return Number.isInteger(id) && id >= this.first && id <= this.last;
  }

  #advance(from: number): void {
    this.#cursor = from >= this.last ? this.first : from + 1;
  }
}
