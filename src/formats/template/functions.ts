import { GoBytes, GoDuration, GoNil, GoNumber, GoPointer, listType, valueOfMissing } from './go-value';
import { printf } from './printf';
import { formatGoValue, isMap, isTrue, toJson, typeName } from './values';

/** The Go type that a template function's parameter must have. */
export type ParameterType = 'any' | 'string' | 'int' | '[]string';

/** A function that templates can call. Its errors are reported with its name. */
export interface TemplateFunction {
  readonly parameters: readonly ParameterType[];
  /** True if the function is variadic. */
  readonly more: boolean;
  /** The type of the variadic arguments; `any` by default. */
  readonly moreOf?: ParameterType;
  readonly run: (...values: unknown[]) => unknown;
}

/** Returns true if a value is a valid argument for a parameter of this type. */
export function matchesParameterType(type: ParameterType, value: unknown): boolean {
  switch (type) {
    case 'any':
      return true;
    case 'string':
      return typeof value === 'string';
    case 'int':
      return typeof value === 'number' && Number.isInteger(value);
    case '[]string':
      if (Array.isArray(value)) return (listType(value) ?? type) === type;
      return value instanceof GoNil && value.typeName === type;
  }
}

type Comparable = string | number | boolean;

function comparable(value: unknown): Comparable {
  if (value instanceof GoDuration) return value.nanoseconds;
  if (value instanceof GoNumber) return value.show();
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return value;
  throw new Error('invalid type for comparison');
}

function isNil(value: unknown): boolean {
  return value === null || value === undefined || value instanceof GoNil;
}

function equal(a: unknown, ...others: unknown[]): boolean {
  if (others.length === 0) throw new Error('missing argument for comparison');
  return others.some((other) => {
    if (isNil(a) || isNil(other)) return isNil(a) && isNil(other);
    const [left, right] = [a, other].map((one) => (one instanceof GoPointer ? one : comparable(one)));
    if (typeof left !== typeof right) throw new Error('incompatible types for comparison');
    return left === right;
  });
}

function less(a: unknown, b: unknown): boolean {
  const [left, right] = [comparable(a), comparable(b)];
  if (typeof left === 'boolean' || typeof right === 'boolean') throw new Error('invalid type for comparison');
  if (typeof left !== typeof right) throw new Error('incompatible types for comparison');
  return left < right;
}

/** `index` and `slice` treat a nil slice as an empty one. */
const withoutNil = (value: unknown): unknown => (value instanceof GoNil && value.typeName.startsWith('[') ? [] : value);

function index(value: unknown, ...keys: unknown[]): unknown {
  let at = value;
  for (const key of keys) {
    if (at === null || at === undefined) throw new Error('index of untyped nil');
    if (at instanceof GoNil && at.typeName.startsWith('map')) return at.typeName.endsWith(']string') ? '' : undefined;
    if (isMap(at)) {
      if (typeof key !== 'string') throw new Error(`value has type ${typeName(key)}; should be string`);
      at = Object.hasOwn(at, key) ? at[key] : (at as { readonly [valueOfMissing]?: unknown })[valueOfMissing];
      continue;
    }
    if (at instanceof GoBytes) at = at.bytes;
    at = withoutNil(at);
    if (!Array.isArray(at) && typeof at !== 'string') throw new Error(`can't index item of type ${typeName(at)}`);
    if (typeof key !== 'number') throw new Error(`cannot index slice/array with type ${typeName(key)}`);
    // For an index equal to the length, Go's template code misses the error, so the message comes from `reflect`.
    if (key === at.length) throw new Error(`reflect: ${Array.isArray(at) ? 'slice' : 'string'} index out of range`);
    if (key < 0 || key > at.length) throw new Error(`index out of range: ${key}`);
    at = typeof at === 'string' ? new TextEncoder().encode(at)[key] : at[key];
  }
  return at;
}

function slice(given: unknown, ...bounds: number[]): unknown {
  const value = withoutNil(given);
  if (!Array.isArray(value) && typeof value !== 'string')
    throw new Error(`can't slice item of type ${typeName(value)}`);
  const [from = 0, to = value.length] = bounds;
  for (const bound of bounds)
    if (!(bound >= 0 && bound <= value.length)) throw new Error(`index out of range: ${bound}`);
  if (from > to) throw new Error(`invalid slice index: ${from} > ${to}`);
  return value.slice(from, to);
}

function length(value: unknown): number {
  if (typeof value === 'string') return new TextEncoder().encode(value).length;
  if (Array.isArray(value)) return value.length;
  if (value instanceof GoBytes) return value.bytes.length;
  if (isMap(value)) return Object.keys(value).length;
  if (value instanceof GoNil && value.typeName.startsWith('*')) throw new Error('len of nil pointer');
  if (value instanceof GoNil) return 0;
  if (value === null || value === undefined) throw new Error('len of nil pointer');
  throw new Error(`len of type ${typeName(value)}`);
}

/** Formats values like fmt.Sprint, with a space only between two values that aren't strings. */
function print(...values: unknown[]): string {
  return values
    .map((value, place) => {
      const before = values[place - 1];
      return (place > 0 && typeof value !== 'string' && typeof before !== 'string' ? ' ' : '') + formatGoValue(value);
    })
    .join('');
}

function escapeHtml(text: string): string {
  const names: Readonly<Record<string, string>> = {
    '<': '&lt;',
    '>': '&gt;',
    '&': '&amp;',
    '"': '&#34;',
    "'": '&#39;',
    '\0': '\uFFFD',
  };
  return text.replace(/[<>&"'\0]/g, (one) => names[one]!);
}

function escapeScript(text: string): string {
  const names: Readonly<Record<string, string>> = {
    '\\': '\\\\',
    "'": "\\'",
    '"': '\\"',
    '<': '\\u003C',
    '>': '\\u003E',
    '&': '\\u0026',
    '=': '\\u003D',
  };
  return text.replace(
    /[\\'"<>&=]|\p{Cc}/gu,
    (one) => names[one] ?? `\\u${one.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`,
  );
}

/**
 * Capitalizes words like strings.Title. A word starts after any character but a letter, digit, underscore or
 * apostrophe.
 */
function title(text: string): string {
  return text.replace(
    /(^|[^\p{L}\p{N}_'])(\p{L})/gu,
    (_whole, before: string, letter: string) => before + letter.toUpperCase(),
  );
}

/** The built-in functions of Go templates, except `and` and `or`, which short-circuit. */
export const goFunctions: Readonly<Record<string, TemplateFunction>> = {
  not: define(['any'], (value) => !isTrue(value)),
  eq: define(['any'], equal, 'more'),
  ne: define(['any', 'any'], (a, b) => !equal(a, b)),
  lt: define(['any', 'any'], less),
  le: define(['any', 'any'], (a, b) => less(a, b) || equal(a, b)),
  gt: define(['any', 'any'], (a, b) => !less(a, b) && !equal(a, b)),
  ge: define(['any', 'any'], (a, b) => !less(a, b)),
  index: define(['any'], index, 'more'),
  slice: define(['any'], (value, ...bounds) => slice(value, ...(bounds as number[])), 'more'),
  len: define(['any'], length),
  print: define([], print, 'more'),
  printf: define(['string'], (format, ...values) => printf(format as string, values), 'more'),
  println: define([], (...values) => `${values.map(formatGoValue).join(' ')}\n`, 'more'),
  html: define([], (...values) => escapeHtml(print(...values)), 'more'),
  js: define([], (...values) => escapeScript(print(...values)), 'more'),
  urlquery: define([], (...values) => encodeURIComponent(print(...values)).replaceAll('%20', '+'), 'more'),
};

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** The template functions that the docker command adds. */
export const dockerFunctions: Readonly<Record<string, TemplateFunction>> = {
  json: define(['any'], (value) => toJson(value)),
  split: define(['string', 'string'], (text, separator) => (text as string).split(separator as string)),
  join: define(['[]string', 'string'], (list, separator) =>
    listOf(list)
      .map(formatGoValue)
      .join(separator as string),
  ),
  title: define(['string'], (text) => title(text as string)),
  lower: define(['string'], (text) => (text as string).toLowerCase()),
  upper: define(['string'], (text) => (text as string).toUpperCase()),
  pad: define(['string', 'int', 'int'], (text, before, after) =>
    text === '' ? '' : ' '.repeat(before as number) + text + ' '.repeat(after as number),
  ),
  truncate: define(['string', 'int'], (text, most) => [...(text as string)].slice(0, most as number).join('')),
};

function define(
  parameters: readonly ParameterType[],
  run: (...values: unknown[]) => unknown,
  more?: 'more',
): TemplateFunction {
  return { parameters, more: more !== undefined, run };
}
