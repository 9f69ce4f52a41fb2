import type { Micros } from '../../../runtime';
import { isOfPackage } from '../../gnu';
import type { Process } from '../../process';

/** A time zone's name and its offset from UTC at one point in time. */
export interface Zone {
  /** An abbreviation such as `CET`, or an offset such as `+08` if the zone has none. */
  readonly name: string;
  /** The offset in minutes east of UTC. */
  readonly minutes: number;
}

export const utc: Zone = { name: 'UTC', minutes: 0 };

/**
 * The locales to try for a zone's abbreviation. `Intl` knows an abbreviation only in the locales of the zone's region.
 */
const languages = ['en-US', 'en-GB', 'en-ZA', 'en-AU', 'en-IN', 'en-NZ', 'ja'];

function partOf(zone: string, time: Micros, language: string, timeZoneName: 'short' | 'longOffset'): string {
  const parts = new Intl.DateTimeFormat(language, { timeZone: zone, timeZoneName }).formatToParts(time / 1_000);
  return parts.find(({ type }) => type === 'timeZoneName')?.value ?? '';
}

/**
 * Returns the time zone named by TZ, such as `EST5` or `Europe/Berlin` (which Alpine knows only with `tzdata`). An
 * invalid value means UTC.
 */
export function zoneOf(process: Process, time: Micros, given = process.env.get('TZ')): Zone {
  const named = given?.replace(/^:/, '') ?? '';
  const [, letters, sign, hours, rest = '0'] = /^([A-Za-z]{3,})([+-]?)(\d\d?)(?::(\d\d))?$/.exec(named) ?? [];
  if (letters) return { name: letters, minutes: (sign === '-' ? 1 : -1) * (Number(hours) * 60 + Number(rest)) };
  if (!isOfPackage(process, 'tzdata') || !/^\w+(?:\/[\w+-]+)*$/.test(named)) return utc;
  try {
    const [, side, hour = '0', minute = '0'] =
      /([+-])(\d\d):(\d\d)/.exec(partOf(named, time, 'en', 'longOffset')) ?? [];
    const short = languages.map((language) => partOf(named, time, language, 'short'));
    const name = short.find((one) => /^[A-Z]{3,5}$/.test(one)) ?? `${side}${hour}${minute === '00' ? '' : minute}`;
    return { name, minutes: (side === '-' ? -1 : 1) * (Number(hour) * 60 + Number(minute)) };
  } catch {
    return utc;
  }
}
