import type { Bits } from './bits';
import { clearBit, growBits, setBit } from './bits';
import type { WaitingGroup } from './task-queue';

/** Above this many nodes, a service's nodes are also kept as a bit set. */
const many = 16;

/**
 * Tracks one service's active tasks per node, and its waiting groups. A service on a single node, the common case,
 * needs no map.
 */
export class ServiceLoad {
  readonly id: string;
  /** The number of the service's task groups in the queue, and the first such group that has a spec version. */
  groups = 0;
  waiting: WaitingGroup | undefined = undefined;
  /** True while the node set tracks this service, which it does only if the service has active or waiting tasks. */
  listed = true;
  #node = -1;
  #tasks = 0;
  /** The number of active tasks by node index. Created when the service reaches a second node. */
  #counts: Map<number, number> | undefined;
  #bits: Bits | undefined;

  constructor(id: string) {
    this.id = id;
  }

  get size(): number {
    if (this.#counts) return this.#counts.size;
    return this.#tasks > 0 ? 1 : 0;
  }

  get(node: number): number {
    if (this.#counts) return this.#counts.get(node) ?? 0;
    return node === this.#node ? this.#tasks : 0;
  }

  add(node: number, by: 1 | -1): void {
    if (!this.#counts) {
      if (this.#tasks === 0) this.#node = node;
      if (this.#node === node) {
        this.#tasks += by;
        return;
      }
      this.#counts = new Map([[this.#node, this.#tasks]]);
    }
    const before = this.#counts.get(node) ?? 0;
    const now = before + by;
    if (now > 0) this.#counts.set(node, now);
    else this.#counts.delete(node);
    if (before > 0 === now > 0) return;
    if (this.#bits) {
      this.#bits = growBits(this.#bits, (node >>> 5) + 1);
      if (now > 0) setBit(this.#bits, node);
      else clearBit(this.#bits, node);
    } else if (this.#counts.size > many) {
      this.#bits = this.#collect(1);
    }
  }

  indexes(): Iterable<number> {
    if (this.#counts) return this.#counts.keys();
    return this.#tasks > 0 ? [this.#node] : [];
  }

  /** Returns a mutable bit set, at least `words` words long, of the nodes that have the service's tasks. */
  bits(words: number): Bits {
    return this.#bits ? growBits(this.#bits.slice(), words) : this.#collect(words);
  }

  #collect(words: number): Bits {
    let bits: Bits = new Uint32Array(words);
    for (const node of this.indexes()) {
      bits = growBits(bits, (node >>> 5) + 1);
      setBit(bits, node);
    }
    return bits;
  }
}
