import type { ObjectType } from '../../model/rows/rows';

interface KeyedObject {
  readonly type: ObjectType;
  readonly id: string;
}

/** Assigns integer keys to objects, so that the webview needs no IDs. Keys start at 1 and are never reused. */
export class Keys {
  /** Tasks have their own map, so that the frequent lookups of their services and nodes use a small, fast map. */
  readonly #tasks = new Map<string, number>();
  readonly #others = new Map<string, number>();
  /** All objects except tasks, by key. */
  readonly #objects = new Map<number, KeyedObject>();
  #last = 0;

  get size(): number {
    return this.#tasks.size + this.#others.size;
  }

  of(type: ObjectType, id: string): number {
    const keys = type === 'task' ? this.#tasks : this.#others;
    const known = keys.get(id);
    if (known !== undefined) return known;
    const key = ++this.#last;
    keys.set(id, key);
    if (type !== 'task') this.#objects.set(key, { type, id });
    return key;
  }

  /** Returns an object's key, or 0 if it has none. */
  find(id: string | undefined): number {
    return id === undefined ? 0 : (this.#others.get(id) ?? this.#tasks.get(id) ?? 0);
  }

  /** Returns the object with a key. Tasks need a linear search, which is fast enough for a user's click. */
  objectOf(key: number): KeyedObject | undefined {
    const thing = this.#objects.get(key);
    if (thing) return thing;
    for (const [id, own] of this.#tasks) if (own === key) return { type: 'task', id };
    return undefined;
  }

  forget(id: string): void {
    if (this.#tasks.delete(id)) return;
    this.#objects.delete(this.find(id));
    this.#others.delete(id);
  }
}
