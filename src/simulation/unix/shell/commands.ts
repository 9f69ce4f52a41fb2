import { messageOf } from '../../../api/errors';
import { normalizePath } from '../files/file-system';
import { usualMask, withMask } from '../files/masked';
import { BrokenPipe } from '../pipe';
import { withPipedFiles } from '../piped-files';
import type { Program } from '../process';
import { forever, isWriteError, noInput } from '../process';
import type { Run } from '../run-command';
import { derive } from '../run-command';
import { findProgram } from '../table';
import { stepsOf } from '../work';
import { aliased } from './aliases';
import { inCallFrame, recordFunctionSource, shellErrorText } from './bash';
import { newFile } from './beside';
import { builtins } from './builtins/builtins';
import { readWhole } from './builtins/read';
import { evaluateCondition, WrongExpression } from './conditional';
import { Discarded, Exit, FunctionReturn, Interrupted, LoopControl, ShellFailure } from './control';
import { coprocessMark, startCoprocess } from './coprocess';
import { ctrlCFor } from './endless';
import { ArithmeticError } from './expansion/arithmetic';
import { afterInterruption, withIgnoredCtrlC } from './interruption';
import { startJob } from './jobs';
import type { Item } from './lists';
import { fillList, itemsOf } from './lists';
import { redirected, redirectShell } from './redirect';
import type { Shell } from './shell';
import type {
  Arithmetic,
  Assignment,
  CompoundCommand,
  FunctionDefinition,
  SimpleCommandNode,
  StatementNode,
  WordNode,
} from './syntax';
import { legible, trace, traceQuoted } from './trace';
import { runTrap } from './traps';
import type { Variable } from './variables';
import { ReadOnlyError } from './variables';
import { pollingThrottle, sleepsIn } from './waiting';
import { asInScript, wordText } from './written';

/** Builtins whose arguments are assignments, which aren't split into words. */
const declarations = new Set(['export', 'local', 'readonly', 'declare', 'typeset', 'alias']);

/** Builtins that run other commands, so errors inside them aren't their own. */
const running = new Set(['.', 'builtin', 'command', 'eval', 'exec', 'source']);

/** Runs a compound command or defines a function. */
export function* runCommand(command: CompoundCommand | FunctionDefinition, shell: Shell): Run {
  if (command.type === 'FunctionDef' && command.name.startsWith(coprocessMark)) {
    const name = command.name.slice(coprocessMark.length);
    return startCoprocess(name, 'coproc', shell, (child) => runCommand(command.body, child));
  }
  if (command.type === 'FunctionDef') {
    shell.functions.set(command.name, command);
    recordFunctionSource(command, shell);
    return 0;
  }
  const { isPolling } = shell;
  try {
    return yield* shell.redirected(command.redirections, () => compound(command, shell));
  } finally {
    shell.isPolling = isPolling;
  }
}

function* condition(statements: readonly StatementNode[], shell: Shell): Run<boolean> {
  shell.tolerant++;
  try {
    return (yield* shell.statements(statements)) === 0;
  } finally {
    shell.tolerant--;
  }
}

/** Runs one iteration of a loop. Returns false after a `break`. */
function* turn(body: readonly StatementNode[], shell: Shell): Run<boolean> {
  shell.loops++;
  try {
    yield* shell.statements(body);
  } catch (error) {
    if (!(error instanceof LoopControl)) throw error;
    if (error.levels > 1 && shell.loops > 1) {
      error.levels--;
      throw error;
    }
    shell.status = 0;
    if (error.how === 'break') return false;
  } finally {
    shell.loops--;
  }
  yield shell.pace.turn(shell.process.sim);
  if (shell.interrupted) throw new Interrupted();
  return true;
}

function* compound(command: CompoundCommand, shell: Shell): Run {
  switch (command.type) {
    case 'Group':
      return yield* shell.statements(command.body);
    case 'Subshell': {
      const child = shell.fork();
      const status = yield* child.whole(command.body);
      if (shell.interrupted) afterInterruption(shell, !child.interrupted);
      return status;
    }
    case 'If':
      for (const clause of command.clauses)
        if (yield* condition(clause.condition, shell)) return yield* shell.statements(clause.body);
      return command.elseBody ? yield* shell.statements(command.elseBody) : 0;
    case 'While':
    case 'Until': {
      let status = 0;
      const wanted = command.type === 'While';
      const ctrlC = ctrlCFor(command, shell);
      const rests = pollingThrottle(command, shell);
      shell.isPolling ||= sleepsIn(command, shell);
      while ((yield* condition(command.condition, shell)) === wanted) {
        const goesOn = yield* turn(command.body, shell);
        status = shell.status;
        if (!goesOn) return status;
        if (ctrlC && (yield* ctrlC())) return 130;
        const rest = rests();
        if (rest) yield rest;
      }
      // `select` returns 1 at the end of its input.
      return shell.status === 1 && command.condition[0]?.sourceText?.startsWith('__choose ') ? 1 : status;
    }
    case 'For': {
      const { source } = shell;
      const words = command.words ? yield* shell.expander.words(command.words) : [...shell.parameters];
      const listed = (): string => asInScript(command.words?.map(wordText).join(' ') ?? '"$@"', source);
      shell.isPolling ||= sleepsIn(command, shell);
      for (const word of words) {
        shell.at(command.line);
        if (shell.variables.referenceOf(command.variable) === undefined) shell.assign(command.variable, word);
        else shell.variables.declare(command.variable, { reference: word });
        yield* trace(() => `for ${command.variable} in ${listed()}`, shell);
        if (!(yield* turn(command.body, shell))) break;
      }
      // An empty loop returns 0. `$?` isn't reset earlier, because the first iteration must still see the previous
      // status.
      return words.length > 0 ? shell.status : 0;
    }
    case 'CStyleFor': {
      const { calculator } = shell;
      const part = function* (expression: Arithmetic | null): Run<boolean> {
        if (!expression) return true;
        yield* trace(() => `(( ${expression.originalText ?? ''} ))`, shell);
        return (yield* calculator.value(expression)) !== 0n;
      };
      yield* part(command.init);
      const ctrlC = ctrlCFor(command, shell);
      const rests = pollingThrottle(command, shell);
      shell.isPolling ||= sleepsIn(command, shell);
      let status = 0;
      while (yield* part(command.condition)) {
        const goesOn = yield* turn(command.body, shell);
        status = shell.status;
        if (!goesOn) break;
        if (ctrlC && (yield* ctrlC())) return 130;
        yield* part(command.update);
        const rest = rests();
        if (rest) yield rest;
      }
      return status;
    }
    case 'Case': {
      const { source } = shell;
      const text = yield* shell.expander.text(command.word);
      yield* trace(() => `case ${asInScript(wordText(command.word), source)} in`, shell);
      let falls = false;
      let status = 0;
      for (const item of command.items) {
        let fits = falls;
        for (const pattern of item.patterns) fits ||= shell.fits(yield* shell.expander.pattern(pattern), text);
        if (!fits) continue;
        status = item.body.length > 0 ? yield* shell.statements(item.body) : 0;
        if (item.terminator === ';;') break;
        falls = item.terminator === ';&';
      }
      return status;
    }
    case 'ArithmeticCommand':
      shell.at(command.line, `((${command.expression.originalText ?? ''}))`);
      yield* trace(() => `(( ${command.expression.originalText ?? ''} ))`, shell);
      return (yield* shell.calculator.value(command.expression)) === 0n ? 1 : 0;
    case 'ConditionalCommand':
      shell.at(command.line);
      try {
        return (yield* evaluateCondition(command.expression, shell)) ? 0 : 1;
      } catch (error) {
        if (error instanceof WrongExpression) return 2;
        throw error;
      }
  }
}

function* assign(assignment: Assignment, shell: Shell): Run<void> {
  const { value, append, array } = assignment;
  const element = /^([A-Za-z_]\w*)\[([\s\S]*)\]$/.exec(assignment.name);
  const name = element?.[1] ?? assignment.name;
  if (array) {
    const { source } = shell;
    fillList(name, yield* itemsOf(array, !!shell.variables.get(name)?.table, shell), append, shell);
    const value = shell.variables.get(name)?.value;
    if (typeof value === 'object')
      yield* trace(() => `${name}${append ? '+' : ''}=(${asInScript(array.map(wordText).join(' '), source)})`, shell);
    return;
  }
  const given = yield* shell.expander.text(value);
  yield* trace(() => `${assignment.name}${append ? '+' : ''}=${given === '' ? '' : traceQuoted(given)}`, shell);
  const key = element && shell.placeOf(name, yield* shell.subscript(name, element[2]!));
  if (key === '' && shell.isBash) {
    shell.complain(`${assignment.name}: bad array subscript`);
    throw new Discarded(true);
  }
  const old = (append && (key === null ? shell.variables.text(name) : shell.element(name, key))) || '';
  let text = shell.valueFor(name, given, old);
  if (name === 'RANDOM') shell.random.seed(text);
  if (name === 'SECONDS') {
    shell.countFrom(text);
    text = '0';
  }
  if (key === null) shell.assign(name, text);
  else shell.variables.setElement(name, key, text);
}

/**
 * An argument `name=(...)` or `name+=(...)` of `declare` or `local`: the name including any `+`, and the words in the
 * parentheses.
 */
interface DeclaredList {
  readonly name: string;
  readonly words: readonly WordNode[];
}

/** The arrays that `declare` and similar builtins fill after declaring their names. */
type Lists = Map<
  string,
  { readonly items: readonly Item[]; readonly append: boolean; readonly old: Variable | undefined }
>;

/** Fills the arrays of a command such as `declare` that has just run. They become read-only only after that. */
function fillDeclared(lists: Lists, argv: readonly string[], shell: Shell): void {
  const { variables } = shell;
  for (const [name, { items, append, old }] of lists) {
    const fill = (): void => {
      const { value, readonly } = variables.get(name) ?? {};
      if (readonly && !(old?.readonly && old.value === value)) variables.declare(name, { readonly: false });
      fillList(name, items, append, shell);
      if (argv[0] === 'readonly' || argv.some((word) => /^-\w*r/.test(word)))
        variables.declare(name, { readonly: true });
    };
    if (argv.some((word) => /^-\w*g/.test(word))) variables.globally(name, fill);
    else fill();
  }
}

/** Expands a command's words. Assignments after `export` and similar builtins aren't split. */
function* commandWords({ name, args }: SimpleCommandNode, shell: Shell, lists: Lists): Run<string[]> {
  const words = name ? yield* shell.expander.words([name]) : [];
  if (!declarations.has(words[0] ?? '')) return [...words, ...(yield* shell.expander.words(args))];
  for (const word of args) {
    const [first] = word.parts;
    const { list } = word as WordNode & { readonly list?: DeclaredList };
    if (list && words[0] !== 'alias') {
      const name = list.name.replace(/\+$/, '');
      const old = shell.variables.get(name);
      const table = words.some((one) => /^-[a-z]*A/.test(one)) || (words[0] !== 'local' && !!old?.table);
      lists.set(name, { items: yield* itemsOf(list.words, table, shell), append: name !== list.name, old });
      words.push(name);
    } else if (first?.type === 'Literal' && /^[A-Za-z_]\w*\+?=/.test(first.value))
      words.push(yield* shell.expander.text(word));
    else for (const text of yield* shell.expander.words([word])) words.push(text);
  }
  return words;
}

/** Implements `set -k`, which treats `NAME=VALUE` arguments after the command name as assignments too. */
function withKeywords(command: SimpleCommandNode): SimpleCommandNode {
  const [assignments, args]: [SimpleCommandNode['assignments'], SimpleCommandNode['args']] = [
    [...command.assignments],
    [],
  ];
  for (const word of command.args) {
    const [first, ...rest] = word.parts;
    const [, name, value = ''] = (first?.type === 'Literal' && /^([a-z_]\w*)=(.*)/is.exec(first.value)) || [];
    if (name === undefined) args.push(word);
    else
      assignments.push({
        type: 'Assignment',
        name,
        value: { ...word, parts: [{ type: 'Literal', value }, ...rest] },
        append: false,
        array: null,
      });
  }
  return { ...command, assignments, args };
}

/** Runs a simple command (a function, a builtin or a program) with its assignments and redirections. */
export function* runSimple(written: SimpleCommandNode, shell: Shell): Run {
  shell.process.countWork?.(stepsOf.command);
  // Functions that call each other never wait.
  if (shell.process.isStopped) yield forever;

  const alias = aliased(written, shell);
  if (alias) return yield* alias();
  const command = shell.options.has('keyword') ? withKeywords(written) : written;
  shell.at(command.line, command);
  if (shell.traps.has('DEBUG')) yield* runTrap(shell, 'DEBUG');
  shell.substituted = false;
  const lists: Lists = new Map();
  const argv = command.name || command.args.length > 0 ? yield* commandWords(command, shell, lists) : [];
  if (argv.length > 0) shell.lastWord = argv.at(-1);
  if (argv.length === 0) {
    for (const assignment of command.assignments) yield* assign(assignment, shell);
    if (command.redirections.length > 0) yield* redirected(command.redirections, shell);
    // Without a command name, the exit code is that of the last command substitution.
    return shell.substituted ? shell.status : 0;
  }
  const own = shell.functions.get(argv[0]!) ? undefined : builtins.get(argv[0]!);
  // The parser treats the braces in `exec {NAME[1]}>&-` as an ordinary argument.
  const fdVariable = argv[0] === 'exec' ? /^\{(\w+\[\w+\])\}$/.exec(argv[1] ?? '')?.[1] : undefined;
  if (argv[0] === 'exec' && (argv.length === 1 || (fdVariable && argv.length === 2))) {
    yield* redirectShell(
      command.redirections.map((one) => (fdVariable ? { ...one, fdVariable } : one)),
      shell,
    );
    return 0;
  }
  if (command.assignments.length === 0) yield* trace(() => argv.map(traceQuoted).join(' '), shell);
  const run = function* (): Run {
    if (command.assignments.length === 0) {
      const status = yield* dispatch(argv, shell);
      fillDeclared(lists, argv, shell);
      return status;
    }
    // Assignments before a command apply only to that command.
    const { variables } = shell;
    shell.variables = variables.copy(command.assignments.map(({ name }) => name.replace(/\[.*/s, '')));
    try {
      for (const assignment of command.assignments) {
        yield* assign(assignment, shell);
        shell.variables.declare(assignment.name, { exported: true });
      }
      yield* trace(() => argv.map(traceQuoted).join(' '), shell);
      return yield* dispatch(argv, shell);
    } finally {
      const changed = shell.variables;
      shell.variables = variables;
      if (own || shell.functions.has(argv[0]!)) keepWritten(changed, command, shell);
    }
  };
  return yield* shell.redirected(command.redirections, run, !own && !shell.functions.has(argv[0]!));
}

/**
 * Keeps the variables that a function or a builtin such as `read` has set, except those assigned as a prefix of the
 * command.
 */
function keepWritten(changed: Shell['variables'], { assignments }: SimpleCommandNode, shell: Shell): void {
  const own = new Set(assignments.map(({ name }) => name));
  for (const name of shell.variables.names()) if (!own.has(name) && !changed.has(name)) shell.variables.forget(name);
  for (const name of changed.names()) {
    const variable = changed.get(name)!;
    const old = shell.variables.get(name);
    if (own.has(name) || old?.readonly) continue;
    if (old?.value !== variable.value) shell.variables.set(name, variable.value);
    if (!old || old.exported !== variable.exported) shell.variables.declare(name, variable);
  }
}

/** Runs the function, builtin or program that `argv` names. With `plain`, functions are skipped. */
export function* dispatch(argv: readonly string[], shell: Shell, plain = false): Run {
  const name = argv[0]!;
  const { gate } = shell;
  shell.gate = undefined;
  if (gate) yield gate;
  const defined = plain ? undefined : shell.functions.get(name);
  if (defined) return yield* callFunction(defined, argv, shell);
  const builtin = builtins.get(name);
  if (builtin) {
    try {
      const code = builtin(argv.slice(1), shell);
      return typeof code === 'number' ? code : yield* code;
    } catch (error) {
      if (shell.isBash && error instanceof ArithmeticError && !running.has(name)) {
        shell.complain(`${name}: ${error.inBash}`);
        return 1;
      }
      if (shell.isBash && error instanceof ReadOnlyError && !running.has(name)) {
        shell.complain(name === 'unset' ? `unset: ${error.variable}: cannot unset: readonly variable` : error.message);
        return 1;
      }
      // In bash, a misused builtin fails but the script continues.
      if (shell.isBash && error instanceof ShellFailure && !running.has(name)) {
        shell.complain(error.message);
        return error.code;
      }
      if (error instanceof BrokenPipe || error instanceof ShellFailure || !isWriteError(error)) throw error;
      shell.complain(`write error: ${messageOf(error)}`);
      return 1;
    }
  }
  return yield* external(argv, shell, false);
}

function* callFunction(definition: FunctionDefinition, argv: readonly string[], shell: Shell): Run {
  if (shell.inFunction >= 100) shell.fail('maximum nesting level exceeded');
  const { parameters, loops, options } = shell;
  shell.parameters = argv.slice(1);
  shell.variables.enterFunction();
  shell.inFunction++;
  shell.loops = 0;
  // A function doesn't inherit the RETURN trap of its caller.
  const outer = shell.options.has('functrace') ? undefined : shell.traps.get('RETURN');
  if (outer !== undefined) shell.traps.delete('RETURN');
  let exit: Exit | undefined;
  try {
    return yield* inCallFrame(argv[0]!, definition, shell, function* () {
      try {
        return yield* shell.redirected(definition.redirections, () => runCommand(definition.body, shell));
      } catch (error) {
        if (error instanceof FunctionReturn) return error.code;
        if (error instanceof Exit) exit = error;
        throw error;
      } finally {
        if (!exit && shell.traps.has('RETURN')) yield* runTrap(shell, 'RETURN');
      }
    });
  } finally {
    shell.loops = loops;
    shell.options = options;
    shell.inFunction--;
    if (outer !== undefined && !shell.traps.has('RETURN')) shell.traps.set('RETURN', outer);
    // Keep the locals of a function that calls `exit`, because the EXIT trap sees them.
    if (!exit?.isCalled) shell.variables.leaveFunction();
    shell.lastWord = argv.at(-1);
    shell.parameters = parameters;
  }
}

/** Runs an external program. If it doesn't exist, prints the shell's error and returns 127. */
export function* external(argv: readonly string[], shell: Shell, takesPlace: boolean): Run {
  const inputAt = argv.findIndex((word) => /^\/(?:dev\/stdin|(?:dev|proc\/self)\/fd\/0)$/.test(word));
  if (inputAt <= 0) return yield* program(argv, shell, takesPlace);
  const path = `/dev/fd/${newFile(shell, yield* readWhole(shell.fds.get(0)?.source, shell))}`;
  shell.temporary.push(() => void shell.process.fs.remove(path));
  return yield* program(argv.with(inputAt, path), shell, takesPlace);
}

/** The function that bash calls in a subshell when a command isn't found. */
const notFound = 'command_not_found_handle';

function* program(argv: readonly string[], shell: Shell, takesPlace: boolean): Run {
  const name = argv[0]!;
  const isFirst = shell.leaf && shell.process.pid === shell.process.commandPid;
  const outer = derive(shell.process, {
    ...{ cwd: shell.cwd, argv, takesPlace: takesPlace || isFirst, env: shell.variables.environment() },
    ...(shell.mask !== (shell.process.mask ?? usualMask) && {
      mask: shell.mask,
      fs: withMask(shell.process.fs, shell.mask),
    }),
    ...(shell.limits && { limits: shell.limits }),
    ...(shell.isPolling && { isPolling: true }),
  });
  const found: Program | 'missing' | 'denied' = findProgram(
    outer,
    name.includes('/') ? normalizePath(name, shell.cwd) : name,
  );
  if (found === 'missing' && shell.isBash && !takesPlace && !name.includes('/') && shell.functions.has(notFound)) {
    const child = shell.fork();
    return yield* child.leave(yield* child.guarded(() => dispatch([notFound, ...argv], child)));
  }
  if (typeof found === 'string') {
    const folder = name.includes('/') && shell.process.fs.isFolder(normalizePath(name, shell.cwd));
    const refusal = folder && shell.isBash ? 'Is a directory' : 'Permission denied';
    const message = `${shell.isBash && !name.includes('/') ? legible(name) : name}: ${found === 'denied' || folder ? refusal : 'not found'}`;
    const isTyped = found === 'missing' && !name.includes('/') && shell.first.interactive && shell.fds.get(2)?.terminal;
    if (found === 'missing') shell.process.noteMissingProgram?.(name);
    const hint = (isTyped && shell.process.hintFor?.(name)) || '';
    shell.err(`${shellErrorText(message, shell).slice(0, -1)}${hint}\n`);
    return found === 'denied' || folder ? 126 : 127;
  }
  const [input, output, errors] = [shell.fds.get(0), shell.fds.get(1), shell.fds.get(2)];
  const { fds, running } = shell;
  const options = {
    argv,
    written: () => (typeof running === 'object' ? running.args.map(wordText).join(' ') : argv.join(' ')),
    cwd: shell.cwd,
    isTerminal: (descriptor: number) => fds.get(descriptor)?.terminal ?? false,
    env: outer.env,
    descriptors: fds,
    ...(input?.source ? { stdin: input.source } : {}),
    stdout: output?.write ?? (() => {}),
    stderr: errors?.write ?? (() => {}),
  };
  const started = withIgnoredCtrlC(withPipedFiles(found), shell);
  if (takesPlace || shell.leaf) {
    const { signals } = shell.process;
    const { handler } = signals;
    if (shell.traps.size === 0) delete signals.handler;
    else if (handler) signals.handler = (number, press) => !(number === 2 && press) && handler(number);
    const process = derive(outer, { ...options, ...(input?.source ? {} : { stdin: noInput }) });
    // A machine's PID 1 represents init, so it keeps its name.
    if (process.pid !== 1 || !process.outside) process.processes.rename(process.pid, process);
    const result = started(process);
    return typeof result === 'number' ? result : yield* result;
  }
  return yield* shell.front(() => startJob(started, outer, options));
}
