/** A list diff: the indexes of removed items, and the appended items. */
export interface ListChange {
  readonly gone?: readonly number[];
  readonly more?: readonly unknown[];
}

/** Returns the diff between two lists. It is small if unchanged items are identical objects. */
export function listChange(before: readonly unknown[], after: readonly unknown[]): ListChange {
  const gone: number[] = [];
  let stay = 0;
  for (let place = 0; place < before.length; place++) {
    if (stay < after.length && before[place] === after[stay]) stay++;
    else gone.push(place);
  }
  const more = after.slice(stay);
  return { ...(gone.length > 0 && { gone }), ...(more.length > 0 && { more }) };
}

/** Applies a diff to a list. */
export function changedList(before: readonly unknown[], { gone, more = [] }: ListChange): readonly unknown[] {
  const lost = new Set(gone);
  return [...before.filter((_, place) => !lost.has(place)), ...more];
}
