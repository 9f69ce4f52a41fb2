import fs from 'node:fs';
import path from 'node:path';
import { shownPath } from '../../../client/user-files/node/disk';
import type { Files } from '../../../simulation/unix/files';

/** The path at which Vagrant machines mount the Vagrantfile's folder. */
export const vagrantFolder = '/vagrant';

/** Returns a view of the files in which the folder `source` also appears at `place`. */
export function withFolder(files: Files, source: string, place = vagrantFolder): Files {
  const at = (word: unknown): unknown =>
    typeof word === 'string' && `${word}/`.startsWith(`${place}/`) ? source + word.slice(place.length) : word;
  const { elsewhere, ...others } = files;
  const all = Object.entries(others).map(([name, one]) => {
    const call = one as (...words: unknown[]) => unknown;
    // The first argument is always a path. For `rename`, the second is too.
    return [name, (path: unknown, ...rest: unknown[]) => call(at(path), ...(name === 'rename' ? rest.map(at) : rest))];
  });
  return { ...Object.fromEntries(all), ...(elsewhere && { elsewhere: withFolder(elsewhere, source, place) }) };
}

/** Mounts a Vagrant project at /vagrant, if `folder` or one of its parents has a Vagrantfile. */
export function withVagrant(files: Files, folder: string): Files {
  for (let at = folder; ; at = path.dirname(at)) {
    if (fs.existsSync(path.join(at, 'Vagrantfile'))) return withFolder(files, shownPath(at));
    if (path.dirname(at) === at) return files;
  }
}
