import type { EngineLookup } from '../../api';
import { messageOf } from '../../api/errors';
import type { Sandbox } from '../network/libnetwork';
import type { Micros, Simulation } from '../runtime';
import { millisecond } from '../runtime';
import type { Ping, Tap } from './capture';
import type { Files } from './files';
import type { Gap } from './gap';
import { noteGap } from './gap';
import { OverLimit } from './limit';
import type { Machine } from './machine';
import type { Outside } from './outside';
import type { Descriptor } from './pipe';
import { BrokenPipe } from './pipe';
import type { ProcessTable } from './process-table';
import type { HttpAnswer, HttpOutcome, HttpRequest } from './programs/http/http';
import type { Run } from './run-command';

export type { HttpAnswer } from './programs/http/http';

import type { CommandReader } from './line-editor/editor';
import type { Shell } from './shell/shell';
import type { Terminal } from './terminal';

/** An event that a program waits for. Calling it starts the wait and returns a function that cancels it. */
export type Wait = (resume: () => void) => () => void;

/** The environment of a running program, provided by its container. */
export interface Process {
  readonly argv: readonly string[];
  readonly env: Map<string, string>;
  cwd: string;
  readonly fs: Files;
  readonly stdin: Input;
  stdout(text: string): void;
  stderr(text: string): void;
  /** The open files of the shell that started the process. */
  readonly descriptors?: ReadonlyMap<number, Descriptor>;
  /** The network namespace. Undefined while the container has no network of its own. */
  readonly sandbox: Sandbox | undefined;
  readonly sim: Simulation;
  /** Called before the program resumes, since it may then change state. */
  changing?(): void;
  /** Defers the process's next step while its container is paused. Returns false if the process may continue now. */
  freezes?(step: () => void): boolean;
  /** Reports work to a trial, in the steps of `work.ts`. */
  countWork?(steps: number): void;
  /** True if a trial has stopped the container for its work. The process then never goes on. */
  readonly isStopped?: boolean;
  readonly hostname: string;
  readonly user: string;
  /** The supplementary groups, besides the user's own. */
  readonly groups?: readonly string[];
  /** The time at which a shell put this process, or an ancestor, into the background. */
  readonly backgroundSince?: Micros | undefined;
  /** True if `watch`, or a loop that sleeps, runs this process repeatedly. */
  readonly isPolling?: boolean;
  /** Adds a background job to the process group of `timeout`, which ends the job together with its command. */
  readonly joinGroup?: ((job: Running) => void) | undefined;
  /** False once the container has stopped, which ends its remaining background processes. */
  readonly alive: boolean;
  /** The PID inside the container. */
  readonly pid: number;
  /** The PID of the process that runs the container's command. */
  readonly commandPid?: number;
  readonly processes: ProcessTable;
  /** True if the process belongs to a health check. */
  readonly isProbe?: boolean;
  readonly signals: Signals;
  /** True if the process has a terminal. */
  readonly tty?: boolean;
  /** The process's terminal, if a user can type there. */
  readonly terminal?: Terminal | undefined;
  /**
   * Returns true if a descriptor (0 to 2) is the terminal. Without this method, all three are if the process has a
   * terminal.
   */
  isTerminal?(descriptor: number): boolean;
  /** Finds a program that only this machine has. It takes precedence over others of the same name. */
  ownProgram?(command: string, process: Process): Program | undefined;
  /** Returns a hint for a user who typed a command that doesn't exist. */
  hintFor?(command: string): string;
  /**
   * Returns the file system in which to look up a glob pattern or a tested path, for cases where it has more files than
   * `fs`.
   */
  filesFor?(pattern: string, process: Process): Run<Files>;
  /** Returns a command reader for this terminal, which replaces the shell's default reader. */
  reader?(shell: Shell): CommandReader;
  /** True on a machine whose home folders have their own `.bashrc` and never show the user's real one. */
  readonly hasOwnBashrc?: boolean;
  /** The network access of a process that isn't in a container. */
  readonly outside?: Outside;
  /**
   * Returns an unpredictable number below 2^31. Containers lack this, because a replay must reproduce their random
   * numbers.
   */
  readonly entropy?: () => number;
  /** The time after which an endless loop is interrupted as if by Ctrl-C. Absent if a user can press Ctrl-C. */
  readonly ctrlCAfter?: Micros | undefined;
  /** True if simulated time advances only while commands wait, so that polling loops must be made to sleep. */
  readonly needsRests?: boolean;
  /** Returns the wait that one loop iteration costs. Present only when running in real time. */
  turn?(): Wait;
  /** Returns the user's wall-clock time, for cases where the clock of `sim` may run faster. */
  wallTime?(): Micros;
  /** The host machine and the container's mounts, as far as programs show them. */
  readonly machine?: Machine;
  /** The `docker` program, if the container can reach an engine. */
  readonly engine?: Program | undefined;
  /**
   * Returns the `docker` program for an engine at a TCP address, or for the host machine's engine. Health checks get
   * none.
   */
  engineAt?(way?: EngineLookup): Program | undefined;
  /** True if the image's files aren't fully known, so a file that isn't found may still exist. */
  readonly anyFile?: boolean;
  /**
   * Returns true if the image certainly lacks a file, despite `anyFile`. `isIncluded` means that a PHP program includes
   * the file.
   */
  lacks?(path: string, isIncluded?: boolean): boolean;
  /** Notes that a script's course depends on the file at an absolute path, whether or not the simulation has it. */
  dependsOn?(path: string): void;
  /** Notes that the imitation lacks something which the real program may have, so that its failure proves nothing. */
  noteGap?(gap: Gap): void;
  /** Notes that a shell didn't find a program. The real image may have it. */
  noteMissingProgram?(name: string): void;
  /** Notes that an interpreted program looked for a file that the simulation doesn't have. */
  noteMissingFile?: (() => void) | undefined;
  /** True if we only assume which programs the image has, and which editions of them. */
  readonly hasUnknownTools?: boolean;
  /** True for a program of the host machine that shares only the container's network. */
  readonly isOfMachine?: boolean;
  /** True if the process runs as a build step. */
  readonly isBuild?: boolean;
  /** Returns true if a build or commit added a file to the image, or if the file is one of the container's configs. */
  isBuiltIn?(path: string): boolean;
  /** True if the image has files that the catalogue doesn't list. */
  readonly hasUnlistedFiles?: boolean;
  /** Returns true if the container has a program of this name. */
  hasTool(name: string): boolean;
  /** Returns the path of the program with this name. */
  placeOf(name: string): string;
  /** Writes to the stdout or stderr of the container's PID 1. */
  toFirst?(stream: 'stdout' | 'stderr', text: string): void;
  /** Returns the container's own server program, if `argv` is a command that starts it (ORCH-114). */
  serverFor?(argv: readonly string[], exec: boolean): Program | undefined;
  /** The umask, if the shell has changed it from the default. `fs` applies it. */
  readonly mask?: number;
  /** The process's limits, if a shell has changed any with `ulimit`. */
  readonly limits?: Machine['limits'];
  /** True if the command replaces the shell that runs it, as with `exec`. */
  readonly takesPlace?: boolean;
  /** Returns the shell command that started the process as written, before expansion. */
  written?(): string;
  /** Signals that the program needs unbounded memory. Throws `OutOfMemoryKill` if its container has a memory limit. */
  exhaust?(): void;
  /** Records that the kernel killed a child process for lack of memory. */
  loseChild?(): void;
  /**
   * Records that `source` added files that the simulation doesn't know. From then on, a build assumes that any file may
   * exist, and with `programs` any program too.
   */
  guesses?(source: string, programs?: boolean): void;
  /** Installs programs, as `apk add` does. */
  addTools(names: readonly string[]): void;
  /**
   * Answers requests to a TCP port of the container, and returns a function that stops listening. `isOpenTo` can refuse
   * a client.
   */
  listen?(
    this: Process,
    port: number,
    answer: (request: HttpRequest) => HttpAnswer,
    isOpenTo?: (client: string) => boolean,
  ): () => void;
  /** Captures the packets on the node's network interface, if the process is in the node's own network. */
  readonly nodeTap?: Tap | undefined;
  /**
   * True if the process is in an overlay's namespace. `nodeTap` then captures that overlay's packets without VXLAN
   * headers.
   */
  readonly isInOverlay?: boolean;
  /** Sends an HTTP request. `host` is an address or `localhost`. `request` is a full request, or the path for a GET. */
  http(host: string, port: number, request: HttpRequest | string): HttpOutcome;
  /** Pings an address. Returns the reply's TTL, `silence` if there is no reply, or `no route`. */
  echo(address: string, ping?: Ping): Echo;
}

/** The result of a ping: the reply's TTL, no reply, or no route. */
export type Echo = number | 'silence' | 'no route';

/**
 * The origin of a signal for a process group: `typed` at the terminal, or `sent` by a program. A `forced` Ctrl-C ends
 * shells regardless of their traps and programs.
 */
export type Press = 'typed' | 'forced' | 'sent';

/** The signal handling of a process. */
export interface Signals {
  /** Handles a signal. Returns true to suppress the default action. */
  handler?: (number: number, press?: Press) => boolean;
  /** Returns true if a shell ignores a signal, in which case its children do too. */
  ignores?: (number: number) => boolean;
  /**
   * Set if the process got Ctrl-C and may survive it. `caught` means that it handled the signal, so even exit code 130
   * counts as a normal exit rather than death by Ctrl-C.
   */
  ctrlC?: 'typed' | 'caught' | undefined;
  /** True if a shell with `trap '' INT` started the process. */
  ignoresCtrlC?: boolean;
  /** Makes a shell run its trap for a signal, if it has one. */
  trap?: (number: number) => void;
  /** True if the process's children run on another machine, and so aren't in any process group here. */
  isLoggedIn?: boolean;
  /** True if `nohup` started the process. */
  ignoresHangUp?: boolean;
  /** The process's foreground children. */
  front?: Set<Running>;
  /** Returns true if the foreground children keep running when a signal ends only this process. */
  leavesFront?: () => boolean;
}

/** Records that a process handles Ctrl-C and exits by itself, so that the enclosing script continues. */
export function catchCtrlC(signals: Signals): void {
  signals.ctrlC &&= 'caught';
}

/** A program's input stream: the text received so far, and whether more can follow. */
export interface Input {
  /** Returns and consumes the text received so far. */
  take(): string;
  readonly ended: boolean;
  /** Calls the listener once, when more text arrives or the input ends. */
  onMore(listener: () => void): void;
}

/**
 * A marker in the list of installed programs, meaning that a package unknown to the simulation was installed. Builds
 * and the container's command may then run a program of any name.
 */
export const unlisted = '?';
/** A marker in the list of installed programs, meaning that a system package was installed. */
export const hasPackages = '?packages';
/**
 * A marker in the list of installed programs, meaning that only a language's installer, such as npm, added unknown
 * programs.
 */
export const ofLibraries = '?libraries';

/** The source name for unknown files that came from packages whose files aren't listed. */
export const ofPackages = 'packages';

/**
 * A simulated program. It returns its exit code, either at once or after yielding waits in virtual time. It never sees
 * wall time, and its `finally` blocks run when it is killed.
 */
export type Program = (process: Process) => Generator<Wait, number, void> | number;

/** Returns true if a program's descriptor is a terminal. 0 is stdin and 1 is stdout. */
export function onTerminal(process: Process, descriptor: number): boolean {
  return process.isTerminal?.(descriptor) ?? process.tty ?? false;
}

/** Waits for a duration of virtual time. */
export function sleep(sim: Simulation, duration: Micros): Wait {
  return (resume) => {
    const timer = sim.after(duration, resume);
    return () => timer.cancel();
  };
}

/** Waits for whichever of two events happens first. */
export function either(one: Wait, other: Wait): Wait {
  return (resume) => {
    const stops = [one(resume), other(resume)];
    return () => {
      for (const stop of stops) stop();
    };
  };
}

/** Waits forever. Only a signal ends the wait. */
export const forever: Wait = () => () => {};

/** Keeps a server's process running until a signal ends it, and then calls `stop`. */
export function* serveUntilSignal(stop: (() => void) | undefined): Run {
  try {
    yield forever;
  } finally {
    stop?.();
  }
  return 0;
}

/** An empty input that has already ended. */
export const noInput: Input = { take: () => '', ended: true, onMore: () => {} };

/** Returns an input that holds the given text and has already ended. */
export function textInput(text: string): Input {
  let rest = text;
  return {
    take: () => {
      const taken = rest;
      rest = '';
      return taken;
    },
    ended: true,
    onMore: () => {},
  };
}

/** Thrown when a program exceeds its container's memory limit, so that the kernel kills it. */
export class OutOfMemoryKill extends Error {}

/** Returns true if an error means that a file or its disk refused a write. */
export const isWriteError = (error: unknown): error is Error =>
  error instanceof Error && /space left|Read-only|directory|denied/.test(error.message);

/**
 * Returns the exit code for a program that threw. A bug in the simulation ends only that program, with a message on
 * stderr.
 */
function brokenOff(error: unknown, process: Process): number {
  if (error instanceof BrokenPipe) return 141;
  if (error instanceof OutOfMemoryKill) return 137;
  const limit = messageOf(error) === 'Invalid string length' ? new OverLimit(500e6, 'characters in a text') : error;
  // A RangeError usually means endless recursion, which would crash the real program too (exit code 139). The reason is
  // printed only in the user's own shell.
  const isBeyond = limit instanceof RangeError;
  if (isBeyond && !process.turn) return 139;
  const failure = isBeyond ? 'too deep or too large for the simulation' : 'the simulation of this program failed';
  const why = isWriteError(error) ? 'write error' : failure;
  if (!isWriteError(error)) noteGap(process);
  try {
    process.stderr(
      `${process.argv[0]}: ${limit instanceof OverLimit ? limit.message : `${why}: ${messageOf(error)}`}\n`,
    );
  } catch {
    // Ignore the error: stderr may go to the same full disk.
  }
  return isBeyond ? 139 : 1;
}

let atWork: Process | undefined;

/** Returns the process that is executing right now. Some files, such as `/proc/self`, depend on their reader. */
export function processAtWork(): Process | undefined {
  return atWork;
}

/**
 * Ctrl-C on a program that has run for less than this time also ends the enclosing script. So two quick presses stop a
 * loop whose program catches Ctrl-C.
 */
const youth = 500 * millisecond;

const timeOf = (process: Process): Micros => process.wallTime?.() ?? process.sim.now;

/** A running program. */
export class Running {
  readonly #process: Process;
  readonly #began: Micros;
  #generator: Generator<Wait, number, void> | undefined;
  #cancel: (() => void) | undefined;
  #exit: ((code: number) => void) | undefined;
  #stepping = false;
  /** Set while a signal has stopped the program. `isDue` is true if its wait has ended meanwhile. */
  #stopped: { isDue: boolean } | undefined;

  /** Starts the program immediately. `exit` is called at most once, possibly before the constructor returns. */
  constructor(program: Program, process: Process, exit: (code: number) => void) {
    this.#exit = exit;
    this.#process = process;
    this.#began = timeOf(process);
    let result: ReturnType<Program>;
    const before = atWork;
    atWork = process;
    try {
      result = program(process);
    } catch (error) {
      result = brokenOff(error, process);
    } finally {
      atWork = before;
    }
    if (typeof result === 'number') this.#done(result);
    else {
      this.#generator = result;
      this.#step();
    }
  }

  get alive(): boolean {
    return this.#exit !== undefined;
  }

  get terminal(): Terminal | undefined {
    return this.#process.terminal;
  }

  get process(): Process {
    return this.#process;
  }

  /** Ends the program from outside with an exit code. None of its code runs afterwards. */
  end(code: number): void {
    if (!this.#exit) return;
    // Clear the generator first, because cancelling the wait may resume it.
    const generator = this.#generator;
    this.#generator = undefined;
    this.#cancel?.();
    this.#cancel = undefined;
    // A program that ends itself is still executing, and stops at its next wait.
    if (!this.#stepping) generator?.return(code);
    this.#done(code);
  }

  /** Offers a signal to the program's handler. Returns false if it isn't handled. */
  hears(number: number, press?: Press): boolean {
    return this.#process.signals.handler?.(number, press) ?? false;
  }

  /**
   * Sends a signal, which ends the program unless it is handled. STOP and TSTP pause the program until CONT or TERM.
   * With `isAlone`, its children don't get the signal.
   */
  signal(number: number, isAlone = false): void {
    if (number === 9 || number === 19 || !this.hears(number)) {
      if (number === 19 || number === 20) this.#stopped ??= { isDue: false };
      else this.#unheard(number, isAlone);
    }
    if (number !== 18 && number !== 15) return;
    const isDue = this.#stopped?.isDue;
    this.#stopped = undefined;
    if (isDue) this.#step();
  }

  /** Applies the default action of an unhandled signal. */
  #unheard(number: number, isAlone = false): void {
    const { front, ignoresHangUp, leavesFront } = this.#process.signals;
    if ((number === 1 && ignoresHangUp) || [17, 18, 23, 28].includes(number)) return;
    if (isAlone && leavesFront?.()) front?.clear();
    this.end(128 + number);
  }

  /** The program's foreground children. */
  get front(): readonly Running[] {
    return [...(this.#process.signals.front ?? [])];
  }

  /**
   * Sends a signal to the program and its foreground children: Ctrl-C (2), Ctrl-\ (3), a terminal resize (28), or a
   * signal for its process group.
   */
  typed(number: number, press: Press = 'typed'): void {
    const { front } = this;
    const { signals } = this.#process;
    if (press === 'sent' && (signals.isLoggedIn || signals.ignores?.(number))) {
      this.signal(number);
      return;
    }
    const isCtrlC = number === 2 && press === 'typed';
    if (number === 2) signals.ctrlC = isCtrlC && timeOf(this.#process) - this.#began >= youth ? 'typed' : undefined;
    const handled = this.hears(number, press) || (isCtrlC && signals.ignoresCtrlC);
    // End the parent before its children, or it would continue once they exit.
    if (!handled && press === 'sent') this.#unheard(number);
    // Signal the readers of a pipeline first, or the end of their input would end them instead.
    for (const one of front.toReversed()) one.typed(number, press);
    if (!handled && press !== 'sent') this.#unheard(number);
  }

  /** Drops the program without an exit, as when the machine loses power. */
  vanish(): void {
    this.#exit = undefined;
    this.#generator = undefined;
    this.#cancel?.();
    this.#cancel = undefined;
  }

  #step(): void {
    for (;;) {
      const generator = this.#generator;
      if (!generator || this.#process.isStopped) return;
      let next: IteratorResult<Wait, number>;
      const before = atWork;
      try {
        this.#stepping = true;
        atWork = this.#process;
        atWork.changing?.();
        atWork.countWork?.(1);
        next = generator.next();
      } catch (error) {
        this.#stepping = false;
        this.#generator = undefined;
        atWork = before;
        this.#done(brokenOff(error, this.#process));
        return;
      }
      atWork = before;
      this.#stepping = false;
      // The program was ended or stopped during this step.
      if (this.#generator !== generator || this.#process.isStopped) return;
      if (next.done) {
        this.#generator = undefined;
        this.#done(next.value);
        return;
      }
      // A wait can finish synchronously. In that case continue the loop, so that the stack doesn't grow.
      let waiting = false;
      let over = false;
      const cancel = next.value(() => {
        if (over) return;
        over = true;
        this.#cancel = undefined;
        if (waiting && this.#stopped) this.#stopped.isDue = true;
        else if (waiting && !this.#process.freezes?.(() => this.#step())) this.#step();
      });
      if (!over) {
        waiting = true;
        this.#cancel = cancel;
        return;
      }
    }
  }

  #done(code: number): void {
    const exit = this.#exit;
    this.#exit = undefined;
    exit?.(code);
  }
}
