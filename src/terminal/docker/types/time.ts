import { formatDuration } from '../../../formats/duration';
import type { GoMethod } from '../../../formats/template';
import { GoDuration, GoTime } from '../../../formats/template';

const months = 'January February March April May June July August September October November December'.split(' ');
const days = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');

/** Matches the placeholders of a Go time layout, such as `2006` and `Jan`. */
const parts =
  /January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|2006|002|0[1-6]|15|__2|_2(?!006)|[1-5]|PM|pm|[-Z]07(?::00:00|0000|:00|00)?|[.,](?:0+|9+)(?!\d)/g;

const padded = (value: number, width = 2, sign = '0'): string => String(value).padStart(width, sign);

const among = (methods: Readonly<Record<string, GoMethod>>, name: string): GoMethod | undefined =>
  Object.hasOwn(methods, name) ? methods[name] : undefined;

/** A number that prints as its name, such as a month or a weekday. */
class Named extends GoDuration {}

/** Go's `time.Duration` with the methods that templates call. */
export class Duration extends GoDuration {
  constructor(nanoseconds: number) {
    super(nanoseconds, formatDuration(nanoseconds));
  }

  override method(name: string): GoMethod | undefined {
    const exact = (unit: number) => () => this.nanoseconds / unit;
    const whole = (unit: number) => () => Math.trunc(this.nanoseconds / unit);
    const units = { Hours: exact(3600e9), Minutes: exact(60e9), Seconds: exact(1e9), Milliseconds: whole(1e6) };
    return among({ ...units, Microseconds: whole(1e3), Nanoseconds: whole(1), String: () => this.show() }, name);
  }
}

/** Go's `time.Time` with the methods that templates call. The local zone is UTC, as on the simulated machines. */
export class Time extends GoTime {
  /** The fraction of the second, as nine digits. */
  get #fraction(): string {
    return (/\.(\d+)/.exec(this.text)?.[1] ?? '').padEnd(9, '0');
  }

  /** The UTC offset, such as `+02:00`. */
  get #zone(): string {
    return /[+-]\d\d:\d\d$/.exec(this.text)?.[0] ?? '+00:00';
  }

  /** The time in milliseconds since the epoch, rounded down to the second. */
  get #whole(): number {
    return Date.parse(this.text.slice(0, 19) + this.#zone);
  }

  get #nanoseconds(): bigint {
    return BigInt(this.#whole) * 1_000_000n + BigInt(this.#fraction);
  }

  /** A Date whose UTC fields equal this time's fields in its own zone. */
  get #fields(): Date {
    return new Date(`${this.text.slice(0, 19)}Z`);
  }

  get #yearDay(): number {
    return Math.floor((+this.#fields - Date.parse(`${this.text.slice(0, 4)}-01-01`)) / 86_400_000) + 1;
  }

  #since(other: unknown): number {
    if (!(other instanceof Time)) throw new Error('wrong type for value; expected time.Time');
    return Number(this.#nanoseconds - other.#nanoseconds);
  }

  #format(layout: unknown): string {
    if (typeof layout !== 'string') throw new Error(`expected string; found ${layout}`);
    const [date, zone, year] = [this.#fields, this.#zone, this.text.slice(0, 4)];
    const [month, weekday, hour] = [months[date.getUTCMonth()]!, days[date.getUTCDay()]!, date.getUTCHours()];
    const numbers = [
      date.getUTCMonth() + 1,
      date.getUTCDate(),
      hour % 12 || 12,
      date.getUTCMinutes(),
      date.getUTCSeconds(),
    ];
    const texts: Readonly<Record<string, string>> = {
      ...{ January: month, Jan: month.slice(0, 3), Monday: weekday, Mon: weekday.slice(0, 3) },
      ...{ 2006: year, '06': year.slice(2), '002': padded(this.#yearDay, 3), __2: padded(this.#yearDay, 3, ' ') },
      ...{
        _2: padded(date.getUTCDate(), 2, ' '),
        15: padded(hour),
        PM: hour < 12 ? 'AM' : 'PM',
        pm: hour < 12 ? 'am' : 'pm',
      },
      MST: zone === '+00:00' ? 'UTC' : zone.replace(':', ''),
    };
    return layout.replace(parts, (part) => {
      if (/^0?[1-5]$/.test(part)) return padded(numbers[Number(part) - 1]!, part.length);
      if (part.startsWith('Z') && zone === '+00:00') return 'Z';
      if (/^[-Z]/.test(part)) return `${zone}:00`.replaceAll(':', part.includes(':') ? ':' : '').slice(0, part.length);
      const fraction = part[0] + this.#fraction.slice(0, part.length - 1);
      return texts[part] ?? (part[1] === '9' ? fraction.replace(/[.,]?0*$/, '') : fraction);
    });
  }

  override method(name: string): GoMethod | undefined {
    const date = this.#fields;
    const inUtc = () => new Time(`${new Date(this.#whole).toISOString().slice(0, 19)}.${this.#fraction}Z`);
    return among(
      {
        Format: (layout) => this.#format(layout),
        String: () => this.show(),
        UTC: inUtc,
        Local: inUtc,
        IsZero: () => this.text.startsWith('0001-01-01T00:00:00'),
        Unix: () => this.#whole / 1_000,
        UnixMilli: () => Number(this.#nanoseconds / 1_000_000n),
        UnixMicro: () => Number(this.#nanoseconds / 1_000n),
        UnixNano: () => this.#nanoseconds,
        Year: () => date.getUTCFullYear(),
        YearDay: () => this.#yearDay,
        Month: () => new Named(date.getUTCMonth() + 1, months[date.getUTCMonth()]!),
        Weekday: () => new Named(date.getUTCDay(), days[date.getUTCDay()]!),
        Day: () => date.getUTCDate(),
        Hour: () => date.getUTCHours(),
        Minute: () => date.getUTCMinutes(),
        Second: () => date.getUTCSeconds(),
        Nanosecond: () => Number(this.#fraction),
        Sub: (other) => new Duration(this.#since(other)),
        After: (other) => this.#since(other) > 0,
        Before: (other) => this.#since(other) < 0,
        Equal: (other) => this.#since(other) === 0,
      },
      name,
    );
  }
}
