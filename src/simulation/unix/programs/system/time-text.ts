import type { Micros } from '../../../runtime';
import { second } from '../../../runtime';

const months = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');
const weekdays = 'sun mon tue wed thu fri sat'.split(' ');
const day = 86_400 * second;
const units: Readonly<Record<string, Micros>> = {
  sec: second,
  second,
  min: 60 * second,
  minute: 60 * second,
  hour: 3_600 * second,
  day,
  week: 7 * day,
  fortnight: 14 * day,
};

/** Returns milliseconds since 1970, like `Date.UTC`, but doesn't treat years below 100 as 19xx. */
export function utcTime(year: number, month: number, date: number, hour = 0, minute = 0, seconds = 0): number {
  return new Date(0).setUTCFullYear(year, month, date) + ((hour * 60 + minute) * 60 + seconds) * 1_000;
}

/** The parts of a date and time that have been parsed so far. */
interface Reading {
  year?: number;
  /** The month, counted from 0, and the day of the month. */
  date?: readonly [month: number, date: number];
  /** The parsed time of day, in microseconds. */
  clock?: Micros;
  /** The time zone's offset, in minutes east of UTC. */
  zone?: number;
  /** The requested weekday (Sunday is 0). `count` is 1 for `next` and -1 for `last`. */
  weekday?: { readonly number: number; readonly count: number };
  /** Relative offsets in months and microseconds, applied once the base time is known. */
  months: number;
  later: Micros;
}

/** A pattern for one item of a date, and its handler. `read` returns false if the item isn't valid at that point. */
type Rule = readonly [pattern: RegExp, read: (reading: Reading, match: readonly string[]) => boolean];

/** Parses a year. A two-digit year is between 1969 and 2068. */
const yearOf = (text: string): number => Number(text) + (text.length !== 2 ? 0 : Number(text) < 69 ? 2000 : 1900);

/** Stores a parsed date, whose `month` is a number or a name. Returns false if a date is already set. */
function dated(to: Reading, year: string | undefined, month = '', date = ''): boolean {
  if (to.date) return false;
  to.date = [/^\d/.test(month) ? Number(month) - 1 : months.indexOf(month.slice(0, 3)), Number(date)];
  if (year) to.year = yearOf(year);
  return true;
}

function clocked(to: Reading, hour = '', minute = '0', seconds = '0', fraction = '', half?: string): boolean {
  if (to.clock !== undefined || Number(minute) > 59 || Number(seconds) > 60) return false;
  const whole = half ? (Number(hour) % 12) + (half === 'p' ? 12 : 0) : Number(hour);
  to.clock = ((whole * 60 + Number(minute)) * 60 + Number(seconds)) * second + micros(fraction);
  return half ? Number(hour) >= 1 && Number(hour) <= 12 : whole < 24;
}

const micros = (fraction: string): Micros => Number(fraction.padEnd(6, '0').slice(0, 6));

/** Stores a parsed time zone: an `offset` such as `+2`, `-0530` or `+05:30`, added to `hours` east of UTC. */
function zoned(to: Reading, offset = '+0', hours = 0): boolean {
  if (to.zone !== undefined) return false;
  const [, hour, minute = 0] = /^. ?(\d+?)(?::?(\d\d))?$/.exec(offset)!;
  to.zone = hours * 60 + (offset.startsWith('-') ? -1 : 1) * (Number(hour) * 60 + Number(minute));
  return Math.abs(to.zone) <= 24 * 60;
}

function shifted(to: Reading, count: number, unit: string): boolean {
  if (unit === 'month' || unit === 'year') to.months += count * (unit === 'year' ? 12 : 1);
  else to.later += Math.round(count * units[unit]!);
  return Number.isInteger(count) || unit.startsWith('sec');
}

/** Time zone abbreviations, with their offsets in hours east of UTC. */
const zones: Readonly<Record<string, number>> = {
  ...{ z: 0, ut: 0, utc: 0, gmt: 0, wet: 0, west: 1, bst: 1, cet: 1, cest: 2, met: 1, mest: 2, eet: 2, eest: 3 },
  ...{ sast: 2, msk: 3, ist: 5.5, sgt: 8, jst: 9, kst: 9, nzst: 12, nzdt: 13, brt: -3, ast: -4, adt: -3 },
  ...{ est: -5, edt: -4, cst: -6, cdt: -5, mst: -7, mdt: -6, pst: -8, pdt: -7, akst: -9, akdt: -8, hst: -10 },
};
/** The ordinal words from -1 up. `second` is left out, because it always means the time unit. */
const ordinals = 'last this first - third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth'.split(' ');
const countOf = (word = 'this'): number => (word === 'next' ? 1 : ordinals.indexOf(word) - 1);

const ordinal = `(next|${ordinals.filter((word) => word !== '-').join('|')})`;
const unit = '(sec|second|min|minute|hour|day|week|fortnight|month|year)s?\\b';
const month =
  '(jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|(?:nov|dec)(?:ember)?)(?![a-z])\\.?';
const weekday = '(sun|mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?)(?:day)?\\b[.,]?';
const offset = '([+-] ?\\d+(?::\\d\\d)?)';
const clock = '(\\d\\d?):(\\d\\d?)(?::(\\d\\d?)(?:[.,](\\d+))?)?';
const item = (source: string): RegExp => new RegExp(`^${source}`);

/** The rules for the items of a date. Each is tried at the start of the remaining text, and the first match wins. */
const rules: readonly Rule[] = [
  [/^(\d+)-(\d\d?)-(\d\d?)(?:t(?=\d\d?:)|(?!\d))/, (to, [, y, m, d]) => dated(to, y, m, d)],
  [/^(\d{4})\/(\d\d?)\/(\d\d?)\b/, (to, [, y, m, d]) => dated(to, y, m, d)],
  [/^(\d\d?)\/(\d\d?)(?:\/(\d+))?/, (to, [, m, d, y]) => dated(to, y, m, d)],
  [item(`${month}[ -]?(\\d\\d?)(?!\\d)(?:(?:, ?|-)(\\d+))?`), (to, [, m, d, y]) => dated(to, y, m, d)],
  [item(`(\\d\\d?)[ -]?${month}(?:[ -]?(\\d+)(?![\\d:]))?`), (to, [, d, m, y]) => dated(to, y, m, d)],
  [
    item(`(?:${clock}|(\\d\\d?)) ?([ap])\\.?m\\b\\.?`),
    (to, [, h, m, s, fraction, alone, half]) => clocked(to, h ?? alone, m, s, fraction, half),
  ],
  // A signed number after the time of day is its zone, even in `10:00 +1 hour`.
  [
    item(`${clock}(?: ?${offset})?`),
    (to, [, h, m, s, fraction, zone]) => clocked(to, h, m, s, fraction) && (!zone || zoned(to, zone)),
  ],
  [
    item(`(${Object.keys(zones).join('|')})\\b(?: ?${offset}(?!\\d| ?${unit}))?`),
    (to, [, name = '', more]) => zoned(to, more, zones[name]),
  ],
  [/^(?:now|today)\b/, () => true],
  [/^yesterday\b/, (to) => shifted(to, -1, 'day')],
  [/^tomorrow\b/, (to) => shifted(to, 1, 'day')],
  [/^midnight\b/, (to) => clocked(to, '0')],
  [
    item(`(?:${ordinal} |([+-]?) ?(\\d+(?:\\.\\d+)?)? ?)${unit}(?: (ago|hence)\\b)?`),
    (to, [, word, sign, count = '1', name = '', way]) =>
      shifted(to, (word ? countOf(word) : Number(sign + count)) * (way === 'ago' ? -1 : 1), name),
  ],
  [
    item(`(?:${ordinal} )?${weekday}`),
    (to, [, word, name = '']) => {
      to.weekday = { number: weekdays.indexOf(name.slice(0, 3)), count: countOf(word) };
      return true;
    },
  ],
  // A bare number is the date's missing year (as `date` and `openssl` print it), a date (`20240301`) or a time
  // (`1020`).
  [
    /^\d+/,
    (to, [digits = '']) => {
      if (to.date && to.year === undefined && (to.clock !== undefined || digits.length > 2)) {
        to.year = yearOf(digits);
        return true;
      }
      if (digits.length > 4) return dated(to, digits.slice(0, -4), digits.slice(-4, -2), digits.slice(-2));
      return digits.length > 2 ? clocked(to, digits.slice(0, -2), digits.slice(-2)) : clocked(to, digits);
    },
  ],
];

/**
 * Parses a time as `date -d` does: `@60`, `2026-01-02T03:04:05.1Z`, `yesterday`, `2026-01-31 +1 day`. `zone` is the
 * default offset in minutes east of UTC.
 */
export function pointInTime(text: string, now: Micros, zone = 0): Micros | undefined {
  const [, sign, seconds, fraction = ''] = /^@ *([+-]?)(\d+)(?:[.,](\d+))?$/.exec(text.trim()) ?? [];
  if (seconds) return (sign === '-' ? -1 : 1) * (Number(seconds) * second + micros(fraction));
  const reading: Reading = { months: 0, later: 0 };
  // An empty string means the start of today.
  let rest = text.trim().toLowerCase().replace(/\s+/g, ' ') || '0';
  while (rest !== '') {
    const [pattern, read] = rules.find(([one]) => one.test(rest)) ?? [];
    const match = pattern?.exec(rest);
    if (!match || !read?.(reading, match)) return undefined;
    rest = rest.slice(match[0].length).trim();
  }
  const local = now + zone * 60 * second;
  const today = new Date(Math.floor(local / 1_000));
  const { year = today.getUTCFullYear(), date: given, weekday: wanted } = reading;
  let [month, date] = given ?? [today.getUTCMonth(), today.getUTCDate()];
  if (year > 9_999 || new Date(utcTime(year, month, date)).getUTCMonth() !== month) return undefined;
  if (wanted && !given) {
    const ahead = (wanted.number - today.getUTCDay() + 7) % 7;
    date += ahead + 7 * (wanted.count - (wanted.count > 0 && ahead > 0 ? 1 : 0));
  }
  const clock = reading.clock ?? (given || wanted ? 0 : local - Math.floor(local / day) * day);
  // As in GNU date, the 31st of a shorter month overflows into the next month.
  const begins = utcTime(year, month + reading.months, date) * 1_000;
  const time = begins + clock + reading.later - (reading.zone ?? zone) * 60 * second;
  return Number.isNaN(new Date(time / 1_000).getTime()) ? undefined : time;
}

/** Parses a `touch -t` timestamp, `[[CC]YY]MMDDhhmm[.ss]`. */
export function parseTouchTimestamp(text: string, now: Micros): Micros | undefined {
  const [, year = '', rest = '', seconds = '00'] = /^(\d{2}|\d{4})?(\d{8})(?:\.(\d\d))?$/.exec(text) ?? [];
  if (rest === '') return undefined;
  const whole = year === '' ? new Date(now / 1_000).getUTCFullYear() : year.length === 4 ? year : `20${year}`;
  const [month, date, hour, minute] = rest.match(/../g)!;
  return pointInTime(`${whole}-${month}-${date} ${hour}:${minute}:${seconds}`, now);
}
