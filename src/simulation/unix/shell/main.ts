import { assumedText } from '../../../api';
import { isBashrc, mountAt } from '../../../formats/paths';
import { isUtf16 } from '../../../formats/text';
import { normalizePath } from '../files/file-system';
import { isGnu } from '../gnu';
import { hasPerson, hasWindow } from '../input';
import { Source } from '../pipe';
import type { Process, Program } from '../process';
import { onTerminal, textInput } from '../process';
import type { Run } from '../run-command';
import { derive } from '../run-command';
import { findProgram, toolName } from '../table';
import { bashVariables, bashVersionText } from './bash';
import { nextLine } from './builtins/read';
import { setOptions } from './builtins/variables';
import { Exit, FunctionReturn, Interrupted, LoopControl, ShellFailure } from './control';
import { interrupt } from './interruption';
import { reportJobs } from './jobs';
import { decodedPrompt } from './prompt';
import { readerOn } from './reader';
import { noteTerminal } from './redirect';
import { Shell } from './shell';
import type { ScriptNode } from './syntax';
import { parseShell, parseWhole, ShellSyntaxError } from './syntax';
import { exitOnSignal, offerSignal, pendingTraps, signalName, signalSubshells } from './traps';

/** The signals that an interactive shell ignores. */
const minded = new Set([3, 15, 20, 21, 22]);

const runsCommand = ({ pid, commandPid = 1 }: Process): boolean => pid === commandPid;

function listen(shell: Shell): void {
  shell.process.signals.trap = (number) => offerSignal(shell, number);
  shell.process.signals.ignores = (number) => shell.traps.get(signalName(number)) === '';
  shell.process.signals.handler = (number, press) => {
    if (number === 2) return interrupt(shell, press);
    if (!offerSignal(shell, number)) return shell.interactive ? minded.has(number) : exitOnSignal(shell, number);
    if (press === 'sent') signalSubshells(shell, number);
    return true;
  };
  if (shell.process.signals.ignoresCtrlC) shell.traps.set('INT', '');
}

function prompt(shell: Shell, continued: boolean): string {
  const text = continued ? (shell.variables.text('PS2') ?? '> ') : (shell.variables.text('PS1') ?? usualPrompt(shell));
  return decodedPrompt(text, shell);
}

function usualPrompt(shell: Shell): string {
  // Oracle Linux's slim images set no prompt, and their `sh` is bash.
  const oracle = shell.process.fs.read('/etc/oracle-release');
  if (oracle) return `${toolName(shell.name)}-${oracle.includes(' 8.') ? '4.4' : '5.1'}\\$ `;
  if (/(?:^|\/)bash$/.test(shell.name))
    return shell.process.fs.exists('/etc/redhat-release') ? '[\\u@\\h \\W]\\$ ' : '\\u@\\h:\\w\\$ ';
  return shell.name === 'dash' || shell.process.fs.read('/etc/debian_version') !== undefined ? '\\$ ' : '\\w \\$ ';
}

/** Runs a parsed script. Returns an exit code only if the script ends the shell. */
function* runTree(shell: Shell, tree: ScriptNode): Run<number | undefined> {
  const { terminal } = shell.process;
  const modes = terminal && { echo: terminal.echo, byKeys: terminal.byKeys };
  try {
    yield* shell.statements(tree.statements);
  } catch (error) {
    if (error instanceof Exit) return error.code;
    if (error instanceof Interrupted) {
      if (!shell.interactive) return 130;
      // Restore the terminal's modes, because the interrupted command couldn't undo its `stty`.
      if (terminal) Object.assign(terminal, modes);
      if (!shell.editor?.ownLine) shell.err('\n');
      shell.status = 130;
      return undefined;
    }
    shell.status = shell.told(error);
    const ends = !(error instanceof LoopControl || error instanceof FunctionReturn);
    if (ends && !shell.interactive) return shell.status;
  }
  return undefined;
}

/**
 * Reads the next input line, with a prompt and line editor on a terminal. Returns an empty string or undefined at the
 * end of input.
 */
function* typedLine(shell: Shell, source: Source, continued: boolean): Run<string | undefined> {
  const { editor } = shell;
  if (!continued) reportJobs(shell);
  // Skip the editor when echo is off, since `stty -echo` is meant to hide a password.
  if (!editor || shell.process.terminal?.echo === false) {
    if (shell.interactive) shell.err(prompt(shell, continued));
    return yield* nextLine(source, shell, Number.POSITIVE_INFINITY);
  }
  const typed = yield* editor.line(prompt(shell, continued), continued);
  if (typed === 'interrupted') shell.interrupted = true;
  return typeof typed === 'string' ? undefined : typed.line;
}

/** Reads stdin or a script line by line, and runs each command as soon as it is complete. */
function* fromInput(shell: Shell, source = shell.fds.get(0)?.source): Run {
  const { terminal } = shell.process;
  if (shell.interactive && terminal && source)
    shell.editor = shell.process.reader?.(shell) ?? readerOn(terminal, source, shell);
  let text = '';
  let linesBefore = 0;
  while (source) {
    const line = yield* typedLine(shell, source, text !== '');
    if (shell.interrupted) {
      if (!shell.interactive) return 130;
      shell.interrupted = false;
      shell.status = 130;
      text = '';
      continue;
    }
    const over = line === undefined || line === '';
    if (!over && shell.options.has('verbose')) shell.err(line);
    text += (line ?? '').replace(/\r\n$/, '\n');
    noteUnknown(shell, text);
    if (text.trim() === '') {
      if (over && shell.interactive && !terminal && /bash$/.test(shell.name)) shell.err('exit\n');
      if (over) break;
      linesBefore++;
      text = '';
      continue;
    }
    shell.linesBefore = linesBefore;
    let tree: ScriptNode;
    try {
      tree = over ? parseWhole(text) : parseShell(text.replace(/\n$/, ''));
      if (/\\\n$/.test(text) && !over) continue;
    } catch (error) {
      if (!(error instanceof ShellSyntaxError)) throw error;
      if (error.incomplete && !over) continue;
      shell.complain(error.message);
      shell.status = 2;
      text = '';
      if (!shell.interactive || over) return 2;
      continue;
    }
    linesBefore += text.split('\n').length - 1;
    text = '';
    const code = yield* runTree(shell, tree);
    if (shell.interactive) shell.interrupted = false;
    if (code !== undefined) return code;
    if (over) break;
  }
  return shell.status;
}

/** If the script is only a placeholder for a download, records that it may have added any file or program. */
function noteUnknown({ process }: Shell, text: string): void {
  if (text.startsWith(assumedText) && text.trimEnd() === assumedText) process.guesses?.('a script', true);
}

const setsVerbose = /^[ \t]*set\s.*(?:-[a-z]*v|-o\s+verbose)/m;

function* fromText(shell: Shell, text: string): Run {
  noteUnknown(shell, text);
  // With `set -v`, read line by line, so that each line is printed before it runs.
  if (shell.options.has('verbose') || setsVerbose.test(text))
    return yield* fromInput(shell, new Source(textInput(text)));
  let tree: ScriptNode;
  try {
    tree = parseWhole(text);
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    return yield* shell.guarded(() => shell.script(text));
  }
  const [statement] = tree.statements;
  const [pipeline] = statement?.pipelines ?? [];
  const [command] = pipeline?.commands ?? [];
  // If the script is a single command, that command replaces the shell.
  shell.leaf =
    tree.statements.length === 1 &&
    statement?.pipelines.length === 1 &&
    !statement.background &&
    pipeline?.commands.length === 1 &&
    command?.type === 'SimpleCommand' &&
    // As a container's command, Debian's dash isn't replaced and stays the first process.
    (!runsCommand(shell.process) || shell.isBash || !isGnu(shell.process));
  return yield* shell.guarded(() => shell.lines(tree.statements));
}

/**
 * Returns true if a user's interactive bash reads `~/.bashrc`. It never reads the user's real file, even through a bind
 * mount.
 */
function readsBashrc({ isBash, process }: Shell): boolean {
  const { argv, env, fs, machine, outside } = process;
  if (!isBash || !hasPerson(process) || argv.includes('--norc')) return false;
  const path = fs.resolve(normalizePath(`${env.get('HOME') ?? '/root'}/.bashrc`));
  const isOwn = outside
    ? process.hasOwnBashrc === true && isBashrc(path)
    : mountAt(machine?.mounts ?? [], path)?.type !== 'bind';
  return isOwn && fs.stat(path)?.kind === 'file';
}

interface Invocation {
  readonly options: readonly string[];
  /** The `shopt` options given with `-O`. */
  readonly shopts: readonly string[];
  readonly command: string | undefined;
  readonly rest: readonly string[];
  readonly interactive: boolean;
  readonly login: boolean;
  /** True if the script comes from stdin even though arguments follow, as in `sh -s -- ARGS...`. */
  readonly input: boolean;
}

function read(argv: readonly string[]): Invocation {
  const words = argv.slice(1);
  const options: string[] = [];
  const shopts: string[] = [];
  let [command, interactive, input, login] = [false, false, false, false];
  while (words[0] !== undefined && /^(?:-|\+.)/.test(words[0])) {
    const word = words.shift()!;
    if (word === '--' || word === '-') break;
    login ||= /^(?:--login$|-[a-zA-Z]*l)/.test(word);
    if (word.startsWith('--')) continue;
    if (word.startsWith('-') && word.includes('c')) command = true;
    if (word.startsWith('-') && word.includes('i')) interactive = true;
    if (word.startsWith('-') && word.includes('s')) input = true;
    const plain = word.replace(/[cils]/g, '');
    if (word === '-O') shopts.push(words.shift() ?? '');
    else if (plain.length > 1) options.push(plain);
    if (plain.endsWith('o') && words.length > 0) options.push(words.shift()!);
  }
  return {
    options,
    shopts,
    command: command ? (words.shift() ?? '') : undefined,
    rest: words,
    interactive,
    input,
    login,
  };
}

/** Prints the error of a shell that can't open its script, and returns the exit code. */
function withoutScript(process: Process, own: string, file: string): number {
  const isDenied = process.fs.denies?.(normalizePath(file, process.cwd), 4);
  if (toolName(own) === 'bash') {
    process.stderr(`${own}: ${file}: ${isDenied ? 'Permission denied' : 'No such file or directory'}\n`);
    return isDenied ? 126 : 127;
  }
  process.stderr(
    isGnu(process)
      ? `${own}: 0: cannot open ${file}: ${isDenied ? 'Permission denied' : 'No such file'}\n`
      : `${own}: can't open '${file}': ${isDenied ? 'Permission denied' : 'No such file or directory'}\n`,
  );
  return 2;
}

/** Matches the shebang line of a script that dash would run on a machine. */
const forSh = /^#! *(?:\/usr)?\/bin\/(?:env +)?sh\b/;

/** Runs a shell as `sh -c LINE [NAME ARGS...]`, as `sh FILE ARGS...`, or as `sh [-s ARGS...]`, which reads stdin. */
export const shellProgram: Program = function* (process: Process): Run {
  const own = process.argv[0] ?? 'sh';
  if (toolName(own) === 'bash' && process.argv[1] === '--version') {
    process.stdout(bashVersionText);
    return 0;
  }
  const invocation = read(process.argv);
  const { command, rest, interactive, input } = invocation;
  const [first, ...others] = rest;
  if (command !== undefined) {
    const shell = new Shell(process, first ?? own, others);
    return yield* lived(shell, invocation, () => fromText(shell, command));
  }
  if (first !== undefined && !input) {
    const path = normalizePath(first, process.cwd);
    const content = process.fs.read(path) ?? (first.includes('/') ? undefined : process.fs.read(`/usr/bin/${first}`));
    if (content === undefined) {
      // A missing file may be the image's own script, such as its entrypoint, which is a simulated program with no
      // source text.
      const inner = derive(process, { argv: rest, takesPlace: process.takesPlace || runsCommand(process) });
      const script = /\.sh$|entrypoint/.test(first) ? findProgram(inner, first) : 'missing';
      if (typeof script !== 'string') {
        const result = script(inner);
        return typeof result === 'number' ? result : yield* result;
      }
      const server = process.anyFile ? process.serverFor?.(process.argv, process.takesPlace ?? false) : undefined;
      if (server) {
        const result = server(process);
        return typeof result === 'number' ? result : yield* result;
      }
      return withoutScript(process, own, first);
    }
    // The user's own files arrive as their editor saved them, possibly as UTF-16 or with CRLF.
    if (process.turn && /^[^\n]*\0/.test(content)) {
      process.stderr(`${first}: ${first}: cannot execute binary file\n`);
      if (isUtf16(content)) process.stderr('It is UTF-16 text: save the file as UTF-8.\n');
      return 126;
    }
    if (process.turn && content.includes('\r\n'))
      process.stderr(`${first} has the line ends of Windows, which a shell takes for letters: save it with LF.\n`);
    const shell = new Shell(process, first, others);
    const isOfDash = toolName(own) !== 'bash' || invocation.shopts.includes('dash_words');
    if (process.outside && isOfDash && forSh.test(content) && !process.fs.exists('/etc/alpine-release'))
      shell.shopts.add('dash_dot');
    return yield* lived(shell, invocation, () => fromText(shell, content), first);
  }
  const shell = new Shell(process, own, rest);
  shell.interactive = (process.tty === true && onTerminal(process, 0)) || interactive;
  return yield* lived(shell, invocation, function* () {
    const code = readsBashrc(shell) ? yield* runTree(shell, parseShell('. ~/.bashrc')) : undefined;
    shell.interrupted = false;
    return code ?? (yield* fromInput(shell));
  });
};

function* lived(shell: Shell, { options, shopts, login }: Invocation, run: () => Run, script?: string): Run {
  bashVariables(shell, script);
  const { process, variables } = shell;
  // Set IFS, because scripts save and restore it. No shell inherits it from the environment.
  variables.declare('IFS', { value: ' \t\n' });
  if (!variables.get('PS4')) variables.declare('PS4', { value: '+ ' });
  // Debian's sh doesn't increment SHLVL.
  if (shell.isBash || !isGnu(process)) {
    const level = Number(process.env.get('SHLVL')) || 0;
    variables.declare('SHLVL', { value: `${level + 1}`, exported: true });
  }
  for (const name of shopts) shell.shopts.add(name);
  if (login && hasWindow(process)) shell.shopts.add('login_shell');
  if (typeof setOptions(options, shell) === 'string') {
    shell.complain(`illegal option ${options.join(' ')}`);
    return 2;
  }
  listen(shell);
  noteTerminal(shell);
  try {
    const code = yield* run();
    yield* pendingTraps(shell);
    return yield* shell.leave(code);
  } catch (error) {
    if (error instanceof Exit) return error.code;
    if (error instanceof ShellFailure) return shell.told(error);
    throw error;
  }
}
