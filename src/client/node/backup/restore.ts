import fs from 'node:fs';
import { messageOf } from '../../../api/errors';
import { keepFacts } from '../../../unix/files';
import { normalizePath, withoutLinks } from '../../../unix/files/paths';
import { disk, placeOf } from '../disk';
import type { Change, FileState, Run } from './journal';
import { absent, fileOfRun, hasEffect, removeRun, stateOf, summaryOf } from './journal';

/** A file that stays as it is. */
export interface LeftFile {
  readonly path: string;
  /** The copy of its original. */
  readonly original?: string;
  /** The error of the disk. Without one, the file has changed since the run. */
  readonly error?: string;
}

export interface Restored {
  readonly restored: readonly string[];
  readonly removed: readonly string[];
  readonly left: readonly LeftFile[];
}

/** A change within so many milliseconds of a killed run's last line is that run's own. */
const lastWrite = 1_000;

const isBehindLink = (path: string): boolean => withoutLinks(disk, path, false) !== path;
const presentState = (path: string): FileState => (isBehindLink(path) ? absent : stateOf(path));

/** Whether a path is as the run left it. */
function isUntouched({ id }: Run, { path, after }: Change, now: FileState): boolean {
  if (after !== undefined) return now.fingerprint === after;
  const killed = fs.statSync(fileOfRun(id, 'journal')).mtimeMs;
  return now.kind === 'none' || fs.lstatSync(placeOf(path)).ctimeMs <= killed + lastWrite;
}

function bringBack({ id }: Run, { number, path, before }: Change): void {
  if (isBehindLink(path)) throw new Error('a symbolic link has taken the place of its folder');
  disk.makeFolder(before.kind === 'folder' ? path : normalizePath('..', path));
  if (before.kind === 'link') disk.link(path, before.target!);
  if (before.kind !== 'file') return;
  // A copy into the same file reaches its other hard links, too.
  if (disk.exists(path)) keepFacts(disk, path, { mode: 0o600 });
  try {
    fs.copyFileSync(fileOfRun(id, number), placeOf(path), fs.constants.COPYFILE_FICLONE);
  } catch (error) {
    // That copy sets the mode, which only the file's owner may do.
    if ((error as NodeJS.ErrnoException).code !== 'EPERM') throw error;
    disk.write(path, fs.readFileSync(fileOfRun(id, number)));
  }
  keepFacts(disk, path, before);
}

/** Undoes a run: brings its originals back, and removes the files that it created. Files that have changed since stay. */
export async function restoreRun(run: Run): Promise<Restored> {
  const left: LeftFile[] = [];
  const due = new Set<Change>();
  const leave = (change: Change, error?: string): void => {
    const { path, before, number } = change;
    due.delete(change);
    left.push({
      path,
      ...(before.kind === 'file' && { original: fileOfRun(run.id, number) }),
      ...(error && { error }),
    });
  };
  const each = async (changes: readonly Change[], act: (change: Change) => void): Promise<void> => {
    for (const change of changes)
      try {
        act(change);
        // The editor goes on meanwhile.
        await new Promise(setImmediate);
      } catch (error) {
        leave(change, messageOf(error));
      }
  };
  const fromTop = run.changes.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  /** Folders that are open for this work, with the modes that they had. */
  const opened = new Map<Change, FileState>();
  await each(fromTop, (change) => {
    const now = presentState(change.path);
    if (now.kind === 'folder' && (now.mode! & 0o700) !== 0o700) {
      keepFacts(disk, change.path, { mode: now.mode! | 0o700 });
      opened.set(change, now);
    }
    if (!hasEffect(change) || now.fingerprint === change.before.fingerprint) return;
    if (change.before.kind === 'file') fs.accessSync(fileOfRun(run.id, change.number));
    if (isUntouched(run, change, now)) due.add(change);
    else leave(change);
  });
  await each([...due].reverse(), (change) => {
    const { kind } = presentState(change.path);
    if (kind === 'none' || (kind === change.before.kind && kind !== 'link')) return;
    if (kind === 'folder' && disk.list(change.path).length > 0) leave(change);
    else disk.remove(change.path);
  });
  await each(
    [...due].filter(({ before }) => before.kind !== 'none'),
    (change) => bringBack(run, change),
  );
  for (const change of fromTop.toReversed()) {
    const state = due.has(change) ? change.before : opened.get(change);
    if (state?.kind === 'folder') keepFacts(disk, change.path, state);
  }
  // After an error the run stays the last one, so that the user can try again.
  if (left.every(({ error, original }) => !error && !original)) removeRun(run.id);
  else if (left.every(({ error }) => !error)) fs.writeFileSync(fileOfRun(run.id, 'restored'), '', { mode: 0o600 });
  const { changed, created } = summaryOf([...due]);
  return { restored: changed, removed: created, left };
}
