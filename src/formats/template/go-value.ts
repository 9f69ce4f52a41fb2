/**
 * A Go value that JSON can't represent, and that templates distinguish from maps and strings. Structs have fields, nil
 * pointers have a type, and times and durations have their own format.
 */
export abstract class GoValue {
  /** Returns the text that an action such as `{{.}}` prints. */
  abstract show(print: (value: unknown) => string): string;
  /** Returns the value that the `json` function and `--format json` serialize. */
  abstract toJSON(): unknown;
  /** The value's truth in `if` and `and`. */
  abstract readonly isTrue: boolean;
  abstract readonly typeName: string;

  /**
   * Returns the value's method with this name, if any. The method gets unchecked arguments, and throws for an invalid
   * one.
   */
  method(_name: string): GoMethod | undefined {
    return undefined;
  }
}

export type GoMethod = (...values: readonly unknown[]) => unknown;

export interface GoField {
  readonly name: string;
  /** The field's name in JSON. */
  readonly json: string;
  /** True if JSON omits the field when it is empty; `nil` omits it only when it is a nil pointer. */
  readonly optional: boolean | 'nil';
  /** True for an embedded struct, whose fields can be accessed directly. */
  readonly embedded: boolean;
}

/** A Go struct, or a pointer to a struct. */
export class GoStruct extends GoValue {
  readonly isTrue = true;

  constructor(
    readonly typeName: string,
    private readonly fields: readonly GoField[],
    private readonly values: readonly unknown[],
  ) {
    super();
  }

  /**
   * Returns the value of an own or embedded field in a one-element array, or an empty array if there is no such field.
   */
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
    return `{${this.values.map((value) => formatNestedValue(value, print)).join(' ')}}`;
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

/**
 * Formats a member of a struct or slice. Go prints a nested pointer as its address, which differs in every real run.
 */
export const formatNestedValue = (value: unknown, print: (value: unknown) => string): string =>
  value instanceof GoStruct && value.typeName.startsWith('*') ? address : print(value);

function isEmpty(value: unknown): boolean {
  if (value instanceof GoStruct || value instanceof GoTime) return false;
  if (value instanceof GoValue) return !value.isTrue;
  if (Array.isArray(value)) return value.length === 0;
  if (typeof value === 'object' && value !== null) return Object.keys(value).length === 0;
  return !value;
}

/** A nil pointer, map or slice. */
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

/**
 * A pointer to a number, string or boolean. It is dereferenced only when printed by `{{.}}`, by `json`, or for a typed
 * parameter.
 */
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

export const dereferenced = (value: unknown): unknown => (value instanceof GoPointer ? value.target : value);

/** A JSON number that Go decoded without a type. Templates compare it as a string. */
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

/** A Go time, stored as RFC 3339 text. */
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

/** A Go byte slice, stored in base64 as in JSON. */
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

  /** The bytes decoded as text, as `printf "%s"` prints them. */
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

/**
 * An object whose fields are Go methods, like a row in the docker command's lists. Some methods take string arguments.
 */
export class GoObject extends GoValue {
  readonly isTrue = true;

  constructor(
    readonly typeName: string,
    /** The field values by name. A function is called when its value is needed. */
    private readonly fields: Readonly<Record<string, unknown>>,
    /** The methods that need arguments, such as `.Label "name"`. */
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

/** The key under which a typed map stores the value that it returns for missing keys. Other maps return undefined. */
export const valueOfMissing = Symbol('value of missing keys');

const listTypes = new WeakMap<readonly unknown[], string>();

/** Records the Go type of an array, and returns the array. */
export function typedList<T>(list: T[], type: string): T[] {
  listTypes.set(list, type);
  return list;
}

export const listType = (list: readonly unknown[]): string | undefined => listTypes.get(list);
