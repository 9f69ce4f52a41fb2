import type { Micros } from '../../../runtime';
import { second, timestamp } from '../../../runtime';
import { normalizePath } from '../../files/file-system';
import { isGnu, isOfPackage } from '../../gnu';
import type { Options } from '../../options';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import { pointInTime, utcTime } from './time-text';
import type { Zone } from './time-zone';
import { utc, zoneOf } from './time-zone';

export const clockUnchangedNotice = '# The clock of a simulated machine goes on as it is: sleep lets time pass\n';

const weekdays = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

const longWeekdays = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
const longMonths = 'January February March April May June July August September October November December'.split(' ');

/** Returns the day of the week in UTC. Sunday is 0. */
const weekdayOf = (time: Micros): number => new Date(Math.floor(time / 1_000)).getUTCDay();

/** Formats a time as `date` does, such as `Tue Nov 24 14:35:16 UTC 2026`. */
export function dateText(time: Micros, zone = ' UTC'): string {
  const text = timestamp(time);
  const day = weekdays[weekdayOf(time)];
  return `${day} ${months[Number(text.slice(5, 7)) - 1]} ${text.slice(8, 10).replace(/^0/, ' ')} ${text.slice(11, 19)}${zone} ${text.slice(0, 4)}`;
}

/** Returns the year that a day's ISO week belongs to. */
const weekYear = (days: number, weekday: number): string =>
  String(new Date((days - ((weekday + 6) % 7) + 3) * 86_400_000).getUTCFullYear()).padStart(4, '0');

/** Returns a day's ISO week number, which is determined by that week's Thursday. */
function isoWeek(days: number, weekday: number): string {
  const thursday = days - ((weekday + 6) % 7) + 3;
  const year = new Date(thursday * 86_400_000).getUTCFullYear();
  return String(Math.floor((thursday - utcTime(year, 0, 1) / 86_400_000) / 7) + 1).padStart(2, '0');
}

/** Formats a time zone's offset, such as `+0530`. */
function offsetText({ minutes }: Zone, between: string): string {
  const [hour, minute] = [Math.floor(Math.abs(minutes) / 60), Math.abs(minutes) % 60];
  return `${minutes < 0 ? '-' : '+'}${String(hour).padStart(2, '0')}${between}${String(minute).padStart(2, '0')}`;
}

/** Returns the value of each `%` letter of a date format, for one point in time. */
function dateParts(moment: Micros, zone: Zone): Readonly<Record<string, string>> {
  const time = moment + zone.minutes * 60 * second;
  const text = timestamp(time);
  const [year, month, day] = [text.slice(0, 4), text.slice(5, 7), text.slice(8, 10)];
  const days = Math.floor(time / (86_400 * second));
  const weekday = weekdayOf(time);
  const ofYear = days - utcTime(Number(year), 0, 1) / 86_400_000 + 1;
  const hour = Number(text.slice(11, 13));
  const twelve = String(hour % 12 || 12).padStart(2, '0');
  return {
    Y: year,
    y: year.slice(2),
    m: month,
    d: day,
    e: day.replace(/^0/, ' '),
    H: text.slice(11, 13),
    I: twelve,
    M: text.slice(14, 16),
    S: text.slice(17, 19),
    p: hour < 12 ? 'AM' : 'PM',
    P: hour < 12 ? 'am' : 'pm',
    C: year.slice(0, 2),
    q: String(Math.ceil(Number(month) / 3)),
    F: text.slice(0, 10),
    T: text.slice(11, 19),
    R: text.slice(11, 16),
    D: `${month}/${day}/${year.slice(2)}`,
    x: `${month}/${day}/${year.slice(2)}`,
    X: text.slice(11, 19),
    G: weekYear(days, weekday),
    g: weekYear(days, weekday).slice(2),
    W: String(Math.floor((ofYear + 6 - ((weekday + 6) % 7)) / 7)).padStart(2, '0'),
    s: String(Math.floor(moment / second)),
    N: text.slice(20, 29),
    j: String(ofYear).padStart(3, '0'),
    u: String(weekday || 7),
    w: String(weekday),
    U: String(Math.floor((ofYear + 6 - weekday) / 7)).padStart(2, '0'),
    V: isoWeek(days, weekday),
    k: String(hour).padStart(2),
    l: String(hour % 12 || 12).padStart(2),
    r: `${twelve}:${text.slice(14, 19)} ${hour < 12 ? 'AM' : 'PM'}`,
    a: weekdays[weekday]!,
    A: longWeekdays[weekday]!,
    b: months[Number(month) - 1]!,
    h: months[Number(month) - 1]!,
    B: longMonths[Number(month) - 1]!,
    Z: zone.name,
    z: offsetText(zone, ''),
    c: dateText(time, ''),
    n: '\n',
    t: '\t',
    '%': '%',
  };
}

/** Formats a time with a format such as `%Y-%m-%d`. `%-d` omits leading zeros, and `%3N` prints three digits. */
export function formattedTime(time: Micros, format: string, zone = utc): string {
  const parts = dateParts(time, zone);
  const whole = format.replace(/%(::?)z/g, (_, colons) => offsetText(zone, ':') + (colons === ':' ? '' : ':00'));
  return whole.replace(/%([-_0^]?)(\d*)[EO]?([a-zA-Z%])/g, (all, flag: string, width: string, key: string) => {
    const text = parts[key];
    if (text === undefined) return all;
    if (key === 'N' && width !== '') return text.slice(0, Number(width));
    if (flag === '-') return text.replace(/^[0 ]+(?=.)/, '');
    if (flag === '_') return text.replace(/^0+(?=.)/, (zeros) => ' '.repeat(zeros.length));
    return (flag === '^' ? text.toUpperCase() : text).padStart(Number(width), /^\d+$/.test(text) ? '0' : ' ');
  });
}

const isoFormats: Readonly<Record<string, string>> = {
  h: '%Y-%m-%dT%H%:z',
  m: '%Y-%m-%dT%H:%M%:z',
  s: '%Y-%m-%dT%H:%M:%S%:z',
  n: '%Y-%m-%dT%H:%M:%S,%N%:z',
};

/**
 * Parses a time with a numeric format, as BusyBox's `date -D` does, and returns it in the standard form. Trailing text
 * is ignored.
 */
function inForm(text: string, form: string): string | undefined {
  const parts: Record<string, string> = { H: '0', M: '0', S: '0' };
  let rest = text;
  for (const [piece, key] of form
    .replace('%F', '%Y-%m-%d')
    .replace('%T', '%H:%M:%S')
    .matchAll(/%([YmdHMSs])|./g)) {
    const digits = key === 's' ? /^\d+/ : key === 'Y' ? /^\d{4}/ : /^\d\d?/;
    const found = key ? digits.exec(rest)?.[0] : rest.startsWith(piece) ? piece : undefined;
    if (found === undefined) return undefined;
    if (key) parts[key] = found;
    rest = rest.slice(found.length);
  }
  const two = (key: string) => parts[key]?.padStart(2, '0');
  return parts.s ? `@${parts.s}` : `${parts.Y}-${two('m')}-${two('d')} ${two('H')}:${two('M')}:${two('S')}`;
}

/**
 * Matches dates that need GNU date: words and ISO 8601 times, which BusyBox can't parse, and short numbers, which it
 * parses differently.
 */
const isOfGnuAlone = /now|today|tomorrow|yesterday|second|minute|hour|day\b|days|week|month|year|\dT\d|^\d{1,7}$/i;

/** Returns true if `date` is certainly BusyBox's. An image whose files aren't all known may have GNU's. */
const isOfBusybox = (process: Process): boolean =>
  !isOfPackage(process, 'coreutils') && !process.hasUnlistedFiles && !process.anyFile;

/** Converts BusyBox's date formats `[CC]YYMMDDhhmm[.ss]` and `YYYY.MM.DD-hh:mm[:ss]` to the standard form. */
const fromBusybox = (text: string): string =>
  text
    .replace(/^(\d{4}|\d\d)(\d\d)(\d\d)(\d\d)(\d\d)(?=(?:\.\d\d)?$)/, '$1-$2-$3 $4:$5')
    .replace(/(?<= \d\d:\d\d)\./, ':')
    .replace(/^(\d{4})\.(\d\d?)\.(\d\d?)-/, '$1-$2-$3 ');

/** Parses the value of `date -d`. A prefix such as `TZ="Asia/Tokyo"` sets the time zone for that value only. */
function timeOf(process: Process, text: string, local: (at: Micros) => Zone): Micros | undefined {
  const [own = '', name] = /^\s*TZ="([^"]*)"/.exec(text) ?? [];
  if ((own !== '' || isOfGnuAlone.test(text)) && isOfBusybox(process)) return undefined;
  const { now } = process.sim;
  const plain = isOfBusybox(process) ? fromBusybox(text) : text.slice(own.length);
  const read = (at: Micros) => pointInTime(plain, now, (own === '' ? local(at) : zoneOf(process, at, name)).minutes);
  // Parses twice, because daylight saving time depends on the parsed day, not on today.
  const about = read(now);
  return about === undefined ? undefined : read(about);
}

const long = {
  ...{ date: 'd', reference: 'r', set: 's', utc: 'u', universal: 'u', 'iso-8601': 'I' },
  ...{ 'rfc-email': 'R', 'rfc-2822': 'R', 'rfc-822': 'R', 'rfc-3339': '#' },
};

/** Returns the date format selected by `--rfc-3339`, `-I` or `-R`. */
function namedFormat({ has, value }: Options): string | undefined {
  const exact = value('#');
  if (exact !== undefined) return exact.startsWith('d') ? '%F' : `%F %T${exact.startsWith('n') ? '.%N' : ''}%:z`;
  if (has('I')) return isoFormats[value('I')?.[0] ?? ''] ?? '%F';
  return has('R') ? '%a, %d %b %Y %H:%M:%S %z' : undefined;
}

/** `date [-u] [-R] [-I[SPEC]] [-d TIME] [-r FILE] [+FORMAT]` prints a date and time. */
export const date: Program = (process) => {
  // The value of `-I` is attached to it, as in `-Iseconds`.
  const words = process.argv.slice(1).flatMap((word) => {
    const [, before, spec] = /^-([uR]*)I(\w*)$/.exec(word) ?? [];
    return spec === undefined ? [word] : [...(before ? [`-${before}`] : []), `--iso-8601=${spec}`];
  });
  const options = readOptions(words, { flags: 'uR', values: isGnu(process) ? 'drs#' : 'drs#D', long });
  const quoted = (word: string) => (isGnu(process) ? `‘${word}’` : `'${word}'`);
  const fail = (why: string): number => {
    process.stderr(`date: ${why}\n`);
    return 1;
  };
  const [given, extra] = options.operands;
  if (options.wrong !== undefined) return usage(process, 'date [+FMT]', options.wrong);
  if (extra !== undefined) return usage(process, 'date [+FMT]', `extra operand ${quoted(extra)}`);
  if (given !== undefined && !given.startsWith('+')) return fail(`invalid date ${quoted(given)}`);
  if (given !== undefined && namedFormat(options) && isGnu(process)) return fail('multiple output formats specified');
  const zone = (at: Micros): Zone => (options.has('u') ? utc : zoneOf(process, at));
  const [typed, form, file] = [...'dDr'].map(options.value);
  let time: Micros | undefined = process.sim.now;
  if (file !== undefined) time = process.fs.stat(normalizePath(file, process.cwd))?.modified;
  if (time === undefined) return fail(`${file}: No such file or directory`);
  if (typed !== undefined) time = timeOf(process, form === undefined ? typed : (inForm(typed, form) ?? '?'), zone);
  if (time === undefined) return fail(`invalid date ${quoted(typed!)}`);
  if (options.values.has('s')) {
    if (!process.outside) return fail("can't set date: Operation not permitted");
    process.stderr(clockUnchangedNotice);
  }
  const format = given?.slice(1) ?? namedFormat(options) ?? '%a %b %e %H:%M:%S %Z %Y';
  process.stdout(`${formattedTime(time, format, zone(time))}\n`);
  return 0;
};
