import { getSystemErrorMap } from 'node:util';
import { messageOf } from '../api/errors';
import { escapeCiCommands, escapeEachLine } from '../formats/one-line';

/** An invalid command line. The exit status is 125, as in docker. */
export class UsageError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'UsageError';
  }
}

/** Recognises a UsageError by name, because each bundle has its own copy of the class. */
export const isUsageError = (error: unknown): boolean => error instanceof Error && error.name === 'UsageError';

export function printError(message: string): void {
  process.stderr.write(escapeCiCommands(`swarmscope: ${escapeEachLine(message)}\n`));
}

/** Runs a command's work. If that throws anything but a UsageError, it prints the error and returns the status 2. */
export async function catchFailure(work: () => Promise<number>, describe = messageOf): Promise<number> {
  try {
    return await work();
  } catch (error) {
    if (isUsageError(error)) throw error;
    printError(describe(error));
    return 2;
  }
}

/** Formats a file error as Docker does: `open stack.yml: no such file or directory`. */
export function fileErrorText(file: string, error: unknown): string {
  const { errno, message } = error as NodeJS.ErrnoException;
  const why = errno === undefined ? undefined : getSystemErrorMap().get(errno)?.[1];
  return why === undefined ? `${file}: ${message}` : `open ${file}: ${why}`;
}
