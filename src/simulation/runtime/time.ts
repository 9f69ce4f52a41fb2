import type { Nanoseconds, Timestamp } from '../../api';

/** Virtual time: integer microseconds since the Unix epoch. */
export type Micros = number;

export const millisecond = 1_000;
export const second = 1_000_000;
export const minute = 60 * second;
export const hour = 60 * minute;

/** Go's zero time, as the engine prints it. */
export const zeroTime: Timestamp = '0001-01-01T00:00:00Z';

/** Converts an API duration to virtual time, rounding down. */
export function fromNanoseconds(duration: Nanoseconds): Micros {
  return Math.floor(duration / 1_000);
}

let lastMinute = Number.NaN;
let lastPrefix = '';
let lastTime = Number.NaN;
let lastText: Timestamp = zeroTime;

/**
 * Formats a time as RFC 3339 with nine fractional digits, so that timestamps compare as strings. Calls for the same
 * time share one string.
 */
export function timestamp(time: Micros): Timestamp {
  if (time === lastTime) return lastText;
  const whole = Math.floor(time / minute);
  if (whole !== lastMinute) {
    lastMinute = whole;
    lastPrefix = new Date(whole * 60_000).toISOString().slice(0, 17);
  }
  lastTime = time;
  // V8 formats a small integer much faster than the same value as a float.
  const digits = String((time - whole * minute) | 0).padStart(8, '0');
  // `join` creates a flat string, whereas a template literal keeps all its parts in memory.
  lastText = [lastPrefix, digits.slice(0, 2), '.', digits.slice(2), '000Z'].join('');
  return lastText;
}

/** Parses an RFC 3339 time, rounding down to microseconds. Returns NaN if it is invalid. */
export function parseTimestamp(text: Timestamp): Micros {
  const match = /^(.{19})(?:\.(\d+))?(Z|[+-]\d{2}:\d{2})$/.exec(text);
  if (!match) return Number.NaN;
  const [, base, fraction = '', zone] = match;
  return Date.parse(`${base}${zone}`) * 1_000 + Number(fraction.slice(0, 6).padEnd(6, '0'));
}
