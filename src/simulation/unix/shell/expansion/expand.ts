// biome-ignore lint/style/noRestrictedImports: POSIX expressions lack the hex codes of RegExp.escape
import { escapeRegExp } from 'es-toolkit/string';
import type { Run } from '../../run-command';
import { substitutionPath } from '../beside';
import { Discarded } from '../control';
import type { Shell } from '../shell';
import type { WordNode, WordPart } from '../syntax';
import { parseShell } from '../syntax';
import { asWritten } from '../written';
import { Fields, WholeField } from './fields';
import { glob } from './glob';
import { parameterValue } from './parameter';
import { fitsPattern, isPattern } from './pattern';
import { substitute } from './substitution';

/** The maximum number of arguments of a command, in a container and on the user's own machine. */
const mostWords = { container: 20_000, host: 1_000_000 };

/** Matches an escaped character, a single- or double-quoted string, or the text between those. */
const choicePieces = /\\(.)|'([^']*)'|"((?:\\.|[^"\\])*)"|(?:\$\{[^}]*\}|\$\([^)]*\)|[^\\'"])+|./gs;

/** Returns the text of a word that needs no expansion, which is the common case. */
function plainText({ parts: [part, ...others] }: WordNode): string | undefined {
  const isPlain = part?.type === 'Literal' && others.length === 0 && part.value !== '' && !isPattern(part.value);
  return isPlain ? part.value : undefined;
}

/** Expands the words of a script into a command's arguments. */
export class Expander {
  constructor(private readonly shell: Shell) {}

  /** Expands words fully, including field splitting and globbing. */
  *words(words: readonly WordNode[]): Run<string[]> {
    const result: string[] = [];
    const most = this.shell.process.turn ? mostWords.host : mostWords.container;
    const allow = (count: number): void => {
      if (count > most) this.shell.fail('Argument list too long');
    };
    for (const word of words) {
      const same = plainText(word);
      if (same !== undefined) {
        result.push(same);
        continue;
      }
      for (const plain of braces(word, this.shell.isBash, allow)) {
        const fields = new Fields(this.shell.variables.text('IFS') ?? ' \t\n', undefined, allow);
        yield* this.#parts(plain.parts, fields, false);
        fields.end();
        for (const { text, pattern } of fields.done) {
          const names =
            this.shell.options.has('noglob') || !isPattern(pattern) ? undefined : yield* this.#names(pattern);
          if (names) for (const name of names) result.push(name);
          else if (this.shell.shopts.has('failglob') && !this.shell.options.has('noglob') && isPattern(pattern)) {
            this.shell.complain(`no match: ${text}`);
            throw new Discarded(true);
          } else if (!this.shell.shopts.has('nullglob') || !isPattern(pattern)) result.push(text);
        }
      }
      if (!this.shell.process.turn) allow(result.length);
    }
    return result;
  }

  *#names(pattern: string): Run<string[] | undefined> {
    const { process, cwd, shopts } = this.shell;
    const files = process.filesFor ? yield* process.filesFor(`${cwd}/${pattern}`, process) : process.fs;
    const ignored = this.shell.variables.text('GLOBIGNORE')?.split(':');
    if (!ignored?.[0]) return glob(files, pattern, cwd, shopts);
    const names = glob(files, pattern, cwd, new Set([...shopts, 'dotglob']));
    const kept = names?.filter((name) => !ignored.some((one) => fitsPattern(one, name)));
    return kept?.length ? kept : undefined;
  }

  /** Expands a word to one string, without field splitting. */
  *text(word: WordNode | null | undefined): Run<string> {
    return word ? (plainText(word) ?? (yield* this.#whole(word, (text) => text)).text) : '';
  }

  /** Expands a word to a glob pattern, in which quoted text is literal. */
  *pattern(word: WordNode | null | undefined): Run<string> {
    return word ? (yield* this.#whole(word)).pattern : '';
  }

  /** Expands a word to a regular expression, in which quoted text is literal. */
  *expression(word: WordNode): Run<string> {
    const fields = new Fields('', escapeRegExp);
    yield* this.#parts(word.parts, fields, false);
    fields.end();
    return fields.done.map(({ pattern }) => pattern).join(' ');
  }

  /**
   * Expands the replacement of `${name/pattern/word}` to a function of the match. In bash, an unquoted `&` stands for
   * the match.
   */
  *replacement(word: WordNode | null | undefined): Run<(fitting: string) => string> {
    const { text, pattern } = word
      ? yield* this.#whole(word, (quoted) => quoted.replace(/[&\\]/g, '\\$&'))
      : { text: '', pattern: '' };
    const { isBash, shopts } = this.shell;
    if (!isBash || !shopts.has('patsub_replacement') || !text.includes('&')) return () => text;
    return (fitting) => pattern.replace(/\\([&\\])|&/g, (_, sign?: string) => sign ?? fitting);
  }

  /** Expands a piece of script such as `$(command)` as if it were in double quotes. */
  *source(text: string): Run<string> {
    const command = parseShell(`: "${text}"`).statements[0]?.pipelines[0]?.commands[0];
    return command?.type === 'SimpleCommand' ? yield* this.text(command.args[0]) : '';
  }

  *#whole(
    word: WordNode,
    quoting?: (text: string) => string,
  ): Run<{ readonly text: string; readonly pattern: string }> {
    const fields = new WholeField('', quoting);
    yield* this.#parts(word.parts, fields, false);
    fields.end();
    return {
      text: fields.done.map(({ text }) => text).join(' '),
      pattern: fields.done.map(({ pattern }) => pattern).join(' '),
    };
  }

  /**
   * Expands the inside of an extended glob such as `@(...)`, where the parser leaves quotes and expansions as written.
   */
  *#choices(written: string, fields: Fields, quoted: boolean): Run<void> {
    for (const [piece, escaped, single, double] of written.matchAll(choicePieces)) {
      const text = double === undefined ? (escaped ?? single) : yield* this.source(double);
      fields.add(text ?? (/[$`]/.test(piece) ? yield* this.source(piece) : piece), quoted || text !== undefined);
    }
  }

  /**
   * Expands the parts of a word into `fields`. With `isResult`, the parts come from an expansion, so their literal
   * spaces split words, as in `${tag:+--tag $tag}`.
   */
  *#parts(parts: readonly WordPart[], fields: Fields, quoted: boolean, isResult = false): Run<void> {
    for (const [at, part] of parts.entries()) {
      switch (part.type) {
        case 'Literal':
          if (isResult) this.#value(part.value, fields, quoted);
          else fields.add(part.value, quoted);
          break;
        case 'Glob':
          if (/^[!*+?@]\(/.test(part.pattern)) yield* this.#choices(part.pattern, fields, quoted);
          else fields.add(part.pattern, quoted);
          break;
        case 'SingleQuoted':
        case 'Escaped':
          fields.add(part.value, true);
          break;
        case 'DoubleQuoted':
          if (part.parts.length === 0) fields.add('', true);
          yield* this.#parts(part.parts, fields, true);
          break;
        case 'ParameterExpansion': {
          const value = yield* parameterValue(part, this.shell, this, quoted || fields instanceof WholeField);
          if (Array.isArray(value)) this.#list(value, fields, quoted);
          else if (typeof value === 'string') this.#value(value, fields, quoted);
          else yield* this.#parts(value.parts, fields, quoted, true);
          break;
        }
        case 'CommandSubstitution':
          this.#value(yield* substitute(part.body, this.shell), fields, quoted);
          break;
        case 'ArithmeticExpansion':
          this.#value(String(yield* this.shell.calculator.value(part.expression)), fields, quoted);
          break;
        case 'ProcessSubstitution':
          fields.add(substitutionPath(part, this.shell), true);
          break;
        case 'TildeExpansion':
          if (quoted || isBehindOption(parts[at - 1])) fields.add(`~${part.user ?? ''}`, true);
          else fields.add(this.#home(part.user), true);
          break;
        case 'BraceExpansion':
          // Braces are literal in contexts that need a single string, such as an assignment.
          yield* this.#parts(asWritten(part), fields, quoted);
          break;
      }
    }
  }

  #value(value: string, fields: Fields, quoted: boolean): void {
    if (quoted) fields.add(value, true);
    else fields.split(value);
  }

  #list(values: readonly string[], fields: Fields, quoted: boolean): void {
    for (const [index, value] of values.entries()) {
      if (index > 0) fields.end();
      this.#value(value, fields, quoted);
    }
  }

  #home(user: string | null): string {
    if (user === null) return this.shell.variables.text('HOME') ?? '~';
    if (user === '+') return this.shell.cwd;
    if (user === '-') return this.shell.variables.text('OLDPWD') ?? '~-';
    const line = (this.shell.process.fs.read('/etc/passwd') ?? '')
      .split('\n')
      .find((one) => one.startsWith(`${user}:`));
    return line?.split(':')[5] ?? `~${user}`;
  }
}

/** Performs brace expansion, such as `{a,b}` and `{1..3}`. `allow` throws if there are too many words. */
function braces(word: WordNode, expand: boolean, allow: (count: number) => void): WordNode[] {
  if (!word.parts.some((part) => part.type === 'BraceExpansion')) return [word];
  if (!expand) return [{ type: 'Word', parts: word.parts.flatMap(asWritten) }];
  let words: WordPart[][] = [[]];
  for (const part of word.parts) {
    const choices: WordPart[][] =
      part.type === 'BraceExpansion' ? part.items.flatMap((item) => choicesOf(item, allow)) : [[part]];
    allow(words.length * choices.length);
    words = words.flatMap((before) => choices.map((choice) => [...before, ...choice]));
  }
  return words.map((parts) => ({ type: 'Word', parts }));
}

type BraceItem = Extract<WordPart, { type: 'BraceExpansion' }>['items'][number];

function choicesOf(item: BraceItem, allow: (count: number) => void): WordPart[][] {
  if (item.type === 'Word') return braces(item.word, true, allow).map(({ parts }) => parts);
  const { start, end } = item;
  const letters = typeof start === 'string';
  const from = letters ? start.charCodeAt(0) : start;
  const to = typeof end === 'string' ? end.charCodeAt(0) : end;
  const step = Math.max(1, Math.abs(item.step ?? 1));
  const width =
    /^-?0\d/.test(`${item.startStr}`) || /^-?0\d/.test(`${item.endStr}`)
      ? Math.max(`${item.startStr}`.length, `${item.endStr}`.length)
      : 0;
  const result: WordPart[][] = [];
  const count = Math.floor(Math.abs(to - from) / step);
  allow(count + 1);
  for (let turn = 0; turn <= count; turn++) {
    const value = from + (to >= from ? 1 : -1) * turn * step;
    result.push([
      { type: 'Literal', value: letters ? String.fromCharCode(value) : String(value).padStart(width, '0') },
    ]);
  }
  return result;
}

/**
 * Returns true if the text before a `~` ends with `=` but isn't an assignment, as in `--file=` and `type=bind,src=`.
 */
const isBehindOption = (part: WordPart | undefined): boolean =>
  part?.type === 'Literal' && part.value.endsWith('=') && !/^[A-Za-z_]\w*\+?=$/.test(part.value);
