import type { Run } from '../../run-command';
import { besideAsFile } from '../beside';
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

/** The words that a command gets at most: in a container, and on the user's own machine. */
const mostWords = { container: 20_000, host: 1_000_000 };

/** An escaped character, a text in single or double quotes, or what stands between those. */
const choicePieces = /\\(.)|'([^']*)'|"((?:\\.|[^"\\])*)"|(?:\$\{[^}]*\}|\$\([^)]*\)|[^\\'"])+|./gs;

/** A word in which nothing is left to do, as most are. */
function plainText({ parts: [part, ...others] }: WordNode): string | undefined {
  const isPlain = part?.type === 'Literal' && others.length === 0 && part.value !== '' && !isPattern(part.value);
  return isPlain ? part.value : undefined;
}

/** Makes words of a script into the words that a command gets. */
export class Expander {
  constructor(private readonly shell: Shell) {}

  /** All words, split and with file names filled in. */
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

  /** A word as one text: nothing is split. */
  *text(word: WordNode | null | undefined): Run<string> {
    return word ? (plainText(word) ?? (yield* this.#whole(word, (text) => text)).text) : '';
  }

  /** A word as a pattern: what is quoted stands for itself. */
  *pattern(word: WordNode | null | undefined): Run<string> {
    return word ? (yield* this.#whole(word)).pattern : '';
  }

  /** A word as a regular expression: what is quoted stands for itself. */
  *expression(word: WordNode): Run<string> {
    const fields = new Fields('', (text) => text.replace(/[\\^$.|?*+()[\]{}]/g, '\\$&'));
    yield* this.#parts(word.parts, fields, false);
    fields.end();
    return fields.done.map(({ pattern }) => pattern).join(' ');
  }

  /** The last word of `${name/pattern/word}`, for what fits: in bash, an `&` that isn't quoted stands for that. */
  *replacement(word: WordNode | null | undefined): Run<(fitting: string) => string> {
    const { text, pattern } = word
      ? yield* this.#whole(word, (quoted) => quoted.replace(/[&\\]/g, '\\$&'))
      : { text: '', pattern: '' };
    const { isBash, shopts } = this.shell;
    if (!isBash || !shopts.has('patsub_replacement') || !text.includes('&')) return () => text;
    return (fitting) => pattern.replace(/\\([&\\])|&/g, (_, sign?: string) => sign ?? fitting);
  }

  /** Text of a piece of script such as `$(command)`, as if it stood between double quotes. */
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

  /** The parser leaves quotes and expansions in `@(…)` and its like as they are written. */
  *#choices(written: string, fields: Fields, quoted: boolean): Run<void> {
    for (const [piece, escaped, single, double] of written.matchAll(choicePieces)) {
      const text = double === undefined ? (escaped ?? single) : yield* this.source(double);
      fields.add(text ?? (/[$`]/.test(piece) ? yield* this.source(piece) : piece), quoted || text !== undefined);
    }
  }

  /** `isResult`: the parts are the result of an expansion, so that their own blanks part words, as in `${tag:+--tag $tag}`. */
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
          fields.add(besideAsFile(part, this.shell), true);
          break;
        case 'TildeExpansion':
          if (quoted || isBehindOption(parts[at - 1])) fields.add(`~${part.user ?? ''}`, true);
          else fields.add(this.#home(part.user), true);
          break;
        case 'BraceExpansion':
          // Where one text is wanted, as in an assignment, braces stand for themselves.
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

/** The words that `{a,b}` and `{1..3}` make. `allow` throws for too many. */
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

/** Whether the text before a `~` ends with `=` and isn't an assignment, as `--file=` and `type=bind,src=`. */
const isBehindOption = (part: WordPart | undefined): boolean =>
  part?.type === 'Literal' && part.value.endsWith('=') && !/^[A-Za-z_]\w*\+?=$/.test(part.value);
