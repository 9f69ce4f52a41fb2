import { messageOf } from '../../../api/errors';
import { noteWritten } from '../file-watch';
import { normalizePath } from '../files/file-system';
import { withMask } from '../files/masked';
import { endlessDevices } from '../memory';
import { namedPipe } from '../named-pipe';
import type { Descriptor } from '../pipe';
import { Source } from '../pipe';
import type { Process } from '../process';
import { noInput, textInput } from '../process';
import type { Run } from '../run-command';
import { noteFiles } from './background';
import { startSubstitution } from './beside';
import { ShellFailure } from './control';
import type { Shell } from './shell';
import { socketAt } from './socket';
import type { Redirection, WordNode, WordPart } from './syntax';
import { wordText } from './written';

type Files = Map<number, Descriptor>;

const largest = 16 * 1024 ** 2;

/** The terminal that `/dev/tty` opens, for each machine's or container's process table. */
const terminals = new WeakMap<Process['processes'], Descriptor>();

export const terminalOf = ({ processes }: Process): Descriptor | undefined => terminals.get(processes);

/**
 * Returns the target for a process's writes to `/dev/tty`. If a script on a machine has no terminal, the text is shown
 * along with the script's errors.
 */
export function screenOf(process: Process): Descriptor | undefined {
  if (!process.outside && !process.tty) return undefined;
  return terminalOf(process) ?? { write: process.outside?.say ?? ((text) => process.stdout(text)) };
}

/** Records the terminal on which a shell starts, so that its commands can reach it even inside a pipeline. */
export function noteTerminal({ process, fds }: Shell): void {
  const input = fds.get(0);
  const write = (fds.get(1)?.terminal && !fds.get(2)?.terminal ? fds.get(1) : fds.get(2))?.write;
  // On a machine, keep the terminal that the first shell recorded, because a nested script's output may be redirected.
  if (process.outside && terminals.has(process.processes)) return;
  if (input?.terminal && write) terminals.set(process.processes, { ...input, write });
}

function devices(path: string, process: Process, fds: ReadonlyMap<number, Descriptor>): Descriptor | undefined {
  const number = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1];
  if (number !== undefined && fds.has(Number(number))) return fds.get(Number(number));
  switch (path) {
    case '/dev/null':
      return { source: new Source(noInput), write: () => {} };
    case '/dev/zero':
    case '/dev/full':
      return {
        source: new Source(textInput('\0'.repeat(4_096))),
        write(text) {
          if (path === '/dev/full' && text !== '') throw new Error('No space left on device');
        },
      };
    case '/dev/stdin':
      return fds.get(0);
    case '/dev/stdout':
      return fds.get(1);
    case '/dev/stderr':
      return fds.get(2);
    case '/dev/tty':
    case '/dev/console':
      if ((process.outside || process.tty) && terminals.has(process.processes)) return terminals.get(process.processes);
      return process.tty ? screenOf(process) : undefined;
    case '/proc/1/fd/1':
      return { write: (text) => process.toFirst?.('stdout', text) };
    case '/proc/1/fd/2':
      return { write: (text) => process.toFirst?.('stderr', text) };
    default:
      return undefined;
  }
}

/**
 * Opens a file for a redirection, waiting for the other end if it is a named pipe. Throws the shell's error on failure.
 */
function* open(
  name: string,
  how: 'read' | 'write' | 'append',
  shell: Shell,
  fds: ReadonlyMap<number, Descriptor>,
): Run<Descriptor> {
  const { process } = shell;
  const path = normalizePath(name, shell.cwd);
  const device = devices(path, process, fds) ?? (yield* socketAt(path, shell));
  if (device) return device;
  const screen = path === '/dev/tty' && how !== 'read' && screenOf(process);
  if (screen) return screen;
  const pipe = namedPipe(process, path);
  if (pipe) return yield* pipe.open(how === 'read' ? 'read' : 'write');
  const fs = withMask(process.fs, shell.mask);
  const content = how === 'write' || (how === 'append' && fs.append && fs.exists(path)) ? undefined : fs.read(path);
  const file = { path, opener: process.pid, isClosed: false };
  const close = (): void => {
    file.isClosed = true;
  };
  if (how === 'read') {
    process.dependsOn?.(path);
    if (content === undefined && !process.anyFile && fs.denies?.(path, 4))
      throw new ShellFailure(`can't open ${name}: Permission denied`, 1);
    const mayBeThere = process.anyFile && (process.isBuild || !path.startsWith('/run/secrets/'));
    if (name === '' || (content === undefined && !process.fs.isFolder(path) && !mayBeThere))
      throw new ShellFailure(`can't open ${name}: no such file`, 1);
    return { source: new Source(textInput(content ?? ''), endlessDevices.has(path), true), file, close };
  }
  const folder = path.slice(0, path.lastIndexOf('/')) || '/';
  try {
    // Create the missing folder if the image's files aren't all known, since an unsimulated step may have created it.
    if (process.anyFile && !fs.exists(folder)) fs.makeFolder(folder);
    if (name === '' || !process.fs.isFolder(folder)) throw new Error('nonexistent directory');
    if (how === 'append' && fs.append) fs.append(path, '');
    else fs.write(path, content ?? '');
  } catch (error) {
    throw new ShellFailure(`can't create ${name}: ${messageOf(error)}`, 1);
  }
  return {
    file,
    close,
    write: (text) => {
      noteWritten(process, path);
      if (fs.append) return fs.append(path, text);
      const old = process.fs.read(path) ?? '';
      if (old.length + text.length > largest) throw new Error('No space left on device');
      fs.write(path, old + text);
    },
  };
}

function copied(target: string, fds: ReadonlyMap<number, Descriptor>): Descriptor {
  const found = fds.get(Number(target));
  if (!found) throw new ShellFailure(`dup2(${target}): Bad file descriptor`, 1);
  return found;
}

/** Strips leading tabs from the lines of a `<<-` here-document. Expanded values keep their tabs. */
function withoutTabs(content: WordNode): WordNode {
  let begins = true;
  const strip = (part: WordPart): WordPart => {
    if (part.type === 'DoubleQuoted') return { ...part, parts: part.parts.map(strip) };
    if (part.type !== 'Literal' && part.type !== 'SingleQuoted') {
      begins = false;
      return part;
    }
    const value = part.value.replace(/\n\t+/g, '\n').replace(/^\t+/, (tabs) => (begins ? '' : tabs));
    begins = value === '' ? begins : value.endsWith('\n');
    return { ...part, value };
  };
  return { ...content, parts: content.parts.map(strip) };
}

/** Expands a here-document, in which a backslash is literal before most characters. */
function* documentText(content: WordNode, shell: Shell): Run<string> {
  return yield* shell.expander.text(withQuotesKept(content));
}

/**
 * Makes single quotes and most backslashes literal, as they are in a here-document, even in the word of
 * `${name:-word}`.
 */
function withQuotesKept(word: WordNode): WordNode {
  const parts = word.parts.map((part): WordPart => {
    if (part.type === 'SingleQuoted') return { type: 'Literal', value: `'${part.value}'` };
    if (part.type === 'Escaped' && !/[$`\\\n]/.test(part.value)) return { type: 'Literal', value: `\\${part.value}` };
    const operation = part.type === 'ParameterExpansion' ? part.operation : null;
    if (
      operation?.type !== 'DefaultValue' &&
      operation?.type !== 'AssignDefault' &&
      operation?.type !== 'UseAlternative'
    )
      return part;
    return { ...part, operation: { ...operation, word: withQuotesKept(operation.word) } } as WordPart;
  });
  return { ...word, parts };
}

/**
 * Returns the descriptor number for `{name}> FILE`, a free one that is stored in the variable. For `{name}>&-`, returns
 * the stored number.
 */
function numberFor(
  variable: string,
  target: Redirection['target'],
  fds: ReadonlyMap<number, Descriptor>,
  shell: Shell,
): number {
  const [, list, key] = /^(\w+)\[(\w+)\]$/.exec(variable) ?? [];
  if (target.type === 'Word' && wordText(target) === '-')
    return Number(list === undefined ? shell.variables.text(variable) : shell.element(list, key!));
  let free = 10;
  while (fds.has(free)) free++;
  if (list === undefined) shell.variables.set(variable, String(free));
  else shell.variables.setElement(list, key!, String(free));
  return free;
}

/** Expands a redirection's file name. In bash, it is an error if the name expands to several words. */
function* nameOf(target: WordNode, shell: Shell): Run<string> {
  const isPlain = target.parts.every(({ type }) => type === 'Literal' || type === 'DoubleQuoted');
  if (!shell.isBash || isPlain) return yield* shell.expander.text(target);
  const words = yield* shell.expander.words([target]);
  if (words.length !== 1) throw new ShellFailure(`${wordText(target)}: ambiguous redirect`, 1);
  return words[0]!;
}

/** Returns the closable descriptors that are in `now` but not in `before`. */
export function addedDescriptors(
  now: ReadonlyMap<number, Descriptor>,
  before: ReadonlyMap<number, Descriptor>,
): Descriptor[] {
  const known = new Set(before.values());
  return [...now.values()].filter((one) => one.close && !known.has(one));
}

/**
 * Returns the descriptors after undoing a command's redirections. The command started with `during` and ended with
 * `after`. A change made by `exec` persists, unless the command had redirected the same number.
 */
export function restoredDescriptors(before: Files, during: Files, after: Files): Files {
  if (during === after) return before;
  const fds = new Map(before);
  for (const number of new Set([...during.keys(), ...after.keys()])) {
    if (during.get(number) !== before.get(number)) continue;
    const now = after.get(number);
    if (now) fds.set(number, now);
    else fds.delete(number);
  }
  return fds;
}

/** Applies redirections to the shell itself, as in `exec 3> FILE` and `exec 3>&-`. */
export function* redirectShell(redirections: readonly Redirection[], shell: Shell): Run<void> {
  const before = shell.fds;
  shell.fds = yield* redirected(redirections, shell);
  for (const one of addedDescriptors(shell.fds, before)) shell.held.add(one);
  for (const one of addedDescriptors(before, shell.fds)) if (shell.held.delete(one)) one.close?.();
  noteFiles(shell, true);
}

/** Expands a word of a redirection. With `goesOn`, an unset variable fails only the command, not the script. */
function* expanded(expansion: Run<string>, goesOn: boolean): Run<string> {
  try {
    return yield* expansion;
  } catch (error) {
    throw goesOn && error instanceof ShellFailure ? new ShellFailure(error.message, 1) : error;
  }
}

/**
 * Returns the descriptors after applying redirections. `ofProgram` is true for an external program, whose redirections
 * bash performs in the child.
 */
export function* redirected(redirections: readonly Redirection[], shell: Shell, ofProgram = false): Run<Files> {
  const fds = new Map(shell.fds);
  try {
    yield* redirect(redirections, fds, shell, ofProgram);
  } catch (error) {
    // Redirections before the failed one apply to its error message, as in `2> /dev/null < missing`.
    if (error instanceof ShellFailure && fds.get(2) !== shell.fds.get(2))
      error.write = (text) => fds.get(2)?.write?.(text);
    throw error;
  }
  return fds;
}

function* redirect(redirections: readonly Redirection[], fds: Files, shell: Shell, ofProgram: boolean): Run<void> {
  for (const { operator, target, fd: given, fdVariable } of redirections) {
    const fd = fdVariable === undefined ? given : numberFor(fdVariable, target, fds, shell);
    if (target.type === 'HereDoc') {
      const content = target.stripTabs ? withoutTabs(target.content) : target.content;
      const text = yield* expanded(documentText(content, shell), ofProgram || !shell.isBash);
      fds.set(fd ?? 0, { source: new Source(textInput(text)) });
      continue;
    }
    const [part, ...others] = target.parts;
    if (part?.type === 'ProcessSubstitution' && others.length === 0) {
      fds.set(fd ?? (part.direction === 'input' ? 0 : 1), startSubstitution(part, shell));
      if (/^&/.test(operator)) fds.set(2, fds.get(1)!);
      continue;
    }
    const name = yield* expanded(
      operator === '<<<' ? shell.expander.text(target) : nameOf(target, shell),
      ofProgram && shell.isBash,
    );
    switch (operator) {
      case '<>': {
        const path = normalizePath(name, shell.cwd);
        const pipe = namedPipe(shell.process, path);
        if (pipe) {
          fds.set(fd ?? 0, yield* pipe.open('both'));
          break;
        }
        const socket = yield* socketAt(path, shell);
        if (socket) {
          fds.set(fd ?? 0, socket);
          break;
        }
        const begins = shell.process.fs.exists(path) ? yield* open(name, 'read', shell, fds) : {};
        fds.set(fd ?? 0, { ...(yield* open(name, 'append', shell, fds)), ...begins });
        break;
      }
      case '<':
        fds.set(fd ?? 0, yield* open(name, 'read', shell, fds));
        break;
      case '<<<':
        fds.set(fd ?? 0, { source: new Source(textInput(`${name}\n`)) });
        break;
      case '>':
      case '>|':
        if (
          operator === '>' &&
          shell.options.has('noclobber') &&
          !name.startsWith('/dev/') &&
          shell.process.fs.exists(normalizePath(name, shell.cwd))
        )
          throw new ShellFailure(`can't create ${name}: File exists`, 1);
        fds.set(fd ?? 1, yield* open(name, 'write', shell, fds));
        // `<f >f` truncates the file before the command reads it.
        for (const { file, source } of addedDescriptors(fds, shell.fds))
          if (source?.isFile && file?.path === normalizePath(name, shell.cwd)) source.take();
        break;
      case '>>':
        fds.set(fd ?? 1, yield* open(name, 'append', shell, fds));
        break;
      case '>&':
      case '<&':
        if (name === '-') fds.delete(fd ?? (operator === '<&' ? 0 : 1));
        else if (/^\d+$/.test(name)) fds.set(fd ?? (operator === '<&' ? 0 : 1), copied(name, fds));
        else if (/^\d+-$/.test(name)) {
          fds.set(fd ?? (operator === '<&' ? 0 : 1), copied(name.slice(0, -1), fds));
          fds.delete(Number.parseInt(name, 10));
        } else if (operator === '>&') {
          const file = yield* open(name, 'write', shell, fds);
          fds.set(1, file);
          fds.set(2, file);
        } else throw new ShellFailure(`${name}: ambiguous redirect`);
        break;
      case '&>':
      case '&>>': {
        const file = yield* open(name, operator === '&>' ? 'write' : 'append', shell, fds);
        fds.set(1, file);
        fds.set(2, file);
        break;
      }
    }
  }
}
