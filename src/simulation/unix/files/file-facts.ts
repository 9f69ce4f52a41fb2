import type { Micros } from '../../runtime';

/** What is known of a file beside its content. */
export interface FileFacts {
  readonly mode?: number;
  readonly uid?: number;
  readonly gid?: number;
  readonly modified?: Micros;
}

/** What `stat` tells. */
export interface FileStat {
  readonly kind: 'file' | 'folder' | 'link' | 'device' | 'pipe' | 'socket';
  /** Bytes. */
  readonly size: number;
  /** Permission bits. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly modified: Micros;
  /** Of a link: where it leads. */
  readonly target?: string;
  /** Numbers by which the kernel knows a device. */
  readonly numbers?: readonly [major: number, minor: number];
}

/** The bit of a mode by which the kernel knows a named pipe. */
export const pipeBit = 0o10000;

/** Bytes of a text in UTF-8. */
export function byteLength(text: string): number {
  let bytes = text.length;
  // A pattern passes over a long text in ASCII many times as fast as the loop.
  const first = bytes < 100 ? 0 : text.search(/[\u0080-\uffff]/);
  if (first < 0) return bytes;
  for (let index = first; index < text.length; index++) {
    const code = text.charCodeAt(index);
    // An octet of a file that is no text (src/formats/octets.ts).
    if (code >= 0xdc80 && code <= 0xdcff && (text.charCodeAt(index - 1) & 0xfc00) !== 0xd800) continue;
    if (code > 0x7f) bytes++;
    // The halves of a pair make four bytes together.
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

/** Permission bits of a folder that nobody gave any. */
export function usualFolderMode(path: string): number {
  // Images of Bitnami run as a user of the group root, which may write to their volumes.
  return folderModes[path] ?? (path.startsWith('/bitnami/') ? 0o775 : 0o755);
}

/** Permission bits of a file that nobody gave any: scripts of images can be run. */
export function usualFileMode(path: string, content: string, fromImage: boolean): number {
  if (path.startsWith('/proc/') || path.startsWith('/sys/')) return 0o444;
  return fromImage && (content.startsWith('#!') || content.startsWith('\x7fELF')) ? 0o755 : 0o644;
}

/** The facts of a file with a content. The bytes of a long text are counted only for those who ask. */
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
