/** Servers take turns by their weights, evenly mixed: with 3 and 1, every fourth request goes to the second. This is nginx's way. */
export class Turns {
  /** How far each server of a group is ahead. */
  readonly #leads = new Map<string, number[]>();

  /** The index of a group's next server; -1 where none has a weight. Other weights begin a new round. */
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
