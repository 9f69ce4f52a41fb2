import fs from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';

/** Windows refuses a rename with these codes while a reader or a virus scanner has either file open. */
const busy = new Set(['EPERM', 'EACCES', 'EBUSY']);

/** Renames a file, also over another one. On Windows it tries again for five seconds. */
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

/** The file that a symbolic link leads to, which needn't exist yet; any other path as it is. A rename would replace the link. */
export function linkTarget(file: string): string {
  let target = file;
  // Links may form a circle: opening the file reports that.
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
