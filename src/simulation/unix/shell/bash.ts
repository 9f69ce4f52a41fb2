import { isGnu } from '../gnu';
import { hostnameOf } from '../machine';
import type { Run } from '../run-command';
import { toolName } from '../table';
import { ShellFailure } from './control';
import type { Shell } from './shell';
import type { FunctionDefinition } from './syntax';
import { parseShell } from './syntax';
import { legible } from './trace';

/** Maps this shell's error messages, which follow BusyBox, to bash's wording. */
const wordings: readonly (readonly [pattern: RegExp, text: string])[] = [
  [/^(.*): parameter not set or null$/s, '$1: parameter null or not set'],
  [/^(?!type: |hash: )([^/]*): not found$/, '$1: command not found'],
  [/^(.*\/.*): not found$/s, '$1: No such file or directory'],
  [/^can't open (.*): no such file$/s, '$1: No such file or directory'],
  [/^can't create (.*): nonexistent directory$/s, '$1: No such file or directory'],
  [/^can't create (.*): File exists$/s, '$1: cannot overwrite existing file'],
  [/^can't create (.*)$/s, '$1'],
  [/^(.*): is read only$/s, '$1: readonly variable'],
  [/^cd: line 0: can't cd to ([\s\S]*)$/, 'cd: $1'],
  [/^\.: line 0: can't open '(.*)': ([^']*)$/s, '$1: $2'],
  [/^can't open (.*): Permission denied$/s, '$1: Permission denied'],
  [/^dup2\((.*)\): (.*)$/s, '$1: $2'],
  [/^syntax error: unexpected "(.*)"$/s, "syntax error near unexpected token `$1'"],
  [/^syntax error: unexpected newline$/, "syntax error near unexpected token `newline'"],
  [/^can't kill pid (.*): (.*)$/s, 'kill: ($1) - $2'],
  [/^shift: Illegal number: (.*)$/s, 'shift: $1: numeric argument required'],
  [/^Illegal number: (.*)$/s, '$1: numeric argument required'],
  [/^read: '(.*)': bad variable name$/s, "read: `$1': not a valid identifier"],
  [/^local: not in a function$/, 'local: can only be used in a function'],
  [/^invalid number '(.*)'$/s, 'printf: $1: invalid number'],
  [/^(\[|test): missing \]$/, "$1: missing `]'"],
  [/^(\[|test): ([\s\S]*): bad number$/, '$1: $2: integer expression expected'],
  [/^(\[|test): (.*): unknown operand$/s, '$1: $2: unary operator expected'],
];

/** Maps the error messages to the wording of dash, which is `sh` on Debian and Ubuntu. */
const ofDash: typeof wordings = [
  [/^can't open (.*): no such file$/s, 'cannot open $1: No such file'],
  [/^can't create (.*): nonexistent directory$/s, 'cannot create $1: Directory nonexistent'],
  [/^can't create (.*)$/s, 'cannot create $1'],
  [/^cd: line 0: (can't cd to [\s\S]*): .*$/, 'cd: $1'],
  [/^\.: line 0: can't open '(.*)': No such file or directory$/s, '.: cannot open $1: No such file'],
  [/^(\[|test): (.*): bad number$/s, '$1: Illegal number: $2'],
  [/^(\[|test): (.*): (?:unknown operand|(?:un|bin)ary operator expected)$/s, '$1: $2: unexpected operator'],
  [/^(.*): unbound variable$/s, '$1: parameter not set'],
];

function reworded(message: string, words: typeof wordings): string {
  const found = words.find(([pattern]) => pattern.test(message));
  return found ? message.replace(found[0], found[1]) : message;
}

/** Returns true if the shell imitates dash. */
export const isDash = ({ isBash, process }: Shell): boolean => !isBash && isGnu(process);

/** Returns true if the shell uses bash's messages. A bash that stands in for a machine's `sh` uses dash's. */
export const hasBashWords = ({ isBash, shopts }: Shell): boolean => isBash && !shopts.has('dash_words');

/** Formats an error message in the shell's dialect, prefixed with the shell's name. */
export function shellErrorText(message: string, shell: Shell): string {
  const { name, line, process, frames } = shell;
  const { interactive } = shell.first;
  if (!hasBashWords(shell))
    return isGnu(process) ? `${name}: ${Math.max(line, 1)}: ${reworded(message, ofDash)}\n` : `${name}: ${message}\n`;
  const option = /^illegal option -(.)$/.exec(message)?.[1];
  if (option !== undefined) return `${name}: illegal option -- ${option}\n`;
  const lacking = /^no arg for -(.) option$/.exec(message)?.[1];
  if (lacking !== undefined) return `${name}: option requires an argument -- ${lacking}\n`;
  // The command may come from a file other than the main script.
  const place = interactive ? name.replace(/.*\//, '') : (frames.at(-1)?.source ?? name);
  const readable = message.replace(/(?<=^syntax error: unexpected ").*(?="$)/s, legible);
  return `${place}: ${shell.within}${interactive || line === 0 ? '' : `line ${line}: `}${reworded(readable, wordings)}\n`;
}

/** A call stack frame for a function or sourced file: its name, its source file, and the line that called it. */
export interface Frame {
  readonly name: string;
  readonly source: string;
  readonly line: number;
}

/** The source file of each function, with the line offset of the text that defined it. */
const sources = new WeakMap<FunctionDefinition, { readonly file: string; readonly linesBefore: number }>();
const texts = new WeakMap<FunctionDefinition, string>();

/** Returns true if the running code is the argument of `bash -c`. */
export const runsCommandString = ({ frames, process }: Shell): boolean =>
  frames.length === 0 && process.argv.some((word) => /^-[a-z]*c$/.test(word));

/** Records a function's source file and source text. */
export function recordFunctionSource(definition: FunctionDefinition, shell: Shell): void {
  if (!shell.isBash) return;
  const file = shell.frames.at(-1)?.source ?? (runsCommandString(shell) ? 'environment' : 'main');
  sources.set(definition, { file, linesBefore: shell.linesBefore });
  if (shell.source !== undefined) texts.set(definition, shell.source);
}

/** Returns a function's definition as `declare -f` prints it, so that a shell can parse it again. */
export function functionText(definition: FunctionDefinition): string {
  const body = (texts.get(definition) ?? '').replace(/^\s*(?:function\s+)?[^\s(){}]+\s*(?:\(\s*\))?\s*/, '');
  return `${definition.name} () \n${body.replace(/^\{\s*/, '{ \n').replace(/\s*;?\s*\}$/, '\n}')}\n`;
}

/** Returns the name of the environment variable that holds an exported function. */
export const exportedFunction = (name: string): string => `BASH_FUNC_${name}%%`;

/** Runs code in a new stack frame, which shows in FUNCNAME, BASH_SOURCE and BASH_LINENO. */
export function* inCallFrame<Result>(
  name: string,
  from: FunctionDefinition | string,
  shell: Shell,
  run: () => Run<Result>,
): Run<Result> {
  if (!shell.isBash) return yield* run();
  const { frames, line, linesBefore } = shell;
  const source = typeof from === 'string' ? { file: from, linesBefore: 0 } : sources.get(from);
  tell([...frames, { name, source: source?.file ?? 'environment', line }], shell);
  shell.linesBefore = source?.linesBefore ?? 0;
  // Keep the frame after an error that ends the script, so that the message names the right file and line.
  let ends = false;
  try {
    const result = yield* run();
    shell.line = line;
    return result;
  } catch (error) {
    ends = error instanceof ShellFailure && error.ends && !shell.interactive;
    throw error;
  } finally {
    if (!ends) tell(frames, shell);
    shell.linesBefore = linesBefore;
  }
}

function tell(frames: readonly Frame[], shell: Shell): void {
  shell.frames = frames;
  const list = (value: (frame: Frame) => string) =>
    new Map([...frames].reverse().map((frame, index) => [String(index), value(frame)]));
  shell.variables.declare('BASH_SOURCE', { value: list(({ source }) => source) });
  shell.variables.declare('BASH_LINENO', { value: list(({ line }) => String(line)) });
  if (frames.slice(1).some(({ name }) => name !== 'source'))
    shell.variables.declare('FUNCNAME', { value: list(({ name }) => name) });
  else shell.variables.forget('FUNCNAME');
}

const version = ['5', '2', '15', '1', 'release', 'x86_64-pc-linux-gnu'];
const release = '5.2.15(1)-release';

/** The first line of `bash --version`. */
export const bashVersionText = `GNU bash, version ${release} (${version[5]})\n`;

/** Sets bash's own variables, such as BASH_VERSION, and imports exported functions. `script` is the file being run. */
export function bashVariables(shell: Shell, script: string | undefined): void {
  shell.isBash = toolName(shell.process.argv[0] ?? '') === 'bash';
  if (!shell.isBash) return;
  const { variables, process } = shell;
  const known: Readonly<Record<string, string | Map<string, string>>> = {
    BASH: '/bin/bash',
    BASH_VERSION: release,
    BASH_VERSINFO: new Map(version.map((part, index) => [String(index), part])),
    HOSTNAME: hostnameOf(process),
    HOSTTYPE: 'x86_64',
    MACHTYPE: 'x86_64-pc-linux-gnu',
    OSTYPE: 'linux-gnu',
    OPTERR: '1',
    OPTIND: '1',
    ...(!variables.has('TERM') && { TERM: 'dumb' }),
  };
  for (const [name, value] of Object.entries(known)) variables.declare(name, { value });
  for (const [name, value] of process.env) {
    const own = /^BASH_FUNC_(.+)%%$/.exec(name)?.[1];
    const command = own && parseShell(`${own} ${value}`).statements[0]?.pipelines[0]?.commands[0];
    if (typeof command !== 'object' || command.type !== 'FunctionDef') continue;
    shell.functions.set(command.name, command);
    texts.set(command, `${own} ${value}`);
  }
  if (script !== undefined) tell([{ name: 'main', source: script, line: 0 }], shell);
}
