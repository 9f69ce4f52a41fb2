import path from 'node:path';
import type { Files } from '../../../simulation/unix/files';
import { SharedUserFiles } from '../shared-user-files';
import type { SendRequest, UserFilesOptions } from '../user-files';
import { UserFiles } from '../user-files';
import { disk, shownPath } from './disk';

/** Makes the files below some host folders available to a simulated machine. For `isShared`, see `SharedUserFiles`. */
export function userFiles(
  folders: readonly string[],
  ask: SendRequest,
  { isShared, ...options }: UserFilesOptions & { readonly isShared?: boolean } = {},
  files: Files = disk,
): UserFiles {
  const own = [...new Set(folders.map((folder) => shownPath(path.resolve(folder))))];
  return new (isShared ? SharedUserFiles : UserFiles)(files, own, ask, { now: () => Date.now() * 1_000, ...options });
}
