// A Ruby value. A symbol is represented as its string, and a range as an array of its numbers.

export type Value = null | boolean | number | string | Value[] | Hash | Block | RubyObject;
export type Hash = Map<Value, Value>;
export type Block = (...values: Value[]) => Value;

/** Ruby methods by name. Each receives the receiver, the call's arguments and its block. */
export type Methods<Self> = Readonly<Record<string, (self: Self, values: Value[], block?: Block) => Value | undefined>>;

export interface RubyObject {
  /** Calls a method. Returns undefined if the object doesn't have it. */
  send(name: string, values: Value[], block?: Block): Value | undefined;
  /** The result of `to_s`, if the object defines its own. */
  readonly asText?: string;
  /**
   * Returns the first match at or after `from`, with the whole match as group 0. Only regular expressions have this
   * method.
   */
  find?(
    text: string,
    from: number,
  ): { start: number; end: number; groups: readonly (string | undefined)[] } | undefined;
}

/** Everything that a Ruby program can access. */
export interface RubyWorld {
  /** Constants such as `File` and `ENV`. Programs add their own constants and global variables. */
  readonly names: Map<string, Value>;
  /** The object with the methods that need no receiver, such as `puts`. */
  readonly kernel: RubyObject;
  regexp(source: string, ignoresCase: boolean): RubyObject;
}

export const isTrue = (value: Value | undefined): boolean => value !== null && value !== false && value !== undefined;

export const isObject = (value: Value | undefined): value is RubyObject =>
  typeof value === 'object' && value !== null && 'send' in value;

export const methodOf = <Self>(methods: Methods<Self>, name: string): Methods<Self>[string] | undefined =>
  Object.hasOwn(methods, name) ? methods[name] : undefined;

/** Creates a Ruby object from a table of methods. */
export const rubyObjectOf = (
  methods: Readonly<Record<string, (values: Value[], block?: Block) => Value>>,
): RubyObject => ({
  send: (name, values, block) => (Object.hasOwn(methods, name) ? methods[name]!(values, block) : undefined),
});

/** Formats a value like Ruby's `inspect`. */
export function rubyInspect(value: Value): string {
  if (Array.isArray(value)) return `[${value.map(rubyInspect).join(', ')}]`;
  if (value instanceof Map) return `{${[...value].map((pair) => pair.map(rubyInspect).join('=>')).join(', ')}}`;
  return value === null
    ? 'nil'
    : typeof value === 'object' || typeof value === 'function'
      ? '#<Object>'
      : JSON.stringify(value);
}

/** Converts a value to a string like Ruby's `to_s`. */
export const rubyToString = (value: Value = null): string =>
  typeof value === 'string' ? value : value === null ? '' : (isObject(value) && value.asText) || rubyInspect(value);

export const isSame = (one: Value = null, other: Value = null): boolean =>
  one === other || ((Array.isArray(one) || one instanceof Map) && rubyInspect(one) === rubyInspect(other));

/** Converts a value to an array like Ruby's `Array(value)`. */
export const rubyToArray = (value: Value = null): Value[] =>
  Array.isArray(value) ? value : value instanceof Map ? [...value] : value === null ? [] : [value];

/** Converts parsed YAML or JSON to a Ruby value. */
export function rubyValueOf(data: unknown): Value {
  if (Array.isArray(data)) return data.map(rubyValueOf);
  if (typeof data !== 'object' || data === null) return (data ?? null) as Value;
  return new Map(Object.entries(data).map(([key, one]) => [key.replace(/^:/, ''), rubyValueOf(one)]));
}

/** The maximum length of an array or string. */
const largest = 100_000;

/** Returns the value, or throws if it is an array or string that is too long. */
export function checkRubySize<Kind extends Value>(value: Kind): Kind {
  if ((typeof value === 'string' || Array.isArray(value)) && value.length > largest) throw tooLarge();
  return value;
}

const tooLarge = () => new Error(`a list or text has more than ${largest} members`);

/** Returns the integers from `from` to `to`, inclusive. */
export function inclusiveRange(from: number, to: number): number[] {
  if (to - from >= largest) throw tooLarge();
  return Array.from({ length: to - from + 1 }, (_, index) => from + index);
}
