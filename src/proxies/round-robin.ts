/** Smooth weighted round robin, as in nginx: with weights 3 and 1, every fourth request goes to the second server. */
export class WeightedRoundRobin {
  /** The running weight of each server, by group. The server with the highest is chosen next. */
  readonly #leads = new Map<string, number[]>();

  /** Returns the index of a group's next server, or -1 if all weights are 0. Changed weights start a new round. */
  next(group: string, weights: readonly number[]): number {
    const key = `${group} ${weights.join()}`;
    const leads = weights.map((weight, at) => (this.#leads.get(key)?.[at] ?? 0) + weight);
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    if (!(total > 0)) return -1;
    const chosen = leads.indexOf(Math.max(...leads));
    leads[chosen]! -= total;
    this.#leads.set(key, leads);
    return chosen;
  }
}
