import { parse as parseToml, TomlError } from 'smol-toml';
import { parse, YAMLParseError } from 'yaml';
import { hiddenValue } from '../../../../formats/credentials';
import { isAtOrBelow } from '../../../../formats/paths';
import type { Process } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { faultOfLabel } from './fields';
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

function parseSettings(path: string, text: string): unknown {
  if (path.endsWith('.toml')) return parseToml(text.trimStart(), { integersAsBigInt: 'asNeeded' });
  return parse(text, { merge: true, logLevel: 'error' });
}

/** Matches the errors of strict YAML that Go's parser may accept. */
const strictOnly = /^(?:Comments must be|Source contains multiple)/;
const unclosed = /^(?:Flow (?:map|sequence) in block|Missing closing)/;

function isLenientlyValid({ message }: YAMLParseError, text: string): boolean {
  const count = (sign: string) => text.split(sign).length - 1;
  const isBalanced = count('{') === count('}') && count('[') === count(']') && count('"') % 2 === 0;
  // Go's parser lets brackets and quotes go on in lines with any indentation.
  return strictOnly.test(message) || (unclosed.test(message) && isBalanced);
}

function readSettings({ fs }: Process, path: string, text = fs.read(path) ?? ''): unknown {
  try {
    return parseSettings(path, text);
  } catch {
    return undefined;
  }
}

/** Returns the error for a static configuration file that Traefik can't parse. It never quotes the file's text. */
export function syntaxErrorIn({ fs }: Process, path: string): string | undefined {
  const text = fs.read(path) ?? '';
  try {
    parseSettings(path, text);
    return undefined;
  } catch (error) {
    // The placeholder for a hidden credential may have broken the file.
    if (text.includes(hiddenValue)) return undefined;

    if (error instanceof TomlError) return `toml: line ${error.line}: invalid syntax in ${path}`;
    if (!(error instanceof YAMLParseError) || isLenientlyValid(error, text)) return undefined;
    return `yaml: line ${error.linePos?.[0].line}: invalid syntax in ${path}`;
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
    ['toml', 'yaml', 'yml'].map((end) => `${folder}/traefik.${end}`),
  );
  return (given ? [normalizePath(given, process.cwd), ...usual] : usual).find(
    (one) => isRead.test(one) && process.fs.exists(one),
  );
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
    const expanded = expandFileTemplate(text, process.env);
    const labels = Object.fromEntries(named(readSettings(process, path, expanded) ?? '', 'traefik'));
    return { name: path, labels, isTemplate: expanded.includes('{{') };
  });
}

const dynamicSetting = /^traefik\.(?:(?:http|tcp|udp)\.(?:routers|services|middlewares|serverstransports)|tls)\./i;
const serverSetting = /\.loadbalancer\.servers\.\d+\.(?:url|weight|preservepath)$/i;

/**
 * Returns the file or folder of the file provider whose effect the simulation doesn't know, if there is one. Only the
 * nodes may have it, or it may have a mistake for which Traefik refuses all the provider's files.
 */
export function unreadRoutesPath(
  process: Process,
  options: ReadonlyMap<string, string>,
  files: ReturnType<typeof routesInFiles>,
): string | undefined {
  const { cwd, fs, machine } = process;
  const given = options.get('providers.file.directory') ?? options.get('providers.file.filename');
  if (given === undefined) return undefined;

  const path = normalizePath(given, cwd);
  const isOnNodes = machine?.mounts.some(
    ({ assumed, type, target }) =>
      (assumed || type === 'volume') && (isAtOrBelow(path, target) || isAtOrBelow(target, path)),
  );
  const hasFolders = fs.isFolder(path) && fs.list(path).some((name) => fs.isFolder(`${path}/${name}`));
  if (isOnNodes || hasFolders || files.length === 0) return path;

  const isSound = (key: string) => dynamicSetting.test(key) && (serverSetting.test(key) || !faultOfLabel(key));
  return files.find(({ isTemplate, labels }) => isTemplate || !Object.keys(labels).every(isSound))?.name;
}
