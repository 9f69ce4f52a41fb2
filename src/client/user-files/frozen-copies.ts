/** Copying yields to the event loop after this many milliseconds. */
const sliceMilliseconds = 5;

const copies = new WeakMap<object, unknown>();

/** Copies a list of immutable items. Each item is copied only once, and frozen, because all callers share the copy. */
export async function frozenCopies(members: readonly object[]): Promise<unknown[]> {
  const copier = new Copier();
  const list: unknown[] = [];
  let until = performance.now() + sliceMilliseconds;
  for (const member of members) {
    let copy = copies.get(member);
    if (copy === undefined) {
      copy = copier.copy(member, '');
      copies.set(member, copy);
    }
    list.push(copy);
    if (list.length % 32 !== 0 || performance.now() < until) continue;
    await new Promise((done) => setTimeout(done));
    until = performance.now() + sliceMilliseconds;
  }
  return list;
}

/**
 * Copies values like a JSON round trip. Reuses the last copy of each field, because adjacent list items share many
 * objects.
 */
class Copier {
  readonly #last = new Map<string, { readonly from: object; readonly to: unknown }>();

  copy(value: unknown, name: string): unknown {
    if (typeof value !== 'object' || value === null) return value;
    const last = this.#last.get(name);
    if (last?.from === value) return last.to;
    const to = Object.freeze(
      Array.isArray(value) ? value.map((item) => this.copy(item ?? null, name)) : this.#fields(value),
    );
    this.#last.set(name, { from: value, to });
    return to;
  }

  #fields(value: object): Record<string, unknown> {
    const fields: Record<string, unknown> = { ...value };
    for (const name of Object.keys(fields)) {
      const field = fields[name];
      if (typeof field === 'object') fields[name] = this.copy(field, name);
      else if (field === undefined) delete fields[name];
    }
    return fields;
  }
}
