// biome-ignore lint/style/noRestrictedImports: POSIX expressions lack the hex codes of RegExp.escape
import { escapeRegExp } from 'es-toolkit/string';
import { messageOf } from '../../../../api/errors';
import { bytesOf, contentOf } from '../../../../formats/octets';
import { whyUnread } from '../../files';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { moreInput, readAll } from '../../input';
import {
  Expression,
  endOfList,
  fromBasic,
  nativeRegExp,
  nestedQuantifiers,
  withoutPerl,
} from '../../library/expression';
import type { Options } from '../../options';
import { readOptions, refuse, usage } from '../../options';
import type { Input, Process, Program } from '../../process';
import { onTerminal, textInput } from '../../process';
import type { Run } from '../../run-command';
import { derive } from '../../run-command';
import { fitsPattern } from '../../shell/expansion/pattern';
import { toolName } from '../../table';
import { decompressed, isCompressed } from '../archives/gzip';
import { readFileText } from '../given';

/** Returns the positions of a pattern's matches in a line, in order. */
type Finder = (line: string) => Iterable<{ readonly start: number; readonly end: number }>;

const wordSign = /\w/;

/**
 * Matches lookarounds and backreferences in a Perl regex. Only a backtracking engine, which may never finish, supports
 * them.
 */
const lookingAround = /\(\?<?[=!]|\\[1-9]/;

/** Returns a finder for a Perl regex (`grep -P`). Text before `\K` isn't part of the match. */
function perlFinder(given: string, ignoreCase: boolean): Finder {
  const source = given.replaceAll('\\h', '[ \\t]');
  const at = source.indexOf('\\K');
  const [before, behind] = at < 0 ? ['', source] : [source.slice(0, at), source.slice(at + 2)];
  if (!lookingAround.test(source) && (at < 0 || !source.includes('|'))) {
    const expression = Expression.of(`${before}(${behind})`, { ignoreCase, first: true });
    const group = 1 + (before.replace(/\\.|\[\^?\]?[^\]]*\]/g, '').match(/\((?!\?)/g)?.length ?? 0);
    return (line) =>
      Array.from(expression.all(line), ({ end, groups }) => ({ start: end - (groups[group]?.length ?? 0), end }));
  }
  if (nestedQuantifiers.test(source)) throw new Error('it may never end');
  // Each `\K` becomes a lookahead group that captures the rest of the line.
  const marked = source.replace(/\\K/g, (_, place: number) => `(?=(?<rest${place}>[\\s\\S]*))`);
  const expression = nativeRegExp(marked, ignoreCase ? 'gi' : 'g');
  return (line) =>
    Array.from(line.matchAll(expression), ({ 0: text, index, groups = {} }) => {
      const rest = Object.entries(groups).findLast(([name, found]) => name.startsWith('rest') && found !== undefined);
      return { start: rest ? line.length - rest[1].length : index, end: index + text.length };
    });
}

/**
 * Repairs a regex as GNU grep does: ignores a quantifier with nothing before it, and treats an unmatched `)` as a
 * literal.
 */
function forgiving(source: string): string {
  let depth = 0;
  return source.replace(/\\.|\[\^?\]?(?:\[:\w+:\]|[^\]])*\]|^[*+?]+|\|[*+?]+|\([*+]*|\)/gs, (one) => {
    if (one === ')') return depth > 0 && depth-- ? one : '\\)';
    if (one.startsWith('(')) depth++;
    return /^[\\[]/.test(one) ? one : one.replace(/[*+?]/g, '');
  });
}

/** Returns true if a regex has a `[` without a closing `]`. */
function hasOpenList(source: string): boolean {
  for (let at = 0; at < source.length; at++) {
    if (source[at] === '\\') at++;
    else if (source[at] === '[') at = endOfList(source, at, false);
    if (at < 0) return true;
  }
  return false;
}

function finderFor(texts: readonly string[], kind: 'F' | 'E' | 'P' | 'G', options: Options, gnu: boolean): Finder {
  const ignoreCase = options.has('i') || options.has('y');
  // Long `-f` lists are mostly plain strings, which don't each need a regex.
  if (
    texts.length > 20 &&
    !ignoreCase &&
    texts.every((text) => text !== '' && (kind === 'F' || escapeRegExp(text) === text))
  )
    return withWords(textFinder(texts, options.has('x')), options);
  const finders = texts.map((text): Finder => {
    if (kind === 'P') return perlFinder(options.has('x') ? `^(?:${text})$` : text, ignoreCase);
    if (kind !== 'F' && hasOpenList(text)) throw new Error('Unmatched [, [^, [:, [., or [=');
    const extended = kind === 'F' ? escapeRegExp(text) : kind === 'E' ? forgiving(text) : fromBasic(text);
    const source = gnu ? withoutPerl(extended) : extended;
    const expression = Expression.of(options.has('x') ? `^(${source})$` : source, { ignoreCase });
    return (line) => expression.all(line);
  });
  const all: Finder =
    finders.length === 1
      ? finders[0]!
      : (line) => finders.flatMap((finder) => [...finder(line)]).sort((a, b) => a.start - b.start);
  return withWords(all, options);
}

/**
 * Returns a finder for many plain strings, which looks up substrings of each length in a set. With `isWhole`, only
 * whole lines match.
 */
function textFinder(texts: readonly string[], isWhole: boolean): Finder {
  const known = new Set(texts);
  if (isWhole) return (line) => (known.has(line) ? [{ start: 0, end: line.length }] : []);
  const lengths = [...new Set(texts.map(({ length }) => length))].sort((a, b) => b - a);
  return function* (line) {
    for (let start = 0; start < line.length; start++)
      for (const length of lengths)
        if (start + length <= line.length && known.has(line.slice(start, start + length)))
          yield { start, end: start + length };
  };
}

/** Restricts a finder to whole words if `-w` is set. */
function withWords(all: Finder, options: Options): Finder {
  if (!options.has('w')) return all;
  return (line) =>
    [...all(line)].filter(({ start, end }) => !wordSign.test(line[start - 1] ?? '') && !wordSign.test(line[end] ?? ''));
}

/** GNU grep treats a file as binary if this many bytes at its start contain a NUL. */
const firstBlock = 32_768;

/** Decompresses gzip input for `zgrep`. Other input is passed on unchanged. */
function* unpacked(process: Process, stdin: Input): Run<Input> {
  const bytes = bytesOf(yield* readAll(derive(process, { stdin })));
  return textInput(contentOf(isCompressed(bytes) ? decompressed(bytes) : bytes));
}

/** One grep search through a file or stdin. */
class Search {
  found = 0;
  /** True if a line matched, but GNU grep doesn't print it because the file is binary. */
  isHeldBack = false;
  #isBinary = false;
  readonly #before: { readonly line: string; readonly number: number }[] = [];
  #after = 0;
  #last = 0;

  constructor(
    private readonly process: Process,
    private readonly finder: Finder,
    private readonly options: Options,
    private readonly title: string | undefined,
    /** True if the search of an earlier file has already printed lines. */
    private readonly follows: boolean,
  ) {}

  get #end(): string {
    return this.options.has('z') ? '\0' : '\n';
  }

  #context(name: string): number {
    return Number(this.options.value(name) ?? this.options.value('C') ?? 0);
  }

  #show(text: string, number: number, sign: ':' | '-'): void {
    const name = this.title === undefined ? '' : this.title + (this.options.has('Z') ? '\0' : sign);
    this.process.stdout(`${name}${this.options.has('n') ? `${number}${sign}` : ''}${text}${this.#end}`);
    this.#last = number;
  }

  /** Matches and prints one line. Returns false if the search can stop. */
  #line(line: string, number: number): boolean {
    const { options } = this;
    if (this.#isBinary && (options.has('I') || options.value('!') === 'without-match')) return false;
    const places = [...this.finder(line)];
    const fits = places.length > 0 !== options.has('v');
    const isQuiet = options.has('c') || options.has('q') || options.has('l') || options.has('L');
    if (!fits) {
      if (isQuiet || options.has('o')) return true;
      if (this.#after > 0) {
        this.#after--;
        this.#show(line, number, '-');
      } else {
        this.#before.push({ line, number });
        if (this.#before.length > this.#context('B')) this.#before.shift();
      }
      return this.found < Number(options.value('m') ?? Number.POSITIVE_INFINITY) || this.#after > 0;
    }
    if (this.found >= Number(options.value('m') ?? Number.POSITIVE_INFINITY)) return false;
    this.found++;
    if (isQuiet) return options.has('c') || (!options.has('q') && !options.has('l') && !options.has('L'));
    this.isHeldBack = this.#isBinary;
    if (this.isHeldBack) return false;
    if (options.has('o')) {
      if (!options.has('v'))
        for (const { start, end } of places) if (end > start) this.#show(line.slice(start, end), number, ':');
      return true;
    }
    const hasContext = this.#context('A') + this.#context('B') > 0;
    const begin = this.#before[0]?.number ?? number;
    if (hasContext && !options.has('=') && (this.#last > 0 ? begin > this.#last + 1 : this.follows))
      this.process.stdout(`${options.value('~') ?? '--'}\n`);
    for (const one of this.#before.splice(0)) this.#show(one.line, one.number, '-');
    this.#show(this.#coloured(line, places), number, ':');
    this.#after = this.#context('A');
    return this.found < Number(options.value('m') ?? Number.POSITIVE_INFINITY) || this.#after > 0;
  }

  #coloured(line: string, places: readonly { readonly start: number; readonly end: number }[]): string {
    const how = this.options.value('%');
    if (
      this.options.has('v') ||
      how === undefined ||
      how === 'never' ||
      (how !== 'always' && !onTerminal(this.process, 1))
    )
      return line;
    let [text, from] = ['', 0];
    for (const { start, end } of places) {
      if (start < from || end === start) continue;
      text += `${line.slice(from, start)}\x1b[01;31m\x1b[K${line.slice(start, end)}\x1b[m\x1b[K`;
      from = end;
    }
    return text + line.slice(from);
  }

  /** Searches the input line by line, as it arrives. */
  *run(input: Input): Run<void> {
    const { options } = this;
    const isText = options.has('a') || options.has('z') || options.value('!') === 'text' || !isGnu(this.process);
    let text = '';
    for (let number = 1; ;) {
      const { ended } = input;
      text += input.take();
      this.#isBinary ||= !isText && text.slice(0, firstBlock).includes('\0');
      let from = 0;
      for (let end = text.indexOf(this.#end); end >= 0; end = text.indexOf(this.#end, from)) {
        if (!this.#line(text.slice(from, end), number++)) return;
        // On the user's machine, yields regularly so that other processes can run.
        if (this.process.turn && number % 500 === 0) yield this.process.turn();
        from = end + 1;
      }
      text = text.slice(from);
      if (!ended) {
        yield moreInput(input);
        continue;
      }
      if (text !== '') this.#line(text, number);
      return;
    }
  }
}

const fits = (patterns: readonly string[] | undefined, file: string): boolean =>
  patterns?.some((pattern) => fitsPattern(pattern, file)) ?? false;

const isIncluded = (file: string, { values }: Options): boolean =>
  (!values.has('+') || fits(values.get('+'), file)) && !fits(values.get('X'), file);

/**
 * Yields the files below a folder in order, filtered by `--include` and `--exclude`. An unreadable folder is yielded
 * like a file.
 */
function* below(
  process: Process,
  name: string,
  path: string,
  options: Options,
): Generator<{ name: string; path: string }, void> {
  if (process.fs.denies?.(path, 4)) return yield { name: name || '.', path };
  for (const file of process.fs.list(path)) {
    const [inner, shown] = [normalizePath(file, path), name === '' ? file : `${name.replace(/\/$/, '')}/${file}`];
    if (process.fs.isFolder(inner)) {
      if (process.fs.readLink(inner) === undefined && !fits(options.values.get('D'), file))
        yield* below(process, shown, inner, options);
    } else if (isIncluded(file, options)) yield { name: shown, path: inner };
  }
}

/**
 * `grep [-EFPivcnlLoqswxhHrR] [-A N] [-B N] [-C N] [-m N] [-e PATTERN | -f FILE | PATTERN] [FILE...]` prints matching
 * lines.
 */
export const grep: Program = function* (process) {
  const name = toolName(process.argv[0]!);
  const words = process.argv
    .slice(1)
    .map((word) => word.replace(/^-(?=\d+$)/, '-C').replace(/^--colou?r$/, '--color=auto'));
  const options = readOptions(words, {
    flags: 'EFPGivcnlLoqswxhHrRyaIUTZz',
    values: 'efmABC%+XD~!@',
    long: {
      ...{
        'extended-regexp': 'E',
        'fixed-strings': 'F',
        'perl-regexp': 'P',
        'basic-regexp': 'G',
        'ignore-case': 'i',
        color: '%',
        colour: '%',
      },
      ...{
        'invert-match': 'v',
        count: 'c',
        'line-number': 'n',
        'files-with-matches': 'l',
        'files-without-match': 'L',
        text: 'a',
        null: 'Z',
        'null-data': 'z',
      },
      ...{
        'only-matching': 'o',
        quiet: 'q',
        silent: 'q',
        'no-messages': 's',
        'word-regexp': 'w',
        'line-regexp': 'x',
        recursive: 'r',
      },
      ...{
        'no-filename': 'h',
        'with-filename': 'H',
        regexp: 'e',
        file: 'f',
        'max-count': 'm',
        context: 'C',
        'line-buffered': 'U',
      },
      ...{ 'after-context': 'A', 'before-context': 'B', include: '+', exclude: 'X', 'exclude-dir': 'D' },
      ...{ 'no-group-separator': '=', 'group-separator': '~', 'binary-files': '!', label: '@' },
    },
  });
  const operands = [...options.operands];
  const { fs, cwd, stdin, stdout } = process;
  const complain = (text: string): number => {
    if (!options.has('s')) process.stderr(`${name}: ${text}\n`);
    return 2;
  };
  if (options.wrong !== undefined) {
    if (!isGnu(process))
      return (
        usage(
          process,
          'grep [-HhnlLoqvsrRiwFE] [-m N] [-A|B|C N] { PATTERN | -e PATTERN... | -f FILE... } [FILE]...',
          options.wrong,
        ) && 2
      );
    process.stderr(
      `${name}: ${options.wrong}\nUsage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.\n`,
    );
    return 2;
  }
  if (options.has('T')) return refuse(process, '-T');
  const patterns = [...(options.values.get('e') ?? [])];
  for (const file of options.values.get('f') ?? []) {
    const text = file === '-' ? yield* readAll(process) : readFileText(fs, normalizePath(file, cwd));
    if (text === undefined) return complain(`${file}: ${whyUnread(fs, normalizePath(file, cwd))}`);
    if (text !== '') patterns.push(text.replace(/\n$/, ''));
  }
  if (patterns.length === 0 && !options.values.has('f')) {
    const pattern = operands.shift();
    if (pattern === undefined) {
      process.stderr("Usage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.\n");
      return 2;
    }
    patterns.push(pattern);
  }
  const kind = options.has('P')
    ? 'P'
    : options.has('F') || name.endsWith('fgrep')
      ? 'F'
      : options.has('E') || name.endsWith('egrep')
        ? 'E'
        : 'G';
  let finder: Finder;
  try {
    finder = finderFor(
      patterns.flatMap((one) => one.split('\n')),
      kind,
      options,
      isGnu(process),
    );
  } catch (error) {
    return complain(`${patterns[0]?.split('\n')[0]}: ${messageOf(error)}`);
  }
  const recursive = options.has('r') || options.has('R') || name === 'rgrep';
  const files = operands.length > 0 ? operands : recursive ? [''] : ['-'];
  const titled = (files.length > 1 || recursive || options.has('H')) && !options.has('h');
  let [found, status] = [false, 0];
  const look = function* (shown: string, input: Input): Run<boolean> {
    if (process.turn) yield process.turn();
    const title = shown === '-' ? (options.value('@') ?? '(standard input)') : shown;
    const search = new Search(process, finder, options, titled ? title : undefined, found);
    try {
      if (name.startsWith('z')) input = yield* unpacked(process, input);
    } catch (error) {
      status = complain(`${title}: ${messageOf(error)}`);
    }
    yield* search.run(input);
    if (search.isHeldBack) process.stderr(`grep: ${title}: binary file matches\n`);
    const fits = search.found > 0;
    if (options.has('c') && !options.has('l') && !options.has('L') && !options.has('q'))
      stdout(`${titled ? `${title}:` : ''}${search.found}\n`);
    else if (!options.has('q') && options.has(fits ? 'l' : 'L')) stdout(title + (options.has('Z') ? '\0' : '\n'));
    found ||= options.has('L') && !isGnu(process) ? !fits : fits;
    return fits && options.has('q');
  };
  for (const file of files) {
    const path = normalizePath(file, cwd);
    if (file === '-') {
      if (yield* look(file, stdin)) return 0;
    } else if (fs.isFolder(path)) {
      if (!recursive) {
        if (isGnu(process)) complain(`${file}: Is a directory`);
        continue;
      }
      for (const inner of below(process, file, path, options))
        if (fs.denies?.(inner.path, 4)) status = complain(`${inner.name}: Permission denied`);
        else if (yield* look(inner.name, textInput(fs.read(inner.path) ?? ''))) return 0;
    } else {
      const content = readFileText(fs, path);
      if (content === undefined) status = complain(`${file}: ${whyUnread(fs, path)}`);
      else if (isIncluded(file.replace(/.*\//, ''), options) && (yield* look(file, textInput(content)))) return 0;
    }
  }
  return status || (found ? 0 : 1);
};
