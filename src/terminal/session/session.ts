import { TypedInput } from '../../simulation/daemon/containers/processes/stdin';
import type { Choices } from '../../simulation/unix/line-editor/choices';
import type { CommandReader, Typed } from '../../simulation/unix/line-editor/editor';
import { Editor } from '../../simulation/unix/line-editor/editor';
import type { History } from '../../simulation/unix/line-editor/history';
import { Source } from '../../simulation/unix/pipe';
import type { Running } from '../../simulation/unix/process';
import type { Run } from '../../simulation/unix/run-command';
import type { Expanded } from '../../simulation/unix/shell/history';
import { withHistory } from '../../simulation/unix/shell/history';
import type { Shell } from '../../simulation/unix/shell/shell';
import { Terminal } from '../../simulation/unix/terminal';
import { findMissingQuietFlag } from '../aliases/mistake';
import { terminalAlias } from '../aliases/shells';
import { withAdvice } from '../shell/advice';
import { approximateRemark } from '../shell/approximate';
import type { Pasted } from '../shell/guesses';
import { syncLoginFiles } from '../shell/login-disks';
import type { ShellMachine } from '../shell/machine';
import { startShell } from '../shell/shell';
import { waitFor } from '../shell/wait-for';
import { dimmed, withHints } from './docker-hints';
import { editorPrograms } from './editors';
import { shellIntegrationMarks } from './marks';
import { promptOf } from './prompt';
import type { Size } from './screen';
import { ResizableScreen } from './screen';
import { commandsOf, isIncompleteCommand, missingDelimiter } from './typed-commands';

export interface SessionOptions {
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly size: Size | undefined;
  readonly history: History;
  /** Returns the name of the engine that docker uses, for the prompt. */
  place(): string;
  /** Returns the aliases that the shell starts with, as if from ~/.bashrc. */
  aliases?(): Readonly<Record<string, string>>;
  /** Extra aliases. The user's aliases and functions of the same name take precedence. */
  readonly suggestedAliases?: Readonly<Record<string, string>>;
  /** Called after the typed commands have run. Returns notes to show before the next prompt. */
  finished?(): readonly string[];
  /** Writes text to the screen. */
  write(text: string): void;
  complete(text: string, at: number, shell: Shell): Promise<Choices>;
  /** Called when the shell exits. */
  ended(code: number): void;
}

const noStop =
  "Jobs can't be stopped here. Ctrl-C ends this command, and & behind a command runs it in the background.";

/** The longest time that further keys wait for a pending Tab completion, in milliseconds. */
const completionTimeout = 200;

/** An interactive terminal with a shell. It takes keystrokes and produces text for the screen. */
export class Session {
  readonly #input = new TypedInput();
  readonly #screen: ResizableScreen;
  readonly #device: Terminal;
  readonly #shell: Running;
  readonly #source: Source;
  /** Callbacks to run at the next prompt, with the previous command's exit code. */
  #waiting: ((status: number) => void)[] = [];
  #editor: Editor | undefined;
  /** The number of calls to `endCommands`. */
  #ends = 0;
  /** The number of Ctrl-C presses plus calls to `endCommands`. */
  #stops = 0;
  /** True if the text at the prompt comes from `run`, and wasn't pasted from a tutorial. */
  #isGiven = false;

  constructor(machine: ShellMachine, options: SessionOptions) {
    const screen = new ResizableScreen(options.size ?? { columns: 80, rows: 24 });
    this.#screen = screen;
    let lineStart = true;
    const write = (text: string): void => {
      // Trailing escape sequences don't count as moving the cursor off the start of the line.
      if (text !== '') lineStart = /(?:^|\n|\r)(?:\p{Cc}\[[0-9;?]*[@-~])*$/u.test(text);
      options.write(text);
    };
    const device = new Terminal(this.#input, write);
    const measure = () => device.resize(screen.size.rows, screen.size.columns);
    measure();
    screen.onResize(measure);
    this.#device = device;
    const source = new Source(device);
    this.#source = source;
    const builtIn = machine.tools.atPrompt(machine);
    const { programs: own, advised } = withAdvice(machine, true);
    const programs = { ...own, ...builtIn.programs(), ...editorPrograms(machine.edit) };
    const docker = own.docker && withHints(own.docker, machine);
    let hasRemarked = false;
    const reader = (shell: Shell): CommandReader => {
      let known: Readonly<Record<string, string>> = {};
      // Applies changed alias settings from the next command on, keeping the aliases and functions that the user typed.
      const renewAliases = (): void => {
        const suggested = Object.entries(options.suggestedAliases ?? {}).filter(([name]) => !shell.functions.has(name));
        const wanted = { ...Object.fromEntries(suggested), ...options.aliases?.() };
        for (const name of Object.keys(known)) if (!Object.hasOwn(wanted, name)) shell.aliases.delete(name);
        for (const [name, text] of Object.entries(wanted))
          if (known[name] !== text) shell.aliases.set(name, terminalAlias(name, text));
        known = wanted;
      };
      const marks = shellIntegrationMarks(shell, (status) => {
        for (const tell of this.#waiting.splice(0)) tell(status);
      });
      const read = (text: string): Pasted =>
        this.#isGiven || !machine.guesses?.readPasted
          ? { commands: commandsOf(text), notes: [] }
          : machine.guesses.readPasted(text, {
              isReal: machine.isReal?.() ?? false,
              hasVariable: (name) => shell.variables.text(name) !== undefined,
            });
      const editor = new Editor({
        source,
        history: options.history,
        write,
        atLineStart: () => lineStart,
        size: () => screen.size,
        incomplete: (text) => isIncompleteCommand(read(text).commands.at(-1)),
        endsByKey: (text) => missingDelimiter(read(text).commands.at(-1)) !== undefined,
        complete: (text, at) => choicesOf(options.complete(text, at, shell), source),
        raw: (on) => {
          device.raw = on;
        },
        marks: { ...marks, run: (command) => marks.run(command) + hintFor(command) },
      });
      const session = this;
      const isFirst = this.#editor === undefined;
      let typed: Typed | undefined;
      /** The commands of the last input that have yet to run, and the value of `#stops` when it was typed. */
      let [queue, stops] = [[] as Expanded[], 0];
      let last = options.history.entries.at(-1);
      const enqueue = (text: string): void => {
        stops = this.#stops;
        const { commands, notes } = read(text);
        device.write(dimmed(notes));
        const delimiter = missingDelimiter(commands.at(-1));
        if (delimiter !== undefined)
          device.write(
            `bash: warning: here-document at line ${shell.linesBefore + 1} delimited by end-of-file (wanted \`${delimiter}')\n`,
          );
        queue = commands.map((given, at) => {
          const whole = delimiter !== undefined && at === commands.length - 1 ? `${given}\n${delimiter}` : given;
          const command = withHistory(whole, options.history.entries, last);
          if (command.text.trim() !== '') last = command.text;
          return command;
        });
        options.history.add(...(queue.length > 0 ? queue.map(({ text }) => text) : [text]));
        // Skip comments and empty lines, which would keep the exit code of an earlier Ctrl-C.
        queue = queue.filter(({ text, notice }) => notice || !/^\s*(?:#.*)?$/.test(text));
      };
      const next = (): Typed => {
        const { text = '', notice } = queue.shift() ?? {};
        if (notice) device.write(notice);
        builtIn.begin(text);
        return { line: `${text}\n` };
      };
      function* line(prompt: string): Run<Typed> {
        // Ctrl-C drops the rest of a pasted block.
        if (queue.length > 0 && stops === session.#stops) return next();
        queue = [];
        session.#editor = editor;
        // Skip the file sync before the first prompt, so that it doesn't wait for the swarm to open.
        if (typeof typed === 'object') yield* exchangeFiles(machine, shell);
        const mayRemark = typeof typed === 'object' && !hasRemarked && machine.syncAtPrompt !== undefined;
        const approximate = mayRemark ? yield* waitFor(approximateRemark(machine, shell.process)) : undefined;
        hasRemarked ||= approximate !== undefined;
        const remarks = [...(approximate ? [approximate] : []), ...(options.finished?.() ?? [])];
        if (remarks.length > 0) device.write(`${lineStart ? '' : '\n'}${dimmed(remarks)}`);
        // Ignore a Ctrl-C during the file sync: it is too late for the last command and not meant for the next.
        shell.interrupted = false;
        renewAliases();
        const place = options.place();
        typed = yield* editor.line(shell.variables.get('PS1') ? prompt : promptOf(shell, place, isFirst));
        renewAliases();
        if (typeof typed === 'object') enqueue(typed.line.slice(0, -1));
        else write(typed === 'end' ? 'exit\r\n' : '\r\n');
        session.#isGiven = false;
        if (typeof typed !== 'object') return typed;
        yield* exchangeFiles(machine, shell);
        return next();
      }
      return { line, ownLine: true, history: options.history };
    };
    this.#shell = startShell(
      { ...machine, programs },
      {
        argv: ['bash'],
        env: options.env,
        cwd: options.cwd,
        stdin: source,
        stdout: (text) => device.write(text),
        stderr: (text) => device.write(advised(text)),
        terminal: { device, screen, reader, ...(docker && { programs: { docker } }) },
        ended: options.ended,
      },
    );
    device.onSignal = (number) => {
      // Skip SIGWINCH, since programs learn of a resize from the screen.
      if (number !== 28) this.#shell.typed(number);
    };
    // The script parser takes a moment to load, so warm it up before the first command is typed.
    machine.timers.schedule(60, () => isIncompleteCommand(':'));
  }

  /** Feeds keystrokes to the shell, encoded as a terminal sends them. */
  type(text: string): void {
    if (text.includes('\x03')) this.#stops++;
    if (text === '\x1a' && !this.#device.raw) this.#device.write(`^Z\n${dimmed([noStop])}`);
    else this.#input.write(text);
  }

  /** Waits for a prompt, runs a command as if it were pasted there, and returns its exit code. */
  async run(command: string): Promise<number> {
    const ends = this.#ends;
    if (!this.#editor?.reading) await this.#prompt();
    if (this.#ends !== ends) return 130;
    const done = this.#prompt();
    this.#isGiven = true;
    this.type(`\x05\x15\x1b[200~${command}\x1b[201~\r`);
    return done;
  }

  resize(size: Size): void {
    this.#screen.resize(size);
    this.#editor?.resized();
  }

  /**
   * Ends the running command, the queued commands and all background jobs, including cron and timers. Returns true if
   * any were running.
   */
  endCommands(): boolean {
    this.#ends++;
    this.#stops++;
    // Drop the lines that were typed ahead.
    this.#source.take();
    const { pid, processes } = this.#shell.process;
    const jobs = () => processes.list().filter((one) => one.pid > pid);
    const isBusy = this.#editor?.reading === false;
    const hasRun = isBusy || jobs().length > 0;
    if (isBusy) this.#shell.typed(2, 'forced');
    for (let [job] = jobs(); job; [job] = jobs()) {
      job.signal(9);
      processes.remove(job.pid);
    }
    return hasRun;
  }

  /** Closes the terminal and ends everything that runs in it. */
  close(): void {
    this.#shell.end(129);
  }

  #prompt(): Promise<number> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }
}

/** Waits for the choices of a Tab completion. If the user keeps typing, it gives up after `completionTimeout`. */
function* choicesOf(asked: Promise<Choices>, source: Source): Run<Choices | undefined> {
  let result: Choices | undefined;
  yield (resume) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = source.more()(() => {
      timer = setTimeout(resume, completionTimeout);
    });
    const answered = (choices?: Choices): void => {
      result = choices;
      resume();
    };
    asked.then(answered, () => answered());
    return () => {
      clearTimeout(timer);
      stop();
    };
  };
  return result;
}

/**
 * Sends the files that a command wrote to the simulated machine, and fetches those written by containers and other
 * shells.
 */
function* exchangeFiles(machine: ShellMachine, { process }: Shell): Run<void> {
  if (!machine.syncAtPrompt || machine.isReal?.()) return;
  try {
    yield* waitFor(machine.syncAtPrompt());
    yield* syncLoginFiles(process);
  } catch {
    // Ignored: if the engine doesn't answer, the next `docker` command reports it.
  }
}

/** Returns a hint for a command that is passed a whole table where it needs IDs. The command still runs (TALK-23). */
function hintFor(command: string): string {
  const mistake = findMissingQuietFlag(command);
  if (!mistake) return '';
  const why = `# ${mistake.list} prints a table, and ${mistake.command} would get all its words. Better, with -q:`;
  return `\x1b[2m${why}\r\n# ${mistake.right.trim().replaceAll('\n', '\r\n# ')}\x1b[0m\r\n`;
}
