import { limitAsync } from 'es-toolkit/promise';
import type { LabEntry, LabFile, LabMountChange, LabMountChanges } from '../../../api';
import { messageOf } from '../../../api/errors';
import { isAtOrBelow, pathsOverlap, skippedFolders } from '../../../formats/paths';
import { looksStandIn } from '../../../simulation/unix/built-program';
import type { Files } from '../../../simulation/unix/files';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { homeFolder, temporaryFolder } from '../../node/home';
import type { MountWriter, SendRequest } from '../user-files';
import { labFileFromText } from '../user-files';
import { disk, shownPath } from './disk';

/** The reasons why a change isn't written to the real file, apart from disk errors. */
const reasons = {
  standIn: 'it comes from a container with a program that is only imitated, or it only stands for such a program',
  differs: "the real file isn't the one that the container had",
  link: 'a symbolic link or a file is part of its path',
  name: "its name isn't a plain one",
  skipped: "containers don't get or change node_modules and .git",
  kind: 'only folders and regular files up to 16 MB are written, and neither may replace the other',
  moved: "it may have been moved to a file that wasn't written",
  filled: "the real folder has files that the container didn't delete",
};

class NotWritten extends Error {}

/**
 * Returns true if a folder holds more than one project: the home folder, the temporary folder, or a parent of either.
 */
export function isSharedFolder(folder: string): boolean {
  const real = (path: string): string => disk.resolve(shownPath(path));
  return [homeFolder(), temporaryFolder()].some((shared) => isAtOrBelow(real(shared), real(folder)));
}

export interface WriteBackOptions {
  /** Returns the folders that may currently be changed, as absolute paths in the shell's form. */
  folders(): readonly string[];
  readonly ask: SendRequest;
  /** The real files; pass a wrapper to back up their originals. */
  readonly files?: Files;
  readonly machine: string;
  /** True to write changes only at `flush` instead of every second, so that script runs are reproducible. */
  readonly onlyWhenAsked?: boolean;
  /** Reports changes that aren't written to the real folder. */
  say(text: string): void;
}

const textOf = (entry: LabEntry): string | undefined => (entry.kind === 'file' ? entry.text : undefined);
const modeOf = (entry: LabEntry): number | undefined => ('mode' in entry ? entry.mode : undefined);
const isAlike = (entry: LabEntry, other: LabEntry): boolean =>
  entry.kind === other.kind && textOf(entry) === textOf(other);

/**
 * Sorts new files first and deletions last, with folders deleted after their files, so that a moved file is never lost.
 */
function inSafeOrder(changes: readonly LabMountChange[]): LabMountChange[] {
  const step = ({ before, after }: LabMountChange): number =>
    after.kind === 'none' ? 2 : before.kind === 'none' ? 0 : 1;
  return changes.toSorted((a, b) => step(a) - step(b) || (a.path.length - b.path.length) * (step(a) === 2 ? -1 : 1));
}

/** Writes the changes that containers make below bind mounts of the user's folders to the real files. */
export class WriteBack implements MountWriter {
  /** The sources of the mounts that the user created in the current cluster while write-back was allowed. */
  readonly #sources = new Set<string>();
  readonly #copies = new Set<Map<string, LabFile>>();
  readonly #written = new Set<string>();
  /** The real files whose last write failed, with their state at that time. */
  readonly #failed = new Map<string, LabEntry>();
  readonly #reported = new Map<string, string>();
  readonly #enqueueSync = limitAsync(() => this.#sync(), 1);
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly options: WriteBackOptions) {}

  async mounts(source: string, copied: Map<string, LabFile>): Promise<void> {
    if (!this.allows(source)) return;
    await this.#enqueueSync();
    this.#sources.add(source);
    this.#copies.add(copied);
    this.#scheduleFlush();
  }

  allows(source: string): boolean {
    return this.options.folders().some((folder) => pathsOverlap(source, folder));
  }

  writes(source: string): boolean {
    return this.#sources.has(source);
  }

  /** Returns true if a container's last change at a path was written to the real folder. */
  readonly has = (path: string): boolean => this.#written.has(path);

  async flush(): Promise<void> {
    if (this.#sources.size > 0) await this.#enqueueSync();
  }

  /** Writes the pending changes, and stops. */
  async close(): Promise<void> {
    await this.flush().catch(() => {});
    clearTimeout(this.#timer);
    this.#sources.clear();
  }

  /** Writes the changes every second, as long as there are mounts and the simulation responds. */
  #scheduleFlush(): void {
    clearTimeout(this.#timer);
    if (this.#sources.size > 0 && !this.options.onlyWhenAsked)
      this.#timer = setTimeout(
        () =>
          this.flush().then(
            () => this.#scheduleFlush(),
            () => {},
          ),
        1_000,
      );
  }

  async #sync(): Promise<void> {
    const { ask, machine, folders } = this.options;
    const { status, body } = await ask('POST', `/lab/nodes/${machine}/files/changes`, [...this.#sources]);
    if (status !== 200) return;
    const { isFirst, changes } = body as LabMountChanges;
    const allowed = folders();
    if (!isFirst && allowed.length > 0) return this.#writeAll(changes, allowed);
    // Forgets all mounts, because write-back is no longer allowed or the cluster has switched to a history with other
    // files.
    if (isFirst) for (const copied of this.#copies) copied.clear();
    for (const known of [this.#sources, this.#written, this.#failed, this.#reported]) known.clear();
  }

  #writeAll(changes: readonly LabMountChange[], folders: readonly string[]): void {
    const kept = new Map<string, { readonly first: string; readonly others: number }>();
    /**
     * The file contents that couldn't be written back. `any` is true if a change was lost that wasn't just an imitated
     * program's placeholder.
     */
    const lost = { texts: new Set<string | undefined>(), any: false };
    for (const change of inSafeOrder(changes)) {
      const { path, before, after } = change;
      const folder = folders.find((candidate) => path.startsWith(`${candidate}/`));
      const isSame = isAlike(before, after) && modeOf(before) === modeOf(after);
      if (isSame && !this.#failed.has(path)) continue;
      const mayBeMoved = before.kind === 'file' && (lost.texts.has(before.text) || (lost.any && after.kind === 'none'));
      try {
        if (folder === undefined) continue;
        this.#write(change, folder, mayBeMoved);
        this.#wrote(path, after);
      } catch (error) {
        const why = error instanceof NotWritten ? error.message : `writing failed: ${messageOf(error)}`;
        if (!(error instanceof NotWritten) && !this.#failed.has(path)) this.#failed.set(path, before);
        if (textOf(after)) lost.texts.add(textOf(after));
        lost.any ||= after.kind !== 'none' && why !== reasons.standIn;
        this.#written.delete(path);
        const alike = kept.get(why);
        if (this.#reported.get(path) !== why)
          kept.set(why, alike ? { first: alike.first, others: alike.others + 1 } : { first: path, others: 0 });
        this.#reported.set(path, why);
      }
    }
    for (const [why, { first, others }] of kept) {
      const more = others > 0 ? ` (and ${others} more)` : '';
      this.options.say(`${first}${more} changed in the simulation alone: ${why}`);
    }
  }

  #wrote(path: string, after: LabEntry): void {
    this.#written.add(path);
    this.#failed.delete(path);
    this.#reported.delete(path);
    for (const copied of this.#copies) {
      if (after.kind === 'none') copied.delete(path);
      else
        copied.set(
          path,
          after.kind === 'file' ? labFileFromText(after.text, disk.stat(path)?.mode ?? after.mode) : true,
        );
    }
  }

  /** Writes one change to the real file, or throws with the reason for not writing it. */
  #write({ path, before, after, isStandIn }: LabMountChange, folder: string, mayBeMoved: boolean): void {
    const { files = disk } = this.options;
    checkPath(path, folder);
    if (before.kind === 'other' || after.kind === 'other') throw new NotWritten(reasons.kind);
    const real = entryAt(path);
    const isDone = isAlike(real, after);
    if (isDone && (before.kind === 'none' || modeOf(before) === modeOf(after) || after.kind === 'none')) return;
    if (isStandIn || looksStandIn(textOf(after) ?? '')) throw new NotWritten(reasons.standIn);
    if (!isDone && !isAlike(real, before) && !isAlike(real, this.#failed.get(path) ?? before))
      throw new NotWritten(reasons.differs);
    if (!isDone && mayBeMoved) throw new NotWritten(reasons.moved);
    if (after.kind === 'none') {
      if (real.kind === 'folder' && disk.list(path).length > 0) throw new NotWritten(reasons.filled);
      files.remove(path);
      return;
    }
    if (real.kind !== 'none' && real.kind !== after.kind) throw new NotWritten(reasons.kind);
    // Keeps the real file's mode unless a container changed it, because the simulation doesn't know the modes of the
    // user's files.
    const mode = (modeOf(before) === after.mode ? (modeOf(real) ?? after.mode) : after.mode) & 0o777;
    files.makeFolder(after.kind === 'folder' ? path : normalizePath('..', path));
    if (after.kind === 'file') replace(files, path, after.text, mode);
    // Keeps the owner's permissions, so that the user can still enter and empty the folder.
    else files.change(path, { mode: mode | 0o700 });
  }
}

/** Throws unless the path is reached from the folder through plain names and real folders, without links. */
function checkPath(path: string, folder: string): void {
  let at = folder;
  for (const name of path.slice(folder.length + 1).split('/')) {
    if (/^\.{0,2}$/.test(name) || (process.platform === 'win32' && /[\\:~]|[. ]$/.test(name)))
      throw new NotWritten(reasons.name);
    if (skippedFolders.has(name.toLowerCase())) throw new NotWritten(reasons.skipped);
    at += `/${name}`;
    const { kind = 'folder' } = disk.stat(at, true) ?? {};
    if (at === path ? kind === 'link' : kind !== 'folder') throw new NotWritten(reasons.link);
  }
}

function entryAt(path: string): LabEntry {
  const { kind, mode = 0 } = disk.stat(path, true) ?? {};
  if (kind === undefined) return { kind: 'none' };
  if (kind === 'folder') return { kind, mode };
  return kind === 'file' ? { kind, mode, text: disk.read(path) ?? '' } : { kind: 'other' };
}

/** Replaces a file atomically. Other hard links to the old file keep the old content. */
function replace(files: Files, path: string, text: string, mode: number): void {
  const draft = normalizePath(`../.swarmscope-${crypto.randomUUID()}`, path);
  const old = disk.stat(path);
  try {
    files.write(draft, '');
    files.change(draft, { mode: 0o600 });
    files.write(draft, text);
    const { uid, gid } = files.stat(draft)!;
    files.change(draft, { mode, ...(old && (old.uid !== uid || old.gid !== gid) && { uid: old.uid, gid: old.gid }) });
    files.rename!(draft, path);
  } finally {
    files.remove(draft);
  }
}
