// The backups that cp, mv, ln and install make of a file that they replace.
import { writeLike } from '../../files';
import type { Options } from '../../options';
import type { Process } from '../../process';

export const backupOptions = { backup: 'b', suffix: 'S' };

/** The ending of a backup's name, or undefined without backups. It has a number where the file has such backups, or on request. */
function endingOf({ env, fs }: Process, options: Options, path: string): string | undefined {
  if (!options.has('b') && !options.values.has('S')) return undefined;
  const kind = options.value('b') ?? env.get('VERSION_CONTROL') ?? '';
  if (/^(?:no|of)/.test(kind)) return undefined;
  let number = 1;
  while (fs.stat(`${path}.~${number}~`, true)) number++;
  if (/^(?:t|nu)/.test(kind) || (number > 1 && !/^(?:s|ne)/.test(kind))) return `.~${number}~`;
  const suffix = options.value('S') ?? env.get('SIMPLE_BACKUP_SUFFIX') ?? '';
  return /^[^/]+$/.test(suffix) ? suffix : '~';
}

/** Moves the file or link at `path` out of the way of `source`, where the options ask for that. Gives `name` with the backup's ending. */
export function backUp(
  process: Process,
  options: Options,
  source: string | undefined,
  path: string,
  name: string,
): string | undefined {
  const { fs } = process;
  const ending = endingOf(process, options, path);
  const stat = ending === undefined ? undefined : fs.stat(path, true);
  if (stat?.kind !== 'file' && stat?.kind !== 'link') return undefined;
  const backup = path + ending;
  if (backup === source) throw new Error(`backing up '${name}' might destroy source`);
  if (fs.stat(backup, true)?.kind === 'folder') throw new Error(`cannot backup '${name}': Is a directory`);
  if (fs.rename) fs.rename(path, backup);
  else {
    const content = stat.target ?? fs.read(path);
    if (content === undefined) throw new Error(`cannot backup '${name}': Permission denied`);
    fs.remove(backup);
    if (stat.kind === 'link') fs.link(backup, content);
    else writeLike(fs, backup, content, path);
    fs.remove(path);
  }
  return name + ending;
}

/** The end of a line of `-v`. */
export const backupNote = (backup: string | undefined): string => (backup ? ` (backup: '${backup}')` : '');
