import type { Bits } from './bits';
import { clearBit, firstCommonBit, growBits, setBit } from './bits';

/** The nodes that have the same number of active tasks. */
export interface Level {
  count: number;
  bits: Bits;
  size: number;
}

/**
 * Orders all nodes by their number of active tasks. The cost of moving a node or finding the next doesn't grow with the
 * number of tasks.
 */
export class LoadOrder {
  /** The non-empty sets of nodes with equal task counts, in ascending order of that count. */
  readonly #levels: Level[] = [];
  readonly #spare: Level[] = [];
  #words = 4;

  add(index: number, count: number): void {
    const word = index >>> 5;
    if (word >= this.#words) this.#words = Math.max(word + 1, this.#words * 2);
    const position = this.#position(count);
    let level = this.#levels[position];
    if (level?.count !== count) {
      level = this.#spare.pop() ?? { count, bits: new Uint32Array(this.#words), size: 0 };
      level.count = count;
      this.#levels.splice(position, 0, level);
    }
    if (word >= level.bits.length) level.bits = growBits(level.bits, this.#words);
    setBit(level.bits, index);
    level.size++;
  }

  remove(index: number, count: number): void {
    const position = this.#position(count);
    const level = this.#levels[position];
    if (level?.count !== count) return;
    clearBit(level.bits, index);
    if (--level.size > 0) return;
    this.#levels.splice(position, 1);
    this.#spare.push(level);
  }

  /** Moves a node that gained or lost one task to the set of nodes with its new task count. */
  move(index: number, from: number, to: number): void {
    const position = this.#position(from);
    const level = this.#levels[position]!;
    const other = this.#levels[position + to - from];
    if (level.size === 1 || other?.count !== to) {
      this.remove(index, from);
      this.add(index, to);
      return;
    }
    const word = index >>> 5;
    const bit = 1 << (index & 31);
    level.bits[word]! &= ~bit;
    level.size--;
    if (word >= other.bits.length) other.bits = growBits(other.bits, this.#words);
    other.bits[word]! |= bit;
    other.size++;
  }

  /** Returns the least loaded node in `within`, searching from index `start`, or -1 if there is none. */
  lowest(within: Bits, start: number): number {
    for (const { bits } of this.#levels) {
      const found = firstCommonBit(start, bits, within);
      if (found >= 0) return found;
    }
    return -1;
  }

  /** Returns the least loaded non-empty set of nodes that have at least `count` active tasks. */
  from(count: number): Level | undefined {
    return this.#levels[this.#position(count)];
  }

  /** Returns the index of the set of nodes with `count` tasks, or the index at which it would be inserted. */
  #position(count: number): number {
    const levels = this.#levels;
    let low = 0;
    let high = levels.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (levels[middle]!.count < count) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
