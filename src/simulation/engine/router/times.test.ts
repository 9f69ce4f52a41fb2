import { describe, expect, it } from 'vitest';
import { hour, minute, parseTimestamp, second } from '../../runtime';
import { unixTime, untilFilter } from './times';

const now = parseTimestamp('2026-05-01T12:00:00Z');
const until = (text: string) => untilFilter(new Map([['until', [text]]]), now);

describe('times in query parameters', () => {
  it('API-70: since and until are parsed as Unix seconds with an optional fraction', () => {
    expect(unixTime('12.5')).toBe(12.5 * second);
    expect(unixTime('')).toBeUndefined();
    expect(() => unixTime('yesterday')).toThrow('strconv.ParseInt: parsing "yesterday": invalid syntax');
    expect(() => unixTime('2026-05-01T12:00:00Z')).toThrow('invalid syntax');
  });

  it('the until filter accepts durations, dates, timestamps and Unix seconds', () => {
    expect(until('1h30m')).toBe(now - hour - 30 * minute);
    expect(until('2026-05-01')).toBe(now - 12 * hour);
    expect(until('2026-05-01T11')).toBe(now - hour);
    expect(until('2026-05-01T11:30')).toBe(now - 30 * minute);
    expect(until('2026-05-01T14:00:00+02:00')).toBe(now);
    expect(until('12')).toBe(12 * second);
    expect(() => until('x')).toThrow('failed to parse value as time or duration: "x"');
  });
});
