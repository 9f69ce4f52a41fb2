import { tryParseDuration } from '../../formats/duration';
import { goQuote } from '../../formats/template/literals';
import { CliError } from './errors';

/** Converts a `--since` or `--until` value to the engine's timestamp format. Throws with Docker's error message. */
export function sinceQuery(value: string, now: number, flag = 'since'): string | undefined {
  try {
    return toEngineTimestamp(value, now);
  } catch (error) {
    throw new CliError(`invalid value for ${goQuote(flag)}: ${(error as Error).message}`);
  }
}

/**
 * Converts a time to the engine's timestamp format. Accepts a duration before now, a date and time (local if it has no
 * zone), or seconds since the epoch. Throws with Docker's error message.
 */
export function toEngineTimestamp(value: string, now: number): string | undefined {
  if (value === '') return undefined;
  const before = value === '0' ? undefined : tryParseDuration(value);
  if (before !== undefined) return String(Math.floor((now - before / 1e6) / 1_000));
  const pattern = /^(\d{4}-\d\d-\d\d)(?:T(\d\d)(?::(\d\d)(?::(\d\d)(?:\.(\d{1,9}))?)?)?)?(Z|[+-]\d\d:\d\d)?$/;
  const [, day, hour = '00', minute = '00', second = '00', fraction = '', zone = ''] = pattern.exec(value) ?? [];
  const time = day === undefined ? Number.NaN : Date.parse(`${day}T${hour}:${minute}:${second}${zone}`);
  if (Number.isFinite(time)) return `${Math.floor(time / 1_000)}.${fraction.padEnd(9, '0')}`;
  if (/^\d+(\.\d+)?$/.test(value)) return value;
  throw new CliError(`failed to parse value as time or duration: ${goQuote(value)}`);
}
