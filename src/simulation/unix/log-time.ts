import type { Micros } from '../runtime';
import { timestamp } from '../runtime';
import type { HttpRequest } from './programs/http/http';

const months = 'JanFebMarAprMayJunJulAugSepOctNovDec';

/** `23/Dec/2026:18:30:05 +0000`, as the access logs of web servers have it. */
export function logTime(now: Micros): string {
  const [, year, month, day, time] = /^(\d+)-(\d+)-(\d+)T([\d:]+)/.exec(timestamp(now))!;
  const name = months.slice(Number(month) * 3 - 3, Number(month) * 3);
  return `${day}/${name}/${year}:${time} +0000`;
}

/** A line in the access log of Python's servers. */
export function pythonAccess(now: Micros, { method, path, client = '127.0.0.1' }: HttpRequest, status: number): string {
  return `${client} - - [${pythonTime(now)}] "${method} ${path} HTTP/1.1" ${status} -\n`;
}

/** The time in the logs of Python's servers. */
export const pythonTime = (now: Micros): string => logTime(now).replace(/^(\d+\/\w+\/\d+):(.*) .*$/, '$1 $2');
