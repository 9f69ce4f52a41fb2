import type { Micros, Simulation, Timer } from '../../runtime';
import { minute } from '../../runtime';

/** The interval at which the leader rotates the keys for gossip and encrypted networks (DISC-89). */
const rotationInterval: Micros = 12 * 60 * minute;
/** The number of earlier key generations that nodes still accept (DISC-89). */
const acceptedBefore = 2;

export interface StoredKeys {
  readonly began: Micros;
  /** The time since which each node has received no keys. */
  readonly missing: Readonly<Record<string, Micros>>;
}

/**
 * Tracks which nodes have valid network keys. Keys arrive through the managers' sessions, so a node that no leader
 * reaches drops out of gossip and encrypted networks when its keys expire. A timer runs only while such a node exists.
 */
export class NetworkKeys {
  readonly #sim: Simulation;
  readonly #began: Micros;
  readonly #expired: () => void;
  /** The time since which each unreachable node has received no keys. */
  readonly #missing = new Map<string, Micros>();
  #timer: Timer | undefined;

  constructor(sim: Simulation, expired: () => void, stored?: StoredKeys) {
    this.#sim = sim;
    this.#began = stored?.began ?? sim.now;
    for (const [node, since] of Object.entries(stored?.missing ?? {})) this.#missing.set(node, since);
    this.#expired = expired;
  }

  get state(): StoredKeys {
    return { began: this.#began, missing: Object.fromEntries(this.#missing) };
  }

  /** Sets the nodes that no leader currently reaches, and schedules the next expiry. */
  update(unreached: ReadonlySet<string>): void {
    for (const node of this.#missing.keys()) if (!unreached.has(node)) this.#missing.delete(node);
    for (const node of unreached) if (!this.#missing.has(node)) this.#missing.set(node, this.#sim.now);
    this.#timer?.cancel();
    this.#timer = undefined;
    const next = Math.min(
      ...[...this.#missing.values()].map((since) => this.#expiryOf(since)).filter((end) => end > this.#sim.now),
    );
    if (Number.isFinite(next)) this.#timer = this.#sim.after(next - this.#sim.now, this.#expired);
  }

  /**
   * Returns a label for a node's keys, empty while they are valid. Nodes with the same label can talk to each other.
   */
  ringOf(node: string): string {
    const since = this.#missing.get(node);
    return since !== undefined && this.#expiryOf(since) <= this.#sim.now ? `keys until ${this.#expiryOf(since)}` : '';
  }

  /** Returns when the keys that were current at a given time expire. */
  #expiryOf(since: Micros): Micros {
    const generation = Math.floor((since - this.#began) / rotationInterval);
    return this.#began + (generation + acceptedBefore + 1) * rotationInterval;
  }
}
