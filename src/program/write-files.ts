import path from 'node:path';
import { disk, shownPath } from '../client/user-files/node/disk';
import type { WriteBackOptions } from '../client/user-files/node/write-back';
import { isSharedFolder, WriteBack } from '../client/user-files/node/write-back';
import { UsageError } from './usage';

const shown = (folder: string): string => shownPath(path.resolve(folder));

/** Throws UsageError if `--write-files` isn't allowed for a folder. */
export function checkWritable(folder: string): void {
  if (!disk.isFolder(shown(folder))) throw new UsageError(`--write-files: ${folder} isn't a folder`);
  if (isSharedFolder(shown(folder)))
    throw new UsageError(
      `--write-files: ${folder} contains your home folder or all temporary files; use the folder of one project`,
    );
}

export const writeBackTo = (folder: string, options: Omit<WriteBackOptions, 'folders'>): WriteBack =>
  new WriteBack({ ...options, folders: () => [shown(folder)] });
