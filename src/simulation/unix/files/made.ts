import type { FileStat } from './file-facts';

/** Files of a container whose content is made when somebody reads it. */
export interface MadeFiles {
  read(path: string): string | undefined;
  /** Their paths. It may leave out those that aren't at or below `folder`. */
  paths(folder: string): Iterable<string>;
  /** Anything there that isn't a file: a device, an empty folder, a link to what a process has open. */
  special?(path: string): Omit<FileStat, 'modified'> | undefined;
  /** Whether lists leave a file out: it holds a simulated server's memory. */
  hides?(path: string): boolean;
  /** Takes what is written to a device. Throws where the device takes nothing. */
  write?(path: string, content: string): void;
}

/** Whether a path belongs to the kernel: it cannot be written or taken away. */
export function isKernels(path: string): boolean {
  return /^\/(?:proc|sys)(?:\/|$)/.test(path);
}
