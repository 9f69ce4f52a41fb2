import type { Micros } from '../../../runtime';
import { isOfPackage } from '../../gnu';
import type { Process } from '../../process';

/** How local time differs from UTC at a moment. */
export interface Zone {
  /** `CET`, or `+08` where the zone has no letters. */
  readonly name: string;
  /** Minutes east of UTC. */
  readonly minutes: number;
}

export const utc: Zone = { name: 'UTC', minutes: 0 };

/** English has letters for a zone where people live in it. */
const languages = ['en-US', 'en-GB', 'en-ZA', 'en-AU', 'en-IN', 'en-NZ', 'ja'];

function partOf(zone: string, time: Micros, language: string, timeZoneName: 'short' | 'longOffset'): string {
  const parts = new Intl.DateTimeFormat(language, { timeZone: zone, timeZoneName }).formatToParts(time / 1_000);
  return parts.find(({ type }) => type === 'timeZoneName')?.value ?? '';
}

/** The zone that TZ gives: `Europe/Berlin`, which Alpine knows only with `tzdata`, or `EST5`. What can't be read is UTC. */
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
