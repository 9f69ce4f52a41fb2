import type { Micros } from '../runtime';
import type { Files } from './files';
import { formattedTime } from './programs/system/date';

/** A log keeps its last 100,000 letters at most. */
const longestLog = 100_000;

/** Adds lines to a log file. */
export function addToLog(fs: Pick<Files, 'read' | 'write'>, path: string, lines: string): void {
  const all = (fs.read(path) ?? '') + lines;
  fs.write(path, all.length > longestLog ? all.slice(all.indexOf('\n', longestLog / 2) + 1) : all);
}

/** The file in which a machine keeps the journal of a unit or a tag. */
export const journalOf = (unit: string): string => `/run/systemd/${unit}.journal`;

/** The start of a line of the syslog or the journal. */
export const logHead = (time: Micros, hostname: string): string =>
  `${formattedTime(time, '%b %d %H:%M:%S')} ${hostname}`;
