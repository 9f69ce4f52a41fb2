import * as fs from 'node:fs/promises';
import * as path from 'node:path';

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

/** Saves a copy of a damaged journal beside it, and returns the copy's name. */
export async function setAside(file: string): Promise<string> {
  for (let n = 1; ; n++) {
    const name = file.replace(/(\.[^.]*)?$/, `.damaged-${n}$1`);
    try {
      await fs.copyFile(file, name, fs.constants.COPYFILE_EXCL);
      return path.basename(name);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}
