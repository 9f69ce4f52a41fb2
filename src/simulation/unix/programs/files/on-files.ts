import { messageOf } from '../../../../api/errors';
import { normalizePath } from '../../files/file-system';
import type { Process } from '../../process';

/** Calls `change` for each named file, prints an error for each one that fails, and returns the exit code. */
export function forEachFileOperand(process: Process, names: readonly string[], change: (path: string) => void): number {
  let status = 0;
  for (const name of names) {
    try {
      if (name === '') throwNoSuchFile();
      change(normalizePath(name, process.cwd));
    } catch (error) {
      process.stderr(`${process.argv[0]}: ${name}: ${messageOf(error)}\n`);
      status = 1;
    }
  }
  return status;
}

export function throwNoSuchFile(): never {
  throw new Error('No such file or directory');
}
