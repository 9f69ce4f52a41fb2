import type { Micros } from '../runtime';
import { timestamp } from '../runtime';
import type { HttpRequest } from './programs/http/http';

const months = 'JanFebMarAprMayJunJulAugSepOctNovDec';

/** Formats a time as in the access logs of web servers: `23/Dec/2026:18:30:05 +0000`. */
export function logTime(now: Micros): string {
  const [, year, month, day, time] = /^(\d+)-(\d+)-(\d+)T([\d:]+)/.exec(timestamp(now))!;
  const name = months.slice(Number(month) * 3 - 3, Number(month) * 3);
  return `${day}/${name}/${year}:${time} +0000`;
}

/** Formats an access log line as Python's HTTP servers do. */
export function pythonAccess(now: Micros, { method, path, client = '127.0.0.1' }: HttpRequest, status: number): string {
  return `${client} - - [${pythonTime(now)}] "${method} ${path} HTTP/1.1" ${status} -\n`;
}

/** Formats a time as in the logs of Python's HTTP servers. */
export const pythonTime = (now: Micros): string => logTime(now).replace(/^(\d+\/\w+\/\d+):(.*) .*$/, '$1 $2');
