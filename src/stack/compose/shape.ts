import { exactInteger, isLargeInteger } from '../../api/exact-integers';
import { goText } from '../yaml/scalars';
import type { Path, YamlValue } from '../yaml/values';
import { isList, isMap, newMap } from '../yaml/values';

/** A decoding error, with Docker's message. */
export interface DecodeError {
  readonly path: Path;
  readonly message: string;
}

/** The location of a value being decoded. The path and name are computed lazily, only for errors. */
export class Place {
  constructor(
    readonly errors: DecodeError[],
    private readonly above: Place | Path,
    private readonly part: string | number,
    private readonly label: string,
  ) {}

  get path(): Path {
    return this.above instanceof Place ? [...this.above.path, this.part] : this.above;
  }

  /** The field's name in Docker's errors, such as `Deploy.Replicas`. */
  get name(): string {
    const before = this.above instanceof Place ? this.above.name : '';
    return before === '' || this.label.startsWith('[') ? before + this.label : `${before}.${this.label}`;
  }

  at(part: string | number, label = `[${part}]`): Place {
    return new Place(this.errors, this, part, label);
  }
}

/** A value ready for `docker stack config` to print. Maps keep their order. */
export type Printed = string | number | bigint | boolean | null | readonly Printed[] | ReadonlyMap<string, Printed>;

/**
 * A codec for one type of Compose value: it decodes the value after interpolation, and prints it like `docker stack
 * config`. A missing value is undefined.
 */
export interface Shape<T> {
  read(value: YamlValue, place: Place): T | undefined;
  print(value: T): Printed;
  /** True if the value is omitted from the output. */
  isEmpty(value: T): boolean;
}

type Fields<T> = { readonly [K in keyof T]-?: Field<NonNullable<T[K]>> };
interface Field<T> {
  readonly shape: Shape<T>;
  /** The field's name in errors. */
  readonly name?: string;
}

function fail(place: Place, message: string): undefined {
  place.errors.push({ path: place.path, message });
  return undefined;
}

function unconvertible(place: Place, type: string, value: YamlValue): undefined {
  const given = typeof value === 'number' ? (Number.isInteger(value) ? 'int' : 'float64') : typeof value;
  const text = `expected type '${type}', got unconvertible type '${given}', value: '${goText(value)}'`;
  return fail(place, `'${place.name}' ${text}`);
}

export const text: Shape<string> = {
  read: (value, place) => {
    if (typeof value === 'string') return value === '' ? undefined : value;
    return value === null ? undefined : unconvertible(place, 'string', value);
  },
  print: (value) => value,
  isEmpty: (value) => value === '',
};

export const flag: Shape<boolean> = {
  read: (value) => (value === true ? true : undefined),
  print: (value) => value,
  isEmpty: (value) => !value,
};

/** Creates an integer codec. With `keepsZero`, zero is distinct from a missing value. */
const integerShape = (type: 'int' | 'uint', keepsZero: boolean): Shape<number> => ({
  read: (value, place) => {
    if (value === null) return undefined;
    if (typeof value !== 'number' && typeof value !== 'bigint') return unconvertible(place, type, value);
    const whole = typeof value === 'bigint' ? exactInteger(value) : Math.trunc(value);
    if (type === 'uint' && whole < 0) return fail(place, `cannot parse '${place.name}', ${whole} overflows uint`);
    return whole === 0 && !keepsZero ? undefined : whole;
  },
  print: (value) => (isLargeInteger(value) ? BigInt(value) : value),
  isEmpty: (value) => value === 0 && !keepsZero,
});

export const integer = integerShape('int', false);
export const count = integerShape('uint', false);
export const optionalCount = integerShape('uint', true);

export const optionalFlag: Shape<boolean> = {
  read: (value) => (typeof value === 'boolean' ? value : undefined),
  print: (value) => value,
  isEmpty: () => false,
};

export const ratio: Shape<number> = {
  read: (value) => (typeof value === 'number' && value !== 0 ? shortestFloat(value) : undefined),
  print: (value) => value,
  isEmpty: (value) => value === 0,
};

/** Returns the shortest number with the same float32 value, which is how Docker stores and prints ratios. */
function shortestFloat(value: number): number {
  for (let digits = 1; digits < 10; digits++) {
    const short = Number(value.toPrecision(digits));
    if (Math.fround(short) === Math.fround(value)) return short;
  }
  return value;
}

/** Parses a scalar with `parse`, and records a thrown error as a decoding error. */
export function parseValue<T>(value: YamlValue, place: Place, parse: (value: string) => T): T | undefined {
  if (value === null) return undefined;
  try {
    return parse(goText(value));
  } catch (error) {
    return fail(place, `error decoding '${place.name}': ${(error as Error).message}`);
  }
}

export function list<T>(item: Shape<T>): Shape<readonly T[]> {
  return {
    read: (value, place) => {
      if (!isList(value)) return undefined;
      return value.flatMap((entry, index) => {
        const read = item.read(entry, place.at(index));
        // An empty string still counts as a list item.
        return read === undefined ? (entry === '' ? ['' as T] : []) : [read];
      });
    },
    print: (value) => value.map((entry) => item.print(entry)),
    isEmpty: (value) => value.length === 0,
  };
}

/** Creates a codec for a mapping with arbitrary keys. An entry without a value becomes `empty`. */
export function dictionary<T>(entry: Shape<T>, empty: T): Shape<Readonly<Record<string, T>>> {
  return {
    read: (value, place) => {
      if (!isMap(value)) return undefined;
      const result = newMap<T>();
      for (const [key, item] of Object.entries(value)) {
        result[key] = entry.read(item, place.at(key)) ?? empty;
      }
      return result;
    },
    print: (value) => printMap(value, (item) => (item === null ? null : entry.print(item))),
    isEmpty: (value) => Object.keys(value).length === 0,
  };
}

export function printMap<T>(
  value: Readonly<Record<string, T>>,
  print: (item: T) => Printed,
): ReadonlyMap<string, Printed> {
  const keys = Object.keys(value).sort(compareNaturally);
  return new Map(keys.map((key) => [key, print(value[key]!)]));
}

/**
 * Creates a codec for a mapping with fixed keys, listed in Docker's print order. With `keepsEmpty`, an empty mapping is
 * printed too.
 */
export function struct<T extends object>(fields: Fields<T>, keepsEmpty = false): Shape<T> {
  const entries = Object.entries<Field<unknown>>(fields).map(([key, field]) => {
    return [key as keyof T & string, { name: goName(key), ...field }] as const;
  });
  return {
    read: (value, place) => {
      if (!isMap(value)) return undefined;
      const result: Partial<T> = {};
      for (const [key, { shape, name }] of entries) {
        if (!(key in value)) continue;
        const read = shape.read(value[key]!, place.at(key, name));
        if (read !== undefined) result[key] = read as T[typeof key];
      }
      return result as T;
    },
    print: (value) => new Map(printFields(entries, value)),
    isEmpty: (value) => !keepsEmpty && printFields(entries, value).length === 0,
  };
}

function printFields<T extends object>(
  entries: readonly (readonly [keyof T & string, Field<unknown>])[],
  value: T,
): [string, Printed][] {
  return entries.flatMap(([key, { shape }]): [string, Printed][] => {
    const field = value[key];
    return field === undefined || shape.isEmpty(field) ? [] : [[key, shape.print(field)]];
  });
}

/** Returns a key's name in Docker's errors: capitalized, unless it contains an underscore or a hyphen. */
function goName(key: string): string {
  return /[_-]/.test(key) ? key : key[0]!.toUpperCase() + key.slice(1);
}

export function printPlain(value: YamlValue): Printed {
  if (isList(value)) return value.map(printPlain);
  if (isMap(value)) return printMap(value, printPlain);
  return value as Printed;
}

export function printedToYaml(value: Printed): YamlValue {
  if (value instanceof Map) return Object.fromEntries([...value].map(([key, item]) => [key, printedToYaml(item)]));
  return Array.isArray(value) ? value.map(printedToYaml) : (value as YamlValue);
}

/** Compares keys like Go's YAML encoder: runs of digits compare numerically, and letters sort last. */
function compareNaturally(first: string, second: string): number {
  return isBefore([...first], [...second]) ? -1 : isBefore([...second], [...first]) ? 1 : 0;
}

const isDigit = (char: string | undefined) => char !== undefined && /\d/.test(char);
const isLetter = (char: string) => /\p{L}/u.test(char);

function isBefore(a: readonly string[], b: readonly string[]): boolean {
  let afterDigits = false;
  for (let at = 0; at < a.length && at < b.length; at++) {
    const [left, right] = [a[at]!, b[at]!];
    if (left === right) {
      afterDigits = isDigit(left);
      continue;
    }
    const [leftLetter, rightLetter] = [isLetter(left), isLetter(right)];
    if (leftLetter && rightLetter) return left < right;
    if (leftLetter || rightLetter) return afterDigits ? leftLetter : rightLetter;
    const [leftNumber, rightNumber] = [numberAt(a, at, right), numberAt(b, at, left)];
    if (leftNumber.value !== rightNumber.value) return leftNumber.value < rightNumber.value;
    if (leftNumber.end !== rightNumber.end) return leftNumber.end < rightNumber.end;
    return left < right;
  }
  return a.length < b.length;
}

/**
 * Parses a key's digits from `start` on, for sorting. If either of the compared keys has a zero there, the preceding
 * digits count too.
 */
function numberAt(chars: readonly string[], start: number, other: string): { value: number; end: number } {
  let value = 0;
  if (chars[start] === '0' || other === '0') {
    for (let at = start - 1; at >= 0 && isDigit(chars[at]); at--) if (chars[at] !== '0') value = 1;
  }
  let end = start;
  for (; isDigit(chars[end]); end++) value = value * 10 + Number(chars[end]);
  return { value, end };
}
