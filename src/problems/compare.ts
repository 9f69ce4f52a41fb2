// Tells the new problems from the old and the repaired ones.

export interface Matched<Item> {
  /** The items that only the later side has. */
  readonly added: readonly Item[];
  /** The earlier items that the later side still has. */
  readonly kept: readonly Item[];
  readonly gone: readonly Item[];
}

/** Pairs each later item with at most one earlier item. It tries the keys in their order, so the closest goes first. */
export function matchItems<Item>(
  before: readonly Item[],
  after: readonly Item[],
  keys: readonly ((item: Item) => string)[],
): Matched<Item> {
  const added = new Set(after);
  const gone = new Set(before);

  for (const keyOf of keys) {
    const waiting = Map.groupBy([...gone], keyOf);
    for (const item of added) {
      const same = waiting.get(keyOf(item))?.shift();
      if (same === undefined) continue;

      added.delete(item);
      gone.delete(same);
    }
  }
  return { added: [...added], kept: before.filter((item) => !gone.has(item)), gone: [...gone] };
}
