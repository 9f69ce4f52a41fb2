import { bytesOf, contentOf } from '../../../formats/octets';
import { second } from '../../runtime';
import type { Match } from '../library/expression';
import { Expression } from '../library/expression';
import { base64 } from '../programs/http/http-client';
import { formattedTime } from '../programs/system/date';
import { utcTime } from '../programs/system/time-text';
import type { Json, JsonObject } from './json';
import { byCodePoint, compareJson, JsonError, jsonText, numberText, parseJson, typeOf } from './json';

/** A runtime error in a jq filter, including errors thrown by `error`. */
export class JqError extends Error {
  constructor(readonly value: Json) {
    super(typeof value === 'string' ? value : jsonText(value));
  }
}

const fail = (text: string): never => {
  throw new JqError(text);
};

/** Describes a value for an error message, by its type and the start of its JSON text. */
export function described(value: Json): string {
  const text = jsonText(value);
  return `${typeOf(value)} (${text.length > 11 ? `${text.slice(0, 10)}...` : text})`;
}

const textIn = (value: Json, name: string): string =>
  typeof value === 'string' ? value : fail(`${name} input must be a string`);
const listIn = (value: Json, message: string): Json[] => (Array.isArray(value) ? value : fail(message));

/** Returns a string's length in code points, as jq counts it. */
const characters = (text: string): number => text.length - (text.match(/[\ud800-\udbff]/g)?.length ?? 0);

/** Evaluates jq's `.[key]`. */
export function indexed(value: Json, key: Json): Json {
  if (typeof key === 'string') {
    if (value === null) return null;
    if (value instanceof Map) return value.get(key) ?? null;
    return fail(
      `Cannot index ${typeOf(value)} with "${key}"`.replace(
        /with "(.*)"$/s,
        Array.isArray(value) || value !== null ? 'with string "$1"' : 'with "$1"',
      ),
    );
  }
  if (typeof key === 'number') {
    if (value === null) return null;
    if (Array.isArray(value)) return value.at(Math.floor(key)) ?? null;
  }
  if (key instanceof Map && (Array.isArray(value) || value === null))
    return sliced(value, key.get('start') ?? null, key.get('end') ?? null);
  if (Array.isArray(key) && Array.isArray(value)) return indices(value, key);
  return fail(`Cannot index ${typeOf(value)} with ${typeOf(key)}`);
}

/** Returns the start and end indices of a slice. */
export function range(length: number, from: Json, to: Json): [start: number, end: number] {
  for (const place of [from, to])
    if (place !== null && typeof place !== 'number') fail('Start and end indices of an array slice must be numbers');
  const at = (place: number) => Math.min(length, Math.max(0, place < 0 ? place + length : place));
  const start = from === null ? 0 : Math.floor(at(from as number));
  return [start, Math.max(start, to === null ? length : Math.ceil(at(to as number)))];
}

export function sliced(value: Json, from: Json, to: Json): Json {
  if (value === null) return null;
  if (typeof value === 'string') {
    if (!/[\ud800-\udbff]/.test(value)) return value.slice(...range(value.length, from, to));
    const letters = [...value];
    return letters.slice(...range(letters.length, from, to)).join('');
  }
  return listIn(value, `Cannot index ${typeOf(value)} with object`).slice(...range((value as Json[]).length, from, to));
}

/**
 * The arrays and objects already copied during a series of updates. Nothing else refers to them, so they can be changed
 * in place.
 */
export type Copies = Set<Json>;

function toChange<Whole extends Json[] | JsonObject>(value: Whole, copies: Copies | undefined): Whole {
  if (copies?.has(value)) return value;
  const copy = (Array.isArray(value) ? [...value] : new Map(value)) as Whole;
  copies?.add(copy);
  return copy;
}

/** Returns the value with `put` stored at a path, as jq's `setpath` does. */
export function withPath(value: Json, path: readonly Json[], put: Json, copies?: Copies): Json {
  const [key, ...rest] = path;
  if (key === undefined) return put;
  if (typeof key === 'string') {
    if (value !== null && !(value instanceof Map)) fail(`Cannot index ${typeOf(value)} with "${key}"`);
    const fields = toChange((value as JsonObject | null) ?? new Map<string, Json>(), copies);
    return fields.set(key, withPath(fields.get(key) ?? null, rest, put, copies));
  }
  if (value !== null && !Array.isArray(value)) fail(`Cannot index ${typeOf(value)} with ${typeOf(key)}`);
  const list = toChange((value as Json[] | null) ?? [], copies);
  if (key instanceof Map) {
    const [start, end] = range(list.length, key.get('start') ?? null, key.get('end') ?? null);
    const inner = withPath(list.slice(start, end), rest, put);
    // The new array isn't in `copies`, but earlier copies are nested in it, so forget them all.
    copies?.clear();
    return [
      ...list.slice(0, start),
      ...listIn(inner, 'A slice of an array can only be assigned another array'),
      ...list.slice(end),
    ];
  }
  if (typeof key !== 'number') return fail(`Cannot update field at array index of ${typeOf(value)}`);
  const at = key < 0 ? list.length + key : Math.floor(key);
  if (at < 0) fail('Out of bounds negative array index');
  if (at > list.length + 1e7) fail('Array index too large');
  while (list.length < at) list.push(null);
  list[at] = withPath(list[at] ?? null, rest, put, copies);
  return list;
}

export function atPath(value: Json, path: readonly Json[]): Json {
  return path.reduce<Json>((at, key) => (at === null ? null : indexed(at, key)), value);
}

function withoutPath(value: Json, [key, ...rest]: readonly Json[], copies: Copies): Json {
  if (value === null || key === undefined) return null;
  if (rest.length > 0) {
    const inner = indexed(value, key);
    return inner === null ? value : withPath(value, [key], withoutPath(inner, rest, copies), copies);
  }
  if (value instanceof Map && typeof key === 'string') {
    const copy = toChange(value, copies);
    copy.delete(key);
    return copy;
  }
  if (!Array.isArray(value))
    return fail(`Cannot delete field at ${typeof key === 'string' ? 'object' : 'array'} index of ${typeOf(value)}`);
  if (key instanceof Map) {
    const [start, end] = range(value.length, key.get('start') ?? null, key.get('end') ?? null);
    return value.filter((_, index) => index < start || index >= end);
  }
  if (typeof key !== 'number') return fail('Cannot delete field at object index of array');
  const at = key < 0 ? value.length + key : key;
  const list = toChange(value, copies);
  if (at >= 0 && Number.isInteger(at)) list.splice(at, 1);
  return list;
}

/** Adds many values without making a copy for each addition. */
function sumOf(values: readonly Json[]): Json {
  const given = values.filter((one) => one !== null);
  if (given.length > 0 && given.every(Array.isArray)) return given.flat();
  if (given.length > 0 && given.every((one) => one instanceof Map)) return new Map(given.flatMap((one) => [...one]));
  return given.reduce<Json>((sum, one) => calculated('+', sum, one), null);
}

function indices(value: Json, part: Json): Json {
  if (value === null) return null;
  if (typeof value === 'string' && typeof part === 'string') {
    const found: number[] = [];
    if (part !== '')
      for (let at = value.indexOf(part); at >= 0; at = value.indexOf(part, at + 1))
        found.push(characters(value.slice(0, at)));
    return found;
  }
  const list = listIn(value, `Cannot determine indices of ${typeOf(value)}`);
  const wanted = Array.isArray(part) ? part : [part];
  if (wanted.length === 0) return null;
  return list.flatMap((_, at) =>
    wanted.every((one, index) => at + index < list.length && compareJson(list[at + index]!, one) === 0) ? [at] : [],
  );
}

function contains(a: Json, b: Json): boolean {
  if (typeOf(a) !== typeOf(b)) return fail(`${described(a)} and ${described(b)} cannot have their containment checked`);
  if (a instanceof Map)
    return [...(b as JsonObject)].every(
      ([key, value]) => a.has(key) && typeOf(a.get(key)!) === typeOf(value) && contains(a.get(key)!, value),
    );
  if (Array.isArray(a))
    return (b as Json[]).every((one) => a.some((other) => typeOf(one) === typeOf(other) && contains(other, one)));
  return typeof a === 'string' ? a.includes(b as string) : compareJson(a, b) === 0;
}

/** Applies an arithmetic operator (`+`, `-`, `*`, `/`, `%`) or a comparison. */
export function calculated(operator: string, a: Json, b: Json): Json {
  const order = () => compareJson(a, b);
  const wrong = (what: string) => fail(`${described(a)} and ${described(b)} cannot be ${what}`);
  const numbers = typeof a === 'number' && typeof b === 'number';
  switch (operator) {
    case '==':
      return order() === 0;
    case '!=':
      return order() !== 0;
    case '<':
      return order() < 0;
    case '<=':
      return order() <= 0;
    case '>':
      return order() > 0;
    case '>=':
      return order() >= 0;
    case '+':
      if (a === null) return b;
      if (b === null) return a;
      if (numbers) return a + b;
      if (typeof a === 'string' && typeof b === 'string') return a + b;
      if (Array.isArray(a) && Array.isArray(b)) return [...a, ...b];
      if (a instanceof Map && b instanceof Map) return new Map([...a, ...b]);
      return wrong('added');
    case '-':
      if (numbers) return a - b;
      if (Array.isArray(a) && Array.isArray(b)) {
        const plain = new Set(b);
        return a.filter(
          (one) => !(one instanceof Object ? b.some((other) => compareJson(one, other) === 0) : plain.has(one)),
        );
      }
      return wrong('subtracted');
    case '*':
      if (numbers) return a * b;
      if (typeof a === 'number' && typeof b === 'string') return a > 0 ? b.repeat(Math.max(1, Math.ceil(a))) : null;
      if (typeof a === 'string' && typeof b === 'number') return b > 0 ? a.repeat(Math.max(1, Math.ceil(b))) : null;
      if (a instanceof Map && b instanceof Map) return merged(a, b);
      return wrong('multiplied');
    case '/':
      if (typeof a === 'string' && typeof b === 'string') return a === '' ? [] : a.split(b);
      if (!numbers) return wrong('divided');
      return b === 0 ? wrong('divided because the divisor is zero') : a / b;
    default:
      if (!numbers) return wrong('divided');
      if (Math.trunc(b) === 0) return wrong('divided because the divisor is zero');
      return Math.trunc(a) % Math.abs(Math.trunc(b)) || 0;
  }
}

function merged(a: JsonObject, b: JsonObject): JsonObject {
  const result = new Map(a);
  for (const [key, value] of b) {
    const old = a.get(key);
    result.set(key, old instanceof Map && value instanceof Map ? merged(old, value) : value);
  }
  return result;
}

export const tostring = (value: Json): string => (typeof value === 'string' ? value : jsonText(value));

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  "'": '&#39;',
  '"': '&quot;',
};
const tsvEscapes: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\r': '\\r', '\\': '\\\\' };

function row(value: Json, name: string, text: (one: string) => string, separator: string): string {
  return listIn(value, `${described(value)} cannot be ${name}-formatted, only an array can be`)
    .map((one) => {
      if (typeof one === 'string') return text(one);
      if (one === null) return '';
      return typeof one === 'object' ? fail(`${described(one)} is not valid in a ${name} row`) : jsonText(one);
    })
    .join(separator);
}

/** Formats a value with `@csv`, `@base64` or another of jq's formats. */
export function inFormat(name: string, value: Json): string {
  switch (name) {
    case '@text':
      return tostring(value);
    case '@json':
      return jsonText(value);
    case '@csv':
      return row(value, 'csv', (text) => `"${text.replaceAll('"', '""')}"`, ',');
    case '@tsv':
      return row(value, 'tsv', (text) => text.replace(/[\t\n\r\\]/g, (one) => tsvEscapes[one]!), '\t');
    case '@html':
      return tostring(value).replace(/[&<>'"]/g, (one) => entities[one]!);
    case '@uri':
      return encodeURIComponent(tostring(value)).replace(
        /[!'()*]/g,
        (one) => `%${one.charCodeAt(0).toString(16).toUpperCase()}`,
      );
    case '@sh':
      return (Array.isArray(value) ? value : [value])
        .map((one) => {
          if (typeof one === 'object' && one !== null) return fail(`${described(one)} can not be escaped for shell`);
          return typeof one === 'string' ? `'${one.replaceAll("'", "'\\''")}'` : jsonText(one);
        })
        .join(' ');
    case '@base64':
      return base64(tostring(value));
    case '@base64d': {
      const text = tostring(value).replace(/=+$/, '');
      if (/[^A-Za-z0-9+/]/.test(text)) fail(`${described(value)} is not valid base64 data`);
      return contentOf(Uint8Array.from(atob(text), (one) => one.charCodeAt(0)));
    }
    default:
      return fail(`${name.slice(1)} is not a valid format`);
  }
}

/** Builds the object that jq's `match` returns for one match. */
function matchObject({ start, groups }: Match, text: string, names: readonly (string | null)[]): Json {
  const captures = groups.slice(1).map((group, index): Json => {
    // The regex engine reports a group's text but not its offset, so use the text's first occurrence in the match. That
    // is wrong only if the text occurs twice.
    const at = group === undefined ? -1 : start + groups[0]!.indexOf(group);
    return new Map<string, Json>([
      ['offset', at < 0 ? -1 : characters(text.slice(0, at))],
      ['length', characters(group ?? '')],
      ['string', group ?? null],
      ['name', names[index] ?? null],
    ]);
  });
  return new Map<string, Json>([
    ['offset', characters(text.slice(0, start))],
    ['length', characters(groups[0]!)],
    ['string', groups[0]!],
    ['captures', captures],
  ]);
}

/** Returns all matches of a regular expression in a string, or only the first without the `g` flag. */
export function matches(value: Json, wanted: Json, given: Json): Json[] {
  const text = typeof value === 'string' ? value : fail(`${described(value)} cannot be matched, as it is not a string`);
  const [source, flags] = Array.isArray(wanted) ? [wanted[0]!, wanted[1] ?? given] : [wanted, given];
  if (typeof source !== 'string') return fail(`${described(source)} cannot be matched, as it is not a string`);
  if (flags !== null && (typeof flags !== 'string' || /[^gimnpslx]/.test(flags)))
    fail(`${tostring(flags)} is not a valid modifier string`);
  const letters = (flags as string | null) ?? '';
  const inner = letters.includes('x')
    ? source.replace(/\\.|\[[^\]]*\]|\s+|#.*/g, (one) => (/^[\\[]/.test(one) ? one : ''))
    : source;
  const expression = Expression.of((/[sp]/.test(letters) ? '(?s)' : '') + inner.replace(/\(\?<(?![=!])/g, '(?P<'), {
    first: true,
    ignoreCase: letters.includes('i'),
  });
  const names = [...inner.matchAll(/\\.|\[[^\]]*\]|\((?:\?<([A-Za-z_]\w*)>|(?!\?))/g)].flatMap(([sign, name]) =>
    sign.startsWith('(') ? [name ?? null] : [],
  );
  const found: Json[] = [];
  for (const match of expression.all(text)) {
    found.push(matchObject(match, text, names));
    if (!letters.includes('g')) break;
  }
  return found;
}

/** Converts epoch seconds to jq's broken-down time, an array of year, month and so on. `secondsOf` converts back. */
function brokenTime(value: Json): Json[] {
  const seconds = typeof value === 'number' ? value : fail('gmtime() requires a number');
  const time = new Date(Math.floor(seconds) * 1_000);
  const first = utcTime(time.getUTCFullYear(), 0, 1);
  return [
    time.getUTCFullYear(),
    time.getUTCMonth(),
    time.getUTCDate(),
    time.getUTCHours(),
    time.getUTCMinutes(),
    time.getUTCSeconds() + (seconds - Math.floor(seconds)),
    time.getUTCDay(),
    Math.floor((time.getTime() - first) / 86_400_000),
  ];
}

function secondsOf(value: Json, name: string): number {
  const [year, month, day, hour = 0, minute = 0, seconds = 0] = listIn(
    value,
    `${name} requires array of 6 numbers`,
  ) as number[];
  return utcTime(year!, month!, day!, hour, minute, Math.floor(seconds)) / 1_000;
}

const monthNames = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

/** Implements `strptime`: parses a string by a format into a broken-down time. */
function readTime(text: string, format: string): Json {
  const order: string[] = [];
  const source = format.replace(/%([a-zA-Z%])|[.*+?^${}()|[\]\\]/g, (sign, key: string | undefined) => {
    if (key === undefined) return `\\${sign}`;
    if (key === 'T') return ['H', 'M', 'S'].map((one) => order.push(one) && '(\\d+)').join(':');
    if (key === 'F') return ['Y', 'm', 'd'].map((one) => order.push(one) && '(\\d+)').join('-');
    if (/[aA]/.test(key)) return '[A-Za-z]+';
    order.push(key);
    return /[bBhZ]/.test(key) ? '([A-Za-z]+)' : key === 'z' ? '([-+]\\d\\d:?\\d\\d|Z)' : '(\\d+)';
  });
  const found = new RegExp(`^${source}$`).exec(text);
  if (!found) return fail(`date "${text}" does not match format "${format}"`);
  const part = (key: string) => (order.includes(key) ? found[order.indexOf(key) + 1]! : undefined);
  if (part('s') !== undefined) return brokenTime(Number(part('s')));
  const name = part('b') ?? part('B') ?? part('h');
  const month = name === undefined ? Number(part('m') ?? 1) - 1 : monthNames.indexOf(name.slice(0, 3));
  const [hour, minute, seconds] = ['H', 'M', 'S'].map((key) => Number(part(key) ?? 0));
  return brokenTime(
    utcTime(Number(part('Y') ?? 1900), month, Number(part('d') ?? part('e') ?? 1), hour, minute, seconds) / 1_000,
  );
}

const keysOf = (value: Json): Json[] => {
  if (value instanceof Map) return [...value.keys()];
  return Array.isArray(value) ? value.map((_, index) => index) : fail(`${described(value)} has no keys`);
};

/** Pairs the elements with their sort keys and sorts them. The sort is stable. */
const byKeys = (value: Json, keys: Json): { readonly one: Json; readonly key: Json }[] =>
  listIn(value, `${described(value)} cannot be sorted, as it is not an array`)
    .map((one, index) => ({ one, key: (keys as Json[])[index]! }))
    .sort((a, b) => compareJson(a.key, b.key));

const mathematics = 'floor sqrt ceil round trunc exp log log2 log10 sin cos tan asin acos atan cbrt'.split(' ');

/**
 * The built-in functions that depend only on values, keyed by `name/arity`. Each is called with every combination of
 * its arguments' results.
 */
export const functions: Readonly<Record<string, (value: Json, ...words: Json[]) => Json>> = {
  ...Object.fromEntries(
    mathematics.map((name) => [
      `${name}/0`,
      (value: Json) =>
        typeof value === 'number'
          ? (Math as unknown as Record<string, (x: number) => number>)[name]!(value)
          : fail(`${described(value)} number required`),
    ]),
  ),
  'fabs/0': (value) => Math.abs(value as number),
  'abs/0': (value) => (typeof value === 'number' ? Math.abs(value) : fail(`${described(value)} has no absolute value`)),
  'exp10/0': (value) => 10 ** (value as number),
  'exp2/0': (value) => 2 ** (value as number),
  'pow/2': (_, a, b) => (a as number) ** (b as number),
  'atan2/2': (_, a, b) => Math.atan2(a as number, b as number),
  'not/0': (value) => value === null || value === false,
  'true/0': () => true,
  'false/0': () => false,
  'null/0': () => null,
  'infinite/0': () => Number.POSITIVE_INFINITY,
  'nan/0': () => Number.NaN,
  'isnan/0': (value) => Number.isNaN(value),
  'isinfinite/0': (value) => Math.abs(value as number) === Number.POSITIVE_INFINITY,
  'isnormal/0': (value) => Number.isFinite(value) && value !== 0,
  'type/0': typeOf,
  'length/0': (value) => {
    if (value === null) return 0;
    if (typeof value === 'string') return characters(value);
    if (typeof value === 'number') return Math.abs(value);
    if (typeof value === 'boolean') return fail(`${described(value)} has no length`);
    return Array.isArray(value) ? value.length : value.size;
  },
  'utf8bytelength/0': (value) => bytesOf(textIn(value, 'utf8bytelength')).length,
  'keys/0': (value) => (value instanceof Map ? [...value.keys()].sort(byCodePoint) : keysOf(value)),
  'keys_unsorted/0': keysOf,
  'has/1': (value, key) => {
    if (value instanceof Map && typeof key === 'string') return value.has(key);
    if (Array.isArray(value) && typeof key === 'number') return key >= 0 && key < value.length;
    return fail(`Cannot check whether ${typeOf(value)} has a ${typeof key === 'string' ? 'string' : typeOf(key!)} key`);
  },
  'contains/1': (value, part) => contains(value, part!),
  'tostring/0': tostring,
  'tojson/0': (value) => jsonText(value),
  'fromjson/0': (value) => {
    try {
      return parseJson(textIn(value, 'fromjson'));
    } catch (error) {
      if (!(error instanceof JsonError)) throw error;
      return fail(`${error.message} (while parsing '${value}')`);
    }
  },
  'tonumber/0': (value) => {
    if (typeof value === 'number') return value;
    if (typeof value !== 'string') return fail(`${described(value)} cannot be parsed as a number`);
    if (/^\s*-?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?\s*$/.test(value)) return Number(value);
    return fail(`Invalid numeric literal at EOF at line 1, column ${value.length} (while parsing '${value}')`);
  },
  'reverse/0': (value) => {
    if (typeof value === 'string') return [...value].reverse().join('');
    return value === null ? [] : [...listIn(value, `Cannot reverse ${typeOf(value)}`)].reverse();
  },
  'sort/0': (value) =>
    [...listIn(value, `${described(value)} cannot be sorted, as it is not an array`)].sort(compareJson),
  '_sort_by/1': (value, keys) => byKeys(value, keys!).map(({ one }) => one),
  '_group_by/1': (value, keys) => {
    const groups: { readonly key: Json; readonly group: Json[] }[] = [];
    for (const { one, key } of byKeys(value, keys!)) {
      const last = groups.at(-1);
      if (last && compareJson(last.key, key) === 0) last.group.push(one);
      else groups.push({ key, group: [one] });
    }
    return groups.map(({ group }) => group);
  },
  '_min_by/1': (value, keys) => byKeys(value, keys!)[0]?.one ?? null,
  '_max_by/1': (value, keys) => byKeys(value, keys!).at(-1)?.one ?? null,
  'min/0': (value) => byKeys(value, value)[0]?.one ?? null,
  'max/0': (value) => byKeys(value, value).at(-1)?.one ?? null,
  'indices/1': (value, part) => indices(value, part!),
  'index/1': (value, part) => (indices(value, part!) as Json[] | null)?.[0] ?? null,
  'rindex/1': (value, part) => (indices(value, part!) as Json[] | null)?.at(-1) ?? null,
  'startswith/1': (value, part) =>
    typeof value === 'string' && typeof part === 'string'
      ? value.startsWith(part)
      : fail('startswith() requires string inputs'),
  'endswith/1': (value, part) =>
    typeof value === 'string' && typeof part === 'string'
      ? value.endsWith(part)
      : fail('endswith() requires string inputs'),
  'ltrimstr/1': (value, part) =>
    typeof value === 'string' && typeof part === 'string' && value.startsWith(part) ? value.slice(part.length) : value,
  'rtrimstr/1': (value, part) =>
    typeof value === 'string' && typeof part === 'string' && part !== '' && value.endsWith(part)
      ? value.slice(0, -part.length)
      : value,
  'trim/0': (value) => textIn(value, 'trim').trim(),
  'ltrim/0': (value) => textIn(value, 'trim').trimStart(),
  'rtrim/0': (value) => textIn(value, 'trim').trimEnd(),
  '_lower/0': (value) => textIn(value, 'ascii_downcase').replace(/[A-Z]/g, (one) => one.toLowerCase()),
  '_upper/0': (value) => textIn(value, 'ascii_upcase').replace(/[a-z]/g, (one) => one.toUpperCase()),
  'split/1': (value, by) =>
    typeof value === 'string' && typeof by === 'string'
      ? value === ''
        ? []
        : by === ''
          ? [...value]
          : value.split(by)
      : fail('split input and separator must be strings'),
  'split/2': (value, by, flags) => {
    const places = matches(value, by!, `g${(flags as string | null) ?? ''}`) as JsonObject[];
    const letters = [...(value as string)];
    let from = 0;
    const pieces = places.map((match) => {
      const piece = letters.slice(from, match.get('offset') as number).join('');
      from = (match.get('offset') as number) + (match.get('length') as number);
      return piece;
    });
    return [...pieces, letters.slice(from).join('')];
  },
  'test/2': (value, wanted, flags) => matches(value, wanted!, flags!).length > 0,
  'explode/0': (value) => [...textIn(value, 'explode')].map((one) => one.codePointAt(0)!),
  'implode/0': (value) => String.fromCodePoint(...(listIn(value, 'implode input must be an array') as number[])),
  'setpath/2': (value, path, put) => withPath(value, listIn(path!, 'Path must be specified as an array'), put!),
  'delpaths/1': (value, paths) => {
    const copies: Copies = new Set();
    return [...listIn(paths!, 'Paths must be specified as an array')]
      .sort(compareJson)
      .reverse()
      .reduce<Json>((at, path) => withoutPath(at, path as Json[], copies), value);
  },
  '_sum/0': (value) => sumOf(listIn(value, 'Only an array has a sum')),
  'gmtime/0': brokenTime,
  'localtime/0': brokenTime,
  'mktime/0': (value) => secondsOf(value, 'mktime'),
  'strftime/1': (value, format) => {
    const seconds = typeof value === 'number' ? value : secondsOf(value, 'strftime/1');
    // The C library doesn't pad the year with zeros.
    const plain = tostring(format!).replace(/%./g, (key) => ({ '%Y': '%-Y', '%F': '%-Y-%m-%d' })[key] ?? key);
    return formattedTime(Math.floor(seconds) * second, plain);
  },
  'strflocaltime/1': (value, format) => functions['strftime/1']!(value, format!),
  'strptime/1': (value, format) =>
    readTime(
      typeof value === 'string' ? value : fail(`strptime/1 requires string inputs and arguments`),
      tostring(format!),
    ),
  'splits/0': (value) => value,
  'getpath/1': (value, path) => atPath(value, path as Json[]),
};

export { numberText };
