import fs from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';

/** Windows refuses a rename with these codes while a reader or a virus scanner has either file open. */
const busy = new Set(['EPERM', 'EACCES', 'EBUSY']);

/** Renames a file, replacing any existing one. On Windows it retries for five seconds. */
export async function rename(from: string, to: string, platform = process.platform): Promise<void> {
  for (let pause = 10; ; pause *= 2) {
    try {
      return await fs.promises.rename(from, to);
    } catch (error) {
      if (platform !== 'win32' || pause > 3_000 || !busy.has((error as NodeJS.ErrnoException).code ?? '')) throw error;
      await setTimeout(pause);
    }
  }
}

/**
 * Resolves a symbolic link, whose target need not exist, because a rename would replace the link itself. Other paths
 * are returned unchanged.
 */
export function linkTarget(file: string): string {
  let target = file;
  // Links may form a loop, which opening the file then reports.
  for (let hops = 0; hops < 40; hops++) {
    try {
      const next = fs.readlinkSync(target);
      target = path.resolve(fs.realpathSync(path.dirname(target)), next);
    } catch {
      break;
    }
  }
  return target;
}
