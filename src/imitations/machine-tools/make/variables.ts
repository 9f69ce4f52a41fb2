import type { Process } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import type { Run } from '../../../simulation/unix/run-command';
import { call, derive } from '../../../simulation/unix/run-command';
import { expandMakeWildcard, splitMakeWords } from './words';

/** An error that stops `make`. If `place` is set, the message starts with that instead of `make`. */
export class MakeError extends Error {
  constructor(
    message: string,
    readonly place?: string,
  ) {
    super(message);
  }
}

/** The source of a variable's value, as `$(origin)` reports it. */
export type Origin = 'default' | 'environment' | 'file' | 'command line' | 'override' | 'automatic';
const strength: readonly Origin[] = ['default', 'environment', 'file', 'command line', 'override', 'automatic'];

interface Variable {
  readonly value: string;
  /** True if the value is expanded each time it is used, as with `=`. */
  readonly isLate: boolean;
  readonly origin: Origin;
  /** The file and line that set the value. */
  readonly place?: string;
}

/** Returns the index of the bracket that closes the one at index `at`. */
function closing(text: string, at: number): number {
  const open = text[at]!;
  const close = open === '(' ? ')' : '}';
  for (let depth = 0, index = at; index < text.length; index++) {
    if (text[index] === open) depth++;
    else if (text[index] === close && --depth === 0) return index;
  }
  throw new MakeError('*** unterminated variable reference.  Stop.');
}

/**
 * Splits function arguments at top-level commas: `a,$(b c,d),e` has three. Returns at most `most`, with the rest in the
 * last.
 */
function argumentsOf(text: string, most: number): string[] {
  const found: string[] = [];
  let from = 0;
  for (let depth = 0, index = 0; index < text.length; index++) {
    const letter = text[index]!;
    if (letter === '(' || letter === '{') depth++;
    else if (letter === ')' || letter === '}') depth--;
    else if (letter === ',' && depth === 0 && found.length < most - 1) {
      found.push(text.slice(from, index));
      from = index + 1;
    }
  }
  return [...found, text.slice(from)];
}

/** Returns the text that `%` matches in a word, or undefined if the word doesn't match the pattern. */
export function stemOf(pattern: string, word: string): string | undefined {
  const at = pattern.indexOf('%');
  if (at < 0) return pattern === word ? '' : undefined;
  const [front, back] = [pattern.slice(0, at), pattern.slice(at + 1)];
  const fits = word.length >= front.length + back.length && word.startsWith(front) && word.endsWith(back);
  return fits ? word.slice(front.length, word.length - back.length) : undefined;
}

const replaced = (from: string, to: string, words: string): string =>
  splitMakeWords(words)
    .map((word) => {
      const stem = stemOf(from, word);
      return stem === undefined ? word : from.includes('%') ? to.replace('%', stem) : to;
    })
    .join(' ');

const each = (change: (word: string) => string) => (text: string) => splitMakeWords(text).map(change).join(' ');
const fitting = (patterns: string, words: string, wanted: boolean): string =>
  splitMakeWords(words)
    .filter((word) => splitMakeWords(patterns).some((pattern) => stemOf(pattern, word) !== undefined) === wanted)
    .join(' ');

/** Make's text and file name functions. Each gets its arguments already expanded. */
const plain: Readonly<Record<string, (...given: string[]) => string>> = {
  subst: (from: string, to: string, text: string) => text.replaceAll(from, to),
  patsubst: (from: string, to: string, text: string) => replaced(from.trim(), to.trim(), text),
  strip: (text: string) => splitMakeWords(text).join(' '),
  findstring: (part: string, text: string) => (text.includes(part) ? part : ''),
  filter: (patterns: string, words: string) => fitting(patterns, words, true),
  'filter-out': (patterns: string, words: string) => fitting(patterns, words, false),
  sort: (text: string) => [...new Set(splitMakeWords(text))].sort().join(' '),
  word: (number: string, text: string) => splitMakeWords(text)[Number(number) - 1] ?? '',
  wordlist: (from: string, to: string, text: string) =>
    splitMakeWords(text)
      .slice(Number(from) - 1, Number(to))
      .join(' '),
  words: (text: string) => String(splitMakeWords(text).length),
  firstword: (text: string) => splitMakeWords(text)[0] ?? '',
  lastword: (text: string) => splitMakeWords(text).at(-1) ?? '',
  dir: each((path) => (path.includes('/') ? path.replace(/[^/]*$/, '') : './')),
  notdir: each((path) => path.replace(/^.*\//, '')),
  suffix: each((path) => /\.[^./]*$/.exec(path)?.[0] ?? ''),
  basename: each((path) => path.replace(/\.[^./]*$/, '')),
  addprefix: (prefix: string, words: string) => each((word) => prefix + word)(words),
  addsuffix: (suffix: string, words: string) => each((word) => word + suffix)(words),
};

/** Stores a Makefile's variables and expands references to them. */
export class Variables {
  readonly #known = new Map<string, Variable>();
  /** The variables that are being expanded, to detect recursion. */
  readonly #open = new Set<Variable>();
  /** The names of the variables that are exported to recipes. */
  readonly exported = new Set<string>();
  /** The current file and line, for error and warning messages. */
  place = 'Makefile';

  constructor(
    private readonly process: Process,
    /** Parses text as if it were part of the Makefile, for `$(eval)`. */
    private readonly evaluate: (text: string) => Run<void>,
  ) {}

  get(name: string): Variable | undefined {
    return this.#known.get(name);
  }

  put(name: string, value: string, origin: Origin, isLate = false): void {
    const before = this.#known.get(name);
    if (before && strength.indexOf(before.origin) > strength.indexOf(origin)) return;
    this.#known.set(name, { value, isLate, origin, place: this.place });
  }

  /** Overrides variables until the returned function is called. */
  within(own: Readonly<Record<string, string>>): () => void {
    const before = Object.keys(own).map((name) => [name, this.#known.get(name)] as const);
    for (const [name, value] of Object.entries(own))
      this.#known.set(name, { value, isLate: false, origin: 'automatic' });
    return () => {
      for (const [name, variable] of before)
        if (variable) this.#known.set(name, variable);
        else this.#known.delete(name);
    };
  }

  *assign(name: string, operator: string, text: string, origin: Origin): Run<void> {
    const before = this.#known.get(name);
    if (operator === '?=' && before) return;
    if (operator === '!=') this.put(name, yield* this.#shell(yield* this.expand(text)), origin);
    else if (operator === '+=' && before) {
      const parts = [before.value, before.isLate ? text : yield* this.expand(text)];
      this.put(name, parts.filter(Boolean).join(' '), origin, before.isLate);
    } else if (operator.includes(':')) this.put(name, yield* this.expand(text), origin);
    else this.put(name, text, origin, true);
  }

  *value(name: string): Run<string> {
    if (name === '.VARIABLES') return [...this.#known.keys()].join(' ');
    const variable = this.#known.get(name);
    if (!variable?.isLate) return variable?.value ?? '';
    if (this.#open.has(variable))
      throw new MakeError(`*** Recursive variable '${name}' references itself (eventually).  Stop.`, variable.place);
    this.#open.add(variable);
    const value = yield* this.expand(variable.value);
    this.#open.delete(variable);
    return value;
  }

  /** Returns the environment for recipe commands. */
  *environment(): Run<Map<string, string>> {
    const env = new Map(this.process.env);
    const isAll = this.exported.has('*');
    for (const [name, { origin }] of [...this.#known]) {
      const isWanted = isAll || this.exported.has(name) || env.has(name) || origin === 'command line';
      // MAKELEVEL, MAKEFLAGS and SHELL aren't overwritten, because a sub-make needs its own values.
      if (isWanted && /^(?!MAKELEVEL$|MAKEFLAGS$|SHELL$)\w+$/.test(name)) env.set(name, yield* this.value(name));
    }
    return env;
  }

  /** Expands the variable and function references in a text. */
  *expand(text: string): Run<string> {
    let made = '';
    for (let at = 0; at < text.length; at++) {
      const next = text[at + 1];
      if (text[at] !== '$' || next === undefined) made += text[at];
      else if (next === '(' || next === '{') {
        const end = closing(text, at + 1);
        // In a recipe, continued lines are joined inside a reference and left unchanged outside it.
        made += yield* this.#reference(text.slice(at + 2, end).replace(/[ \t]*\\\n[ \t]*/g, ' '));
        at = end;
      } else {
        made += next === '$' ? '$' : yield* this.value(next);
        at++;
      }
    }
    return made;
  }

  *#reference(text: string): Run<string> {
    const [, name = '', rest = ''] = /^([a-z-]+)[ \t]+(.*)$/s.exec(text) ?? [];
    const answer = name === '' ? undefined : yield* this.#call(name, rest);
    if (answer !== undefined) return answer;
    const [, variable = '', from, to = ''] = /^([^:]+):([^=]*)=(.*)$/s.exec(text) ?? [];
    if (from === undefined) return yield* this.value(yield* this.expand(text));
    const [before, after] = [yield* this.expand(from), yield* this.expand(to)];
    const value = yield* this.value(yield* this.expand(variable));
    return before.includes('%') ? replaced(before, after, value) : replaced(`%${before}`, `%${after}`, value);
  }

  *#call(name: string, text: string): Run<string | undefined> {
    const { process } = this;
    const own = Object.hasOwn(plain, name) ? plain[name] : undefined;
    if (own) {
      const given: string[] = [];
      for (const one of argumentsOf(text, own.length)) given.push(yield* this.expand(one));
      while (given.length < own.length) given.push('');
      return own(...given);
    }
    const words = argumentsOf(text, ['if', 'foreach'].includes(name) ? 3 : Number.POSITIVE_INFINITY);
    switch (name) {
      case 'if':
        return yield* this.expand((yield* this.expand(words[0]!.trim())) === '' ? (words[2] ?? '') : (words[1] ?? ''));
      case 'or':
      case 'and': {
        let last = '';
        for (const word of words) {
          last = yield* this.expand(word.trim());
          if ((last !== '') === (name === 'or')) return last;
        }
        return last;
      }
      case 'foreach': {
        const [variable = '', list = '', body = ''] = words;
        const made: string[] = [];
        for (const word of splitMakeWords(yield* this.expand(list))) {
          const restore = this.within({ [variable.trim()]: word });
          made.push(yield* this.expand(body));
          restore();
        }
        return made.join(' ');
      }
      case 'call': {
        const given: string[] = [];
        for (const word of words) given.push(yield* this.expand(word));
        // Sets at least `$(0)` to `$(9)`, to hide the arguments of an enclosing `$(call)`.
        const own = Array.from(
          { length: Math.max(10, given.length) },
          (_, at) => [String(at), given[at] ?? ''] as const,
        );
        const restore = this.within({ ...Object.fromEntries(own), '0': given[0]!.trim() });
        // Skips the recursion check, because a function may call itself.
        const { value = '', isLate = false } = this.#known.get(given[0]!.trim()) ?? {};
        const made = isLate ? yield* this.expand(value) : value;
        restore();
        return made;
      }
      case 'eval':
        yield* this.evaluate(yield* this.expand(text));
        return '';
      case 'value':
        return this.#known.get(yield* this.expand(text))?.value ?? '';
      case 'origin':
        return this.#known.get(yield* this.expand(text))?.origin ?? 'undefined';
      case 'shell':
        return yield* this.#shell(yield* this.expand(text));
      case 'wildcard': {
        const patterns = splitMakeWords(yield* this.expand(text));
        return patterns.flatMap((pattern) => expandMakeWildcard(process, pattern)).join(' ');
      }
      case 'abspath':
      case 'realpath':
        return each((path) => normalizePath(path, process.cwd))(yield* this.expand(text));
      case 'info':
        process.stdout(`${yield* this.expand(text)}\n`);
        return '';
      case 'warning':
        process.stderr(`${this.place}: ${yield* this.expand(text)}\n`);
        return '';
      case 'error':
        throw new MakeError(`*** ${yield* this.expand(text)}.  Stop.`, this.place);
    }
    return undefined;
  }

  /** Returns the argv that runs a command in the Makefile's shell. */
  *commandLine(command: string): Run<string[]> {
    return [
      ...splitMakeWords(`${(yield* this.value('SHELL')) || '/bin/sh'} ${yield* this.value('.SHELLFLAGS')}`),
      command,
    ];
  }

  /** Runs a shell command and returns its output, with newlines replaced by spaces. */
  *#shell(command: string): Run<string> {
    let text = '';
    const stdout = (more: string): void => {
      text += more;
    };
    const argv = yield* this.commandLine(command);
    yield* call(derive(this.process, { argv, stdout, signals: {}, isTerminal: () => false }));
    return text.replace(/\n+$/, '').replaceAll('\n', ' ');
  }
}
