import type { Profile } from '../../../api';
import { attempt } from '../../../api/errors';
import { parseGoBool } from '../../../formats/go-numbers';
import { EngineError } from '../http';
import { parseJson } from './body';
import { decodeGo } from './go-json';
import { GoTypes } from './go-types';

/** The filters of a list request: the values by key (API-11). */
export type FilterArgs = ReadonlyMap<string, readonly string[]>;

const types = new GoTypes({});
const sets = types.read('map[string]map[string]bool');
const lists = types.read('map[string][]string');

/**
 * Parses `filters` in the form `{"k":{"v":true}}` or the older `{"k":["v"]}`, and throws 400 for anything else. Engine
 * 20.10 returns Go's decoding error instead, with status 500 on most routes.
 */
export function parseFilters(query: URLSearchParams, { oldWords }: Profile, status = 500): FilterArgs {
  const text = query.get('filters');
  if (!text) return new Map();
  const refuse = (reason: string) =>
    oldWords ? new EngineError(status, reason) : new EngineError(400, 'invalid filter');
  const parsed = parseWith(text, refuse);
  // Detect the older filter form first, since falling back after a decoding error is slow.
  const isOlder = Object.values(parsed ?? {}).some(Array.isArray);
  const older = isOlder && attempt(() => decodeGo(parsed, lists) as Record<string, readonly string[] | null>);
  if (older) return new Map(Object.entries(older).map(([key, values]) => [key, values ?? []]));
  try {
    const found = decodeGo(parsed, sets) as Record<string, Record<string, boolean> | null> | null;
    // In the form `{"k":{"v":true}}`, the filter value `v` applies whether it maps to true or to false.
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

/** Rejects filter keys that the route doesn't support (API-11). */
export function checkFilterKeys(filters: FilterArgs, keys: readonly string[], capital: boolean): void {
  for (const key of filters.keys()) {
    if (keys.includes(key)) continue;
    throw new EngineError(400, `${capital ? 'I' : 'i'}nvalid filter '${key}'`);
  }
}

export function matchesFilter(filters: FilterArgs, key: string, fits: (value: string) => boolean): boolean {
  const values = filters.get(key);
  return !values || values.length === 0 || values.some(fits);
}

/** Matches by prefix, as the swarm's lists do for `name` and `id` (API-22). */
export function anyPrefix(filters: FilterArgs, key: string, text: string): boolean {
  return matchesFilter(filters, key, (value) => text.startsWith(value));
}

/** Matches as the engine does for local names and IDs: each value is the exact text or a regular expression. */
export function anyPattern(filters: FilterArgs, key: string, text: string): boolean {
  return matchesFilter(
    filters,
    key,
    (value) => value === text || (patternOf(value)?.test(text) ?? text.includes(value)),
  );
}

/**
 * Compiles a client's regular expression, or returns undefined if it is invalid or risky. Go matches in linear time but
 * JavaScript backtracks, so repeated groups and many repetitions are treated as plain text.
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

/** Returns true if all requested labels are present, each given as `k` or `k=v` (API-22). */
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

/** Parses a boolean query parameter as the engine does: anything except a few false words is true. */
export function isTrue(value: string | null): boolean {
  return !['', '0', 'no', 'false', 'none'].includes((value ?? '').toLowerCase().trim());
}

/** Returns a boolean filter's value, or undefined if it is absent. Throws 400 for other values. */
export function booleanFilter(filters: FilterArgs, key: string, capital: boolean): boolean | undefined {
  const values = filters.get(key);
  if (!values || values.length === 0) return undefined;
  const yes = values.some((value) => /^(?:1|true)$/.test(value));
  const no = values.some((value) => /^(?:0|false)$/.test(value));
  if (yes !== no) return yes;
  throw new EngineError(400, `${capital ? 'I' : 'i'}nvalid filter '${key}=[${values.join(' ')}]'`);
}

function parseFlag(text: string, what: string): boolean {
  try {
    return parseGoBool(text);
  } catch (error) {
    throw new EngineError(400, `${what}: ${(error as Error).message}`);
  }
}

/** Parses a boolean query parameter, which is false if empty. Throws 400 for an invalid value. */
export function readFlag(query: URLSearchParams, name: string): boolean {
  const text = query.get(name) ?? '';
  return text !== '' && parseFlag(text, `invalid value for ${name}: ${text}`);
}

/** Parses the filter `all`, which takes a single boolean. Throws 400 for anything else. */
export function isAllWanted(filters: FilterArgs): boolean {
  const [value, ...more] = filters.get('all') ?? [];
  if (value === undefined) return false;
  if (more.length > 0)
    throw new EngineError(400, `invalid filter 'all=[${[value, ...more].join(' ')}]': only one value is expected`);
  return parseFlag(value, `invalid filter 'all'`);
}
