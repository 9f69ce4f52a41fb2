import type { LazyBytes } from '../../formats/lazy-bytes';
import type { FileFacts } from './files/file-facts';
import type { FileSystem, Writer } from './files/file-system';

/** The files that a program sees: a container's files, or the user's own files in the Swarm terminal. */
export type Files = Pick<
  FileSystem,
  | 'read'
  | 'write'
  | 'isWritten'
  | 'stat'
  | 'change'
  | 'link'
  | 'readLink'
  | 'resolve'
  | 'remove'
  | 'makeFolder'
  | 'isFolder'
  | 'exists'
  | 'list'
> & {
  isMountPoint?(path: string): boolean;
  isBound?(path: string): boolean;
  isReadOnly?(path: string): boolean;
  /** Returns true if the permission bits forbid the program's user to execute (1), write (2) or read (4) a path. */
  denies?(path: string, bit: 1 | 2 | 4): boolean;
  /** Appends to a file. Present only where that is cheaper than rewriting the file. Throws like `write`. */
  append?(path: string, text: string): void;
  /** Returns a file's bytes, loading large content lazily. */
  farBytes?(path: string): Uint8Array | LazyBytes | undefined;
  /**
   * Creates a folder on the simulated machine at a path that already appears as a folder. Returns true if the folder
   * only appeared there, as the user's real folders do in a remote login's home folder.
   */
  keepFolder?(path: string): boolean;
  /** Makes a folder visible in the home folder of another user of the machine. */
  showAtHome?(user: string, folder: string): void;
  /**
   * Protects the user's real file at a path: from now on the simulated machine has its own version. Returns false if
   * the user has no such file.
   */
  spare?(path: string): boolean;
  /** Runs `work` so that its changes affect only the simulated machine, even at paths of the user's real files. */
  inLogin?<Result>(work: () => Result): Result;
  /** The container that owns these files. Set only if it can write to a host folder through a mount. */
  readonly writer?: Writer | undefined;
  /** The user's own files only, without those of the simulated machine. Other machines see this part too. */
  readonly elsewhere?: Files;
  /** Moves a file or folder in one step, if the file system supports that. Throws like `write`. */
  rename?(from: string, to: string): void;
};

/** Returns the system error message that explains why a path can't be read. */
export function whyUnread(fs: Files, path: string): string {
  if (fs.denies?.(path, 4)) return 'Permission denied';
  return fs.isFolder(path) ? 'Is a directory' : 'No such file or directory';
}

/** Sets a copy's mode, modification time and owner to those of its original, as far as the user is allowed to. */
export function keepFacts(files: Pick<Files, 'change'>, path: string, { mode, modified, uid, gid }: FileFacts): void {
  try {
    files.change(path, { ...(mode !== undefined && { mode }), ...(modified !== undefined && { modified }) });
    if (uid !== undefined && gid !== undefined) files.change(path, { uid, gid });
  } catch {
    // Ignore the error: only the owner may change a file's mode, and only root may change its owner.
  }
}

/** Replaces a path with a new file. Other users can't read the file until `facts` are applied. */
function replace(files: Files, path: string, content: string, facts: FileFacts | undefined): void {
  if (files.stat(path, true)?.kind !== 'folder') files.remove(path);
  files.write(path, '');
  keepFacts(files, path, { mode: 0o600 });
  files.write(path, content);
  if (facts) keepFacts(files, path, facts);
}

/**
 * Writes a file derived from another, such as a backup or an archive. Only users who can read the original can read it.
 */
export function writeLike(files: Files, path: string, content: string, original: string): void {
  replace(files, path, content, files.stat(original));
}

/**
 * Saves new content to a file, as editors do. A read-only file, or a link if `replacesLink` is set, is replaced by a
 * new file with the same mode.
 */
export function rewrite(files: Files, path: string, content: string, replacesLink = false): void {
  const mode = replacesLink || files.denies?.(path, 2) ? files.stat(path)?.mode : undefined;
  if (mode === undefined) files.write(path, content);
  else replace(files, path, content, { mode });
}

/**
 * Returns files that delegate to `real` while the shell works with a real engine, and to the simulated machine's
 * `imitated` files otherwise.
 */
export function eitherFiles(isReal: () => boolean, real: Files, imitated: Files): Files {
  const either =
    (name: keyof Files) =>
    (...all: unknown[]) =>
      ((isReal() ? real : imitated)[name] as ((...all: unknown[]) => unknown) | undefined)?.(...all);
  const names = (Object.keys(imitated) as (keyof Files)[]).filter((name) => typeof imitated[name] === 'function');
  return { ...imitated, ...Object.fromEntries(names.map((name) => [name, either(name)])) };
}
