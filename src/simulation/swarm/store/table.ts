import type { Meta } from '../../../api';
import type { KeyOf } from './key-index';
import { KeyIndex } from './key-index';

/**
 * Stores all objects of one kind by ID, and maintains their indexes. Each object keeps one row number (its `place`) for
 * its whole life, which avoids lookups by ID. Iteration is in insertion order, so it is deterministic.
 */
export class Table<T extends Meta> {
  readonly #places = new Map<string, number>();
  readonly #objects: (T | undefined)[] = [];
  /** The row numbers of removed objects, free for reuse. */
  readonly #free: number[] = [];
  readonly #indexes: KeyIndex<T>[] = [];

  /** Adds an index. The table must still be empty. */
  index(keyOf: KeyOf<T>, partOf?: KeyOf<T>): KeyIndex<T> {
    const index = new KeyIndex(this.#objects, keyOf, partOf);
    this.#indexes.push(index);
    return index;
  }

  get size(): number {
    return this.#places.size;
  }

  get first(): T | undefined {
    for (const place of this.#places.values()) return this.#objects[place];
    return undefined;
  }

  get(id: string): T | undefined {
    const place = this.#places.get(id);
    return place === undefined ? undefined : this.#objects[place];
  }

  /** Returns the row number of the object with this ID, or -1 if there is none. */
  place(id: string): number {
    return this.#places.get(id) ?? -1;
  }

  at(place: number): T | undefined {
    return this.#objects[place];
  }

  *values(): IterableIterator<T> {
    for (const place of this.#places.values()) yield this.#objects[place]!;
  }

  /** Returns all objects as an array, which is much faster than `values` for large tables. */
  list(): T[] {
    const all: T[] = [];
    for (const place of this.#places.values()) all.push(this.#objects[place]!);
    return all;
  }

  /** Inserts an object or replaces the one with its ID, and returns its row number. */
  put(object: T): number {
    const known = this.#places.get(object.ID);
    if (known !== undefined) {
      this.replace(known, object);
      return known;
    }
    const place = this.#free.pop() ?? this.#objects.length;
    this.#objects[place] = object;
    this.#places.set(object.ID, place);
    for (const index of this.#indexes) index.added(place, object);
    return place;
  }

  replace(place: number, object: T): void {
    const before = this.#objects[place]!;
    this.#objects[place] = object;
    for (const index of this.#indexes) index.changed(place, object, before);
  }

  delete(id: string): T | undefined {
    const place = this.#places.get(id);
    if (place === undefined) return undefined;
    const object = this.#objects[place]!;
    this.#places.delete(id);
    this.#objects[place] = undefined;
    this.#free.push(place);
    for (const index of this.#indexes) index.removed(place, object);
    return object;
  }
}
