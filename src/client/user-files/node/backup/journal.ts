// Stores the backups of script runs in the user's state folder, for `retentionDays` days. A backup has a journal of
// JSON lines and a numbered copy of each original.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { attempt } from '../../../../api/errors';
import { stateFolder } from '../../../node/home';
import { disk, fsPath } from '../disk';

export const retentionDays = 14;
/** The size limit of backups, both for one run and for all runs together. */
export const maxBackupBytes = 2 * 1024 ** 3;

/** Larger files are compared by size and modification time instead of a hash. */
const largestHashed = 64 * 1024;

export interface FileState {
  readonly kind: 'none' | 'file' | 'folder' | 'link' | 'device';
  /** A value that changes whenever the content or the mode changes. */
  readonly fingerprint: string;
  readonly mode?: number;
  readonly size?: number;
  readonly modified?: number;
  readonly uid?: number;
  readonly gid?: number;
  readonly target?: string;
  /** The device and inode numbers, which identify a moved file or pipe. */
  readonly inode?: string;
  /** The number of a file's hard links. */
  readonly links?: number;
}

export const absentFileState: FileState = { kind: 'none', fingerprint: 'none' };

/** Returns the state of a real path, without following a link at that path. */
export function readFileState(file: string): FileState {
  const stat = disk.stat(file, true);
  if (!stat) return absentFileState;
  const { kind, mode, size, modified, target } = stat;
  if (kind === 'link') return { ...stat, kind, fingerprint: `link ${target}` };
  if (kind === 'folder') return { ...stat, kind, fingerprint: `folder ${mode}` };
  const { dev, ino, nlink } = fs.lstatSync(fsPath(file), { bigint: true });
  const inode = `${dev}:${ino}`;
  if (kind !== 'file') return { kind: 'device', fingerprint: `device ${inode}`, inode };
  const content =
    size > largestHashed || disk.denies?.(file, 4)
      ? Math.round(modified / 1_000)
      : createHash('sha256')
          .update(fs.readFileSync(fsPath(file)))
          .digest('base64')
          .slice(0, 16);
  return { ...stat, kind, fingerprint: `file ${mode} ${size} ${content}`, inode, links: Number(nlink) };
}

export interface Change {
  /** The file name of the backup copy. */
  readonly number: number;
  readonly path: string;
  readonly before: FileState;
  /** The path's fingerprint after the change; undefined while the change is in progress. */
  after?: string | undefined;
}

export interface RunHeader {
  readonly folder: string;
  /** The script's name. Commands aren't stored, since they may contain passwords. */
  readonly name: string;
  /** The start time in milliseconds since the epoch. */
  readonly started: number;
}

export interface Run extends RunHeader {
  readonly id: string;
  readonly changes: readonly Change[];
  /** True if the run was undone. Its backup stays for the files that weren't restored. */
  readonly isRestored: boolean;
}

export const runsFolder = (): string => path.join(stateFolder(), 'restore');
export const fileOfRun = (id: string, name: number | '' | 'journal' | 'restored' | 'size'): string =>
  path.join(runsFolder(), id, String(name));
export const removeRun = (id: string): void => fs.rmSync(fileOfRun(id, ''), { recursive: true, force: true });

export const hasEffect = ({ before, after }: Change): boolean => after !== before.fingerprint;

/**
 * Lists the files that a run changed or deleted, and the files that it created. A folder is listed only if none of its
 * entries is listed.
 */
export function summarizeFileChanges(changes: readonly Change[]): Record<'changed' | 'created', readonly string[]> {
  const pathsOf = (areNew: boolean): string[] => {
    const all = changes.filter((change) => hasEffect(change) && (change.before.kind === 'none') === areNew);
    const folders = new Set(all.map((change) => path.posix.dirname(change.path)));
    return all.map((change) => change.path).filter((file) => !folders.has(file));
  };
  return { changed: pathsOf(false), created: pathsOf(true) };
}

/** Lists the IDs of the backed-up script runs, newest first. An ID begins with the run's start time. */
function runIds(): string[] {
  const names = fs.existsSync(runsFolder()) ? fs.readdirSync(runsFolder()) : [];
  return names
    .filter((name) => /^[0-9a-z]+-[0-9a-f]{4}$/.test(name))
    .sort()
    .reverse();
}

/** Parses a journal line, tolerating the partial line that a killed run may leave. */
export function parseBackupLine<Line = RunHeader & Change>(line = ''): Partial<Line> {
  return Object(attempt(() => JSON.parse(line)));
}

function readRun(id: string, isWanted: (folder: string) => boolean): Run | undefined {
  if (!fs.existsSync(fileOfRun(id, 'journal'))) return undefined;
  const lines = fs.readFileSync(fileOfRun(id, 'journal'), 'utf8').split('\n');
  const { folder, name, started } = parseBackupLine(lines.shift());
  if (typeof folder !== 'string' || typeof name !== 'string' || typeof started !== 'number' || !isWanted(folder))
    return undefined;
  const [byNumber, byPath] = [new Map<number, Change>(), new Map<string, Change>()];
  for (const line of lines) {
    const { number, path: file, before, after } = parseBackupLine(line);
    if (typeof number !== 'number') continue;
    if (typeof file === 'string' && typeof before?.fingerprint === 'string') {
      const change = { number, path: file, before };
      byNumber.set(number, change);
      byPath.set(file, change);
    }
    const known = byNumber.get(number);
    if (known) known.after = after;
  }
  const isRestored = fs.existsSync(fileOfRun(id, 'restored'));
  return { id, folder, name, started, changes: [...byPath.values()], isRestored };
}

/** Lists the runs that started in the wanted folders, newest first. */
export const listRuns = (isWanted: (folder: string) => boolean): readonly Run[] =>
  runIds()
    .flatMap((id) => readRun(id, isWanted) ?? [])
    .filter(({ changes }) => changes.some(hasEffect));

/** Returns the size of a run's backup: the size that a finished run recorded, or else the sum of its files. */
function sizeOf(id: string): number {
  if (fs.existsSync(fileOfRun(id, 'size'))) return Number(fs.readFileSync(fileOfRun(id, 'size'), 'utf8')) || 0;
  const folder = fileOfRun(id, '');
  return fs.readdirSync(folder).reduce((sum, name) => sum + fs.statSync(path.join(folder, name)).size, 0);
}

/** Deletes expired backups, and the oldest backups above the size limit. Never deletes the run `spared`. */
export function dropOldRuns(spared: string): void {
  let bytes = sizeOf(spared);
  for (const id of runIds().filter((candidate) => candidate !== spared)) {
    bytes += sizeOf(id);
    if (bytes > maxBackupBytes || Date.now() - fs.statSync(fileOfRun(id, '')).mtimeMs > retentionDays * 86_400_000)
      removeRun(id);
  }
}
