import { messageOf } from '../../../../api/errors';
import { pipeBit } from '../../files/file-facts';
import { busy, normalizePath } from '../../files/file-system';
import { noteGap } from '../../gap';
import { isGnu } from '../../gnu';
import { renewPipe } from '../../named-pipe';
import type { OptionSpec, Options } from '../../options';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import type { Run } from '../../run-command';
import { derive, finish } from '../../run-command';
import { isPromptOptionSet, physicalPath, yesNoPrompt } from '../careful';
import { parseTouchTimestamp, pointInTime } from '../system/time-text';

/** The wording of a program's error about a path: BusyBox's text, and GNU's text with its quotation marks. */
interface Words {
  readonly busybox: string;
  readonly gnu: string;
  readonly quotes: readonly [string, string];
}

/** Builds a program that runs `action` on each path argument, and prints errors as `name: what 'path': why`. */
function onPaths(
  words: Words,
  spec: OptionSpec,
  action: (process: Process, path: string, options: Options, given: string) => string | undefined,
): Program {
  return (process) => {
    const options = readOptions(process.argv.slice(1), spec);
    const { argv, cwd, stderr } = process;
    if (options.wrong !== undefined && !isGnu(process))
      return usage(process, `${argv[0]} [OPTIONS] FILE...`, options.wrong);
    if (options.wrong !== undefined || (options.operands.length === 0 && !options.has('f'))) {
      stderr(`${argv[0]}: ${options.wrong ?? 'missing operand'}\nTry '${argv[0]} --help' for more information.\n`);
      return 1;
    }
    let status = 0;
    for (const given of options.operands) {
      let why: string | undefined;
      try {
        // An empty name, such as that from an unset variable, must not mean the working folder.
        if (given === '') why = options.has('f') ? undefined : 'No such file or directory';
        else why = action(process, normalizePath(given, cwd), options, given);
      } catch (error) {
        why = messageOf(error);
      }
      if (why === undefined) continue;
      const { busybox, gnu, quotes } = words;
      const what = isGnu(process) ? `${gnu} ${quotes.join(given)}` : busybox === '' ? given : `${busybox} '${given}'`;
      stderr(`${argv[0]}: ${what}: ${why}\n`);
      status = 1;
    }
    return status;
  };
}

const plain = ["'", "'"] as const;

/** `mkfifo [-m MODE] NAME...` creates named pipes. */
export const makePipe = onPaths(
  { busybox: '', gnu: 'cannot create fifo', quotes: plain },
  { values: 'm', long: { mode: 'm' } },
  (process, path, options) => {
    const { fs } = process;
    if (fs.exists(path)) return 'File exists';
    if (!fs.isFolder(normalizePath('..', path))) return 'No such file or directory';
    renewPipe(process, path);
    fs.write(path, '');
    fs.change(path, { mode: pipeBit | Number.parseInt(options.value('m') ?? '644', 8) });
    return undefined;
  },
);

export const touch = onPaths(
  { busybox: '', gnu: 'cannot touch', quotes: plain },
  { flags: 'acmh', values: 'dtr', long: { date: 'd', reference: 'r', 'no-create': 'c' } },
  ({ fs, sim, cwd }, path, options) => {
    if (!fs.exists(path) && !options.has('c')) {
      if (!fs.isFolder(normalizePath('..', path))) return 'No such file or directory';
      fs.write(path, '');
    }
    const [date, time, like] = [options.value('d'), options.value('t'), options.value('r')];
    let modified = date === undefined ? sim.now : pointInTime(date, sim.now);
    if (time !== undefined) modified = parseTouchTimestamp(time, sim.now);
    if (like !== undefined) modified = fs.stat(normalizePath(like, cwd))?.modified;
    if (modified === undefined) return `invalid date format ‘${date ?? time ?? like}’`;
    if (fs.exists(path)) fs.change(path, { modified });
    return undefined;
  },
);

const ofRemove = { flags: 'rRfvdiI', long: { recursive: 'r', force: 'f', verbose: 'v', dir: 'd', interactive: 'i' } };

const removeAll = onPaths(
  { busybox: "can't remove", gnu: 'cannot remove', quotes: plain },
  ofRemove,
  (process, _, options, given) => {
    const { fs, cwd, stdout } = process;
    const path = physicalPath(fs, given, cwd);
    if (path === undefined) return options.has('f') ? undefined : 'No such file or directory';
    if (given.endsWith('/') && fs.exists(path) && !fs.isFolder(path))
      return options.has('f') ? undefined : 'Not a directory';
    // For GNU rm, `link/` means the folder that the link points to, and the link stays. `link/.` means that for BusyBox
    // too.
    const isBehind = fs.readLink(path) !== undefined && (isGnu(process) ? /\/\.?$/ : /\/\.$/).test(given);
    const isFolder = fs.isFolder(path) && (isBehind || fs.readLink(path) === undefined);
    const whole = options.has('r') || options.has('R');
    if (isFolder && !whole && !(options.has('d') && fs.list(path).length === 0))
      return options.has('d') ? 'Directory not empty' : 'Is a directory';
    if (/(?:^|\/)\.\.?\/*$/.test(given) && isFolder) return "refusing to remove '.' or '..' directory";
    // The real rm empties the linked folder. The simulation refuses, because one stray slash could delete the user's
    // files.
    if (isBehind && isFolder && fs.list(path).length > 0) {
      noteGap(process);
      return "emptying a folder through a link isn't simulated";
    }
    if (isBehind) return options.has('f') ? undefined : 'Not a directory';
    if (fs.isMountPoint?.(path)) {
      let why = busy;
      for (const name of isFolder ? fs.list(path) : []) {
        try {
          fs.remove(normalizePath(name, path));
        } catch (error) {
          why = messageOf(error);
        }
      }
      return why;
    }
    const gone = options.has('v') ? removed(given, path) : '';
    if (!fs.remove(path)) return options.has('f') ? undefined : 'No such file or directory';
    stdout(gone);
    return undefined;

    function removed(name: string, at: string): string {
      if (!fs.isFolder(at) || fs.readLink(at) !== undefined) return fs.exists(at) ? `removed '${name}'\n` : '';
      const inside = fs.list(at).map((one) => removed(`${name.replace(/\/$/, '')}/${one}`, normalizePath(one, at)));
      return `${inside.join('')}removed directory '${name}'\n`;
    }
  },
);

/** `rm` removes files. It asks about each file with `-i`, and once with `-I`. */
export const remove: Program = (process) => {
  const { argv, cwd, fs } = process;
  const options = readOptions(argv.slice(1), ofRemove);
  const { operands } = options;
  const whole = options.has('r') || options.has('R');
  const asksOnce = isPromptOptionSet(options, 'I') && (whole || operands.length > 3);
  if (options.wrong !== undefined || (!asksOnce && !isPromptOptionSet(options, 'i'))) return removeAll(process);
  const ask = yesNoPrompt(process);
  function* one(name: string): Run {
    const path = normalizePath(name, cwd);
    const stat = name === '' ? undefined : fs.stat(path, true);
    const isFolder = stat?.kind === 'folder';
    let status = 0;
    if (isFolder && whole && fs.list(path).length > 0) {
      if (!(yield* ask(`rm: descend into directory '${name}'? `))) return 0;
      for (const inner of fs.list(path)) status |= yield* one(`${name}/${inner}`);
      if (fs.list(path).length > 0) return status;
    }
    const kind = isFolder
      ? 'directory '
      : !isGnu(process)
        ? ''
        : stat?.kind === 'link'
          ? 'symbolic link '
          : 'regular file ';
    if (stat && !(yield* ask(`rm: remove ${kind}'${name}'? `))) return status;
    const letters = `${whole || options.has('d') ? 'd' : ''}${options.has('v') ? 'v' : ''}`;
    return (
      status |
      (yield* finish(removeAll, derive(process, { argv: ['rm', ...(letters ? [`-${letters}`] : []), '--', name] })))
    );
  }
  return (function* (): Run {
    const count = `${operands.length} argument${operands.length === 1 ? '' : 's'}${whole ? ' recursively' : ''}`;
    if (asksOnce) return (yield* ask(`rm: remove ${count}? `)) ? yield* finish(removeAll, process) : 0;
    let status = 0;
    for (const name of operands) status |= yield* one(name);
    return status;
  })();
};

export const makeFolder = onPaths(
  { busybox: "can't create directory", gnu: 'cannot create directory', quotes: ['‘', '’'] },
  { flags: 'pv', values: 'm', long: { parents: 'p', verbose: 'v', mode: 'm' } },
  ({ fs, stdout }, path, options, given) => {
    if (fs.exists(path)) {
      const isFolder = fs.isFolder(path);
      return (isFolder && fs.keepFolder?.(path)) || (isFolder && options.has('p')) ? undefined : 'File exists';
    }
    let above = normalizePath('..', path);
    const hasParent = fs.isFolder(above);
    while (above !== '/' && !fs.exists(above)) above = normalizePath('..', above);
    if (!fs.isFolder(above) && fs.stat(above)?.kind === 'file') return 'Not a directory';
    if (!options.has('p') && !hasParent) return 'No such file or directory';
    const parts = given.split('/');
    const made = parts
      .map((_, index) => parts.slice(0, index + 1).join('/'))
      .filter((one) => one !== '' && !fs.exists(normalizePath(one, path.slice(0, path.length - given.length) || '/')));
    fs.makeFolder(path);
    const mode = options.value('m');
    if (mode !== undefined && /^[0-7]+$/.test(mode)) fs.change(path, { mode: Number.parseInt(mode, 8) });
    if (options.has('v')) for (const one of made) stdout(`mkdir: created directory '${one}'\n`);
    return undefined;
  },
);
