import type { Profile } from '../../api';
import { attempt } from '../../api/errors';
import { parseGoBool } from '../../formats/go-numbers';
import { EngineError } from '../http';
import { parseJson } from './body';
import { decodeGo } from './go-json';
import { GoTypes } from './go-types';

/** The filters of a list request: key -> its values (API-11). */
export type FilterArgs = ReadonlyMap<string, readonly string[]>;

const types = new GoTypes({});
const sets = types.read('map[string]map[string]bool');
const lists = types.read('map[string][]string');

/**
 * Reads `filters`, in its form `{"k":{"v":true}}` and the older `{"k":["v"]}`. What is neither is refused with 400; an
 * engine of 20.10 says why in the words of Go's decoder, and most of its routes take it for an error of their own (500).
 */
export function parseFilters(query: URLSearchParams, { oldWords }: Profile, status = 500): FilterArgs {
  const text = query.get('filters');
  if (!text) return new Map();
  const refuse = (reason: string) =>
    oldWords ? new EngineError(status, reason) : new EngineError(400, 'invalid filter');
  const parsed = parseWith(text, refuse);
  // Lists are never sets, and to learn that by an error is slow.
  const isOlder = Object.values(parsed ?? {}).some(Array.isArray);
  const older = isOlder && attempt(() => decodeGo(parsed, lists) as Record<string, readonly string[] | null>);
  if (older) return new Map(Object.entries(older).map(([key, values]) => [key, values ?? []]));
  try {
    const found = decodeGo(parsed, sets) as Record<string, Record<string, boolean> | null> | null;
    // A value counts by being there, whatever is said of it.
    return new Map(Object.entries(found ?? {}).map(([key, values]) => [key, Object.keys(values ?? {})]));
  } catch (error) {
    throw refuse((error as Error).message);
  }
}

function parseWith(text: string, refuse: (reason: string) => Error): unknown {
  try {
    return parseJson(text, false);
  } catch (error) {
    const { message } = error as Error;
    throw refuse(message === 'unexpected EOF' ? 'unexpected end of JSON input' : message);
  }
}

/** Refuses keys that the route does not know (API-11). */
export function acceptOnly(filters: FilterArgs, keys: readonly string[], capital: boolean): void {
  for (const key of filters.keys()) {
    if (keys.includes(key)) continue;
    throw new EngineError(400, `${capital ? 'I' : 'i'}nvalid filter '${key}'`);
  }
}

/** Whether no value was given, or one of them fits. */
export function anyOf(filters: FilterArgs, key: string, fits: (value: string) => boolean): boolean {
  const values = filters.get(key);
  return !values || values.length === 0 || values.some(fits);
}

/** Prefix match, as the swarm's lists do for `name` and `id` (API-22). */
export function anyPrefix(filters: FilterArgs, key: string, text: string): boolean {
  return anyOf(filters, key, (value) => text.startsWith(value));
}

/** As the engine matches names and IDs of its own node: a value is the text itself, or a regular expression for it. */
export function anyPattern(filters: FilterArgs, key: string, text: string): boolean {
  return anyOf(filters, key, (value) => value === text || (patternOf(value)?.test(text) ?? text.includes(value)));
}

/**
 * A client's regular expression; undefined for what is none. Go takes time in proportion to the text for any of them,
 * JavaScript does not: those that could hold us up (repeated groups, many repetitions) count as plain text.
 */
function patternOf(value: string): RegExp | undefined {
  const plain = value.replace(/\\.|\[[^\]]*\]/g, '');
  if (value.length > 200 || /\)[*+{]/.test(plain) || (plain.match(/[*+{]/g) ?? []).length > 3) return undefined;
  try {
    return new RegExp(value);
  } catch {
    return undefined;
  }
}

/** All labels asked for must be there: `k` or `k=v` (API-22). */
export function matchLabels(
  filters: FilterArgs,
  key: string,
  labels: Readonly<Record<string, string>> | null | undefined,
): boolean {
  return (filters.get(key) ?? []).every((wanted) => {
    const equals = wanted.indexOf('=');
    const name = equals < 0 ? wanted : wanted.slice(0, equals);
    const value = labels?.[name];
    return value !== undefined && (equals < 0 || value === wanted.slice(equals + 1));
  });
}

/** The engine's reading of a yes or no in a query: anything but these is yes. */
export function isTrue(value: string | null): boolean {
  return !['', '0', 'no', 'false', 'none'].includes((value ?? '').toLowerCase().trim());
}

/** The value of a filter that is yes or no; undefined when it is not asked for. Throws 400 for other values. */
export function flagOf(filters: FilterArgs, key: string, capital: boolean): boolean | undefined {
  const values = filters.get(key);
  if (!values || values.length === 0) return undefined;
  const yes = values.some((value) => /^(?:1|true)$/.test(value));
  const no = values.some((value) => /^(?:0|false)$/.test(value));
  if (yes !== no) return yes;
  throw new EngineError(400, `${capital ? 'I' : 'i'}nvalid filter '${key}=[${values.join(' ')}]'`);
}

/** A yes or no as Go reads one. Throws 400 with `what` for anything else. */
function parseFlag(text: string, what: string): boolean {
  try {
    return parseGoBool(text);
  } catch (error) {
    throw new EngineError(400, `${what}: ${(error as Error).message}`);
  }
}

/** A yes or no of a query; no without a value. Throws 400 for what is neither. */
export function readFlag(query: URLSearchParams, name: string): boolean {
  const text = query.get(name) ?? '';
  return text !== '' && parseFlag(text, `invalid value for ${name}: ${text}`);
}

/** The filter `all`: one yes or no. Throws 400 for anything else. */
export function isAllWanted(filters: FilterArgs): boolean {
  const [value, ...more] = filters.get('all') ?? [];
  if (value === undefined) return false;
  if (more.length > 0)
    throw new EngineError(400, `invalid filter 'all=[${[value, ...more].join(' ')}]': only one value is expected`);
  return parseFlag(value, `invalid filter 'all'`);
}
