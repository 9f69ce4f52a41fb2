/**
 * Values of Go programs that are more than JSON: templates can tell them from maps and texts. Structs know their fields,
 * pointers may be nil with a type, and times and durations print in their own way.
 */
export abstract class GoValue {
  /** What a plain action prints. */
  abstract show(print: (value: unknown) => string): string;
  /** What the `json` function and `--format json` make of it. */
  abstract toJSON(): unknown;
  /** What it counts as in `if` and `and`. */
  abstract readonly isTrue: boolean;
  abstract readonly typeName: string;

  /** Its method of a name. That gets its arguments as they are, and throws for a wrong one. */
  method(_name: string): GoMethod | undefined {
    return undefined;
  }
}

export type GoMethod = (...values: readonly unknown[]) => unknown;

export interface GoField {
  readonly name: string;
  /** Its name in JSON. */
  readonly json: string;
  /** Left out of JSON when it is empty; `nil`: only when it is a nil pointer. */
  readonly optional: boolean | 'nil';
  /** Its own fields can be named without it. */
  readonly embedded: boolean;
}

/** A struct, or a pointer to one. */
export class GoStruct extends GoValue {
  readonly isTrue = true;

  constructor(
    readonly typeName: string,
    private readonly fields: readonly GoField[],
    private readonly values: readonly unknown[],
  ) {
    super();
  }

  /** A field, its own or of what it embeds, alone in a list; an empty list when there is none. */
  get(name: string): readonly unknown[] {
    const own = this.fields.findIndex((field) => field.name === name);
    if (own >= 0) return [this.values[own]];
    for (const [place, field] of this.fields.entries()) {
      const value = this.values[place];
      const found = field.embedded && value instanceof GoStruct ? value.get(name) : [];
      if (found.length > 0) return found;
    }
    return [];
  }

  show(print: (value: unknown) => string): string {
    return `{${this.values.map((value) => shownInside(value, print)).join(' ')}}`;
  }

  toJSON(): Readonly<Record<string, unknown>> {
    const object: Record<string, unknown> = {};
    for (const [place, { json, optional, embedded }] of this.fields.entries()) {
      const value = this.values[place];
      if (embedded && json === '') Object.assign(object, value instanceof GoStruct ? value.toJSON() : {});
      else if (!optional || !(optional === 'nil' ? value instanceof GoNil : isEmpty(value))) object[json] = value;
    }
    return object;
  }
}

const address = '0xc000010000';

/** Go prints where a pointer inside a struct or list points to, which is another place every time. */
export const shownInside = (value: unknown, print: (value: unknown) => string): string =>
  value instanceof GoStruct && value.typeName.startsWith('*') ? address : print(value);

function isEmpty(value: unknown): boolean {
  if (value instanceof GoStruct || value instanceof GoTime) return false;
  if (value instanceof GoValue) return !value.isTrue;
  if (Array.isArray(value)) return value.length === 0;
  if (typeof value === 'object' && value !== null) return Object.keys(value).length === 0;
  return !value;
}

/** A nil pointer, map or list. */
export class GoNil extends GoValue {
  readonly isTrue = false;

  constructor(readonly typeName: string) {
    super();
  }

  show(): string {
    if (this.typeName.startsWith('map')) return 'map[]';
    return this.typeName.startsWith('[') ? '[]' : '<nil>';
  }

  toJSON(): null {
    return null;
  }
}

/** A pointer to a number, a text or a truth value. Only a plain action, `json` and parameters of a fixed type follow it. */
export class GoPointer extends GoValue {
  readonly isTrue = true;

  constructor(
    readonly typeName: string,
    readonly target: unknown,
  ) {
    super();
  }

  show(): string {
    return address;
  }

  toJSON(): unknown {
    return this.target;
  }
}

export const followed = (value: unknown): unknown => (value instanceof GoPointer ? value.target : value);

/** A number of JSON that was read without a type. It counts as a text. */
export class GoNumber extends GoValue {
  readonly typeName = 'json.Number';
  readonly isTrue = true;

  constructor(private readonly value: number) {
    super();
  }

  show(): string {
    return String(this.value);
  }

  toJSON(): number {
    return this.value;
  }
}

/** A moment, as RFC 3339 has it. */
export class GoTime extends GoValue {
  readonly typeName = 'time.Time';
  readonly isTrue = true;

  constructor(readonly text: string) {
    super();
  }

  show(): string {
    const [, day, time, fraction = '', zone = 'Z'] = /^(.{10})T(.{8})(\.\d+)?(.*)$/.exec(this.text) ?? [];
    const offset = zone === 'Z' ? '+0000 UTC' : `${zone.replace(':', '')} ${zone.replace(':', '')}`;
    return `${day} ${time}${fraction.replace(/\.?0+$/, '')} ${offset}`;
  }

  toJSON(): string {
    return this.text.replace(/(\.\d*?)0+(?=Z|[+-]\d\d:\d\d$)/, (_whole, kept: string) => (kept === '.' ? '' : kept));
  }
}

/** A duration in nanoseconds. */
export class GoDuration extends GoValue {
  readonly typeName = 'time.Duration';

  constructor(
    readonly nanoseconds: number,
    private readonly text: string,
  ) {
    super();
  }

  get isTrue(): boolean {
    return this.nanoseconds !== 0;
  }

  show(): string {
    return this.text;
  }

  toJSON(): number {
    return this.nanoseconds;
  }
}

/** Bytes, in base 64 as JSON has them. */
export class GoBytes extends GoValue {
  readonly typeName = '[]uint8';

  constructor(private readonly text: string) {
    super();
  }

  get isTrue(): boolean {
    return this.text !== '';
  }

  get bytes(): readonly number[] {
    return Array.from(atob(this.text), (one) => one.charCodeAt(0));
  }

  /** What the bytes say, as `printf "%s"` has it. */
  get said(): string {
    return new TextDecoder().decode(Uint8Array.from(this.bytes));
  }

  show(): string {
    return `[${this.bytes.join(' ')}]`;
  }

  toJSON(): string | null {
    return this.text === '' ? null : this.text;
  }
}

/** An object whose fields are methods, as the docker command's lists have them: some take words. */
export class GoObject extends GoValue {
  readonly isTrue = true;

  constructor(
    readonly typeName: string,
    /** Values by names; a function is asked when its value is wanted. */
    private readonly fields: Readonly<Record<string, unknown>>,
    /** What can only be called: `.Label "name"`. */
    readonly methods: Readonly<Record<string, (...words: readonly string[]) => unknown>> = {},
  ) {
    super();
  }

  get(name: string): readonly unknown[] {
    return Object.hasOwn(this.fields, name) ? [this.#value(name)] : [];
  }

  #value(name: string): unknown {
    const field = this.fields[name];
    return typeof field === 'function' ? (field as () => unknown)() : field;
  }

  show(): string {
    return `{${this.typeName}}`;
  }

  toJSON(): Readonly<Record<string, unknown>> {
    return Object.fromEntries(Object.keys(this.fields).map((name) => [name, this.#value(name)]));
  }
}

/** What a typed map gives for keys that it does not have; other maps give nothing. */
export const valueOfMissing = Symbol('value of missing keys');

const listTypes = new WeakMap<readonly unknown[], string>();

/** Gives a list its type in Go. */
export function typedList<T>(list: T[], type: string): T[] {
  listTypes.set(list, type);
  return list;
}

export const listType = (list: readonly unknown[]): string | undefined => listTypes.get(list);
