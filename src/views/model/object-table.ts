/** A sized collection of IDs, such as a set. */
export interface Scope extends Iterable<string> {
  readonly size: number;
}

/** An object that was added, changed or removed. */
export interface ObjectChange<T> {
  readonly id: string;
  readonly before?: T;
  readonly after?: T;
}

/** Stores objects of one kind by ID, and reports which objects a new listing changed. */
export class ObjectTable<T> {
  readonly #objects = new Map<string, T>();
  readonly #id: (object: T) => string;
  readonly #same: (a: T, b: T) => boolean;

  constructor(id: (object: T) => string, same: (a: T, b: T) => boolean) {
    this.#id = id;
    this.#same = same;
  }

  get size(): number {
    return this.#objects.size;
  }

  get(id: string): T | undefined {
    return this.#objects.get(id);
  }

  values(): T[] {
    return [...this.#objects.values()];
  }

  /**
   * Replaces the objects in `scope` (by default all) with a listing, and removes the unlisted ones. Unchanged objects
   * keep their identity. Returns the old and new version of each changed object.
   */
  replace(listing: readonly T[], scope?: Scope): ObjectChange<T>[] {
    return [...this.replacing(listing, scope)].flat();
  }

  /** Works like `replace`, but yields after about `atOnce` objects, so that other work can run. */
  *replacing(
    listing: readonly T[],
    scope?: Scope,
    atOnce = Number.POSITIVE_INFINITY,
  ): Generator<ObjectChange<T>[], void> {
    const known = scope?.size ?? this.#objects.size;
    let changes: ObjectChange<T>[] = [];
    let kept = 0;
    let looked = 0;
    for (const after of listing) {
      if (looked++ === atOnce) {
        yield changes;
        changes = [];
        looked = 1;
      }
      const id = this.#id(after);
      const before = this.#objects.get(id);
      if (before !== undefined) kept++;
      if (before !== undefined && this.#same(before, after)) continue;
      this.#objects.set(id, after);
      changes.push(before === undefined ? { id, after } : { id, before, after });
    }
    yield changes;
    if (kept === known) return;
    changes = [];
    const listed = new Set(listing.map(this.#id));
    for (const id of [...(scope ?? this.#objects.keys())]) {
      const before = this.#objects.get(id);
      if (before === undefined || listed.has(id)) continue;
      this.#objects.delete(id);
      changes.push({ id, before });
      if (changes.length < atOnce) continue;
      yield changes;
      changes = [];
    }
    yield changes;
  }

  clear(): void {
    this.#objects.clear();
  }
}
