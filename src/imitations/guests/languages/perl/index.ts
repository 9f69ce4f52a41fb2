import { messageOf } from '../../../../api/errors';
import { noteUnchecked } from '../../../../simulation/runtime/unchecked';
import { toFields } from '../../../../simulation/unix/awk/functions';
import { markStandIn } from '../../../../simulation/unix/built-program';
import { rewrite, whyUnread, writeLike } from '../../../../simulation/unix/files';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { moreInput } from '../../../../simulation/unix/input';
import { BrokenPipe } from '../../../../simulation/unix/pipe';
import type { Input, Process, Program } from '../../../../simulation/unix/process';
import { textInput } from '../../../../simulation/unix/process';
import { readFileText } from '../../../../simulation/unix/programs/given';
import type { Run } from '../../../../simulation/unix/run-command';
import { call, derive } from '../../../../simulation/unix/run-command';
import { toolName } from '../../../../simulation/unix/table';
import { Compiler } from './compile';
import type { State } from './values';
import { Leave, listFunctions, nullaryFunctions, scalarToString } from './values';

/** Parses a `perl` command line and compiles its code. Throws if it isn't simulated. */
function commandOf([, ...words]: readonly string[]) {
  const options = new Map<string, string>();
  let source = '';
  while (/^-[^-]/.test(words[0] ?? ''))
    for (const [option] of words
      .shift()!
      .slice(1)
      .matchAll(/[eEFiM].*|0\d*|./gs)) {
      const [name, value] = [option[0]!.replace('E', 'e'), option.slice(1)];
      if (!/^(?:[aeEilnpswM]|0(?:777)?$|F\/$|F[^/'"|.])/.test(option)) throw new Error(`-${option}`);
      if (name === 'e') source += `${value || (words.shift() ?? '')}\n`;
      if (name === 'M') source = `use ${value};${source}`;
      options.set(name, value);
    }
  if (!options.has('e')) throw new Error('a program without -e');
  if (words[0] === '--') words.shift();
  const compiler = new Compiler(source);
  return { options, words, main: compiler.program(), first: compiler.BEGIN, last: compiler.END };
}

type Command = ReturnType<typeof commandOf>;

/** Runs the program on one input line, as `-n` and `-p` do. */
function workOn(line: string, { options, main }: Command, state: State): void {
  const { scalars, lists } = state;
  scalars.set('_', line).set('.', Number(scalars.get('.') ?? 0) + 1);
  if (options.has('l')) nullaryFunctions.get('chomp')!(state);
  if (options.has('a') || options.has('F')) {
    lists.F = toFields(scalarToString(scalars.get('_')), options.get('F') ?? ' ');
    while (lists.F.at(-1) === '') lists.F.pop();
  }
  try {
    main(state);
  } catch (error) {
    if (!(error instanceof Leave) || error.status !== undefined) throw error;
  }
  if (options.has('p')) listFunctions.get('print')!([], state);
}

function* readLines(input: Input, command: Command, state: State): Run<void> {
  const { process, scalars } = state;
  for (let rest = ''; ; yield moreInput(input)) {
    const { ended } = input;
    rest += input.take();
    const lines = scalars.has('/') ? rest.split(/(?<=\n)/) : [rest];
    rest = ended || (scalars.has('/') && rest.endsWith('\n')) ? '' : lines.pop()!;
    for (const [index, line] of lines.entries()) {
      if (process.turn && index % 100 === 99) yield process.turn();
      if (command.options.get('0') === '' && line.includes('\0')) throw new Error('-0 with several records');
      if (line !== '') workOn(line, command, state);
    }
    if (ended) return;
  }
}

/** Runs the program on each input file. With `-i`, a file changes only after all of it has been processed. */
function* readFiles(command: Command, state: State): Run<void> {
  const { cwd, fs, stdin, stderr } = state.process;
  const { ARGV: files } = state.lists;
  for (const file of files.length > 0 ? files.splice(0) : ['-']) {
    const path = normalizePath(file, cwd);
    const content = readFileText(fs, path);
    const suffix = command.options.get('i');
    state.scalars.set('ARGV', file);
    if (file === '-') yield* readLines(stdin, command, state);
    else if (content === undefined) stderr(`Can't open ${file}: ${whyUnread(fs, path)}.\n`);
    else if (suffix === undefined) yield* readLines(textInput(content), command, state);
    else {
      const written: string[] = [];
      yield* readLines(textInput(content), command, { ...state, write: (more) => written.push(more) });
      try {
        if (suffix) writeLike(fs, path + suffix, content, path);
        rewrite(fs, path, written.join(''));
      } catch (error) {
        stderr(`Can't do inplace edit on ${file}: ${messageOf(error)}.\n`);
      }
    }
  }
}

function stateOf({ options, words }: Command, process: Process): State {
  const scalars = new Map([...process.env].map(([name, value]) => [`ENV{${name}`, value]));
  if (options.has('l')) scalars.set('\\', '\n');
  if (!options.has('0')) scalars.set('/', '\n');
  while (options.has('s') && /^-\w/.test(words[0] ?? '')) {
    const [name = '', value = '1'] = words.shift()!.slice(1).split(/=(.*)/s);
    scalars.set(name, value);
  }
  return { process, scalars, lists: { ARGV: words, F: [] }, groups: [], write: process.stdout };
}

/** Runs Perl one-liners: `perl -e`, with `-n`, `-p`, `-i`, `-l`, `-a`, `-F`, `-s` and `-0777`. */
export const perl: Program = function* (process) {
  const [, , code = '', ...words] = process.argv;
  // Treats `perl -e 'alarm shift; exec @ARGV'` as `timeout`, which it replaces in scripts for macOS.
  if (/^alarm shift(?: @ARGV)?; *exec @ARGV;?$/.test(code)) {
    const ended = yield* call(derive(process, { argv: ['timeout', ...words.slice(Number(words[0] === '--'))] }));
    return ended === 124 ? 142 : ended;
  }
  noteUnchecked(process.sim, 'language', 'Perl');
  let status = 0;
  try {
    const command = commandOf(process.argv);
    const state = stateOf(command, process);
    try {
      for (const code of command.first) code(state);
      if ([...'anpF'].some((name) => command.options.has(name))) yield* readFiles(command, state);
      else command.main(state);
    } catch (error) {
      if (!(error instanceof Leave)) throw error;
      status = error.status ?? 255;
    }
    for (const code of command.last.toReversed()) code(state);
    return status;
  } catch (error) {
    if (error instanceof BrokenPipe) throw error;
    if (error instanceof Leave) return error.status ?? 255;
    process.stderr(
      `perl: the simulation runs simple one-liners alone, and stops at: ${messageOf(error).replace(/\s+/g, ' ')}\n`,
    );
    if (process.outside) return 255;
    // In a container, a program that can't be simulated counts as successful.
    markStandIn(process);
    return 0;
  }
};

/** Returns the `perl` program if the command line is a one-liner that can be simulated, and otherwise undefined. */
export function perlLine(argv: readonly string[]): Program | undefined {
  try {
    return toolName(argv[0] ?? '') === 'perl' && commandOf(argv) ? perl : undefined;
  } catch {
    return undefined;
  }
}
