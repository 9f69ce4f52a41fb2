import type { Micros } from '../../../runtime';
import { second } from '../../../runtime';
import type { FileStat } from '../../files/file-facts';
import { normalizePath } from '../../files/file-system';
import { noteGap } from '../../gap';
import { isGnu } from '../../gnu';
import { Expression } from '../../library/expression';
import type { Process, Program } from '../../process';
import { noInput } from '../../process';
import type { Run } from '../../run-command';
import { call, derive } from '../../run-command';
import { fitsPattern } from '../../shell/expansion/pattern';
import { groupName, modeText, userName } from '../accounts/accounts';
import type { Asking } from '../careful';
import { yesNoPrompt } from '../careful';
import { kilobytes } from '../human';
import { dateText, formattedTime } from '../system/date';
import { pointInTime } from '../system/time-text';
import { inode } from './stat';

/** A file that `find` visits, with the name to print and its absolute path. */
interface Entry {
  readonly name: string;
  readonly path: string;
  readonly depth: number;
  /** The path argument from which the search reached this file. */
  readonly start: string;
  readonly stat: FileStat;
}

type Test = (entry: Entry) => boolean | Run<boolean>;

/** Evaluates a test for a file, waiting for any command that the test runs. */
function* answer(test: Test, entry: Entry): Run<boolean> {
  const result = test(entry);
  return typeof result === 'boolean' ? result : yield* result;
}

/** An error in the expression of `find`, or a path that can't be searched. */
class FindError extends Error {}

const kinds: Readonly<Record<string, FileStat['kind']>> = { f: 'file', d: 'folder', l: 'link', c: 'device', p: 'pipe' };
const minute = 60 * second;
const day = 86_400 * second;

/** Parses the expression of `find [PATH...] [EXPRESSION]` and runs the search. */
class Search {
  #at = 0;
  #acts = false;
  #pruned = false;
  #over = false;
  #deepest = Number.POSITIVE_INFINITY;
  #highest = 0;
  #inside = false;
  #follow = false;
  #extended = false;
  status = 0;
  /** The commands of `-exec ... {} +`, which run once at the end with all the names. */
  readonly #gathered: { readonly argv: readonly string[]; readonly names: string[] }[] = [];

  constructor(
    private readonly process: Process,
    private readonly words: readonly string[],
  ) {}

  /** Searches `paths`. If `links` is `-L`, follows all symbolic links; if it is `-H`, only those in `paths`. */
  *run(paths: readonly string[], links: string | undefined): Run {
    const test = this.#either();
    if (links === '-L') this.#follow = true;
    if (this.#at < this.words.length) throw new FindError(`paths must precede expression: \`${this.words[this.#at]}'`);
    if (this.words.includes('-delete') && this.words.includes('-prune') && !this.words.includes('-depth'))
      throw new FindError('-delete turns on -depth, with which -prune does nothing: add -depth to go on');
    if ([this.#deepest, this.#highest].some(Number.isNaN)) throw new FindError('-maxdepth and -mindepth take a number');
    for (const name of paths) {
      const path = normalizePath(name, this.process.cwd);
      const follows = this.#follow || links === '-H' || /\/\.?$/.test(name);
      const { fs } = this.process;
      const stat = fs.stat(path, !follows) ?? fs.stat(path, true) ?? this.#folder(path);
      if (stat && name !== '') yield* this.#visit({ name, path, depth: 0, start: name, stat }, test);
      else {
        const quoted = isGnu(this.process) ? `‘${name}’` : name;
        this.process.stderr(`find: ${quoted}: No such file or directory\n`);
        this.status = 1;
      }
    }
    for (const { argv, names } of this.#gathered)
      if (names.length > 0 && (yield* this.#command(argv.flatMap((word) => (word === '{}' ? names : [word])))) !== 0)
        this.status = 1;
    return this.status;
  }

  #folder(path: string): FileStat | undefined {
    if (!this.process.fs.isFolder(path)) return undefined;
    return { kind: 'folder', size: 4_096, mode: 0o755, uid: 0, gid: 0, modified: 0 };
  }

  /**
   * Tests a file and descends into it. When links are followed, `above` holds the resolved parent folders, to detect
   * loops.
   */
  *#visit(entry: Entry, test: Test, above: readonly string[] = []): Run<void> {
    const { fs, turn } = this.process;
    const within = this.#follow ? [...above, fs.resolve(entry.path)] : above;
    if (turn) yield this.process.turn!();
    const look = function* (this: Search): Run<void> {
      if (entry.depth < this.#highest) return;
      const fits = yield* answer(test, entry);
      if (fits && !this.#acts && !this.#over) this.process.stdout(`${entry.name}\n`);
    };
    this.#pruned = false;
    if (!this.#inside) yield* look.call(this);
    const enters = entry.stat.kind === 'folder' && !this.#pruned && entry.depth < this.#deepest;
    if (enters && fs.denies?.(entry.path, 4)) {
      this.process.stderr(`find: ${isGnu(this.process) ? `‘${entry.name}’` : entry.name}: Permission denied\n`);
      this.status = 1;
    } else if (enters)
      for (const name of fs.list(entry.path)) {
        if (this.#over) return;
        const path = normalizePath(name, entry.path);
        // A link to a parent folder would cause an endless loop.
        if (this.#follow && within.includes(fs.resolve(path))) continue;
        const stat = fs.stat(path, !this.#follow) ?? fs.stat(path, true) ?? this.#folder(path);
        const shown = entry.name.endsWith('/') ? entry.name + name : `${entry.name}/${name}`;
        if (stat)
          yield* this.#visit({ name: shown, path, depth: entry.depth + 1, start: entry.start, stat }, test, within);
      }
    if (this.#inside && !this.#over) yield* look.call(this);
  }

  *#command(argv: readonly string[], cwd = this.process.cwd): Run {
    return yield* call(derive(this.process, { argv, cwd, stdin: noInput, takesPlace: false }), 'find');
  }

  // Parsing the expression

  #either(): Test {
    let left = this.#both();
    while (this.#takes('-o') || this.#takes('-or')) {
      const [first, second_] = [left, this.#both()];
      left = function* (entry) {
        return (yield* answer(first, entry)) || (yield* answer(second_, entry));
      };
    }
    return left;
  }

  #both(): Test {
    let left = this.#not();
    for (;;) {
      const next = this.words[this.#at];
      if (next === undefined || next === ')' || next === '-o' || next === '-or') return left;
      if (next === '-a' || next === '-and') this.#at++;
      const [first, second_] = [left, this.#not()];
      left = function* (entry) {
        return (yield* answer(first, entry)) && (yield* answer(second_, entry));
      };
    }
  }

  #not(): Test {
    if (this.#takes('!') || this.#takes('-not')) {
      const test = this.#not();
      return function* (entry) {
        return !(yield* answer(test, entry));
      };
    }
    if (this.#takes('(')) {
      const test = this.#either();
      if (!this.#takes(')')) throw new FindError("invalid expression; expected to find a ')' but didn't see one");
      return test;
    }
    return this.#primary();
  }

  #takes(word: string): boolean {
    if (this.words[this.#at] !== word) return false;
    this.#at++;
    return true;
  }

  /** Parses one option, test or action, together with its arguments. */
  #primary(): Test {
    const word = this.words[this.#at];
    if (word === undefined) return () => true;
    this.#at++;
    const value = (): string => {
      const next = this.words[this.#at++];
      if (next === undefined) throw new FindError(`missing argument to \`${word}'`);
      return next;
    };
    const test =
      this.#option(word, value) ??
      this.#nameTest(word, value) ??
      this.#metadataTest(word, value) ??
      this.#action(word, value);
    // Nothing in the expression runs after `-quit`.
    if (test) return (entry) => !this.#over && test(entry);
    throw new FindError(/^-/.test(word) ? `unknown predicate \`${word}'` : `paths must precede expression: \`${word}'`);
  }

  /** Parses an option of the whole search, such as `-maxdepth`, or `-true` or `-false`. */
  #option(word: string, value: () => string): Test | undefined {
    switch (word) {
      case '-maxdepth':
        this.#deepest = Number(value());
        return () => true;
      case '-mindepth':
        this.#highest = Number(value());
        return () => true;
      case '-depth':
      case '-d':
        this.#inside = true;
        return () => true;
      case '-follow':
        this.#follow = true;
        return () => true;
      case '-regextype':
        this.#extended = /extended|egrep|awk/.test(value());
        return () => true;
      case '-xdev':
      case '-mount':
      case '-noleaf':
      case '-daystart':
      case '-ignore_readdir_race':
      case '-true':
        return () => true;
      case '-false':
        return () => false;
    }
    return undefined;
  }

  /** Parses a test of a file's name, path or link target, such as `-name` or `-regex`. */
  #nameTest(word: string, value: () => string): Test | undefined {
    const own = (name: string) => name.slice(name.lastIndexOf('/') + 1) || name;
    const low = (text: string) => (word.startsWith('-i') ? text.toLowerCase() : text);
    switch (word) {
      case '-name':
      case '-iname': {
        const pattern = low(value());
        return ({ name }) => fitsPattern(pattern, low(own(name)));
      }
      case '-path':
      case '-ipath':
      case '-wholename': {
        const pattern = low(value());
        return ({ name }) => fitsPattern(pattern, low(name));
      }
      case '-lname': {
        const pattern = value();
        return ({ stat }) => stat.target !== undefined && fitsPattern(pattern, stat.target);
      }
      case '-regex':
      case '-iregex': {
        const given = value();
        // In the default Emacs syntax, groups and alternatives are written with a backslash.
        const source = this.#extended
          ? given
          : given.replace(/\\([()|{}])|([()|{}])/g, (_, sign, bare) => sign ?? `\\${bare}`);
        const expression = Expression.of(`^(${source})$`, { ignoreCase: word === '-iregex' });
        return ({ name }) => expression.test(name);
      }
    }
    return undefined;
  }

  /** Parses a test of a file's type, size, age, permissions or owner. */
  #metadataTest(word: string, value: () => string): Test | undefined {
    const { process } = this;
    const { sim, fs } = process;
    switch (word) {
      case '-type':
      case '-xtype': {
        const wanted = value().split(',');
        const unknown = wanted.find((one) => !/^[fdlcbps]$/.test(one));
        if (unknown !== undefined) throw new FindError(`Unknown argument to ${word}: ${unknown}`);
        // `-xtype` tests a link's target, so only a broken link counts as a link.
        const kindOf = ({ path, stat }: Entry) => ((word === '-xtype' && fs.stat(path)) || stat).kind;
        return (entry) => wanted.some((one) => kinds[one] === kindOf(entry));
      }
      case '-size': {
        const [, sign = '', count = '', unit = 'b'] = /^([+-]?)(\d+)([ckMGbw]?)$/.exec(value()) ?? [];
        if (count === '') throw new FindError('invalid -size argument');
        const size = { c: 1, w: 2, b: 512, k: 1_024, M: 1_048_576, G: 1_073_741_824 }[unit || 'b'] ?? 512;
        return ({ stat }) => compares(sign, Math.ceil(stat.size / size), Number(count));
      }
      case '-empty':
        return ({ stat, path }) =>
          stat.kind === 'folder' ? fs.list(path).length === 0 : stat.kind === 'file' && stat.size === 0;
      case '-mtime':
      case '-atime':
      case '-ctime':
        return this.#age(value(), day);
      case '-mmin':
      case '-amin':
      case '-cmin':
        return this.#age(value(), minute);
      case '-newer':
      case '-newermt':
      case '-cnewer':
      case '-anewer': {
        const text = value();
        const time =
          word === '-newermt' ? pointInTime(text, sim.now) : fs.stat(normalizePath(text, process.cwd))?.modified;
        if (time === undefined) throw new FindError(`‘${text}’: No such file or directory`);
        return ({ stat }) => stat.modified > time;
      }
      case '-perm':
        return permission(value());
      case '-user':
      case '-uid': {
        const user = value();
        return ({ stat }) => String(stat.uid) === user || userName(fs, stat.uid) === user;
      }
      case '-group':
      case '-gid': {
        const group = value();
        return ({ stat }) => String(stat.gid) === group || groupName(fs, stat.gid) === group;
      }
      case '-nouser':
      case '-nogroup':
        return () => false;
      case '-executable':
        return ({ stat }) => (stat.mode & 0o111) !== 0;
      case '-readable':
      case '-writable':
        return () => true;
    }
    return undefined;
  }

  /** Parses an action, such as `-print` or `-exec`. All but `-prune` turn off the default `-print`. */
  #action(word: string, value: () => string): Test | undefined {
    const { process } = this;
    const { fs } = process;
    const acts = (test: Test): Test => {
      this.#acts = true;
      return test;
    };
    const says = (text: (entry: Entry) => string): Test =>
      acts((entry) => {
        process.stdout(text(entry));
        return true;
      });
    switch (word) {
      case '-prune':
        return () => {
          this.#pruned = true;
          return true;
        };
      case '-quit':
        return () => {
          this.#over = true;
          this.#pruned = true;
          return true;
        };
      case '-print':
        return says(({ name }) => `${name}\n`);
      case '-print0':
        return says(({ name }) => `${name}\0`);
      case '-printf': {
        const format = value();
        return says((entry) => this.#formatted(format, entry));
      }
      case '-ls':
        return says((entry) => `${this.#long(entry)}\n`);
      case '-delete':
        this.#inside = true;
        return acts(({ name, path, stat }) => {
          if (stat.kind !== 'folder' || fs.list(path).length === 0) return fs.remove(path);
          process.stderr(`find: cannot delete ‘${name}’: Directory not empty\n`);
          this.status = 1;
          return false;
        });
      case '-exec':
      case '-execdir':
      case '-ok':
        return acts(this.#execution(word === '-execdir', word === '-ok' ? yesNoPrompt(process) : undefined));
    }
    return undefined;
  }

  /** Returns the test for `-mtime`, `-mmin` and the like, which compares a file's age in whole units. */
  #age(text: string, unit: Micros): (entry: Entry) => boolean {
    const [, sign = '', count = ''] = /^([+-]?)(\d+(?:\.\d+)?)$/.exec(text) ?? [];
    if (count === '') throw new FindError(`invalid argument \`${text}' to \`${this.words[this.#at - 2]}'`);
    const { now } = this.process.sim;
    return ({ stat }) => {
      const age = (now - stat.modified) / unit;
      if (unit === minute && sign === '-') return age < Number(count);
      // Minutes are rounded up, and days are rounded down.
      return compares(sign, unit === minute ? Math.ceil(age) : Math.floor(age), Number(count));
    };
  }

  #execution(inFolder: boolean, ask?: Asking): Test {
    const end = this.words.findIndex(
      (word, index) => index >= this.#at && (word === ';' || (word === '+' && this.words[index - 1] === '{}')),
    );
    if (end < 0) throw new FindError("missing argument to `-exec'");
    const argv = this.words.slice(this.#at, end);
    this.#at = end + 1;
    if (this.words[end] === '+' && !inFolder && !ask) {
      const names: string[] = [];
      this.#gathered.push({ argv, names });
      return ({ name }) => names.push(name) > 0;
    }
    const run = (words: readonly string[], cwd?: string) => this.#command(words, cwd);
    return function* ({ name, path }) {
      if (ask && !(yield* ask(`< ${argv[0]} ... ${name} > ? `))) return false;
      const folder = inFolder ? path.slice(0, path.lastIndexOf('/')) || '/' : undefined;
      const shown = inFolder ? `./${path.slice(path.lastIndexOf('/') + 1)}` : name;
      return (
        (yield* run(
          argv.map((word) => word.replaceAll('{}', shown)),
          folder,
        )) === 0
      );
    };
  }

  #long({ name, path, stat }: Entry): string {
    const { fs } = this.process;
    const target = stat.target === undefined ? '' : ` -> ${stat.target}`;
    const when = dateText(stat.modified, '').slice(4, 16);
    return `${String(inode(path)).padStart(9)} ${String(kilobytes(stat.size)).padStart(6)} ${modeText(stat.kind, stat.mode)}   1 ${userName(fs, stat.uid).padEnd(8)} ${groupName(fs, stat.gid).padEnd(8)} ${String(stat.size).padStart(8)} ${when} ${name}${target}`;
  }

  #formatted(format: string, { name, path, depth, start, stat }: Entry): string {
    const { fs } = this.process;
    const own = name.slice(name.lastIndexOf('/') + 1);
    const parts: Readonly<Record<string, string>> = {
      p: name,
      H: start,
      f: own || name,
      h: name.includes('/') ? name.slice(0, name.lastIndexOf('/')) || '/' : '.',
      P: name
        .split('/')
        .slice(-depth || name.length)
        .join('/'),
      s: String(stat.size),
      k: String(kilobytes(stat.size)),
      b: String(kilobytes(stat.size) * 2),
      d: String(depth),
      i: String(inode(path)),
      m: stat.mode.toString(8),
      M: modeText(stat.kind, stat.mode),
      u: userName(fs, stat.uid),
      U: String(stat.uid),
      g: groupName(fs, stat.gid),
      G: String(stat.gid),
      l: stat.target ?? '',
      y: Object.entries(kinds).find(([, kind]) => kind === stat.kind)?.[0] ?? 'f',
      t: `${dateText(stat.modified, '').slice(0, 19)}.${String((stat.modified % second) * 1_000).padStart(9, '0')}0 ${dateText(stat.modified).slice(-4)}`,
      '%': '%',
    };
    const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', 0: '\0', '\\': '\\', a: '\x07', r: '\r' };
    return format.replace(/\\([nt0\\ar])|%([TAC])(.)|%(-?\d*)([a-zA-Z%])/g, (all, sign, time, key, width, letter) => {
      if (sign) return escapes[sign]!;
      if (time) {
        const fraction = `${String((stat.modified % second) * 1_000).padStart(9, '0')}0`;
        if (key === '@') return `${Math.floor(stat.modified / second)}.${fraction}`;
        const text = formattedTime(stat.modified, key === '+' ? '%Y-%m-%d+%H:%M:%S' : `%${key}`);
        return /[ST+]/.test(key) ? `${text}.${fraction}` : text;
      }
      const text = parts[letter];
      if (text === undefined) return all;
      return width.startsWith('-') ? text.padEnd(Number(width.slice(1))) : text.padStart(Number(width || 0));
    });
  }
}

function compares(sign: string, value: number, wanted: number): boolean {
  if (sign === '+') return value > wanted;
  return sign === '-' ? value < wanted : value === wanted;
}

/** Returns the test for a `-perm` mode such as `644`, `-u+x` or `/222`. */
function permission(text: string): (entry: Entry) => boolean {
  const [, how = '', mode = ''] = /^([-/]?)(.*)$/.exec(text) ?? [];
  let bits = /^[0-7]+$/.test(mode) ? Number.parseInt(mode, 8) : 0;
  if (!/^[0-7]+$/.test(mode))
    for (const part of mode.split(',')) {
      const [, who = '', letters = ''] = /^([ugoa]*)[+=]([rwxst]+)$/.exec(part) ?? [];
      if (letters === '') throw new FindError(`invalid mode ‘${text}’`);
      const value = [...letters].reduce((sum, letter) => sum | ({ r: 4, w: 2, x: 1 }[letter] ?? 0), 0);
      for (const one of who === '' || who.includes('a') ? 'ugo' : who)
        bits |= value << ({ u: 6, g: 3, o: 0 }[one] ?? 0);
    }
  return ({ stat: { mode: own } }) => {
    if (how === '-') return (own & bits) === bits;
    return how === '/' ? (own & bits) !== 0 || bits === 0 : own === bits;
  };
}

export const find: Program = function* (process) {
  const words = process.argv.slice(1).filter((word) => !/^-[HLP]$/.test(word));
  const begin = words.findIndex((word) => /^[-!(]/.test(word));
  const paths = begin < 0 ? words : words.slice(0, begin);
  try {
    const search = new Search(process, begin < 0 ? [] : words.slice(begin));
    return yield* search.run(
      paths.length > 0 ? paths : ['.'],
      process.argv.findLast((word) => /^-[HLP]$/.test(word)),
    );
  } catch (error) {
    if (!(error instanceof FindError)) throw error;
    if (error.message.startsWith('unknown predicate')) noteGap(process, error.message);
    process.stderr(`find: ${error.message}\n`);
    return 1;
  }
};
