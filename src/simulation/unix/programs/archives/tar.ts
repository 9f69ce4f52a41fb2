import { messageOf } from '../../../../api/errors';
import { bytesOf, contentOf } from '../../../../formats/octets';
import { second } from '../../../runtime';
import type { NearEntry, TarEntry } from '../../archive/tar';
import { endOfTar, readTar, writeTar } from '../../archive/tar';
import { keepFacts } from '../../files';
import type { FileStat } from '../../files/file-facts';
import { normalizePath } from '../../files/file-system';
import { usualMask } from '../../files/masked';
import { GapError, noteGap } from '../../gap';
import { isGnu, isOfPackage } from '../../gnu';
import { readAll } from '../../input';
import type { Options } from '../../options';
import { readOptions, refuse, usage } from '../../options';
import { BrokenPipe } from '../../pipe';
import type { Process, Program } from '../../process';
import type { Run } from '../../run-command';
import { turnsOf } from '../../run-command';
import { modeText, userId } from '../accounts/accounts';
import { readFileText } from '../given';
import { writeFile } from '../text/tee';
import { compressed, decompressed, isCompressed, isPlaceholderDownload } from './gzip';
import {
  cacheTag,
  isCache,
  matchesExcludePattern,
  parseTarTime,
  selectsTarEntry,
  withGzipProgramOption,
} from './tar-choice';
import { tarTransformer } from './tar-names';

const spec = {
  flags: 'cxtrudvzjJamokOhpPwSWU=%!^',
  values: 'fCTXg#~-@I<>',
  long: {
    create: 'c',
    extract: 'x',
    get: 'x',
    list: 't',
    append: 'r',
    update: 'u',
    diff: 'd',
    compare: 'd',
    null: '0',
    'no-recursion': '1',
    'listed-incremental': 'g',
    transform: '@',
    xform: '@',
    version: '?',
    'ignore-failed-read': '&',
    verbose: 'v',
    gzip: 'z',
    bzip2: 'j',
    xz: 'J',
    file: 'f',
    directory: 'C',
    exclude: '-',
    'exclude-from': 'X',
    'exclude-vcs': '$',
    'exclude-caches': '[',
    'exclude-caches-all': ']',
    'newer-mtime': '>',
    newer: 'N',
    mtime: '<',
    wildcards: '*',
    'atime-preserve': '=',
    'use-compress-program': 'I',
    'to-stdout': 'O',
    'strip-components': '#',
    'auto-compress': 'a',
    'absolute-names': 'P',
    'files-from': 'T',
    'remove-files': '%',
    dereference: 'h',
    'no-same-owner': 'o',
    'keep-old-files': 'k',
    'skip-old-files': '!',
    'preserve-permissions': 'p',
    'same-permissions': 'p',
    'no-same-permissions': '^',
    ...Object.fromEntries(
      'numeric-owner same-owner overwrite totals xattrs acls selinux sparse no-overwrite-dir unlink-first one-file-system verbatim-files-from'
        .split(' ')
        .map((name) => [name, '=']),
    ),
    ...Object.fromEntries('owner group mode warning format sort checkpoint'.split(' ').map((name) => [name, '~'])),
  },
};
const record = 10_240;
const help = 'tar c|x|t [-ZzJjahmvokO] [-f TARFILE] [-C DIR] [FILE]...';

/** The error messages of BusyBox's tar, each with GNU tar's equivalent. */
const wordings: readonly (readonly [pattern: RegExp, text: string])[] = [
  [/^can't open '(.*)': (.*)$/, '$1: Cannot open: $2\ntar: Error is not recoverable: exiting now'],
  [/^can't change directory to '(.*)': (.*)$/, '$1: Cannot open: $2\ntar: Error is not recoverable: exiting now'],
  [
    /^empty archive$/,
    "Cowardly refusing to create an empty archive\nTry 'tar --help' or 'tar --usage' for more information.",
  ],
  [
    /^invalid tar magic$/,
    'This does not look like a tar archive\ntar: Exiting with failure status due to previous errors',
  ],
  [/^short read$/, 'Unexpected EOF in archive\ntar: Error is not recoverable: exiting now'],
  [
    /^invalid magic$/,
    '\ngzip: stdin: not in gzip format\ntar: Child returned status 1\ntar: Error is not recoverable: exiting now',
  ],
  [/^(.*): not found in archive$/, '$1: Not found in archive\ntar: Exiting with failure status due to previous errors'],
];

/** A fatal error, with the message that `tar` prints. */
class Failure extends Error {}

/**
 * Converts old-style arguments (`tar xfz FILE`: letters without a dash, followed by their values) to ordinary options.
 */
function oldStyle(letters: string, words: readonly string[]): string[] {
  const rest = [...words];
  const options = [...letters].flatMap((letter) =>
    spec.values.includes(letter) ? [`-${letter}`, rest.shift() ?? ''] : [`-${letter}`],
  );
  return [...options, ...rest];
}

/** Returns the compression program that a new archive needs, if it isn't gzip. */
function otherPacker(options: Options): string | undefined {
  const name = options.has('a') ? (options.value('f') ?? '') : '';
  if (options.has('j') || /\.t?bz2?$/.test(name)) return 'bzip2';
  if (options.has('J') || /\.t?xz$/.test(name)) return 'xz';
  return /\.t?zst$/.test(name) ? 'zstd' : undefined;
}

/**
 * `tar` creates, extends, lists, compares and extracts archives. Like GNU tar, it detects compressed archives without
 * `-z`.
 */
export const tar: Program = function* (process): Run {
  const [, first = '', ...rest] = process.argv;
  const options = withGzipProgramOption(
    readOptions(/^[a-zA-Z]/.test(first) ? oldStyle(first, rest) : process.argv.slice(1), spec),
  );
  const gnu = isOfPackage(process, 'tar');
  if (options.has('?')) {
    process.stdout(gnu ? 'tar (GNU tar) 1.34\n' : 'tar (busybox) 1.37.0\n');
    return 0;
  }
  const [mode = '', ...others] = [...(gnu ? 'cxtrud' : 'cxt')].filter((what) => options.has(what));
  if (options.wrong !== undefined || mode === '' || others.length > 0) return usage(process, help, options.wrong);
  if (!gnu && options.values.has('@')) return usage(process, help, "unrecognized option '--transform'");
  if (options.values.has('g')) return refuse(process, '--listed-incremental');
  const packer = options.has('c') && otherPacker(options);
  if (packer) return refuse(process, `compression with ${packer}`);
  if (options.values.has('I') && !options.has('z')) return refuse(process, `compression with ${options.value('I')}`);
  if (options.has('N')) return refuse(process, '--newer');
  try {
    const place = placeOf(process, options);
    const names = [...options.operands, ...(yield* listedNames(process, options))];
    if ('cru'.includes(mode)) return yield* create(process, options, names);
    const name = options.value('f') ?? '-';
    const content = name === '-' ? yield* readAll(process) : process.fs.read(normalizePath(name, process.cwd));
    if (content === undefined) throw new Failure(`can't open '${name}': No such file or directory`);
    const bytes = bytesOf(content);
    if (isPlaceholderDownload(bytes)) {
      process.guesses?.('an archive', true);
      return 0;
    }
    return yield* unpack(process, options, place, names, entriesOf(bytes, options.has('z')));
  } catch (error) {
    // The reader closed the pipe early, as `head` does.
    if (error instanceof BrokenPipe) throw error;
    const message = messageOf(error);
    if (error instanceof GapError) noteGap(process, message);
    if (!isGnu(process)) {
      process.stderr(`tar: ${message}\n`);
      return 1;
    }
    const found = wordings.find(([pattern]) => pattern.test(message));
    const text = found ? message.replace(found[0], found[1]) : message;
    process.stderr(text.startsWith('\n') ? `${text}\n` : `tar: ${text}\n`);
    return 2;
  }
};

/** Returns the names listed in the `-T` files: one per line, or separated by NUL bytes with `--null`. */
function* listedNames(process: Process, options: Options): Run<string[]> {
  const lists: string[][] = [];
  for (const file of options.values.get('T') ?? []) {
    const text = file === '-' ? yield* readAll(process) : readFileText(process.fs, normalizePath(file, process.cwd));
    if (text === undefined) throw new Failure(`can't open '${file}': No such file or directory`);
    lists.push(text.split(options.has('0') || text.includes('\0') ? '\0' : '\n'));
  }
  return lists.flat().filter((name) => name !== '');
}

function entriesOf(bytes: Uint8Array, isPacked: boolean): readonly NearEntry[] {
  const plain = isPacked || isCompressed(bytes) ? decompressed(bytes) : bytes;
  try {
    return readTar(plain, { asNamed: true, links: true });
  } catch (error) {
    throw new Failure(messageOf(error) === 'unexpected EOF' ? 'short read' : 'invalid tar magic');
  }
}

function lineOf({ name, kind, mode, time, data, uid, gid, target }: TarEntry, isLong: boolean, gnu = false): string {
  const shown = kind === 'folder' ? `${name}/` : name;
  if (!isLong) return `${shown}\n`;
  const date = new Date(time * 1_000)
    .toISOString()
    .slice(0, gnu ? 16 : 19)
    .replace('T', ' ');
  const size = String(data.length).padStart(9);
  return `${modeText(kind, mode)} ${uid || 'root'}/${gid || 'root'} ${size} ${date} ${shown}${target ? ` -> ${target}` : ''}\n`;
}

/** The folder that `tar` resolves names in, and the patterns of the names to exclude. */
interface Place {
  readonly folder: string;
  readonly excluded: readonly string[];
}

/**
 * Returns the folder and exclusions set by the options before an operand, or by all options if `operand` is omitted.
 */
function placeOf({ fs, cwd }: Process, options: Options, operand = Number.POSITIVE_INFINITY): Place {
  let folder = cwd;
  const excluded = options.has('$') ? '.git .gitattributes .gitignore .gitmodules .hg .svn CVS'.split(' ') : [];
  for (const [letter, value] of options.given.filter(([, , behind]) => behind <= operand)) {
    if (letter === '-') excluded.push(value);
    if (letter === 'X') {
      const list = fs.read(normalizePath(value, cwd));
      if (list === undefined) throw new Failure(`can't open '${value}': No such file or directory`);
      excluded.push(...list.split('\n').filter((line) => line !== ''));
    }
    if (letter !== 'C') continue;
    folder = normalizePath(value, folder);
    if (value === '' || !fs.isFolder(folder))
      throw new Failure(`can't change directory to '${value}': No such file or directory`);
  }
  return { folder, excluded };
}

/** Returns GNU tar's message about options after the last name, which have no effect. Empty if there are none. */
function idleOptions({ given, operands }: Options): string {
  const names: Readonly<Record<string, string>> = { '-': '--exclude', X: '--exclude-from', C: '-C' };
  const lines = given.flatMap(([letter, value, behind]) =>
    behind === operands.length && names[letter] ? `tar: ${names[letter]} ‘${value}’ has no effect\n` : [],
  );
  if (lines.length === 0) return '';
  return `tar: The following options were used after any non-optional arguments in archive create or update mode.  These options are positional and affect only arguments that follow them.  Please, rearrange them properly.\n${lines.join('')}`;
}

/**
 * Returns true if `--exclude` matches a path or one of its parent folders. GNU tar treats a pattern's leading and
 * trailing slashes literally.
 */
function isExcluded({ excluded }: Place, name: string, gnu: boolean): boolean {
  return excluded.some((pattern) => matchesExcludePattern(gnu ? pattern : pattern.replace(/^\/|\/$/g, ''), name));
}

/**
 * Reads the archive that `-r` and `-u` append to. Returns its entries, and its bytes without the trailing empty blocks.
 */
function extended(
  { fs, cwd }: Process,
  options: Options,
  name: string,
): { entries: readonly NearEntry[]; bytes: Uint8Array } {
  if (name === '-') throw new Failure("Options '-Aru' are incompatible with '-f -'");
  const path = normalizePath(name, cwd);
  if (fs.denies?.(path, 4) && fs.exists(path)) throw new Failure(`can't open '${name}': Permission denied`);
  const bytes = bytesOf(fs.read(path) ?? '');
  if ([...'zjJ'].some(options.has) || isCompressed(bytes)) throw new Failure('Cannot update compressed archives');
  return { entries: entriesOf(bytes, false), bytes: bytes.subarray(0, endOfTar(bytes)) };
}

function* create(process: Process, options: Options, names: readonly string[]): Run {
  const { fs } = process;
  const target = options.value('f') ?? '-';
  const told = target === '-' ? process.stderr : process.stdout;
  const entries: TarEntry[] = [];
  const paths: string[] = [];
  const gnu = isGnu(process);
  let status = 0;
  /** The prefix of the current operand (`/` or `../`) that is stripped from names in the archive. */
  let lead = '';
  const [fixedTime, since] = [parseTarTime(process, options.value('<')), parseTarTime(process, options.value('>'))];
  const old = options.has('c') ? undefined : extended(process, options, target);
  const times = new Map(options.has('u') ? old?.entries.map(({ name, time }) => [name, time]) : []);
  const renamed = tarTransformer(options.values.get('@'));
  const unread = (message: string): void => {
    const isForgiven = gnu && options.has('&');
    process.stderr(`tar: ${isForgiven ? message.replace(': Cannot', ': Warning: Cannot') : message}\n`);
    if (!isForgiven) status = gnu ? 2 : 1;
  };
  let place = placeOf(process, options);
  const turn = turnsOf(process);
  /** The resolved paths of the folders above the current name, to detect symbolic link loops. */
  const above = new Set<string>();
  const add = function* (name: string, path: string, isLinked = false): Run<void> {
    yield* turn();
    if (isExcluded(place, lead + name, gnu) || (target !== '-' && path === normalizePath(target, process.cwd))) return;
    const stat = fs.stat(path, !options.has('h')) ?? fs.stat(path, true);
    const kind = stat?.kind === 'link' ? 'link' : fs.isFolder(path) ? 'folder' : 'file';
    const real = kind === 'folder' && options.has('h') ? fs.resolve(path) : path;
    if (above.has(real)) return unread(`${name}: ${gnu ? 'Cannot stat: ' : ''}Too many levels of symbolic links`);
    const isCached = kind === 'folder' && (options.has('[') || options.has(']')) && isCache(process, path);
    if (isCached && options.has(']')) return;
    if (kind !== 'folder' && since !== undefined && stat && stat.modified < since) return;
    const content = kind === 'file' ? fs.read(path) : kind === 'folder' && fs.denies?.(path, 4) ? undefined : '';
    if (content === undefined) {
      if (stat) unread(`${gnu ? `${name}: Cannot open` : `can't open '${name}'`}: Permission denied`);
      return;
    }
    const { mode = 0o755, uid = 0, gid = 0, modified = 0, target: to = '' } = stat ?? {};
    const time = Math.floor(modified / second);
    const entry: TarEntry = {
      name,
      kind,
      mode,
      uid,
      gid,
      time: fixedTime === undefined ? time : Math.floor(fixedTime / second),
      data: bytesOf(content),
      ...(kind === 'link' && { target: to }),
    };
    const isNew = time > (times.get(name) ?? -1);
    if (isNew) entries.push(renamed(entry));
    if (isNew && !isLinked) paths.push(path);
    // GNU tar prints names as they were given, with the leading slash.
    if (isNew && options.has('v'))
      told(lineOf(gnu && lead.startsWith('/') ? { ...entry, name: `/${name}` } : entry, false));
    if (kind !== 'folder' || options.has('1')) return;
    // Files reached through a symbolic link belong to another folder, so `--remove-files` keeps them.
    const isBehind = isLinked || fs.readLink(path) !== undefined;
    above.add(real);
    const before = lead === '/' && name === '.' ? '' : `${name}/`;
    for (const inside of isCached ? [cacheTag] : fs.list(path))
      yield* add(before + inside, normalizePath(inside, path), isBehind);
    above.delete(real);
  };
  if (names.length === 0 && !old && !(gnu && options.values.has('T'))) throw new Failure('empty archive');
  // Both versions of tar warn once about a leading slash. GNU tar does so even if the file doesn't exist.
  const whole = names.find((name) => name.startsWith('/') && (gnu || fs.exists(normalizePath(name, place.folder))));
  for (const [index, name] of names.entries()) {
    // GNU tar applies an option only to the names after it.
    if (gnu) place = placeOf(process, options, index);
    if (name === whole)
      process.stderr(
        gnu ? "tar: Removing leading `/' from member names\n" : "tar: removing leading '/' from member names\n",
      );
    const path = normalizePath(name, place.folder);
    if (!fs.exists(path) && fs.readLink(path) === undefined) {
      unread(`${name}: ${gnu ? 'Cannot stat: ' : ''}No such file or directory`);
      continue;
    }
    const [upwards = ''] = (!options.has('P') && /^(?:.*\/)?\.\.(?:\/|$)/.exec(name)) || [];
    if (upwards && gnu) process.stderr(`tar: Removing leading \`${upwards}' from member names\n`);
    lead = upwards || (name.startsWith('/') ? '/' : '');
    // `link/` and `.` mean the folder that a symbolic link points to.
    const isInside = /(?:^|\/)\.?$/.test(name);
    yield* add(
      name.slice(upwards.length).replace(/^\/+|\/+$/g, '') || '.',
      isInside ? fs.resolve(path) : path,
      isInside && fs.resolve(path) !== path,
    );
  }
  const written = writeTar(entries, true);
  // GNU tar pads the archive to whole records.
  const length = (old?.bytes.length ?? 0) + written.length;
  const bytes = new Uint8Array(gnu ? Math.ceil(length / record) * record : length);
  if (old) bytes.set(old.bytes);
  bytes.set(written, old?.bytes.length);
  const isPacked = options.has('z') || (options.has('a') && /\.t?gz$/.test(target));
  const content = contentOf(isPacked ? compressed(bytes) : bytes);
  if (target === '-') process.stdout(content);
  else if (!writeFile(process, target, content)) return gnu ? 2 : 1;
  // `--remove-files` keeps a folder that still holds files that weren't archived.
  if (options.has('%'))
    for (const path of paths.reverse())
      if (fs.readLink(path) !== undefined || !fs.isFolder(path) || fs.list(path).length === 0) fs.remove(path);
  const idle = gnu && !options.values.has('T') ? idleOptions(options) : '';
  if (idle !== '') {
    process.stderr(idle);
    status = 2;
  }
  if (status !== 0)
    process.stderr(
      gnu
        ? 'tar: Exiting with failure status due to previous errors\n'
        : 'tar: error exit delayed from previous errors\n',
    );
  return status;
}

/** Lists the differences between a file and its archive entry, as `tar -d` reports them. */
function differences({ fs }: Process, path: string, stat: FileStat, entry: NearEntry): string[] {
  if (stat.kind !== entry.kind) return ['File type differs'];
  if (stat.kind === 'link') return stat.target === entry.target ? [] : ['Symlink differs'];
  const found = (stat.mode & 0o7777) === (entry.mode & 0o7777) ? [] : ['Mode differs'];
  if (stat.kind === 'folder') return found;
  if (stat.uid !== (entry.uid ?? 0)) found.push('Uid differs');
  if (stat.gid !== (entry.gid ?? 0)) found.push('Gid differs');
  if (Math.floor(stat.modified / second) !== entry.time) found.push('Mod time differs');
  if (stat.size !== entry.data.length) found.push('Size differs');
  else if (fs.read(path) !== contentOf(entry.data)) found.push('Contents differ');
  return found;
}

function* unpack(
  process: Process,
  options: Options,
  place: Place,
  names: readonly string[],
  entries: readonly NearEntry[],
): Run {
  const { fs } = process;
  const { folder } = place;
  // Strip leading slashes from the names: simulated archives never have them, although real tar keeps them with `-P`.
  const plain = (name: string): string => name.replace(/^\/+/, '');
  const wanted = names.map(plain);
  const absolute = { ...place, excluded: place.excluded.filter((pattern) => pattern.startsWith('/')) };
  const found = new Set<string>();
  const strip = Number(options.value('#') ?? 0);
  const keepsOwner = userId(process) === 0 && !options.has('o');
  const keepsModes = options.has('p') || (!options.has('^') && (userId(process) === 0 || !isGnu(process)));
  const allowed = keepsModes ? 0o7777 : 0o777 & ~(process.mask ?? usualMask);
  /**
   * Links are created last, so that no file is written through a link. Modes and times of folders are also set last,
   * because writing their files would change them.
   */
  const [links, folders]: [(() => void)[], (() => void)[]] = [[], []];
  const renamed = tarTransformer(options.values.get('@'));
  let status = 0;
  const gnu = isOfPackage(process, 'tar');
  const since = parseTarTime(process, options.value('>'));
  const turn = turnsOf(process);
  for (const entry of entries) {
    yield* turn();
    const own = plain(entry.name);
    const reason = wanted.find((name) => selectsTarEntry(name, own, !gnu || options.has('*')));
    if (wanted.length > 0 && reason === undefined) continue;
    if (isExcluded(place, own, gnu) || isExcluded(absolute, `/${own}`, gnu)) continue;
    if (since !== undefined && entry.time * second < since) continue;
    if (reason !== undefined) found.add(reason);
    if (options.has('t')) {
      process.stdout(lineOf(entry, options.has('v'), isGnu(process)));
      continue;
    }
    if (options.has('O')) {
      process.stdout(contentOf(entry.data));
      continue;
    }
    const { name: whole, target = '' } = renamed(entry);
    const name = (options.has('P') ? whole : whole.replace(/^\/+/, '')).split('/').slice(strip).join('/');
    if (name === '' || name.split('/').includes('..')) continue;
    if (options.has('v')) process.stdout(lineOf(entry, false));
    const path = normalizePath(name, folder);
    if (options.has('d')) {
      const stat = fs.stat(path, true);
      if (!stat) process.stderr(`tar: ${name}: Warning: Cannot stat: No such file or directory\n`);
      const lines = stat ? differences(process, path, stat, entry) : [];
      for (const line of lines) process.stdout(`${name}: ${line}\n`);
      if (!stat || lines.length > 0) status = 1;
      continue;
    }
    const { kind, mode, uid = 0, gid = 0 } = entry;
    const facts = {
      mode: mode & allowed,
      ...(keepsOwner && { uid, gid }),
      ...(!options.has('m') && { modified: entry.time * second }),
    };
    if (kind === 'folder') {
      if (path !== folder) fs.makeFolder(path);
      folders.unshift(() => keepFacts(fs, path, facts));
      continue;
    }
    if ((options.has('k') || options.has('!')) && fs.stat(path, true)) {
      if (options.has('k')) process.stderr(`tar: ${name}: Cannot open: File exists\n`);
      if (options.has('k')) status = isGnu(process) ? 2 : 1;
      continue;
    }
    const above = normalizePath('..', path);
    if (!fs.isFolder(above)) fs.makeFolder(above);
    if (fs.readLink(path) !== undefined || (kind === 'link' && !fs.isFolder(path))) fs.remove(path);
    if (kind === 'link') links.unshift(() => fs.link(path, target));
    else {
      fs.write(path, contentOf(entry.data));
      keepFacts(fs, path, facts);
    }
  }
  for (const step of [...links, ...folders]) step();
  const missing = wanted.find((name) => !found.has(name));
  if (gnu && !options.has('*') && /[*?[]/.test(missing ?? ''))
    process.stderr(
      'tar: Pattern matching characters used in file names\ntar: Use --wildcards to enable pattern matching, or --no-wildcards to suppress this warning\n',
    );
  if (missing !== undefined) throw new Failure(`${missing}: not found in archive`);
  return status;
}
