import type { Meta } from '../../../api';
import { Rings } from './rings';

export type Key = string | number;
export type KeyOf<T> = (object: T) => Key | undefined;

const nothing: ReadonlyMap<string, never> = new Map<string, never>();

/**
 * Indexes a table's objects by a key, and optionally by a second key within it. Objects with the same key keep their
 * insertion order. The index stores only row numbers, so it changes only when a key does.
 */
export class KeyIndex<T extends Meta> {
  readonly #objects: readonly (T | undefined)[];
  readonly #keyOf: KeyOf<T>;
  readonly #partOf: KeyOf<T> | undefined;
  /** The row number of each key's first object. */
  readonly #firsts = new Map<Key, number>();
  readonly #rings = new Rings();
  /**
   * The row number of the first object for each pair of key and second key. Built on demand, only for keys that are
   * queried with a second key.
   */
  readonly #parts = new Map<Key, Map<Key, number>>();
  readonly #partRings = new Rings();

  /** `objects` is the table's array, indexed by row number. */
  constructor(objects: readonly (T | undefined)[], keyOf: KeyOf<T>, partOf?: KeyOf<T>) {
    this.#objects = objects;
    this.#keyOf = keyOf;
    this.#partOf = partOf;
  }

  /** Returns the objects with this key, by ID. The result is valid only until the next write. */
  find(key: Key): ReadonlyMap<string, T> {
    const first = this.#firsts.get(key);
    return first === undefined ? nothing : new IndexView(this.#objects, this.#rings, first);
  }

  /** Returns the objects with both keys, by ID. The result is valid only until the next write. */
  findPart(key: Key, part: Key): ReadonlyMap<string, T> {
    const first = this.#firsts.get(key);
    const partOf = this.#partOf;
    if (first === undefined || !partOf) return nothing;
    let parts = this.#parts.get(key);
    if (!parts) {
      // Most keys have a single object, which needs no map.
      if (this.#rings.size(first) === 1) {
        return partOf(this.#objects[first]!) === part ? new IndexView(this.#objects, this.#rings, first) : nothing;
      }
      parts = new Map();
      this.#parts.set(key, parts);
      for (const place of this.#rings.members(first)) {
        enter(parts, this.#partRings, partOf(this.#objects[place]!), place);
      }
    }
    const firstOfPart = parts.get(part);
    return firstOfPart === undefined ? nothing : new IndexView(this.#objects, this.#partRings, firstOfPart);
  }

  added(place: number, object: T): void {
    const key = this.#keyOf(object);
    if (key === undefined) return;
    enter(this.#firsts, this.#rings, key, place);
    if (this.#parts.size === 0) return;
    const parts = this.#parts.get(key);
    if (parts) enter(parts, this.#partRings, this.#partOf!(object), place);
  }

  changed(place: number, object: T, before: T): void {
    const key = this.#keyOf(object);
    if (key !== this.#keyOf(before)) {
      this.removed(place, before);
      this.added(place, object);
    } else if (key !== undefined && this.#parts.size > 0) {
      const parts = this.#parts.get(key);
      if (!parts) return;
      const part = this.#partOf!(object);
      const previous = this.#partOf!(before);
      if (part === previous) return;
      leave(parts, this.#partRings, previous, place);
      enter(parts, this.#partRings, part, place);
    }
  }

  removed(place: number, object: T): void {
    const key = this.#keyOf(object);
    if (key === undefined) return;
    leave(this.#firsts, this.#rings, key, place);
    const parts = this.#parts.size > 0 ? this.#parts.get(key) : undefined;
    if (!parts) return;
    leave(parts, this.#partRings, this.#partOf!(object), place);
    if (!this.#firsts.has(key)) this.#parts.delete(key);
  }
}

function enter(firsts: Map<Key, number>, rings: Rings, key: Key | undefined, place: number): void {
  if (key === undefined) return;
  const first = firsts.get(key);
  if (first === undefined) {
    rings.begin(place);
    firsts.set(key, place);
  } else {
    rings.append(first, place);
  }
}

function leave(firsts: Map<Key, number>, rings: Rings, key: Key | undefined, place: number): void {
  if (key === undefined) return;
  const first = firsts.get(key)!;
  const left = rings.remove(first, place);
  if (left < 0) firsts.delete(key);
  else if (left !== first) firsts.set(key, left);
}

/** A read-only map, by ID, over the objects of one index key. */
class IndexView<T extends Meta> implements ReadonlyMap<string, T> {
  readonly #objects: readonly (T | undefined)[];
  readonly #rings: Rings;
  readonly #first: number;

  constructor(objects: readonly (T | undefined)[], rings: Rings, first: number) {
    this.#objects = objects;
    this.#rings = rings;
    this.#first = first;
  }

  get size(): number {
    return this.#rings.size(this.#first);
  }

  #list(): T[] {
    return this.#rings.members(this.#first).map((place) => this.#objects[place]!);
  }

  /** Finds an object by linear search. The table's lookup by ID is faster. */
  get(id: string): T | undefined {
    return this.#list().find(({ ID }) => ID === id);
  }

  has(id: string): boolean {
    return this.get(id) !== undefined;
  }

  keys(): MapIterator<string> {
    return this.#list()
      .map(({ ID }) => ID)
      .values();
  }

  values(): MapIterator<T> {
    return this.#list().values();
  }

  entries(): MapIterator<[string, T]> {
    return this.#list()
      .map((object): [string, T] => [object.ID, object])
      .values();
  }

  [Symbol.iterator](): MapIterator<[string, T]> {
    return this.entries();
  }

  forEach(visit: (value: T, key: string, map: ReadonlyMap<string, T>) => void): void {
    for (const object of this.#list()) visit(object, object.ID, this);
  }
}
