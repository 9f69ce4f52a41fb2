import fs from 'node:fs';
import path from 'node:path';

/**
 * Creates a folder and its missing parents. Node's `recursive` option never returns in /proc, where nothing can be
 * created.
 */
export function makeFolder(folder: string, mode?: number): void {
  const parent = path.dirname(folder);
  if (parent !== folder && !fs.existsSync(parent)) makeFolder(parent, mode);
  try {
    fs.mkdirSync(folder, { mode });
  } catch (error) {
    if (!fs.statSync(folder, { throwIfNoEntry: false })?.isDirectory()) throw error;
  }
}
