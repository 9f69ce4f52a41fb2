import type { LazyBytes } from '../../formats/lazy-bytes';
import type { FileFacts } from './files/file-facts';
import type { FileSystem, Writer } from './files/file-system';

/** The files that a program sees: a container's, or in the Swarm terminal those of the user's machine. */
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
  /** Whether the permission bits keep the program's user from running (1), writing (2) or reading (4) what is at a path. */
  denies?(path: string, bit: 1 | 2 | 4): boolean;
  /** Writes at the end of a file, where that costs less than writing the whole. Throws like `write`. */
  append?(path: string, text: string): void;
  /** The bytes of a file, where many of them need not be read at once. */
  farBytes?(path: string): Uint8Array | LazyBytes | undefined;
  /**
   * Gives the simulated machine a folder that is shown here already. True when it was only shown: a login sees the user's folders in
   * its home folder.
   */
  keepFolder?(path: string): boolean;
  /** Lets the home folder of another user of the machine show a folder. */
  showAtHome?(user: string, folder: string): void;
  /** Keeps the user's real file at a path: from now on the simulated machine has its own. False where the user has none. */
  spare?(path: string): boolean;
  /** Makes the changes of `work` on the simulated machine alone, also at the paths of the user's real files. */
  inLogin?<Result>(work: () => Result): Result;
  /** The container whose files these are, if it can change a folder of a machine. */
  readonly writer?: Writer | undefined;
  /** The part of these files that other machines have, too: the user's own. */
  readonly elsewhere?: Files;
  /** Moves a file or folder as one, where that can be done. Throws like `write`. */
  rename?(from: string, to: string): void;
};

/** The system's reason why a path gives no content. */
export function whyUnread(fs: Files, path: string): string {
  if (fs.denies?.(path, 4)) return 'Permission denied';
  return fs.isFolder(path) ? 'Is a directory' : 'No such file or directory';
}

/** Gives a copy the mode, time and owner of its original, as far as the user may. */
export function keepFacts(files: Pick<Files, 'change'>, path: string, { mode, modified, uid, gid }: FileFacts): void {
  try {
    files.change(path, { ...(mode !== undefined && { mode }), ...(modified !== undefined && { modified }) });
    if (uid !== undefined && gid !== undefined) files.change(path, { uid, gid });
  } catch {
    // Only its owner changes a file, and only root gives one away.
  }
}

/** Puts a new file in the place of what is at a path. Others can't read it before it has its `facts`. */
function replace(files: Files, path: string, content: string, facts: FileFacts | undefined): void {
  if (files.stat(path, true)?.kind !== 'folder') files.remove(path);
  files.write(path, '');
  keepFacts(files, path, { mode: 0o600 });
  files.write(path, content);
  if (facts) keepFacts(files, path, facts);
}

/** Writes a file that stands for another one, as its backup or archive does. Others can't read it unless they could read that one. */
export function writeLike(files: Files, path: string, content: string, original: string): void {
  replace(files, path, content, files.stat(original));
}

/** Gives a file a new text, as editors do. A read-only one, or a link with `replacesLink`, makes way for a new file with its mode. */
export function rewrite(files: Files, path: string, content: string, replacesLink = false): void {
  const mode = replacesLink || files.denies?.(path, 2) ? files.stat(path)?.mode : undefined;
  if (mode === undefined) files.write(path, content);
  else replace(files, path, content, { mode });
}

/** The `imitated` files of a simulated machine, and the `real` ones whenever the shell is beside a real engine. */
export function eitherFiles(isReal: () => boolean, real: Files, imitated: Files): Files {
  const either =
    (name: keyof Files) =>
    (...all: unknown[]) =>
      ((isReal() ? real : imitated)[name] as ((...all: unknown[]) => unknown) | undefined)?.(...all);
  const names = (Object.keys(imitated) as (keyof Files)[]).filter((name) => typeof imitated[name] === 'function');
  return { ...imitated, ...Object.fromEntries(names.map((name) => [name, either(name)])) };
}
