import type { FileStat } from './file-facts';

/** A container's files whose content is generated on read. */
export interface MadeFiles {
  read(path: string): string | undefined;
  /** Returns the paths of the generated files. It may leave out those outside `folder`. */
  paths(folder: string): Iterable<string>;
  /** Returns the metadata of a special entry: a device, an empty folder, or a link to a process's open file. */
  special?(path: string): Omit<FileStat, 'modified'> | undefined;
  /** Returns true if listings hide a file, because it holds a simulated server's internal state. */
  hides?(path: string): boolean;
  /** Handles a write to a device. Throws if the device doesn't accept writes. */
  write?(path: string, content: string): void;
}

/** Returns true for paths in /proc and /sys, which can't be written or removed. */
export function isKernelPath(path: string): boolean {
  return /^\/(?:proc|sys)(?:\/|$)/.test(path);
}
