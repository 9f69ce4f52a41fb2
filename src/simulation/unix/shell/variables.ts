import { bytesOf } from '../../../formats/octets';

/** A shell variable: a string, an indexed array or an associative array. */
export interface Variable {
  /** A string, or the elements by index or key. */
  value: string | Map<string, string>;
  /** True for an associative array. */
  readonly table?: boolean;
  /** True if assigned values are evaluated as arithmetic. */
  readonly integer?: boolean;
  /** The case that assigned values are converted to. */
  readonly letters?: 'lower' | 'upper';
  /** The name that this nameref refers to. Empty until the first assignment sets it. */
  readonly reference?: string;
  /** True for an array that was declared but never assigned. */
  isBare?: boolean;
  exported?: boolean;
  readonly?: boolean;
}

/** Returns the bucket of a key in bash's associative arrays: one of 1,024, by the FNV-1 hash of its bytes. */
function placeOf(key: string): number {
  let hash = 2_166_136_261;
  for (const octet of bytesOf(key)) hash = Math.imul(hash, 16_777_619) ^ octet;
  return hash & 1_023;
}

/**
 * Returns keys and values in bash's order: by index for an indexed array, and by hash bucket for an associative one.
 */
export function entriesOf({ value, table }: Variable): readonly (readonly [key: string, text: string])[] {
  if (typeof value === 'string') return [['0', value]];
  const entries = [...value];
  if (!table) return entries.sort(([a], [b]) => Number(a) - Number(b));
  const places = new Map(entries.map(([key]) => [key, placeOf(key)]));
  // Within a bucket, the key added later comes first.
  return entries.reverse().sort(([a], [b]) => places.get(a)! - places.get(b)!);
}

/** An upper bound on the indexes of each array. */
const bounds = new WeakMap<ReadonlyMap<string, string>, number>();

/**
 * Returns an array's highest index plus one. A cached upper bound avoids a full scan in loops that push or pop
 * elements.
 */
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

/** Returns the size of a variable in characters. */
function sizeOf({ value }: Variable): number {
  return typeof value === 'string'
    ? value.length
    : [...value].reduce((sum, [key, text]) => sum + key.length + text.length, 0);
}

/** Returns a variable's value as `$name` expands it. For an array, that is element 0. */
function textOf(variable: Variable | undefined): string | undefined {
  if (variable === undefined) return undefined;
  return typeof variable.value === 'string' ? variable.value : variable.value.get('0');
}

/** Converts a string to the case that a variable was declared with. */
function inLetters(variable: Variable | undefined, text: string): string {
  return !variable?.letters ? text : variable.letters === 'lower' ? text.toLowerCase() : text.toUpperCase();
}

/** Thrown on an attempt to change a read-only variable. */
export class ReadOnlyError extends Error {
  constructor(readonly variable: string) {
    super(`${variable}: is read only`);
  }
}

/** The total size allowed for the variables of a container's shell, in characters. */
const usualMemory = 8 * 1024 ** 2;

/** Thrown when a shell's variables exceed their memory limit. */
export class OutOfMemory extends Error {
  constructor() {
    super('out of memory');
  }
}

/** The variables of one shell, including the local variables of functions. */
export class Variables {
  readonly #all = new Map<string, Variable>();
  readonly #frames: Map<string, Variable | undefined>[] = [];
  /** Names that were passed to `export` without a value. They are unset, and become exported once assigned. */
  readonly #promised = new Set<string>();
  #size = 0;

  constructor(
    environment: Iterable<readonly [string, string]> = [],
    private readonly memory = usualMemory,
  ) {
    for (const [name, value] of environment) this.#all.set(name, { value, exported: true });
  }

  /** Copies the variables for a subshell. With `names`, only those arrays are copied, and other arrays are shared. */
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

  /** Follows namerefs (`declare -n`) to the name of the real variable. */
  #real(name: string): string {
    let real = name;
    for (let turn = 0; turn < 8; turn++) {
      const next = this.#all.get(real)?.reference;
      if (!next) break;
      real = next;
    }
    return real;
  }

  /** Returns the name that a nameref refers to. */
  referenceOf(name: string): string | undefined {
    return this.#all.get(name)?.reference;
  }

  /** Runs `change` on the global variable of a name, even if a function's local variable hides it. */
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

  /** Sets a variable. Throws if it is read-only. */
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

  /** Marks a variable as exported, even if it has no value yet. */
  export(given: string): void {
    const name = this.#real(given);
    if (this.#all.has(name)) this.declare(name, { exported: true });
    else this.#promised.add(name);
  }

  /** Sets one array element, creating the array if needed. */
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

  /** Returns true if a name is declared, even as a nameref. */
  has(name: string): boolean {
    return this.#all.has(name);
  }

  unset(given: string): void {
    const name = this.#real(given);
    if (this.#all.get(name)?.readonly) throw new ReadOnlyError(name);
    this.#all.delete(name);
  }

  /** Removes a variable, even if it is read-only or a nameref. */
  forget(name: string): void {
    this.#all.delete(name);
  }

  names(): string[] {
    return [...this.#all.keys()].sort();
  }

  /** Returns the environment for programs: the exported variables that aren't arrays. */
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

  /** Declares a function's local variable. With `isAssigned`, it is exported if the outer variable is. */
  local(name: string, isAssigned = false): void {
    const frame = this.#frames.at(-1);
    if (!frame || frame.has(name)) return;
    const old = this.#all.get(name);
    const isGlobal = old?.readonly && !this.#frames.some((one) => one.has(name));
    frame.set(name, old);
    // A function may shadow a caller's read-only local variable, but not a read-only global.
    if (isAssigned && isGlobal) return;
    if (isAssigned && old?.exported) this.#all.set(name, { value: '', exported: true });
    else this.#all.delete(name);
  }

  #grow(by: number): void {
    this.#size += by;
    if (this.#size <= this.memory) return;
    // Recount, because the running total still includes removed values.
    const all = [this.#all, ...this.#frames].flatMap((one) => [...one.values()]);
    this.#size = all.reduce((sum, variable) => sum + (variable ? sizeOf(variable) : 0), by);
    if (this.#size > this.memory) throw new OutOfMemory();
  }
}
