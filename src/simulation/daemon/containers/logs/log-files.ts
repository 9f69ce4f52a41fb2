import type { LabFile } from '../../../../api';
import { parseSize } from '../../../../formats/size';
import { timestamp } from '../../../runtime';
import type { Container } from '../container';
import type { Containers } from '../containers';
import { logDriverOf } from '../host-config-view';
import type { LogLine, LogQuery } from './log-buffer';
import { filterLines } from './log-buffer';
import { logOptionsOf } from './log-options';

/** The folder in which the engine keeps a subfolder for each container. */
export const containersFolder = '/var/lib/docker/containers';

/** Returns the host path of a container's log file, or empty if it has none. */
export function logPathOf(container: Container): string {
  const { id, startedAt } = container;
  return startedAt !== 0 && logDriverOf(container) === 'json-file' ? `${containersFolder}/${id}/${id}-json.log` : '';
}

const whole: LogQuery = { stdout: true, stderr: true };

/** The bytes that a line takes in a JSON log file in addition to its text. */
const aroundLine = 71;

/** Splits a log into the files that `max-size` and `max-file` retain. Returns undefined for a log without a limit. */
function rotated(container: Container): LogLine[][] | undefined {
  const { 'max-size': limit, 'max-file': count = '1' } = logOptionsOf(container);
  if (limit === undefined || container.startedAt === 0 || logDriverOf(container) !== 'json-file') return undefined;
  const most = parseSize(limit);
  const files: LogLine[][] = [];
  let size = most;
  for (const line of container.logs.read(whole)) {
    if (size >= most) {
      files.push([]);
      size = 0;
    }
    files.at(-1)!.push(line);
    size += line.text.length + aroundLine;
  }
  return files.slice(-Number(count));
}

export function readLog(container: Container, query: LogQuery): LogLine[] {
  const files = rotated(container);
  return files ? filterLines(files.flat(), query) : container.logs.read(query);
}

function jsonLog(container: Container): string {
  const lines = (rotated(container)?.at(-1) ?? container.logs.read(whole)).map(({ text, partial, stream, time }) => {
    const line = {
      log: partial ? text : `${text}\n`,
      stream,
      time: timestamp(time).replace(/(?:\.0+|(?<=\.\d+?)0+)Z$/, 'Z'),
    };
    return `${JSON.stringify(line)}\n`;
  });
  // Go's JSON encoder escapes `<`, `>` and `&`.
  return lines.join('').replace(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`);
}

/**
 * For each engine, the paths of the log files already reported to a client. Only engines whose log files were requested
 * have an entry, because generating the files for all engines is too slow.
 */
const shown = new WeakMap<Containers, Set<string>>();

/**
 * Returns an engine's current log files, with null for deleted ones. The result stays empty until a caller first asks
 * for the files by passing `wants`.
 */
export function logFiles(containers: Containers, wants: boolean): Record<string, LabFile | null> {
  const paths = shown.get(containers) ?? (wants ? new Set<string>() : undefined);
  if (!paths) return {};
  shown.set(containers, paths);
  const files: Record<string, LabFile | null> = Object.fromEntries([...paths].map((path) => [path, null]));
  for (const container of containers.list()) {
    const [folder, path] = [`${containersFolder}/${container.id}`, logPathOf(container)];
    paths.add(folder);
    files[folder] = true;
    if (path !== '') files[path] = jsonLog(container);
  }
  return files;
}

/** Empties the log whose file a user overwrote or removed. Returns false if the path isn't a log file. */
export function emptyLog(containers: Containers, path: string): boolean {
  const container = path.endsWith('-json.log')
    ? containers.list().find((candidate) => logPathOf(candidate) === path)
    : undefined;
  if (!container) return false;
  // Wake the health monitor to end its current series of repeated checks, whose log lines would otherwise reappear.
  container.health?.wake();
  container.logs.checks.rows = [];
  container.logs.restore([]);
  return true;
}
