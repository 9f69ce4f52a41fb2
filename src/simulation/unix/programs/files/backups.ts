// The long options with which cp, mv, ln and install back up a file that they replace.
import { writeLike } from '../../files';
import type { Options } from '../../options';
import type { Process } from '../../process';

export const backupOptions = { backup: 'b', suffix: 'S' };

/**
 * Returns the suffix for a backup's name, or undefined if backups are off. The suffix is numbered on request, or if
 * numbered backups already exist.
 */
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

/**
 * Renames the file or link at `path` to a backup before `source` replaces it, if the options ask for backups. Returns
 * `name` with the backup suffix.
 */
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

/** Returns the note about a backup that `-v` appends to its line. */
export const backupNote = (backup: string | undefined): string => (backup ? ` (backup: '${backup}')` : '');
