import type { CommandNode, ScriptNode, SimpleCommandNode, StatementNode, WordNode } from 'just-bash';
import { messageOf } from '../../../api/errors';
import { parseWithLibrary } from '../library/library';

export type { CommandNode, PipelineNode, ScriptNode, SimpleCommandNode, StatementNode, WordNode } from 'just-bash';
export type WordPart = WordNode['parts'][number];
export type Assignment = SimpleCommandNode['assignments'][number];
export type Redirection = SimpleCommandNode['redirections'][number];
export type CompoundCommand = Exclude<CommandNode, { type: 'SimpleCommand' | 'FunctionDef' }>;
export type FunctionDefinition = Extract<CommandNode, { type: 'FunctionDef' }>;
export type Arithmetic = Extract<CommandNode, { type: 'ArithmeticCommand' }>['expression'];
export type Condition = Extract<CommandNode, { type: 'ConditionalCommand' }>['expression'];
export type Parameter = Extract<WordPart, { type: 'ParameterExpansion' }>;

/** A script that cannot be read, in the words of BusyBox's shell. */
export class ShellSyntaxError extends Error {
  /** The lines at which the faulty command begins and at which the parser has stopped. */
  lines: readonly number[] = [];

  /**
   * `incomplete`: more lines may make it whole. `place`: the line of a script that has the mistake, where that is known; `open` is the
   * sign that begins there and has no end.
   */
  constructor(
    message: string,
    readonly incomplete: boolean,
    readonly place?: { readonly line: number; readonly text?: string; readonly open?: string },
  ) {
    super(message);
  }
}

const endOfFile = 'syntax error: unexpected end of file';
const remembered = 500;
const trees = new Map<string, ScriptNode>();

/** Scripts are read once: the trees of the last ones are kept. Throws `ShellSyntaxError`. */
export function parseShell(text: string): ScriptNode {
  let tree = trees.get(text);
  if (tree) return tree;
  tree = read(text);
  const [oldest] = trees.keys();
  if (trees.size >= remembered && oldest !== undefined) trees.delete(oldest);
  trees.set(text, tree);
  return tree;
}

const selectLoop =
  /(^|[\n;{(]|\b(?:do|then|else)\b)([ \t]*)select[ \t]+([A-Za-z_]\w*)(?:[ \t]+in[ \t]+([^\n;]*))?([ \t]*(?:;[ \t]*\n?|\n)\s*do\b)/g;

const atCommand = /(^|[\n;&|({]|\b(?:do|then|else)\b)([ \t]*)/.source;
const coprocess = new RegExp(
  `${atCommand}coproc[ \\t]+(?:((?!(?:while|until|for|if|case|select)\\b)[A-Za-z_]\\w*)[ \\t]+)?(?=[({]|(?:while|until|for|if|case|select)\\b)`,
  'g',
);
const simpleCoprocess = new RegExp(`${atCommand}coproc(?=[ \\t])`, 'g');

/**
 * What the parser doesn't know, as what it does: `select` as a menu and a loop with a choice before each turn, `coproc NAME { ... }` as
 * the definition of a function with a name of its own, `coproc COMMAND` as a command, the default `{\}` in quotes,
 * `<<=` with a blank so that it begins no here-document, and the pattern `!(a)` behind empty quotes.
 */
function inKnownWords(text: string): string {
  const known = text
    .replace(coprocess, (_, before: string, blank: string, name = 'COPROC') => `${before}${blank}__coproc_${name}() `)
    .replace(simpleCoprocess, '$1$2__coproc')
    .replace(/(?<=\$\{\w+:?[-=])\{\\\}(?=\})/g, '"{}"')
    .replace(/<<=(?<=\(\(.*)/g, '< <=')
    .replace(/(?<=[\w"-] +)(?<!\b(?:if|elif|while|until|then|do|else) +)!\(/g, (sign, at: number, all: string) =>
      // Bash knows the pattern from the line behind the option on.
      /shopt -s .*extglob.*\n/.test(all.slice(0, at)) ? `""${sign}` : sign,
    );
  return known.replace(selectLoop, (_, before: string, blank: string, name: string, words = '"$@"', end: string) => {
    return `${before}${blank}__menu ${words}; while __choose ${name} ${words}${end}`;
  });
}

function read(text: string): ScriptNode {
  let tree: ScriptNode;
  try {
    tree = parseWithLibrary(text);
  } catch (error) {
    const known = inKnownWords(text);
    if (known !== text) return read(known);
    throw withLines(translated(error, text), error, text);
  }
  for (const statement of tree.statements) {
    const { deferredError } = statement as { deferredError?: { token: string } };
    if (!deferredError) continue;
    const error = new ShellSyntaxError(`syntax error: unexpected "${deferredError.token}"`, false);
    throw withLines(error, deferredError, text);
  }
  return tree;
}

/** Adds the lines that the library's error names. */
function withLines(error: ShellSyntaxError, given: unknown, text: string): ShellSyntaxError {
  const { places, line } = given as { places?: readonly number[]; line?: number };
  // Only a here-document without an end has no line.
  const offsets = places ?? (line === undefined && error.incomplete ? [text.lastIndexOf('<<')] : undefined);
  const first = error.place?.line ?? line;
  error.lines = offsets?.map((at) => text.slice(0, at).split('\n').length) ?? (first ? [first] : []);
  return error;
}

function translated(error: unknown, text: string): ShellSyntaxError {
  const message = messageOf(error);
  if (/unterminated here-document/.test(message)) return new ShellSyntaxError('unterminated here-document', true);
  const { token, line = 1 } = error as { token?: { type: string; value: string }; line?: number };
  const quote = /looking for matching [`'](.)'$/.exec(message)?.[1];
  if (quote === '"' || quote === "'")
    return new ShellSyntaxError('syntax error: unterminated quoted string', true, { line, open: quote });
  if (quote !== undefined) {
    const begin = quote === '`' ? text.slice(0, text.lastIndexOf('`')).split('\n').length : line;
    return new ShellSyntaxError(endOfFile, true, { line: begin, open: quote });
  }
  if (/bad substitution/.test(message)) return new ShellSyntaxError('syntax error: bad substitution', false);
  // The text of a here-document that begins in the last line is empty.
  if (token?.type === 'EOF' || token?.value === '') {
    if (/redirection target/.test(message)) return new ShellSyntaxError('syntax error: unexpected newline', false);
    return new ShellSyntaxError(endOfFile, true);
  }
  if (token?.type === 'NEWLINE') return new ShellSyntaxError('syntax error: unexpected newline', false);
  if (token) return new ShellSyntaxError(`syntax error: unexpected "${token.value}"`, false);
  return new ShellSyntaxError(text.length > 1_000_000 ? 'syntax error: script too long' : 'syntax error', false);
}

/** The words behind each `<<` of a text. */
export const delimitersOf = (text: string): string[] =>
  [...text.matchAll(/<<-?[ \t]*\\?(["']?)([^\s"'<>|&;()]+)\1/g)].map((match) => match[2]!);

/** A script without the end of its here-document is read as if its end were there. */
export function parseWhole(text: string): ScriptNode {
  try {
    return parseShell(text);
  } catch (error) {
    const delimiter = delimitersOf(text).at(-1);
    if (!(error instanceof ShellSyntaxError) || error.message !== 'unterminated here-document' || !delimiter)
      throw error;
    try {
      return parseShell(`${text.replace(/\n?$/, '\n')}${delimiter}\n`);
    } catch {
      throw new ShellSyntaxError(endOfFile, false);
    }
  }
}

/** Fewest lines that are read together: each reading also goes through the lines before. */
const linesAtOnce = 500;

/**
 * The commands of a script with a mistake, as shells read them: one after the other, so that those before the mistake have run when
 * it throws.
 */
export function* upToMistake(script: string): Generator<ScriptNode, void> {
  const lines = script.replace(/\n$/, '').split('\n');
  for (let [begin, count] = [0, linesAtOnce]; begin < lines.length; ) {
    const last = Math.min(begin + count, lines.length);
    let end = last;
    let tree: ScriptNode | undefined;
    let mistake: ShellSyntaxError | undefined;
    // It drops the command that isn't whole, until the rest can be read.
    while (!tree && end > begin) {
      if (end < lines.length && lines[end - 1]!.endsWith('\\')) {
        end--;
        continue;
      }
      try {
        // The lines before keep the numbers right.
        tree = parseShell('\n'.repeat(begin) + lines.slice(begin, end).join('\n'));
      } catch (error) {
        if (!(error instanceof ShellSyntaxError)) throw error;
        if (error.message === 'unterminated here-document' && last < lines.length && !mistake) break;
        if (!error.incomplete || end === lines.length) mistake = placed(error, lines, end);
        end = Math.min(end, error.lines[0] ?? end) - 1;
      }
    }
    if (tree) {
      [begin, count] = [end, linesAtOnce];
      yield tree;
    } else if (mistake) throw mistake;
    else count *= 2;
  }
}

/** Whether a line has an operator among the values of an array, as `a=(x | y)`. */
export const hasOperatorInList = (line: string): boolean =>
  /\w\+?=\([^()]*[|&;<>]/.test(line.replace(/\\.|'[^']*'|"[^"]*"|[$<>]\([^()]*\)/g, ''));

/** The error with its place, where the lines up to `end` were read. */
function placed(error: ShellSyntaxError, lines: readonly string[], end: number): ShellSyntaxError {
  const line = Math.min(end, error.lines.at(-1) ?? end);
  const place = error.incomplete ? { line: lines.length + 1 } : { line, text: lines[line - 1]! };
  return new ShellSyntaxError(error.message, false, error.place?.open === undefined ? place : error.place);
}

/** The first line of a statement that says one. */
export function lineOf({ pipelines }: StatementNode): number | undefined {
  for (const { commands } of pipelines)
    for (const command of commands) {
      if ('line' in command && command.line) return command.line;
      const body = command.type === 'FunctionDef' ? command.body : command;
      const inner = 'body' in body ? body.body : 'clauses' in body ? body.clauses[0]?.condition : undefined;
      const line = inner?.[0] && lineOf(inner[0]);
      if (line) return line;
    }
  return undefined;
}
