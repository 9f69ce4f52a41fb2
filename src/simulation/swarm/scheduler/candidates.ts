import type { Bits } from './bits';
import { firstCommonBit, growBits, hasBit, setBit } from './bits';
import { Heap } from './heap';
import type { NodeInfo } from './node-info';
import type { NodeSet } from './node-set';
import { dependsOnOtherTasks, hasRoomForTask } from './pipeline';
import type { Ranking } from './ranking';
import { compareRank } from './ranking';
import type { Requirements } from './requirements';

/**
 * Yields a group's usable nodes lazily, best first (SCHED-40): nodes without tasks of the service, then nodes with
 * some, then nodes with many recent failures. Ties go by join order, wrapping around from `start`. Each node is yielded
 * once, ranked as before its use.
 */
export class Candidates {
  readonly #set: NodeSet;
  readonly #task: Requirements;
  readonly #ranking: Ranking;
  /** The nodes that pass the filters that depend only on the node object. */
  readonly #suitable: Bits;
  readonly #asksHeld: boolean;
  /** The nodes to skip when searching by total task count, because they rank last or were already yielded. */
  #skip: Bits | undefined;
  #given: Set<number> | undefined;
  readonly #once: boolean;
  /**
   * Nodes are searched in order of their total task count. This is the current count, or undefined when the search is
   * over.
   */
  #count: number | undefined = 0;
  readonly #start: number;
  #rest: Heap<NodeInfo> | undefined;

  /** Pass `once` only if no node changes while candidates are being taken, as when a single task is placed. */
  constructor(set: NodeSet, task: Requirements, ranking: Ranking, suitable: Bits, start: number, once: boolean) {
    this.#set = set;
    this.#task = task;
    this.#ranking = ranking;
    this.#suitable = suitable;
    this.#asksHeld = dependsOnOtherTasks(task);
    this.#start = start;
    this.#once = once;
    const { load } = ranking;
    if (load.size > 0 || ranking.poor.size > 0 || !once) {
      this.#skip = load.bits(set.words);
      for (const node of ranking.poor.keys()) setBit(this.#skip, node);
    }
  }

  next(): NodeInfo | undefined {
    for (let info = this.#nextSuitable(); info; info = this.#nextSuitable()) {
      if (!this.#asksHeld) return info;
      if (hasRoomForTask(this.#task, info, this.#ranking.load.get(info.index))) return info;
    }
    return undefined;
  }

  #nextSuitable(): NodeInfo | undefined {
    const fresh = this.#nextFresh();
    if (fresh >= 0) {
      if (this.#once) {
        this.#skip ??= new Uint32Array(this.#set.words);
      } else {
        this.#given ??= new Set();
        this.#given.add(fresh);
      }
      if (this.#skip) setBit(this.#skip, fresh);
      return this.#set.nodes[fresh];
    }
    this.#rest ??= this.#collectRest();
    return this.#rest.pop();
  }

  /** Returns the index of the least loaded remaining node without a task of the service, or -1. */
  #nextFresh(): number {
    while (this.#count !== undefined) {
      const level = this.#set.order.from(this.#count);
      if (!level) break;
      const found = firstCommonBit(this.#start, level.bits, this.#suitable, this.#skip);
      if (found >= 0) {
        this.#count = level.count;
        return found;
      }
      this.#count = level.count + 1;
    }
    this.#count = undefined;
    return -1;
  }

  /** Collects the nodes that rank last: those with tasks of the service, or with many failures. */
  #collectRest(): Heap<NodeInfo> {
    const { poor, load } = this.#ranking;
    const usable = (node: number): boolean => hasBit(this.#suitable, node) && !this.#given?.has(node);
    const rest: NodeInfo[] = [];
    for (const node of load.indexes()) {
      if (usable(node) && !poor.has(node)) rest.push(this.#set.nodes[node]!);
    }
    for (const node of poor.keys()) if (usable(node)) rest.push(this.#set.nodes[node]!);
    const turn = ({ index }: NodeInfo): number => (index < this.#start ? index + this.#set.nodes.length : index);
    return new Heap(rest, (a, b) => (compareRank(a, b, poor, load) || turn(a) - turn(b)) < 0);
  }
}

export function intersection(a: Bits, b: Bits): Bits {
  const result = growBits(a.slice(), b.length);
  for (let word = 0; word < result.length; word++) result[word] = result[word]! & (b[word] ?? 0);
  return result;
}
