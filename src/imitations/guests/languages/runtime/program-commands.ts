import { second } from '../../../../simulation/runtime';
import type { Process, Wait } from '../../../../simulation/unix/process';
import { either, forever, noInput, sleep, textInput } from '../../../../simulation/unix/process';
import type { Run } from '../../../../simulation/unix/run-command';
import { call, derive } from '../../../../simulation/unix/run-command';
import type { Job } from '../../../../simulation/unix/shell/jobs';
import { startJob } from '../../../../simulation/unix/shell/jobs';
import { findProgram } from '../../../../simulation/unix/table';

/** A command that an interpreted program starts. */
export interface Command {
  readonly shell?: string | null;
  readonly argv: readonly string[];
  readonly input?: string | null;
  readonly env?: Readonly<Record<string, string>> | null;
  readonly cwd?: string | null;
  /** The file descriptors (1, 2) that the command inherits from the program. Its other output is captured. */
  readonly shown?: readonly number[];
}

/**
 * Creates a command's process and the buffers that capture its output. Returns undefined if the executable doesn't
 * exist.
 */
function prepared(process: Process, { shell, argv, input, env, cwd, shown }: Command) {
  const written = { out: '', err: '' };
  const inner = derive(process, {
    argv: shell ? ['sh', '-c', shell] : argv.map(String),
    stdin: typeof input === 'string' ? textInput(input) : noInput,
    stdout: (text) => {
      if (shown?.includes(1)) process.stdout(text);
      else written.out += text;
    },
    stderr: (text) => {
      if (shown?.includes(2)) process.stderr(text);
      else written.err += text;
    },
    env: new Map(env ? Object.entries(env).map(([name, value]) => [name, String(value)]) : process.env),
    cwd: cwd ?? process.cwd,
    signals: {},
    ...(!shown?.includes(1) && { tty: false }),
  });
  return !shell && findProgram(inner, inner.argv[0] ?? '') === 'missing' ? undefined : { inner, written };
}

/** Runs a command for a program, and returns its exit code and output. */
export function* runChildCommand(process: Process, command: Command): Run<object> {
  const found = prepared(process, command);
  return found ? { status: yield* call(found.inner), ...found.written } : { missing: true };
}

/** The number of loop and pipeline iterations that `runChildCommandAtOnce` allows without any simulated time passing. */
const freeTurns = 1_000;
const atOnce: Wait = (resume) => {
  resume();
  return () => {};
};

/**
 * Runs a command for a program that can't be suspended, such as a server in a request handler. Returns undefined if the
 * command takes time.
 */
export function runChildCommandAtOnce(process: Process, command: Command): object | undefined {
  const found = prepared(process, command);
  if (!found) return { missing: true };
  const { inner, written } = found;
  let turns = 0;
  const turn = (): Wait => (++turns > freeTurns ? forever : atOnce);
  const { code, running } = startJob(call, derive(inner, { turn }), { argv: inner.argv, stdin: inner.stdin });
  if (code === undefined) running.signal(9);
  return code === undefined ? undefined : { status: code, ...written };
}

/**
 * The commands that run in the background of a program. They start and get signals only while the interpreter is idle,
 * since they may need an interpreter themselves.
 */
export class Commands {
  readonly #all: { readonly written: object; job?: Job; signal?: number }[] = [];
  readonly #due: (() => void)[] = [];

  constructor(private readonly process: Process) {}

  /** Queues a command to start, and returns its index. */
  start(command: Command): number | 'missing' {
    const found = prepared(this.process, command);
    if (!found) return 'missing';
    const { inner, written } = found;
    const at = this.#all.push({ written }) - 1;
    this.#due.push(() => {
      this.#all[at]!.job = startJob(call, inner, { argv: inner.argv, stdin: inner.stdin });
    });
    return at;
  }

  signal(at: number, number: number): void {
    this.#due.push(() => {
      const one = this.#all[at];
      if (!one?.job || one.job.code !== undefined) return;
      one.signal = number;
      one.job.running.signal(number);
    });
  }

  goOn(): void {
    for (const work of this.#due.splice(0)) work();
  }

  /**
   * Returns a command's exit code and output, or undefined while it runs. The code is negative if a signal killed it.
   */
  result(at: number): object | undefined {
    const { job, written, signal } = this.#all[at] ?? {};
    if (job?.code === undefined) return undefined;
    return { status: signal && job.code === 128 + signal ? -signal : job.code, ...written };
  }

  /** Waits until a command exits, or until `seconds` have passed. */
  end(at: number, seconds: unknown): Wait {
    const { job } = this.#all[at] ?? {};
    const end: Wait = (resume) => {
      if (job && job.code === undefined) job.listeners.push(resume);
      else resume();
      return () => {};
    };
    return typeof seconds === 'number' ? either(end, sleep(this.process.sim, Math.ceil(seconds * second))) : end;
  }
}
