import type { Micros } from '../../runtime';

/** Packet loss rates from 0 to 1: for all traffic, and for traffic to and from single nodes. */
export interface LossRates {
  readonly everywhere: number;
  readonly nodes: ReadonlyMap<number, number>;
}

interface Change extends LossRates {
  readonly at: Micros;
  /** The highest loss rate on any path. */
  readonly worst: number;
}

/** A stored change of the loss rates. Nodes are identified by number. */
export interface StoredLoss {
  readonly at: Micros;
  readonly everywhere: number;
  readonly nodes: readonly (readonly [node: number, share: number])[];
}

const none: Change = { at: Number.NEGATIVE_INFINITY, everywhere: 0, nodes: new Map(), worst: 0 };

/** The history of packet loss between nodes. A packet is subject to the rates at the time it was sent. */
export class Loss {
  #changes: Change[] = [none];

  /** True if no loss was ever configured, which is the common case. */
  get never(): boolean {
    return this.#changes.length === 1;
  }

  get state(): readonly StoredLoss[] {
    return this.#changes.slice(1).map(({ at, everywhere, nodes }) => ({ at, everywhere, nodes: [...nodes] }));
  }

  restore(changes: readonly StoredLoss[]): void {
    for (const { at, everywhere, nodes } of changes) this.set(at, { everywhere, nodes: new Map(nodes) });
  }

  /** Sets the loss rates from `at` on. */
  set(at: Micros, rates: LossRates): void {
    const worst = 1 - (1 - rates.everywhere) * (1 - Math.max(0, ...rates.nodes.values())) ** 2;
    while (this.#changes.length > 1 && this.#changes.at(-1)!.at >= at) this.#changes.pop();
    this.#changes.push({ at, ...rates, worst });
  }

  /**
   * Returns the loss rate between two nodes. If `a` equals `b`, returns the rate between that node and any lossless
   * node.
   */
  between(a: number, b: number, at: Micros): number {
    if (this.never) return 0;
    const { everywhere, nodes } = this.#at(at);
    return 1 - (1 - everywhere) * (1 - (nodes.get(a) ?? 0)) * (a === b ? 1 : 1 - (nodes.get(b) ?? 0));
  }

  /** Returns the highest loss rate between any two nodes. */
  worst(at: Micros): number {
    return this.never ? 0 : this.#at(at).worst;
  }

  #at(at: Micros): Change {
    for (let index = this.#changes.length - 1; index > 0; index--)
      if (this.#changes[index]!.at <= at) return this.#changes[index]!;
    return none;
  }
}
