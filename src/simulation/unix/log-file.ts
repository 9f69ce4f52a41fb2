import type { Micros } from '../runtime';
import type { Files } from './files';
import { formattedTime } from './programs/system/date';

/** A log file keeps at most its last 100,000 characters. */
const longestLog = 100_000;

/** Appends lines to a log file, and drops the oldest ones if it gets too long. */
export function addToLog(fs: Pick<Files, 'read' | 'write'>, path: string, lines: string): void {
  const all = (fs.read(path) ?? '') + lines;
  fs.write(path, all.length > longestLog ? all.slice(all.indexOf('\n', longestLog / 2) + 1) : all);
}

/** Returns the path of the file in which a machine keeps the journal of a unit or tag. */
export const journalOf = (unit: string): string => `/run/systemd/${unit}.journal`;

/** Returns the timestamp and hostname that start a syslog or journal line. */
export const logHead = (time: Micros, hostname: string): string =>
  `${formattedTime(time, '%b %d %H:%M:%S')} ${hostname}`;
