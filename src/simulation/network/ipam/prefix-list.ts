import { partitionPoint } from '../../../formats/collections';
import type { Prefix } from './prefix';
import { overlaps } from './prefix';

/** A sorted list of non-overlapping prefixes of one family, with a fast search for overlaps. */
export class PrefixList {
  readonly #prefixes: Prefix[] = [];

  add(prefix: Prefix): void {
    this.#prefixes.splice(this.#firstEndingAtOrAfter(prefix.first), 0, prefix);
  }

  remove(prefix: Prefix): void {
    const index = this.#firstEndingAtOrAfter(prefix.first);
    const { first, last } = this.#prefixes[index] ?? {};
    if (first === prefix.first && last === prefix.last) this.#prefixes.splice(index, 1);
  }

  /** Returns the lowest listed prefix that overlaps `prefix`. */
  overlapping(prefix: Prefix): Prefix | undefined {
    const candidate = this.#prefixes[this.#firstEndingAtOrAfter(prefix.first)];
    return candidate && overlaps(candidate, prefix) ? candidate : undefined;
  }

  #firstEndingAtOrAfter(address: bigint): number {
    return partitionPoint(this.#prefixes, ({ last }) => last < address);
  }
}
