import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { attempt } from '../../../api/errors';
import { materializeBytes } from '../../../formats/lazy-bytes';
import { bytesOf, contentOf } from '../../../formats/octets';
import { fromWindows, toWindows } from '../../../formats/windows-paths';
import { bytesOfFile } from '../../../simulation/engine/listeners/far-file';
import { makeFolder } from '../../../simulation/engine/listeners/make-folder';
import type { Files } from '../../../simulation/unix/files';

/** The messages that shell programs print for Node's error codes. */
const reasons: Readonly<Record<string, string>> = {
  EACCES: 'Permission denied',
  EBUSY: 'Device or resource busy',
  EEXIST: 'File exists',
  EISDIR: 'Is a directory',
  ENOENT: 'No such file or directory',
  ENOSPC: 'No space left on device',
  ENOTDIR: 'Not a directory',
  ENOTEMPTY: 'Directory not empty',
  EPERM: 'Operation not permitted',
  EROFS: 'Read-only file system',
  EXDEV: 'Invalid cross-device link',
};

function reasonOf(error: unknown): Error {
  const { code = '', message } = error as { code?: string; message: string };
  return Object.assign(new Error(reasons[code] ?? message), { code });
}

function withShellErrors<Result>(change: () => Result): Result {
  try {
    return change();
  } catch (error) {
    throw reasonOf(error);
  }
}

/** Stats a path without throwing for a missing file, since creating an error costs more than the call. */
const statAt = (place: fs.PathLike, link = false): fs.Stats | undefined =>
  attempt(() => (link ? fs.lstatSync : fs.statSync)(place, { throwIfNoEntry: false }));

const windows = process.platform === 'win32';

/** Converts a simulation's path to the host's native form. */
export const nativePath = (shown: string): string =>
  windows ? toWindows(shown.replace(/^\/tmp(?=\/|$)/, () => os.tmpdir())) : shown;

/** Converts a native path of the host to the simulation's form. */
export const shownPath = (native: string): string => (windows ? fromWindows(native) : native);

/** Converts a path for Node's `fs`: to a Buffer if the name isn't valid UTF-8. */
export const fsPath = (shown: string): string | Buffer =>
  !windows && /[\udc80-\udcff]/u.test(shown) ? Buffer.from(bytesOf(shown)) : nativePath(shown);

function denies(shown: string, bit: number): boolean {
  try {
    fs.accessSync(fsPath(shown), bit);
    return false;
  } catch (error) {
    return (error as { code?: string }).code === 'EACCES';
  }
}

/**
 * Node's native `realpath` is several times faster, but outside Linux it changes drive letters and the case of names.
 */
const realPath = process.platform === 'linux' ? fs.realpathSync.native : fs.realpathSync;

/** The size in bytes of the largest file that is read into memory at once. */
const maxReadSize = 256 * 1024 ** 2;

/**
 * The host's files, for the shell and its programs. Only regular files are read, because a pipe or device without data
 * would block the whole process.
 */
export const disk: Files = {
  read(shown) {
    const place = fsPath(shown);
    const facts = statAt(place);
    if (!facts?.isFile() || denies(shown, 4)) return undefined;
    if (facts.size > maxReadSize) throw new Error('File too large');
    return withShellErrors(() => contentOf(fs.readFileSync(place)));
  },
  farBytes(shown) {
    const place = fsPath(shown);
    return statAt(place)?.isFile() ? withShellErrors(() => bytesOfFile(place)) : undefined;
  },
  write: (shown, content) =>
    withShellErrors(() =>
      fs.writeFileSync(fsPath(shown), typeof content === 'string' ? bytesOf(content) : materializeBytes(content)),
    ),
  append: (shown, text) => withShellErrors(() => fs.appendFileSync(fsPath(shown), bytesOf(text))),
  denies,
  isWritten: () => true,
  stat(shown, link = false) {
    const place = fsPath(shown);
    const facts = statAt(place, link);
    if (!facts) return undefined;
    const kind = facts.isFile() ? 'file' : facts.isDirectory() ? 'folder' : facts.isSymbolicLink() ? 'link' : 'device';
    return {
      kind,
      size: facts.size,
      // Windows has no execute bits, so all files and folders are reported as executable.
      mode: windows ? (facts.mode & 0o222) | 0o555 : facts.mode & 0o7777,
      uid: facts.uid,
      gid: facts.gid,
      modified: Math.floor(facts.mtimeMs * 1_000),
      ...(kind === 'link' ? { target: shownPath(fs.readlinkSync(place)) } : {}),
    };
  },
  change: (shown, { mode, uid, gid, modified }) =>
    withShellErrors(() => {
      const place = fsPath(shown);
      if (mode !== undefined) fs.chmodSync(place, mode);
      const facts = fs.statSync(place);
      if (uid !== undefined || gid !== undefined) fs.chownSync(place, uid ?? facts.uid, gid ?? facts.gid);
      if (modified !== undefined) fs.utimesSync(place, facts.atimeMs / 1_000, modified / 1_000_000);
    }),
  link: (shown, target) => withShellErrors(() => fs.symlinkSync(fsPath(target), fsPath(shown))),
  readLink: (shown) =>
    statAt(fsPath(shown), true)?.isSymbolicLink()
      ? attempt(() => shownPath(fs.readlinkSync(fsPath(shown))))
      : undefined,
  resolve: (shown) => (statAt(fsPath(shown)) && attempt(() => shownPath(realPath(fsPath(shown))))) ?? shown,
  remove(shown) {
    const place = fsPath(shown);
    if (!statAt(place, true)) return false;
    if (path.parse(nativePath(shown)).root === place) throw new Error('Operation not permitted');
    withShellErrors(() => fs.rmSync(place, { recursive: true }));
    return true;
  },
  rename: (from, to) =>
    withShellErrors(() => {
      const [source, target] = [nativePath(from), nativePath(to)];
      try {
        fs.renameSync(fsPath(from), fsPath(to));
      } catch (error) {
        if ((error as { code?: string }).code !== 'EXDEV') throw error;
        // Across file systems, the source is removed only after the copy is complete.
        fs.cpSync(source, target, { recursive: true, preserveTimestamps: true, verbatimSymlinks: true });
        fs.rmSync(source, { recursive: true });
      }
    }),
  makeFolder: (shown) =>
    withShellErrors(() => {
      const place = fsPath(shown);
      if (typeof place === 'string') makeFolder(place);
      else fs.mkdirSync(place, { recursive: true });
    }),
  isFolder: (shown) => statAt(fsPath(shown))?.isDirectory() ?? false,
  exists: (shown) => fs.existsSync(fsPath(shown)),
  list: (shown) => (attempt(() => fs.readdirSync(fsPath(shown), 'buffer')) ?? []).map((name) => contentOf(name)).sort(),
};
