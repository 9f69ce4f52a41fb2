// Draws the line around the real files that a shell may change.
import { isAtOrBelow } from '../../../formats/paths';
import { withoutLinks } from '../../../simulation/unix/files/paths';
import type { FileAction } from '../machine-disk';
import { disk, shownPath } from './disk';
import { isSharedFolder } from './write-back';

/** Some file systems ignore case and trailing dots, and Windows has a short name for each folder. */
const gitName = /^(?:\.git|git~\d)[. ]*(?::.*)?$/i;

const containsGit = (folder: string): boolean =>
  disk.stat(folder, true)?.kind === 'folder' &&
  disk.list(folder).some((name) => gitName.test(name) || containsGit(`${folder}/${name}`));

/**
 * Returns a test for the changes that end inside a folder, and not in a `.git`. None does if the folder holds more than
 * one project, as the home folder does.
 */
export function limitToFolder(folder: string): (path: string, action: FileAction) => boolean {
  if (isSharedFolder(folder)) return () => false;

  const own = withoutLinks(disk, shownPath(folder), true);
  return (path, action) => {
    const real = withoutLinks(disk, shownPath(path), action === 'write');
    if (!isAtOrBelow(real, own) || real.split('/').some((name) => gitName.test(name))) return false;

    return action !== 'remove' || !containsGit(real);
  };
}
