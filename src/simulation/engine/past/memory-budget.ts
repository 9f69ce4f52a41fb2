/** The default heap limit, in bytes. */
const usualMemory = 3 * 2 ** 30;
/** The usable share of the heap. The rest is left for garbage. */
const usable = 0.75;
/** The bytes that all replayed copies of the cluster may take together, unless a single copy needs more. */
const replicaBytes = 2 ** 29;
/** The maximum number of cluster replicas (replayed copies of the cluster), however small they are. */
const mostReplicas = 48;
/**
 * The estimated sizes in bytes of one swarm object and of one recorded change. An object's size includes its state on
 * its node and in the networks.
 */
const sizes = { object: 8_000, change: 400 };
/**
 * The number of recorded changes that are kept even if no client reads the past: `always`, plus `each` for every
 * object.
 */
const keptUnread = { always: 20_000, each: 16 };
/** A cluster with at least this many objects replays so slowly that its recorded history is always kept. */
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

  /**
   * Returns how many copies of the cluster fit into memory beside the live one. `remembered` is the number of its
   * recorded changes.
   */
  clusters(remembered: number): number {
    const { size, memory = usualMemory } = this.#options;
    const present = size() * sizes.object + remembered * sizes.change;
    return Math.floor((memory * usable - present) / this.#clusterSize());
  }

  /**
   * Returns the maximum number of cluster replicas in the pool. `others` is the number of copies that are in use
   * elsewhere.
   */
  replicas(remembered: number, others: number): number {
    const most = Math.min(mostReplicas, Math.floor(replicaBytes / this.#clusterSize()));
    return Math.max(1, Math.min(most, this.clusters(remembered) - others));
  }

  /** True if the cluster is so large that it would be slow to rebuild its recorded history by a replay. */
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
