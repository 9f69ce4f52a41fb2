// Values of Ruby. A symbol is the same as its text, and a range is the list of its numbers.

export type Value = null | boolean | number | string | Value[] | Hash | Block | RubyObject;
export type Hash = Map<Value, Value>;
export type Block = (...values: Value[]) => Value;

/** Methods by their names. Each gets the arguments of its call, and the block behind them. */
export type Methods<Self> = Readonly<Record<string, (self: Self, values: Value[], block?: Block) => Value | undefined>>;

export interface RubyObject {
  /** Calls a method. Gives undefined where the object lacks it. */
  send(name: string, values: Value[], block?: Block): Value | undefined;
  /** Its `to_s`, where it has one of its own. */
  readonly asText?: string;
  /** Regular expressions have it. Gives the first match from a place on, with the whole as its first group. */
  find?(
    text: string,
    from: number,
  ): { start: number; end: number; groups: readonly (string | undefined)[] } | undefined;
}

/** Everything that a program reaches. */
export interface RubyWorld {
  /** Constants such as `File` and `ENV`. Programs add their own, and their global variables. */
  readonly names: Map<string, Value>;
  /** Has the methods that need no receiver, such as `puts`. */
  readonly kernel: RubyObject;
  regexp(source: string, ignoresCase: boolean): RubyObject;
}

export const isTrue = (value: Value | undefined): boolean => value !== null && value !== false && value !== undefined;

export const isObject = (value: Value | undefined): value is RubyObject =>
  typeof value === 'object' && value !== null && 'send' in value;

export const methodOf = <Self>(methods: Methods<Self>, name: string): Methods<Self>[string] | undefined =>
  Object.hasOwn(methods, name) ? methods[name] : undefined;

/** An object with a table of methods. */
export const objectOf = (methods: Readonly<Record<string, (values: Value[], block?: Block) => Value>>): RubyObject => ({
  send: (name, values, block) => (Object.hasOwn(methods, name) ? methods[name]!(values, block) : undefined),
});

/** `inspect` */
export function inspected(value: Value): string {
  if (Array.isArray(value)) return `[${value.map(inspected).join(', ')}]`;
  if (value instanceof Map) return `{${[...value].map((pair) => pair.map(inspected).join('=>')).join(', ')}}`;
  return value === null
    ? 'nil'
    : typeof value === 'object' || typeof value === 'function'
      ? '#<Object>'
      : JSON.stringify(value);
}

/** `to_s` */
export const textOf = (value: Value = null): string =>
  typeof value === 'string' ? value : value === null ? '' : (isObject(value) && value.asText) || inspected(value);

export const isSame = (one: Value = null, other: Value = null): boolean =>
  one === other || ((Array.isArray(one) || one instanceof Map) && inspected(one) === inspected(other));

/** `Array(value)` */
export const listOf = (value: Value = null): Value[] =>
  Array.isArray(value) ? value : value instanceof Map ? [...value] : value === null ? [] : [value];

/** A value that was read from YAML or JSON. */
export function fromPlain(data: unknown): Value {
  if (Array.isArray(data)) return data.map(fromPlain);
  if (typeof data !== 'object' || data === null) return (data ?? null) as Value;
  return new Map(Object.entries(data).map(([key, one]) => [key.replace(/^:/, ''), fromPlain(one)]));
}

/** Members that a list may have, and characters of a text. */
const largest = 100_000;

/** The same value, unless it is too large. */
export function limited<Kind extends Value>(value: Kind): Kind {
  if ((typeof value === 'string' || Array.isArray(value)) && value.length > largest) throw tooLarge();
  return value;
}

const tooLarge = () => new Error(`a list or text has more than ${largest} members`);

/** The numbers from one to another, with both. */
export function numbers(from: number, to: number): number[] {
  if (to - from >= largest) throw tooLarge();
  return Array.from({ length: to - from + 1 }, (_, index) => from + index);
}
