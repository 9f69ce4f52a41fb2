import fs from 'node:fs';
import path from 'node:path';
import { shownPath } from '../../../client/user-files/node/disk';
import type { Files } from '../../../simulation/unix/files';

/** Folder of the Vagrantfile on the machines of Vagrant. */
export const vagrantFolder = '/vagrant';

/** The same files, in which `place` shows a folder that is elsewhere among them. */
export function withFolder(files: Files, source: string, place = vagrantFolder): Files {
  const at = (word: unknown): unknown =>
    typeof word === 'string' && `${word}/`.startsWith(`${place}/`) ? source + word.slice(place.length) : word;
  const { elsewhere, ...others } = files;
  const all = Object.entries(others).map(([name, one]) => {
    const call = one as (...words: unknown[]) => unknown;
    // The first word is a path; both are for `rename`.
    return [name, (path: unknown, ...rest: unknown[]) => call(at(path), ...(name === 'rename' ? rest.map(at) : rest))];
  });
  return { ...Object.fromEntries(all), ...(elsewhere && { elsewhere: withFolder(elsewhere, source, place) }) };
}

/** Files as scripts for Vagrant's machines expect them, when such a project is at or above a folder. */
export function withVagrant(files: Files, folder: string): Files {
  for (let at = folder; ; at = path.dirname(at)) {
    if (fs.existsSync(path.join(at, 'Vagrantfile'))) return withFolder(files, shownPath(at));
    if (path.dirname(at) === at) return files;
  }
}
