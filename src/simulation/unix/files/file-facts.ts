import type { Micros } from '../../runtime';

/** A file's metadata: mode, owner and modification time. */
export interface FileFacts {
  readonly mode?: number;
  readonly uid?: number;
  readonly gid?: number;
  readonly modified?: Micros;
}

/** The result of `stat`. */
export interface FileStat {
  readonly kind: 'file' | 'folder' | 'link' | 'device' | 'pipe' | 'socket';
  /** The size in bytes. */
  readonly size: number;
  /** Permission bits. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly modified: Micros;
  /** The target, if this is a symbolic link. */
  readonly target?: string;
  /** The major and minor numbers of a device. */
  readonly numbers?: readonly [major: number, minor: number];
}

/** The mode bit that marks a named pipe. */
export const pipeBit = 0o10000;

/** Returns the length of a string in UTF-8 bytes. */
export function byteLength(text: string): number {
  let bytes = text.length;
  // A regular expression skips long ASCII text many times faster than the loop.
  const first = bytes < 100 ? 0 : text.search(/[\u0080-\uffff]/);
  if (first < 0) return bytes;
  for (let index = first; index < text.length; index++) {
    const code = text.charCodeAt(index);
    // A lone surrogate in this range encodes one raw byte of a binary file (src/formats/octets.ts).
    if (code >= 0xdc80 && code <= 0xdcff && (text.charCodeAt(index - 1) & 0xfc00) !== 0xd800) continue;
    if (code > 0x7f) bytes++;
    // A surrogate pair takes four bytes, two for each half.
    if (code > 0x7ff && (code < 0xd800 || code > 0xdfff)) bytes++;
  }
  return bytes;
}

const folderModes: Readonly<Record<string, number>> = {
  '/tmp': 0o1777,
  '/root': 0o700,
  '/var/tmp': 0o1777,
  '/dev/shm': 0o1777,
};

/** Returns the default permission bits of a folder. */
export function usualFolderMode(path: string): number {
  // Bitnami images run as a user in the root group, which must be able to write to their volumes.
  return folderModes[path] ?? (path.startsWith('/bitnami/') ? 0o775 : 0o755);
}

/** Returns the default permission bits of a file. An image's scripts and binaries are executable. */
export function usualFileMode(path: string, content: string, fromImage: boolean): number {
  if (path.startsWith('/proc/') || path.startsWith('/sys/')) return 0o444;
  return fromImage && (content.startsWith('#!') || content.startsWith('\x7fELF')) ? 0o755 : 0o644;
}

/** Builds the `stat` result of a regular file. The byte size of long content is computed only on access. */
export function fileStat(content: { readonly length: number }, facts: Omit<FileStat, 'kind' | 'size'>): FileStat {
  const count = () => (typeof content === 'string' ? byteLength(content) : content.length);
  if (content.length < 10_000) return { kind: 'file', size: count(), ...facts };
  return {
    kind: 'file',
    get size() {
      return count();
    },
    ...facts,
  };
}
