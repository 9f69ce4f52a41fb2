import { materializeBytes } from '../../formats/lazy-bytes';
import { bytesOf, contentOf } from '../../formats/octets';
import type { Files } from '../../simulation/unix/files';
import type { FileStat } from '../../simulation/unix/files/file-facts';
import { normalizePath } from '../../simulation/unix/files/file-system';
import type { HostFiles } from '../host-process';

function refused(code: string, text: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${text}, open '${path}'`), { code });
}

/** File operations that may be synchronous or, for a container's files, asynchronous. */
interface NearOrFar {
  isFolder(path: string): boolean | Promise<boolean>;
  list(path: string): readonly string[] | Promise<readonly string[]>;
  makeFolder(path: string): void | Promise<void>;
  read(path: string): string | undefined | Promise<string | undefined>;
  remove(path: string): boolean | Promise<boolean>;
  stat(path: string): FileStat | undefined | Promise<FileStat | undefined>;
  write(path: string, text: string): void | Promise<void>;
  denies?(path: string, bit: 4): boolean;
  change?(path: string, facts: { readonly mode?: number }): void | Promise<void>;
}

/**
 * Adapts the shell's or a container's files to `HostFiles`. `rest` is awaited before each listing, to let other work
 * run.
 */
export function hostFiles(files: NearOrFar, near?: Files, rest?: () => Promise<void>): HostFiles {
  const checkRights = (path: string): void => {
    if (files.denies?.(path, 4)) throw refused('EACCES', 'permission denied', path);
  };
  return {
    near,
    async read(given) {
      // Simulated file systems accept only normalized paths, without `..` and `//`.
      const path = given.startsWith('/') ? normalizePath(given) : given;
      const large = near?.farBytes?.(path);
      if (large) return materializeBytes(large);
      const content = await files.read(path);
      if (content !== undefined) return bytesOf(content);
      checkRights(path);
      throw (await files.isFolder(path))
        ? refused('EISDIR', 'illegal operation on a directory', path)
        : refused('ENOENT', 'no such file or directory', path);
    },
    async write(path, data, mode) {
      const folder = path.slice(0, path.lastIndexOf('/')) || '/';
      if (!(await files.isFolder(folder))) throw refused('ENOENT', 'no such file or directory', path);
      if (mode !== undefined) {
        // Set the mode before writing the content, so that other users can't read it even briefly.
        await files.write(path, '');
        await files.change?.(path, { mode: mode | 0o200 });
      }
      await files.write(path, typeof data === 'string' ? data : contentOf(data));
      if (mode !== undefined && !(mode & 0o200)) await files.change?.(path, { mode });
    },
    async list(path) {
      if (rest) await rest();
      if (!(await files.isFolder(path))) throw refused('ENOENT', 'no such file or directory', path);
      checkRights(path);
      return files.list(path);
    },
    async kind(path) {
      const kind = (await files.stat(path))?.kind;
      return kind === 'folder' ? 'directory' : kind === 'file' ? 'file' : undefined;
    },
    async mode(path) {
      return (await files.stat(path))?.mode;
    },
    async makeFolder(path) {
      if (!(await files.isFolder(path))) await files.makeFolder(path);
    },
    async remove(path) {
      if (!(await files.remove(path))) throw refused('ENOENT', 'no such file or directory', path);
    },
  };
}
