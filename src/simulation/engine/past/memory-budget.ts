/** The default heap limit, in bytes. */
const usualMemory = 3 * 2 ** 30;
/** The usable share of the heap. The rest is left for garbage. */
const usable = 0.75;
/** The bytes that all replicas of the cluster may take together, unless a single one needs more. */
const replicaBytes = 2 ** 29;
/** The maximum number of replicas, however small they are. */
const mostReplicas = 48;
/** The estimated bytes of an object, including its state on its node and in the networks, and of a recorded change. */
const sizes = { object: 8_000, change: 400 };
/** The number of recorded changes that are kept even if no client reads the past: a base, plus some per object. */
const keptUnread = { always: 20_000, each: 16 };
/** The number of objects from which a replay is so slow that the recorded history is always kept. */
const large = 10_000;

export interface MemoryBudgetOptions {
  /** Estimates the number of objects in the cluster. */
  readonly size: () => number;
  /** The heap limit, in bytes. */
  readonly memory?: number | undefined;
}

/** Estimates how much of the past fits into memory. */
export class MemoryBudget {
  readonly #options: MemoryBudgetOptions;

  constructor(options: MemoryBudgetOptions) {
    this.#options = options;
  }

  /** Returns how many clusters fit beside the live one, which has `remembered` recorded changes. */
  clusters(remembered: number): number {
    const { size, memory = usualMemory } = this.#options;
    const present = size() * sizes.object + remembered * sizes.change;
    return Math.floor((memory * usable - present) / this.#clusterSize());
  }

  /** Returns the maximum number of replicas in the pool. `others` clusters are in use elsewhere. */
  replicas(remembered: number, others: number): number {
    const most = Math.min(mostReplicas, Math.floor(replicaBytes / this.#clusterSize()));
    return Math.max(1, Math.min(most, this.clusters(remembered) - others));
  }

  /** True if the cluster has so many objects that recording it again would be slow. */
  get isLarge(): boolean {
    return this.#options.size() >= large;
  }

  /** Returns true if this many recorded changes may be kept while no client reads the past. */
  keeps(remembered: number): boolean {
    const size = this.#options.size();
    return this.isLarge || remembered <= keptUnread.always + keptUnread.each * size;
  }

  /** Estimates the bytes that a second cluster takes. */
  #clusterSize(): number {
    return (this.#options.size() + 500) * sizes.object;
  }
}
