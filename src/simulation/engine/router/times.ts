import type { Profile } from '../../../api';
import { tryParseDuration } from '../../../formats/duration';
import { strconvError } from '../../../formats/template/literals';
import type { Micros } from '../../runtime';
import { fromNanoseconds, parseTimestamp, second } from '../../runtime';
import { EngineError } from '../http';
import type { FilterArgs } from './filters';

/**
 * Parses `since` or `until` as Unix seconds with an optional fraction. Throws 500 for anything else, as the engine
 * does.
 */
export function unixTime(text: string | null): Micros | undefined {
  if (text === null || text === '') return undefined;
  const unix = /^([+-]?\d+)(?:\.(\d+))?$/.exec(text);
  if (unix) return Number(unix[1]) * second + Number((unix[2] ?? '').slice(0, 6).padEnd(6, '0'));
  const [whole = '', fraction = ''] = text.split('.');
  const wrong = /^[+-]?\d+$/.test(whole) ? fraction : whole;
  throw new EngineError(500, strconvError('ParseInt', wrong));
}

/** Parses a time like `unixTime`, but for engine 29 throws 400 with that engine's messages if the time is invalid. */
export function parseQueryTime(text: string | null, key: string, { namesQueryFaults }: Profile): Micros | undefined {
  if (!namesQueryFaults || !text) return unixTime(text);
  const [seconds = '', fraction = ''] = text.split(/\.(.*)/s);
  const refuse = (why: string) =>
    new EngineError(400, `invalid value for ${key}: invalid timestamp ${JSON.stringify(text)}: ${why}`);
  if (!/^[+-]?\d+$/.test(seconds)) throw refuse(`invalid seconds ${JSON.stringify(seconds)}: invalid syntax`);
  if (fraction.length > 20) throw refuse(`invalid nanoseconds: length ${fraction.length} exceeds maximum 20`);
  const place = fraction.search(/\D/);
  if (place >= 0) throw refuse(`invalid nanoseconds: invalid character '${fraction[place]}' at position ${place}`);
  return unixTime(fraction === '' ? seconds : text);
}

/**
 * Parses a prune request's `until` filter: a time, or an age such as `1h30m`. An invalid value throws 500 with
 * `asServerError`, and 400 without.
 */
export function untilFilter(filters: FilterArgs, now: Micros, asServerError = true): Micros | undefined {
  const values = filters.get('until') ?? [];
  const [text] = values;
  if (text === undefined) return undefined;
  try {
    if (values.length > 1) throw new EngineError(500, 'more than one until filter specified');
    return parseTimeOrAge(text, now);
  } catch (error) {
    throw asServerError ? error : new EngineError(400, (error as Error).message);
  }
}

/** Parses a time in any of Docker's forms, or a duration before now. */
export function parseTimeOrAge(text: string, now: Micros): Micros {
  const ago = tryParseDuration(text);
  if (ago !== undefined) return now - fromNanoseconds(ago);
  if (/^\d+(?:\.\d+)?$/.test(text)) return unixTime(text)!;
  const [, date, clock = '', fraction = '', zone = 'Z'] =
    /^(\d{4}-\d\d-\d\d)(?:T(\d\d(?::\d\d){0,2}))?(\.\d+)?(Z|[+-]\d\d:\d\d)?$/.exec(text) ?? [];
  const time = date
    ? parseTimestamp(`${date}T${clock.padEnd(8, '00:00:00'.slice(clock.length))}${fraction}${zone}`)
    : Number.NaN;
  if (Number.isNaN(time))
    throw new EngineError(500, `failed to parse value as time or duration: ${JSON.stringify(text)}`);
  return time;
}
