import type { Bits } from './bits';
import { clearBit, growBits, setBit } from './bits';
import { fixedFilters } from './filters';
import type { NodeInfo } from './node-info';
import type { Requirements } from './requirements';

/** The maximum number of distinct sets of requirements in the cache. */
const maxCached = 512;

interface CacheEntry {
  bits: Bits;
  /** The number of node changes that this cache entry already reflects. */
  seen: number;
}

/**
 * Caches, for each distinct set of requirements, which nodes pass the filters that depend only on the node object.
 * Changed nodes are rechecked on the next query.
 */
export class Suitability {
  readonly #nodes: readonly NodeInfo[];
  readonly #known = new Map<string, CacheEntry>();
  /** The requirements of the last query, which the next query often repeats. */
  #last: Requirements | undefined;
  #lastKnown: CacheEntry | undefined;
  #changed: number[] = [];

  constructor(nodes: readonly NodeInfo[]) {
    this.#nodes = nodes;
  }

  nodeChanged(index: number): void {
    this.#changed.push(index);
    if (this.#changed.length <= 1024 + 4 * this.#nodes.length) return;
    this.#changed = [];
    this.#known.clear();
    this.#last = undefined;
  }

  /** Returns the suitable nodes as a read-only bit set, valid until the next node change. */
  of(task: Requirements): Bits {
    if (task === this.#last && this.#lastKnown!.seen === this.#changed.length) return this.#lastKnown!.bits;
    let known = this.#known.get(task.fixedKey);
    if (!known) {
      known = { bits: new Uint32Array((this.#nodes.length >>> 5) + 1), seen: this.#changed.length };
      if (this.#known.size >= maxCached) this.#known.delete(this.#known.keys().next().value!);
      this.#known.set(task.fixedKey, known);
      for (let index = 0; index < this.#nodes.length; index++) this.#checkNode(task, known, index);
    }
    for (; known.seen < this.#changed.length; known.seen++) this.#checkNode(task, known, this.#changed[known.seen]!);
    this.#last = task;
    this.#lastKnown = known;
    return known.bits;
  }

  #checkNode(task: Requirements, known: CacheEntry, index: number): void {
    const info = this.#nodes[index]!;
    known.bits = growBits(known.bits, (index >>> 5) + 1);
    const suits = !info.removed && fixedFilters.every((filter) => !filter.enabled(task) || filter.check(task, info, 0));
    if (suits) setBit(known.bits, index);
    else clearBit(known.bits, index);
  }
}
