import { bytesOf } from '../../../formats/octets';

/** A variable of the shell: a text, a list by index, or a table by key. */
export interface Variable {
  /** One text, or texts by index or key. */
  value: string | Map<string, string>;
  /** Keys are texts and not numbers. */
  readonly table?: boolean;
  /** What is assigned is worked out first. */
  readonly integer?: boolean;
  /** Letters that each assigned text is turned into. */
  readonly letters?: 'lower' | 'upper';
  /** Another variable that this one stands for; empty until the first assignment names it. */
  readonly reference?: string;
  /** A list that was declared, and to which nothing was assigned yet. */
  isBare?: boolean;
  exported?: boolean;
  readonly?: boolean;
}

/** The place of a key in a table of bash: one of 1,024, by the hash of its octets (FNV-1). */
function placeOf(key: string): number {
  let hash = 2_166_136_261;
  for (const octet of bytesOf(key)) hash = Math.imul(hash, 16_777_619) ^ octet;
  return hash & 1_023;
}

/** Keys and values in the order in which bash tells them: of a list by index, of a table by the place of the keys. */
export function entriesOf({ value, table }: Variable): readonly (readonly [key: string, text: string])[] {
  if (typeof value === 'string') return [['0', value]];
  const entries = [...value];
  if (!table) return entries.sort(([a], [b]) => Number(a) - Number(b));
  const places = new Map(entries.map(([key]) => [key, placeOf(key)]));
  // Of two at the same place the later one comes first.
  return entries.reverse().sort(([a], [b]) => places.get(a)! - places.get(b)!);
}

/** A number for each list that none of its indexes exceeds. */
const bounds = new WeakMap<ReadonlyMap<string, string>, number>();

/** The index behind the highest one of a list. Loops that add to its end or take from there need no search. */
export function nextIndex(list: ReadonlyMap<string, string>): number {
  const bound = bounds.get(list);
  const last =
    (bound === undefined ? [] : [bound, bound - 1]).find((index) => list.has(String(index))) ??
    [...list.keys()].reduce((most, key) => Math.max(most, Number(key)), -1);
  bounds.set(list, last);
  return last + 1;
}

function put(list: Map<string, string>, key: string, value: string): void {
  list.set(key, value);
  if (Number(key) > (bounds.get(list) ?? Number.POSITIVE_INFINITY)) bounds.set(list, Number(key));
}

/** The characters that a variable takes. */
function sizeOf({ value }: Variable): number {
  return typeof value === 'string'
    ? value.length
    : [...value].reduce((sum, [key, text]) => sum + key.length + text.length, 0);
}

/** The text of a variable as `$name` gives it: of a list the element 0. */
function textOf(variable: Variable | undefined): string | undefined {
  if (variable === undefined) return undefined;
  return typeof variable.value === 'string' ? variable.value : variable.value.get('0');
}

/** A text in the letters that a variable was declared with. */
function inLetters(variable: Variable | undefined, text: string): string {
  return !variable?.letters ? text : variable.letters === 'lower' ? text.toLowerCase() : text.toUpperCase();
}

/** A variable was written that must not be. */
export class ReadOnlyError extends Error {
  constructor(readonly variable: string) {
    super(`${variable}: is read only`);
  }
}

/** Memory of a container's shell for its variables, in characters. */
const usualMemory = 8 * 1024 ** 2;

/** Variables outgrew their memory. */
export class OutOfMemory extends Error {
  constructor() {
    super('out of memory');
  }
}

/** The variables of one shell, with what functions have of their own. */
export class Variables {
  readonly #all = new Map<string, Variable>();
  readonly #frames: Map<string, Variable | undefined>[] = [];
  /** Names that `export` got without a value: they are unset, and exported once they have one. */
  readonly #promised = new Set<string>();
  #size = 0;

  constructor(
    environment: Iterable<readonly [string, string]> = [],
    private readonly memory = usualMemory,
  ) {
    for (const [name, value] of environment) this.#all.set(name, { value, exported: true });
  }

  /** For a subshell: what it changes stays its own. With `names`, that holds only for their elements, and other lists are shared. */
  copy(names?: readonly string[]): Variables {
    const copy = new Variables([], this.memory);
    const own = names?.map((name) => this.#real(name));
    for (const [name, variable] of this.#all) {
      const { value } = variable;
      const isShared = typeof value === 'string' || own?.includes(name) === false;
      copy.#all.set(name, { ...variable, value: isShared ? value : new Map(value) });
    }
    for (const frame of this.#frames) copy.#frames.push(new Map(frame));
    for (const name of this.#promised) copy.#promised.add(name);
    copy.#size = this.#size;
    return copy;
  }

  /** The variable that a name stands for: another one, where it was declared with `-n`. */
  #real(name: string): string {
    let real = name;
    for (let turn = 0; turn < 8; turn++) {
      const next = this.#all.get(real)?.reference;
      if (!next) break;
      real = next;
    }
    return real;
  }

  /** The name that a reference stands for. */
  referenceOf(name: string): string | undefined {
    return this.#all.get(name)?.reference;
  }

  /** Changes the global variable of a name, although a function has its own. */
  globally(name: string, change: () => void): void {
    const frame = this.#frames.find((one) => one.has(name));
    const swap = (): void => {
      if (!frame) return;
      const hidden = frame.get(name);
      frame.set(name, this.#all.get(name));
      if (hidden) this.#all.set(name, hidden);
      else this.#all.delete(name);
    };
    swap();
    try {
      change();
    } finally {
      swap();
    }
  }

  get(name: string): Variable | undefined {
    return this.#all.get(this.#real(name));
  }

  text(name: string): string | undefined {
    return textOf(this.get(name));
  }

  /** Throws when it is read only. */
  set(given: string, wanted: string | Map<string, string>): void {
    const name = this.#real(given);
    const old = this.#all.get(name);
    if (old?.reference === '' && typeof wanted === 'string') {
      this.declare(name, { reference: wanted });
      return;
    }
    const value = typeof wanted === 'string' ? inLetters(old, wanted) : wanted;
    if (old?.readonly) throw new ReadOnlyError(name);
    if (old?.isBare) old.isBare = false;
    if (old?.value === value && typeof value === 'object') return;
    this.#grow(typeof value === 'string' ? value.length - (textOf(old)?.length ?? 0) : value.size);
    if (old && typeof old.value !== 'string' && typeof value === 'string') {
      put(old.value, '0', value);
      return;
    }
    this.#all.set(name, { ...old, value, ...(this.#promised.delete(name) && { exported: true }) });
  }

  /** `export NAME`. */
  export(given: string): void {
    const name = this.#real(given);
    if (this.#all.has(name)) this.declare(name, { exported: true });
    else this.#promised.add(name);
  }

  /** Sets one element; makes the list when there is none. */
  setElement(given: string, key: string, wanted: string): void {
    const name = this.#real(given);
    const old = this.#all.get(name);
    const value = inLetters(old, wanted);
    if (old?.readonly) throw new ReadOnlyError(name);
    if (old?.isBare) old.isBare = false;
    this.#grow(value.length + key.length);
    if (old && typeof old.value !== 'string') put(old.value, key, value);
    else this.#all.set(name, { ...old, value: new Map(old ? [['0', old.value as string]] : []).set(key, value) });
  }

  declare(name: string, changes: Partial<Variable>): void {
    const old = this.#all.get(name);
    this.#all.set(name, { value: '', ...old, ...(old?.isBare && changes.value && { isBare: false }), ...changes });
  }

  /** Whether a name is in use, also as one that stands for another. */
  has(name: string): boolean {
    return this.#all.has(name);
  }

  unset(given: string): void {
    const name = this.#real(given);
    if (this.#all.get(name)?.readonly) throw new ReadOnlyError(name);
    this.#all.delete(name);
  }

  /** Takes a variable away, whatever it is. */
  forget(name: string): void {
    this.#all.delete(name);
  }

  names(): string[] {
    return [...this.#all.keys()].sort();
  }

  /** Programs get the exported variables that aren't arrays. */
  environment(): Map<string, string> {
    const result = new Map<string, string>();
    for (const [name, { exported, value }] of this.#all)
      if (exported && typeof value === 'string') result.set(name, value);
    return result;
  }

  enterFunction(): void {
    this.#frames.push(new Map());
  }

  leaveFunction(): void {
    for (const [name, old] of this.#frames.pop() ?? []) {
      if (old) this.#all.set(name, old);
      else this.#all.delete(name);
    }
  }

  /** Gives a function its own variable of a name. One that `isAssigned` goes to programs as the outer one does. */
  local(name: string, isAssigned = false): void {
    const frame = this.#frames.at(-1);
    if (!frame || frame.has(name)) return;
    const old = this.#all.get(name);
    const isGlobal = old?.readonly && !this.#frames.some((one) => one.has(name));
    frame.set(name, old);
    // A function may hide a constant of its caller, but no global one.
    if (isAssigned && isGlobal) return;
    if (isAssigned && old?.exported) this.#all.set(name, { value: '', exported: true });
    else this.#all.delete(name);
  }

  #grow(by: number): void {
    this.#size += by;
    if (this.#size <= this.memory) return;
    // The sum still has the values that are gone.
    const all = [this.#all, ...this.#frames].flatMap((one) => [...one.values()]);
    this.#size = all.reduce((sum, variable) => sum + (variable ? sizeOf(variable) : 0), by);
    if (this.#size > this.memory) throw new OutOfMemory();
  }
}
