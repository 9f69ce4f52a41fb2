import { normalizePath } from '../files/file-system';
import { usualMask } from '../files/masked';
import type { CommandReader } from '../line-editor/editor';
import type { Descriptor } from '../pipe';
import { Source } from '../pipe';
import type { Process, Wait } from '../process';
import { onTerminal } from '../process';
import type { Run } from '../run-command';
import { background, noteFiles } from './background';
import type { Frame } from './bash';
import { hasBashWords, wording } from './bash';
import type { Beside } from './beside';
import { finished } from './beside';
import { builtins } from './builtins/builtins';
import { dispatch, external, runCommand, runSimple } from './commands';
import { Discarded, Exit, Interrupted, ShellFailure } from './control';
import { ArithmeticError, Calculator } from './expansion/arithmetic';
import { Expander } from './expansion/expand';
import { fitsPattern } from './expansion/pattern';
import { parameterOf } from './expansion/special';
import { afterInterruption, hasOutlived } from './interruption';
import type { Job } from './jobs';
import { inFront } from './jobs';
import { Pace } from './pace';
import { runPipeline, tellStatus, tellTime } from './pipeline';
import { RandomNumbers } from './random';
import { added, redirected, restored } from './redirect';
import type {
  CommandNode,
  FunctionDefinition,
  PipelineNode,
  Redirection,
  ScriptNode,
  SimpleCommandNode,
  StatementNode,
} from './syntax';
import { hasOperatorInList, lineOf, parseWhole, ShellSyntaxError, upToMistake } from './syntax';
import { told } from './told';
import type { Traps } from './traps';
import { exitTrap, pendingTraps, trapped } from './traps';
import { nextIndex, ReadOnlyError, Variables } from './variables';

/** How deep functions, subshells and substitutions may be in each other. */
const deepest = 100;
/** Characters that variables may have on the user's own machine: as many as one text. */
const hostMemory = 2 ** 29;

/** Commands whose failure is told of; others hold the command that failed. */
const telling = new Set(['SimpleCommand', 'Subshell', 'ArithmeticCommand', 'ConditionalCommand']);

/** Commands that calculate by themselves, as bash names them in its messages. */
const prefixes: Readonly<Record<CommandNode['type'], string>> = {
  ...{ SimpleCommand: '', FunctionDef: '', Group: '', Subshell: '', If: '', For: '', While: '', Until: '', Case: '' },
  ...{ CStyleFor: '((: ', ArithmeticCommand: '((: ', ConditionalCommand: '[[: ' },
};

/** One shell: its variables, functions and open files, and what it does with a script. */
export class Shell {
  status = 0;
  readonly name: string;
  /** The builtin that has the text of which a message tells: `eval: `. */
  within = '';
  parameters: readonly string[];
  cwd: string;
  variables: Variables;
  fds: Map<number, Descriptor>;
  functions = new Map<string, FunctionDefinition>();
  aliases = new Map<string, string>();
  /** Aliases that are at work: in their own text they stand for themselves. */
  expanding = new Set<string>();
  options = new Set<string>();
  traps: Traps = new Map();
  /** Traps of the shell that this one was forked from: `trap` shows them until it sets its own. */
  outerTraps: Traps = new Map();
  /** Names of the traps that run: none of them starts again meanwhile. */
  trapping: readonly string[] = [];
  /** Signals that came and whose trap has not run yet. */
  signals: number[] = [];
  /** Wakes a `wait` or `read`. */
  wake: (() => void) | undefined;
  jobs: Job[] = [];
  /** Children that ended and have left `jobs`, the last one first. */
  awaited: readonly Job[] = [];
  /** Jobs of the shell that this one was forked from: bash shows them in `$(jobs -p)` and `jobs | wc -l`. */
  outerJobs: readonly Job[] = [];
  lastJob: Job | undefined;
  interactive = false;
  /** It is bash: braces make words. */
  isBash = false;
  /** Functions and files that run, the outermost first; bash alone keeps them. */
  frames: readonly Frame[] = [];
  /** Line of the command that runs. */
  line = 0;
  /** How many lines of the script stand before the text that runs: substitutions and `eval` have texts of their own. */
  linesBefore = 0;
  /** While a trap runs, lines are those of the command that it is about. */
  heldLine = false;
  /** The EXIT trap sees the command that ended the script. */
  heldCommand = false;
  /** The command that runs or ran last. */
  running: SimpleCommandNode | string | undefined;
  /** A `select` begins. */
  asks = false;
  /** `$_`: the last word of the command before. */
  lastWord: string | undefined;
  /** The mask that `umask` shows. */
  mask: number;
  /** The limits, once `ulimit` has changed one. */
  limits: Process['limits'];
  /** How far `getopts` is in the word of OPTIND. */
  option: { readonly index: number; readonly offset: number } | undefined;
  /** Text of the statement that runs. */
  source: string | undefined;
  /** How many substitutions are around it. */
  substitutions = 0;
  /** What `pushd` keeps. */
  folders: string[] = [];
  /** Options of `shopt`. */
  shopts = new Set(['patsub_replacement']);
  /** The shell that its process began with: subshells share the process. */
  readonly main: Shell;
  /** The shell that all its forks come from: they have its number in `$$`. */
  readonly first: Shell;
  /** Where SECONDS counts from. */
  secondsFrom: number;
  /** How deep in functions the ERR trap was set: deeper ones have it with `set -E` alone. */
  errorTrapDepth = 0;
  /** Reads what is typed at its terminal. */
  editor: CommandReader | undefined;
  /** Ctrl-C was typed, and the shell has no trap for it. */
  interrupted = false;
  /** The subshell that runs or ran last in its process. */
  subshell: Shell | undefined;
  /** Where a failure does not end the script: conditions. */
  tolerant = 0;
  depth = 0;
  loops = 0;
  /** It is within a loop that sleeps. */
  isPolling = false;
  inFunction = 0;
  /** The command at hand took the output of another one. */
  substituted = false;
  /** It has only one command to run, which takes its place. */
  leaf = false;
  /** The wait of its next command, once the words are known. */
  gate: Wait | undefined;
  /** Each takes a file in `/dev/fd` away after the command, and gives the process that still reads it. */
  temporary: (() => Beside | undefined)[] = [];
  /** Processes that `exec > >(...)` writes to: they end with the shell. */
  readers: Beside[] = [];
  /** Open files that `exec 3> FILE` opened: the shell lets them go. */
  held = new Set<Descriptor>();
  pace: Pace;
  readonly random = new RandomNumbers();
  readonly calculator: Calculator;
  readonly expander: Expander;

  constructor(
    readonly process: Process,
    name: string,
    parameters: readonly string[],
    from?: Shell,
  ) {
    this.name = name;
    this.parameters = parameters;
    this.cwd = process.cwd;
    this.mask = process.mask ?? usualMask;
    this.main = from?.process.pid === process.pid ? from.main : this;
    this.first = from?.first ?? this;
    this.secondsFrom = from ? from.secondsFrom : process.sim.now;
    this.pace = from?.pace ?? new Pace(process.turn && (() => process.turn!()));
    this.variables = from?.variables.copy() ?? new Variables(process.env, process.turn && hostMemory);
    if (!from) this.variables.declare('PWD', { value: process.cwd, exported: true });
    const given = process.descriptors?.get(1);
    const inherited = given?.write === process.stdout ? given : undefined;
    this.fds =
      from?.fds ??
      new Map<number, Descriptor>([
        ...(process.descriptors ?? []),
        [
          0,
          {
            source: process.stdin instanceof Source ? process.stdin : new Source(process.stdin),
            terminal: onTerminal(process, 0),
          },
        ],
        [1, { write: (text) => process.stdout(text), terminal: onTerminal(process, 1), inherited }],
        [2, { write: (text) => process.stderr(text), terminal: onTerminal(process, 2) }],
      ]);
    const open = this.main === this && process.processes.get(process.pid)?.open;
    if (open) open.files = () => this.fds;
    this.calculator = new Calculator({
      variable: (variable) => {
        const value = this.parameter(variable);
        if (value === undefined && this.isBash && this.options.has('nounset'))
          this.fail(`${variable}: unbound variable`);
        return value;
      },
      isBash: () => this.isBash,
      element: (variable, key) => this.element(variable, key),
      isTable: (variable) => this.variables.get(variable)?.table ?? false,
      assign: (variable, key, value) => {
        if (key === undefined) this.variables.set(variable, value);
        else this.variables.setElement(variable, key, value);
      },
      expanded: (source) => this.expander.source(source),
    });
    this.expander = new Expander(this);
  }

  /** A shell that begins with all of this one, and whose changes stay its own. */
  fork(changes: { readonly process?: Process; readonly fds?: Map<number, Descriptor> } = {}): Shell {
    if (this.depth >= deepest) throw new ShellFailure('maximum nesting level exceeded');
    const child = new Shell(changes.process ?? this.process, this.name, this.parameters, this);
    child.status = this.status;
    child.isBash = this.isBash;
    child.frames = this.frames;
    child.line = this.line;
    child.linesBefore = this.linesBefore;
    child.running = this.running;
    child.substitutions = this.substitutions;
    child.lastWord = this.lastWord;
    child.lastJob = this.lastJob;
    if (this.isBash) child.outerJobs = this.jobs.length > 0 ? this.jobs : this.outerJobs;
    child.folders = [...this.folders];
    child.mask = this.mask;
    child.limits = this.limits;
    child.option = this.option;
    child.shopts = new Set(this.shopts);
    child.cwd = this.cwd;
    child.fds = new Map(changes.fds ?? this.fds);
    child.functions = new Map(this.functions);
    child.aliases = this.aliases;
    child.expanding = new Set(this.expanding);
    child.options = new Set(this.options);
    child.tolerant = this.tolerant;
    child.trapping = this.trapping;
    child.isPolling = this.isPolling;
    child.depth = this.depth + 1;
    child.inFunction = this.inFunction;
    if (!changes.process) this.subshell = child;
    for (const [name, action] of this.traps)
      if (action === '' || (name === 'ERR' && this.options.has('errtrace'))) child.traps.set(name, action);
    child.outerTraps = this.traps.size > 0 ? this.traps : this.outerTraps;
    return child;
  }

  /** A fork for a child of its own; its exit code, told of, where there can be none. */
  child(changes: { readonly process: Process; readonly fds: Map<number, Descriptor> }): Shell | number {
    try {
      return this.fork(changes);
    } catch (error) {
      if (error instanceof ShellFailure) return this.told(error);
      throw error;
    }
  }

  out(text: string): void {
    const write = this.fds.get(1)?.write;
    if (!write) throw new ShellFailure('write error: Bad file descriptor', 1);
    write(text);
  }

  err(text: string): void {
    this.fds.get(2)?.write?.(text);
  }

  /** Says what is wrong. */
  complain(message: string, write = (text: string) => this.err(text)): void {
    write(wording(message, this));
  }

  /** Ends the script with a message. */
  fail(message: string, code = this.isBash ? 1 : 2): never {
    throw new ShellFailure(message, code, true);
  }

  /** A command begins at a line of the script. */
  at(line: number | undefined, command?: SimpleCommandNode | string): void {
    if (!line || this.heldLine) return;
    this.line = line + this.linesBefore;
    if (command && !this.heldCommand) this.running = command;
  }

  /** SECONDS counts on from a number that was assigned. */
  countFrom(seconds: string): void {
    this.secondsFrom = this.process.sim.now - (Number.parseInt(seconds, 10) || 0) * 1_000_000;
  }

  /** A parameter or variable by name; undefined when it is not set. */
  parameter(name: string): string | undefined {
    return parameterOf(name, this);
  }

  /** The key of an element: the last one is -1, whatever is missing before it. */
  placeOf(name: string, key: string): string {
    const variable = this.variables.get(name);
    if (!key.startsWith('-') || variable?.table || typeof variable?.value !== 'object') return key;
    return String(nextIndex(variable.value) + Number(key));
  }

  element(name: string, key: string): string | undefined {
    const value = this.variables.get(name)?.value;
    if (value === undefined) return undefined;
    if (typeof value === 'string') return key === '0' || key === '-1' ? value : undefined;
    return value.get(this.placeOf(name, key));
  }

  /** Sets a variable for a command of the script. `set -a` exports it. */
  assign(name: string, value: string): void {
    this.variables.set(name, value);
    if (this.options.has('allexport')) this.variables.declare(name, { exported: true });
  }

  /** The value that a variable gets for a text, which `+=` adds to `old`. An integer computes both. */
  valueFor(name: string, text: string, old = ''): string {
    const { calculator } = this;
    return this.variables.get(name)?.integer ? String(calculator.compute(old) + calculator.compute(text)) : old + text;
  }

  /** The key that the text between `[` and `]` stands for. */
  *subscript(name: string, text: string): Run<string> {
    if (this.variables.get(name)?.table) return yield* this.expander.source(text.replace(/^(["'])(.*)\1$/, '$2'));
    if (/^\d+$/.test(text)) return text;
    return String(this.calculator.compute(yield* this.expander.source(text)));
  }

  stat(name: string) {
    const path = normalizePath(name, this.cwd);
    const found = this.process.fs.stat(path);
    return found && { path, modified: found.modified };
  }

  /** Whether a text fits a pattern of `case` or `[[`. */
  fits(pattern: string, text: string): boolean {
    return this.shopts.has('nocasematch')
      ? fitsPattern(pattern.toLowerCase(), text.toLowerCase())
      : fitsPattern(pattern, text);
  }

  // Scripts

  *statements(statements: readonly StatementNode[]): Run {
    for (const statement of statements) {
      yield* this.#statement(statement);
      if (this.interrupted) throw new Interrupted();
    }
    return this.status;
  }

  /** The commands of a script. Where one has a wrong expression, bash goes on with the next line. */
  *lines(statements: readonly StatementNode[]): Run {
    for (let from = 0; from < statements.length; ) {
      const statement = statements[from++]!;
      try {
        yield* this.#statement(statement);
      } catch (error) {
        if (!(error instanceof Discarded) || this.depth > 0) throw error;
        this.status = 1;
        if (this.options.has('errexit') && error.isFatal) throw new Exit(1);
        while (from < statements.length && (lineOf(statements[from]!) ?? 0) + this.linesBefore === this.line) from++;
      }
      if (this.interrupted) throw new Interrupted();
    }
    return this.status;
  }

  *#statement(statement: StatementNode): Run {
    if (this.options.has('noexec') && !this.interactive) return this.status;
    this.source = statement.sourceText;
    if (statement.background) {
      background(statement, this);
      this.status = 0;
      return 0;
    }
    return yield* this.#chain(statement);
  }

  *#chain({ pipelines, operators, sourceText }: StatementNode): Run {
    // A signal may have come while the words of a function's call or of a loop were expanded.
    if (this.signals.length > 0) yield* pendingTraps(this);
    for (const [index, pipeline] of pipelines.entries()) {
      const before = index > 0 ? operators[index - 1] : undefined;
      if ((before === '&&' && this.status !== 0) || (before === '||' && this.status === 0)) continue;
      const last = index === pipelines.length - 1;
      if (!last) this.tolerant++;
      try {
        yield* this.#pipeline(pipeline);
      } finally {
        if (!last) this.tolerant--;
      }
      if (this.interrupted) throw new Interrupted();
      if (this.signals.length > 0) yield* pendingTraps(this);
      if (!last || this.status === 0 || pipeline.negated) continue;
      const [{ type }] = pipeline.commands as [CommandNode];
      const isWhole = pipelines.length === 1 && pipeline.commands.length === 1 && sourceText;
      if (isWhole && /^(?:ConditionalCommand|Subshell)$/.test(type) && !this.heldCommand)
        this.running = sourceText.trim();
      // The commands within other compound commands have reported it already, or may fail: `for x in a b; do [ -f $x ] && cat $x; done`.
      if (pipeline.commands.length > 1 || telling.has(type)) yield* this.#failed();
    }
    if (this.signals.length > 0) yield* pendingTraps(this);
    return this.status;
  }

  /** Runs a text. What stands before a mistake is done before the mistake is told. */
  *script(text: string): Run {
    let trees: Iterable<ScriptNode>;
    try {
      trees = [parseWhole(text)];
    } catch (error) {
      if (!(error instanceof ShellSyntaxError)) throw error;
      trees = upToMistake(text);
    }
    try {
      for (const { statements } of trees) yield* this.lines(statements);
    } catch (error) {
      // Bash drops a line whose list of values has an operator, and goes on.
      const place = error instanceof ShellSyntaxError && hasBashWords(this) ? error.place : undefined;
      if (!place || this.options.has('errexit') || !hasOperatorInList(place.text ?? '')) throw error;
      this.told(error);
      this.status = 1;
      return yield* this.script('\n'.repeat(place.line) + text.split('\n').slice(place.line).join('\n'));
    }
    return this.status;
  }

  *#failed(): Run<void> {
    if (this.tolerant > 0) return;
    const { status } = this;
    const heard = this.options.has('errtrace') || this.inFunction <= this.errorTrapDepth;
    if (heard) yield* trapped(this, 'ERR');
    this.status = status;
    if (this.options.has('errexit')) throw new Exit(status);
  }

  *#pipeline(pipeline: PipelineNode): Run {
    const { commands, negated } = pipeline;
    const began = this.process.sim.now;
    if (negated) this.tolerant++;
    try {
      this.status = commands.length === 1 ? yield* this.command(commands[0]!) : yield* runPipeline(this, pipeline);
    } finally {
      if (negated) this.tolerant--;
    }
    if (commands.length === 1 && this.isBash) tellStatus(commands[0]!, this);
    if (negated) this.status = this.status === 0 ? 1 : 0;
    if (pipeline.timed) tellTime(pipeline, began, this);
    return this.status;
  }

  *command(command: CommandNode): Run {
    // A function's commands leave what was made for its call.
    const others = this.temporary.length;
    try {
      const status = yield* command.type === 'SimpleCommand' ? runSimple(command, this) : runCommand(command, this);
      while (this.temporary.length > others) yield* finished([this.temporary.pop()!() ?? []].flat());
      return status;
    } catch (error) {
      if (this.isBash && error instanceof ArithmeticError) {
        const within = prefixes[command.type];
        this.complain(within + error.inBash);
        // The words of a simple command were wrong: then bash drops the rest of the line.
        if (within === '') throw new Discarded();
        return 1;
      }
      if (this.isBash && error instanceof ReadOnlyError) {
        this.complain(error.message);
        throw new Discarded(true);
      }
      if (!(error instanceof ShellFailure) || error.ends) throw error;
      this.complain(error.message, error.write);
      // No command within a loop or a group has run and told of it, as with `done < missing`.
      this.status = 1;
      if (!telling.has(command.type)) yield* this.#failed();
      return 1;
    } finally {
      while (this.temporary.length > others) this.temporary.pop()!();
    }
  }

  /** Runs something with other open files. */
  redirected<Result>(redirections: readonly Redirection[], run: () => Run<Result>, ofProgram = false): Run<Result> {
    return redirections.length === 0 ? run() : this.#withFiles(redirections, run, ofProgram);
  }

  *#withFiles<Result>(redirections: readonly Redirection[], run: () => Run<Result>, ofProgram: boolean): Run<Result> {
    const [before, readers] = [this.fds, this.readers];
    this.readers = [];
    let opened: readonly Descriptor[] = [];
    let during = before;
    try {
      this.fds = yield* redirected(redirections, this, ofProgram);
      during = this.fds;
      opened = added(during, before);
      // Readers that `exec` starts within the command outlast it.
      const own = this.readers;
      this.readers = readers;
      if (ofProgram) noteFiles(this, false);
      const result = yield* run();
      yield* finished(own);
      return result;
    } finally {
      for (const one of opened) one.close?.();
      this.fds = restored(before, during, this.fds);
      this.readers = readers;
    }
  }

  /** Runs what a name stands for. `plain`: functions are passed over. */
  dispatch(argv: readonly string[], plain = false): Run {
    return dispatch(argv, this, plain);
  }

  get builtinNames(): readonly string[] {
    return [...builtins.keys()];
  }

  /** Runs a program; `takesPlace`: instead of the shell. */
  external(argv: readonly string[], takesPlace: boolean): Run {
    return external(argv, this, takesPlace);
  }

  /** Starts a program in front and waits for its end. */
  *front(start: () => Job): Run {
    const job = start();
    yield* inFront([job], this.process);
    if (this.interrupted) afterInterruption(this, hasOutlived(job));
    return job.code ?? 137;
  }

  /** Runs statements to the end of this shell: with its EXIT trap. Gives the exit code. */
  *whole(statements: readonly StatementNode[]): Run {
    return yield* this.leave(yield* this.guarded(() => this.statements(statements)));
  }

  /** The shell ends with an exit code, or with that of its EXIT trap. After Ctrl-C it ends with 130. */
  *leave(code: number): Run {
    let given = yield* exitTrap(this, code);
    if (this.interrupted) given = 130;
    if (this.interrupted && this.main === this) this.process.signals.ctrlC = undefined;
    for (const one of this.held) one.close?.();
    if (given === undefined || this.interrupted) yield* finished(this.readers.splice(0));
    return given ?? code;
  }

  /** The exit code from before the trap that runs: a bare `exit` keeps it. */
  leavingWith: number | undefined;

  /** Whether `exit` was called in what ran last under `guarded`. */
  exited = false;

  /** Runs something; what ends a script becomes its exit code, with its message told. */
  *guarded(run: () => Run): Run {
    this.exited = false;
    try {
      return yield* run();
    } catch (error) {
      if (error instanceof Exit) {
        this.exited = true;
        return error.code;
      }
      return this.told(error);
    }
  }

  /** Tells what went wrong and gives the exit code for it. Throws what is no error of a script. */
  told(error: unknown): number {
    return told(error, this);
  }
}
