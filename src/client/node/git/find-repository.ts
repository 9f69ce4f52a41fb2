// Finds the repository of a comparison. Git's own search isn't safe: it takes any folder with `HEAD`, `objects` and
// `refs` for a repository, and a change can bring those along. Git never checks out a `.git`.
import fs from 'node:fs';
import path from 'node:path';
import { attempt } from '../../../api/errors';
import { isSubmoduleStore } from '../../../formats/paths';

/**
 * Returns the real path of the work tree around `folder`. `here` is the folder in which the user stands. A change can
 * add links and submodules, so those that don't contain `here` belong to the repository around them.
 */
export function findRepository(folder: string, here: string): string | undefined {
  const realHere = resolveLinks(here);
  const target = contains(here, folder) ? path.join(realHere, path.relative(here, folder)) : folder;

  let root: string | undefined;
  for (const step of foldersDownTo(target)) {
    const resolved = resolveLinks(step);
    if (isLink(step) && resolved !== step)
      return root ?? findRepository(path.join(resolved, path.relative(step, target)), realHere);

    if (!fs.existsSync(path.join(step, '.git'))) continue;
    if (root !== undefined && isSubmodule(step) && !contains(step, realHere)) return root;
    root = step;
  }
  return root && resolveLinks(root);
}

const resolveLinks = (file: string): string => attempt(() => fs.realpathSync(file)) ?? file;

const isLink = (file: string): boolean => attempt(() => fs.lstatSync(file))?.isSymbolicLink() === true;

function contains(outer: string, inner: string): boolean {
  const way = path.relative(outer, inner);
  return way.split(path.sep, 1)[0] !== '..' && !path.isAbsolute(way);
}

function foldersDownTo(folder: string): string[] {
  const parent = path.dirname(folder);
  return parent === folder ? [folder] : [...foldersDownTo(parent), folder];
}

/** A submodule's `.git` is a file that names its store. */
const isSubmodule = (folder: string): boolean =>
  isSubmoduleStore(attempt(() => fs.readFileSync(path.join(folder, '.git'), 'utf8')) ?? '');
