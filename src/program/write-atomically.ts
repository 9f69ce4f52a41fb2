import type { Stats } from 'node:fs';
import fs from 'node:fs/promises';
import { linkTarget, rename } from '../simulation/engine/listeners/replace-file';
import { fileErrorText } from './usage';

/** Writes a file atomically, so that a full disk leaves the old file intact. `like` is a mode, or a file whose mode and owner it gets. */
export async function writeAtomically(file: string, text: string | Uint8Array, like: number | Stats): Promise<void> {
  const target = linkTarget(file);
  const fresh = `${target}.${process.pid}`;
  try {
    // A device or a pipe, such as /dev/stdout, can't be replaced.
    if ((await fs.stat(file).catch(() => undefined))?.isFile() === false) return await fs.writeFile(file, text);
    await fs.writeFile(fresh, text, { mode: typeof like === 'number' ? like : 0o600 });
    if (typeof like !== 'number') {
      // Only root may give a file away.
      await fs.chown(fresh, like.uid, like.gid).catch(() => undefined);
      await fs.chmod(fresh, like.mode);
    }
    await rename(fresh, target);
  } catch (error) {
    await fs.rm(fresh, { force: true });
    throw new Error(fileErrorText(file, error));
  }
}
