import { parse as parseToml } from 'smol-toml';
import { parse } from 'yaml';
import { isAtOrBelow } from '../../../../formats/paths';
import type { Process } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { expandFileTemplate } from './rule';

const isRead = /\.(?:ya?ml|toml)$/;

type Value = readonly [name: string, value: string];

/**
 * Flattens a file's settings into dotted names, as in flags and labels: `{api: {insecure: true}}` becomes
 * `api.insecure`. List items are joined with commas.
 */
function named(value: unknown, name = ''): readonly Value[] {
  if (Array.isArray(value) && value.every((one) => typeof one !== 'object')) return [[name, value.join(',')]];
  const inner = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  if (inner.length === 0) return [[name, String(value === null || typeof value === 'object' ? true : value)]];
  return inner.flatMap(([key, one]) => named(one, name === '' ? key : `${name}.${key}`));
}

function readSettings({ fs }: Process, path: string, text = fs.read(path) ?? ''): unknown {
  try {
    return path.endsWith('.toml') ? parseToml(text.trimStart(), { integersAsBigInt: 'asNeeded' }) : parse(text);
  } catch {
    return undefined;
  }
}

/** Returns the settings in Traefik's static configuration file, or undefined if there is no readable file. */
export function settingsFile(process: Process, given: string | undefined): readonly Value[] | undefined {
  const path = settingsPath(process, given);
  const read = path === undefined ? undefined : readSettings(process, path);
  return read ? named(read) : undefined;
}

/** Returns the path of Traefik's static configuration file, if it exists. */
export function settingsPath(process: Process, given: string | undefined): string | undefined {
  const usual = ['/etc/traefik', ''].flatMap((folder) =>
    ['toml', 'yml', 'yaml'].map((end) => `${folder}/traefik.${end}`),
  );
  return (given === undefined ? usual : [given]).find((one) => isRead.test(one) && process.fs.exists(one));
}

/**
 * Returns the file provider's error if its folder is missing. Versions 2.9 and 2.10 fail earlier, when they try to
 * watch the folder.
 */
export function folderFault(
  { cwd, fs, machine }: Process,
  options: ReadonlyMap<string, string>,
  version: number,
): Readonly<Record<string, string>> | undefined {
  const folder = options.get('providers.file.directory');
  if (!folder || fs.exists(normalizePath(folder, cwd))) return undefined;
  // Reports no error if the folder may be in a bind mount whose files the simulation doesn't know.
  if (machine?.mounts.some(({ assumed, target }) => assumed && isAtOrBelow(normalizePath(folder, cwd), target)))
    return undefined;
  const isWatch = (version === 209 || version === 210) && options.get('providers.file.watch') !== 'false';
  const error = `${isWatch ? 'error adding file watcher' : `unable to read directory ${folder}: open ${folder}`}: no such file or directory`;
  const message = 'Cannot start the provider *file.Provider';
  return version < 300 ? { message: `${message}: ${error}` } : { message, error };
}

/**
 * Returns the settings in the files of Traefik's file provider, converted to labels. With `word`, skips files whose
 * text doesn't match that pattern.
 */
export function routesInFiles(process: Process, options: ReadonlyMap<string, string>, word?: RegExp) {
  const [folder, file] = ['directory', 'filename']
    .map((key) => options.get(`providers.file.${key}`))
    .map((path) => path && normalizePath(path, process.cwd));
  const inFolder = folder && process.fs.isFolder(folder) ? process.fs.list(folder) : [];
  const paths = file ? [file] : inFolder.filter((name) => isRead.test(name)).map((name) => `${folder}/${name}`);
  return paths.flatMap((path) => {
    const text = process.fs.read(path) ?? '';
    if (word && !word.test(text)) return [];
    const settings = readSettings(process, path, expandFileTemplate(text, process.env));
    return { name: path, labels: Object.fromEntries(named(settings ?? '', 'traefik')) };
  });
}
