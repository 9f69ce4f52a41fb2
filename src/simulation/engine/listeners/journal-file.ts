import * as fs from 'node:fs/promises';
import * as path from 'node:path';
import { attempt } from '../../../api/errors';
import { setAside } from './file-sink';

/** Returns the complete lines of a journal file, or undefined if there are none. */
export async function readJournalFile(file: string): Promise<readonly string[] | undefined> {
  let text: string;
  try {
    text = await fs.readFile(file, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
  const lines = text.split('\n');
  // The text after the last newline is empty, or a line that a crash cut off before it was acknowledged.
  lines.pop();
  return lines.length > 0 ? lines : undefined;
}

/**
 * Saves a damaged journal as `cluster.damaged-1.jsonl` and so on, and returns that name. If writing fails, the file
 * stays in place.
 */
export function setDamagedAside(file: string): string {
  const nameOf = (number: number) => file.replace(/(\.[^.]*)?$/, `.damaged-${number}$1`);
  return path.basename(attempt(() => setAside(file, nameOf)) ?? file);
}
