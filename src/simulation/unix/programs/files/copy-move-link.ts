import { messageOf } from '../../../../api/errors';
import { keepFacts } from '../../files';
import { busy, normalizePath } from '../../files/file-system';
import { usualMask } from '../../files/masked';
import { isGnu } from '../../gnu';
import type { OptionSpec, Options } from '../../options';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import type { Run } from '../../run-command';
import { turnsOf } from '../../run-command';
import { isPromptOptionSet, physicalPath, yesNoPrompt } from '../careful';
import { readFileText } from '../given';
import { backUp, backupNote, backupOptions } from './backups';
import { relativePathFrom } from './realpath';

/** The source and target of one copy, move or link: as given on the command line, and as absolute paths. */
interface Way {
  readonly from: string;
  readonly to: string;
  readonly source: string;
  readonly target: string;
}

/** Copies, moves or links one file. Returns an error message if that fails. */
type Step = (process: Process, way: Way, options: Options) => string | undefined | Run<string | undefined>;

const own = (name: string): string => name.replace(/\/+$/, '').replace(/^.*\//, '');
const inside = (folder: string, name: string): string => `${folder.replace(/\/$/, '')}/${name}`;

/**
 * Builds cp, mv or ln from its step for one file. Handles `FROM... TO` and `-t FOLDER FROM...`, where the target is a
 * folder or a new name.
 */
function toPlaces(spec: OptionSpec, text: string, step: Step): Program {
  return function* (process) {
    const { argv, cwd, fs, stderr } = process;
    const options = readOptions(argv.slice(1), spec);
    const name = own(argv[0]!);
    if (options.wrong !== undefined && !isGnu(process)) return usage(process, text, options.wrong);
    const operands = [...options.operands];
    const folder = options.value('t');
    // `ln -s TARGET` creates a link with the same name in the working folder.
    const last = folder ?? (operands.length === 1 && name === 'ln' ? '.' : operands.pop());
    const complain = (why: string): number => {
      stderr(`${name}: ${why}\n`);
      return 1;
    };
    if (options.wrong !== undefined) return complain(`${options.wrong}\nTry '${name} --help' for more information.`);
    if (last === undefined) return complain('missing file operand');
    if (operands.length === 0) return complain(`missing destination file operand after '${last}'`);
    if (last === '' || operands.includes('')) return complain(missing(process, '', "can't stat"));
    const lost = [last, ...(options.has('s') ? [] : operands)].find((one) => physicalPath(fs, one, cwd) === undefined);
    if (lost !== undefined) return complain(missing(process, lost, "can't stat"));
    const at = (one: string): string => physicalPath(fs, one, cwd) ?? normalizePath(one, cwd);
    const path = at(last);
    const isLink = fs.readLink(path) !== undefined;
    const into = fs.isFolder(path) && !options.has('T') && !(isLink && options.has('n') && name === 'ln');
    if (!into && (operands.length > 1 || folder !== undefined)) {
      const isThere = !isGnu(process) || process.fs.exists(normalizePath(last, process.cwd));
      return complain(`target '${last}'${isThere ? ' is not a directory' : ': No such file or directory'}`);
    }
    let status = 0;
    const ask = yesNoPrompt(process);
    for (const from of operands) {
      // `cp --parents` keeps the source's folders in the target path.
      const below = options.has('%') ? from.replace(/^\/+/, '') : own(from);
      const to = into ? (last === '.' && name === 'ln' ? below : inside(last, below)) : last;
      // `link/` and `link/.` mean the folder that a symbolic link points to.
      const source = at(from);
      const way = {
        from,
        to,
        source: name === 'cp' && /\/\.?$/.test(from) ? fs.resolve(source) : source,
        target: at(to),
      };
      if (!into && last.endsWith('/') && name !== 'ln' && fs.stat(source)?.kind === 'file' && !fs.isFolder(path)) {
        status = complain(
          `cannot ${name === 'mv' ? `move '${from}' to` : 'create regular file'} '${last}': Not a directory`,
        );
        continue;
      }
      // A trailing slash requires a folder, so mv refuses a link or file that is named with one.
      if (name === 'mv' && from.endsWith('/') && (fs.stat(source, true)?.kind ?? 'folder') !== 'folder') {
        status = complain(
          `cannot ${fs.isFolder(source) ? `move '${from}' to '${to}'` : `stat '${from}'`}: Not a directory`,
        );
        continue;
      }
      const isFile = fs.stat(way.target)?.kind === 'file';
      // mv and ln replace a symbolic link itself, and don't touch the file that it points to.
      const replacesLink = name !== 'cp' && fs.readLink(way.target) !== undefined;
      if (isFile && !replacesLink && fs.resolve(source) === fs.resolve(way.target)) {
        status = complain(`'${from}' and '${to}' are the same file`);
        continue;
      }
      if (
        isFile &&
        isPromptOptionSet(options, 'i') &&
        !(yield* ask(`${name}: ${name === 'ln' ? 'replace' : 'overwrite'} '${to}'? `))
      )
        continue;
      let why: string | undefined;
      try {
        if (options.has('%') && fs.exists(source)) fs.makeFolder(normalizePath('..', way.target));
        const result = step(process, way, options);
        why = typeof result === 'object' ? yield* result : result;
      } catch (error) {
        why = messageOf(error);
      }
      if (why !== undefined) status = complain(why);
    }
    return status;
  };
}

const missing = (process: Process, name: string, busybox: string): string =>
  `${isGnu(process) ? 'cannot stat' : busybox} '${name}': No such file or directory`;

/** Copies a file, link or folder. Continues after errors: it prints all but the last error, and returns the last. */
function copyWhole(process: Process, whole: Way, options: Options, told: boolean): Run<string | undefined> {
  const { fs, stdout, mask = usualMask } = process;
  const turn = turnsOf(process);
  const keepsLinks = [...'adPrR'].some(options.has) && !options.has('L');
  const keeps = options.has('a') || options.has('p');
  /** `above` holds the source's parent folders, to detect symbolic link loops. */
  function* copy({ from, to, source, target }: Way, above: readonly string[]): Run<string | undefined> {
    yield* turn();
    const stat = fs.stat(source, keepsLinks && !(options.has('H') && above.length === 0));
    const isCopied = stat?.kind === 'link' || (fs.exists(source) && !fs.isFolder(source) && !fs.denies?.(source, 4));
    const backup = isCopied ? backUp(process, options, source, target, to) : undefined;
    // With `-f` or `--remove-destination`, an unwritable target is removed and created again.
    const isInWay = [...'f!'].some(options.has) && fs.stat(target)?.kind === 'file' && fs.denies?.(target, 2);
    const isNew = isInWay || !fs.exists(target);
    const facts = stat && (keeps ? stat : isNew ? { mode: stat.mode & ~mask } : undefined);
    if (stat?.kind !== 'folder' && fs.stat(target, true)?.kind === 'folder')
      return `cannot overwrite directory '${to}' with non-directory`;
    let failure: string | undefined;
    if (stat?.kind === 'link') {
      fs.remove(target);
      fs.link(target, stat.target ?? '');
    } else if (fs.isFolder(source)) {
      const place = options.has('L') ? fs.resolve(source) : source;
      if (above.includes(place)) return `cannot copy cyclic symbolic link '${from}'`;
      if (!fs.isFolder(target)) fs.makeFolder(target);
      if (told) stdout(`'${from}' -> '${to}'\n`);
      if (fs.denies?.(source, 4)) return `cannot access '${from}': Permission denied`;
      for (const name of fs.list(source)) {
        const inner = {
          from: inside(from, name),
          to: inside(to, name),
          source: inside(source, name),
          target: inside(target, name),
        };
        if (!fs.isFolder(inner.source) && stays(process, inner, options)) continue;
        const why = yield* copy(inner, [...above, place]);
        if (why !== undefined && failure !== undefined) process.stderr(`${own(process.argv[0]!)}: ${failure}\n`);
        failure = why ?? failure;
      }
      if (facts) keepFacts(fs, target, facts);
      return failure;
    } else {
      const content = readFileText(fs, source);
      if (content === undefined)
        return stat ? `cannot open '${from}' for reading: Permission denied` : missing(process, from, "can't stat");
      if (isInWay) fs.remove(target);
      fs.write(target, content);
      if (stat?.kind === 'file' && facts) keepFacts(fs, target, facts);
    }
    if (told) stdout(`'${from}' -> '${to}'${backupNote(backup)}\n`);
    return undefined;
  }
  return copy(whole, []);
}

/** Returns true if `-n` or `-u` keeps an existing target from being replaced. */
function stays({ fs }: Process, { source, target }: Way, options: Options): boolean {
  if (!fs.exists(target)) return false;
  return options.has('n') || (options.has('u') && (fs.stat(source)?.modified ?? 0) <= (fs.stat(target)?.modified ?? 0));
}

function makeLink(process: Process, { from, to, source, target }: Way, options: Options): string | undefined {
  const { fs, stdout } = process;
  const symbolic = options.has('s');
  if (!symbolic && !fs.exists(source))
    return isGnu(process)
      ? `failed to access '${from}': No such file or directory`
      : `${from}: No such file or directory`;
  const backup = backUp(process, options, symbolic ? undefined : source, target, to);
  // In the user's shell, built-in programs have no file content and don't count as existing, so that a script can
  // install its own in their place.
  const isThere = process.outside ? fs.read(target) !== undefined || fs.isFolder(target) : fs.exists(target);
  if (isThere || fs.readLink(target) !== undefined) {
    if (!['f', 'i'].some((letter) => options.has(letter)))
      return isGnu(process)
        ? `failed to create ${symbolic ? 'symbolic' : 'hard'} link '${to}': File exists`
        : `${to}: File exists`;
    if (fs.stat(target, true)?.kind === 'folder') return `${to}: cannot overwrite directory`;
    fs.remove(target);
  }
  // A hard link is simulated as a copy, so writing to one file doesn't change the other.
  if (symbolic) fs.link(target, options.has('r') ? relativePathFrom(normalizePath('..', target), source) : from);
  else fs.write(target, fs.read(source) ?? '');
  if (options.has('v')) stdout(`${backup ? `'${backup}' ~ ` : ''}'${to}' -> '${from}'\n`);
  return undefined;
}

export const cp = toPlaces(
  {
    flags: 'abrRpdfinuvTLPHlsx',
    values: 'tS',
    long: {
      ...{ archive: 'a', recursive: 'r', verbose: 'v', force: 'f', update: 'u', 'no-clobber': 'n', preserve: 'p' },
      ...{
        ...backupOptions,
        link: 'l',
        'no-preserve': 'x',
        reflink: 'x',
        'remove-destination': '!',
        interactive: 'i',
        'symbolic-link': 's',
        sparse: 'x',
      },
      ...{ 'target-directory': 't', 'no-target-directory': 'T', dereference: 'L', 'no-dereference': 'P', parents: '%' },
    },
  },
  'cp [-arPLHpfinlsTu] SOURCE DEST',
  (process, way, options) => {
    const { fs } = process;
    if (!fs.exists(way.source) && fs.readLink(way.source) === undefined && way.source !== '/dev/null')
      return missing(process, way.from, "can't stat");
    if (way.source === way.target) return `'${way.from}' and '${way.to}' are the same file`;
    const whole = options.has('r') || options.has('R') || options.has('a');
    if (fs.isFolder(way.source) && !whole)
      return `${isGnu(process) ? '-r not specified; ' : ''}omitting directory '${way.from}'`;
    if (way.target.startsWith(`${way.source}/`))
      return `cannot copy a directory, '${way.from}', into itself, '${way.to}'`;
    if (!fs.isFolder(normalizePath('..', way.target)))
      return `${isGnu(process) ? `cannot create ${fs.isFolder(way.source) ? 'directory' : 'regular file'}` : "can't create"} '${way.to}': No such file or directory`;
    if (!fs.isFolder(way.source) && stays(process, way, options)) return undefined;
    if (options.has('!') && fs.readLink(way.target) !== undefined) fs.remove(way.target);
    if (!options.has('s') || fs.isFolder(way.source)) return copyWhole(process, way, options, options.has('v'));
    return makeLink(process, way, options);
  },
);

export const mv = toPlaces(
  {
    flags: 'bfinuvT',
    values: 'tS',
    long: {
      ...backupOptions,
      verbose: 'v',
      force: 'f',
      interactive: 'i',
      update: 'u',
      'no-clobber': 'n',
      'target-directory': 't',
      'no-target-directory': 'T',
    },
  },
  'mv [-finT] SOURCE DEST',
  function* (process, way, options) {
    const { fs, stdout } = process;
    const { from, to, source, target } = way;
    const isLink = fs.readLink(source) !== undefined;
    if (!fs.exists(source) && !isLink) return missing(process, from, "can't rename");
    if (source === target) return `'${from}' and '${to}' are the same file`;
    if (target.startsWith(`${source}/`)) return `cannot move '${from}' to a subdirectory of itself, '${to}'`;
    if (!fs.isFolder(normalizePath('..', target)))
      return `${isGnu(process) ? 'cannot move' : "can't rename"} '${from}'${isGnu(process) ? ` to '${to}'` : ''}: No such file or directory`;
    if (stays(process, way, options)) return undefined;
    if (fs.isFolder(target) && fs.list(target).length > 0 && fs.readLink(target) === undefined)
      return `cannot move '${from}' to '${to}': Directory not empty`;
    if (fs.isMountPoint?.(source) || fs.isMountPoint?.(target))
      return `${isGnu(process) ? `cannot move '${from}' to '${to}'` : `can't rename '${from}'`}: ${busy}`;
    const backup = backUp(process, options, source, target, to);
    if (fs.rename) {
      if (fs.isFolder(target) && fs.readLink(target) === undefined) fs.remove(target);
      fs.rename(source, target);
    } else {
      const why = yield* copyWhole(process, way, readOptions(['-af'], { flags: 'af' }), false);
      if (why !== undefined) return why;
      fs.remove(source);
    }
    if (options.has('v')) stdout(`renamed '${from}' -> '${to}'${backupNote(backup)}\n`);
    return undefined;
  },
);

export const ln = toPlaces(
  {
    flags: 'sfnvrTib',
    values: 'tS',
    long: {
      ...backupOptions,
      symbolic: 's',
      force: 'f',
      'no-dereference': 'n',
      verbose: 'v',
      relative: 'r',
      'target-directory': 't',
    },
  },
  'ln [-sfnbtv] [-S SUF] TARGET... LINK|DIR',
  makeLink,
);
