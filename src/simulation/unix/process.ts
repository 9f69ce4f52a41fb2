import type { EngineLookup } from '../../api';
import { messageOf } from '../../api/errors';
import type { Sandbox } from '../network/libnetwork';
import type { Micros, Simulation } from '../runtime';
import { millisecond } from '../runtime';
import type { Ping, Tap } from './capture';
import type { Files } from './files';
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

/** Something that a program waits for: begins the waiting, and gives what ends it early. */
export type Wait = (resume: () => void) => () => void;

/** What a running program may use. The container's side makes it. */
export interface Process {
  readonly argv: readonly string[];
  readonly env: Map<string, string>;
  cwd: string;
  readonly fs: Files;
  /** All of the input there is; undefined while input may still come. */
  readonly stdin: Input;
  stdout(text: string): void;
  stderr(text: string): void;
  /** The open files of the shell that started it. */
  readonly descriptors?: ReadonlyMap<number, Descriptor>;
  /** Absent while the container has no network of its own. */
  readonly sandbox: Sandbox | undefined;
  readonly sim: Simulation;
  /** The program is about to go on, and may change something. */
  changing?(): void;
  /** Keeps its next step for later, while its container is paused; false when it may go on now. */
  freezes?(step: () => void): boolean;
  readonly hostname: string;
  readonly user: string;
  /** Groups that it is in besides its user's own. */
  readonly groups?: readonly string[];
  /** The time at which a shell put it, or one of its parents, into the background. */
  readonly backgroundSince?: Micros | undefined;
  /** `watch`, or a loop that sleeps, runs it again and again. */
  readonly isPolling?: boolean;
  /** Takes note of a job that `timeout` ends with its command. */
  readonly joinGroup?: ((job: Running) => void) | undefined;
  /** False once its container has stopped: what is left of it in the background ends. */
  readonly alive: boolean;
  /** Its number in the container. */
  readonly pid: number;
  /** The number of the process that runs the container's command. */
  readonly commandPid?: number;
  readonly processes: ProcessTable;
  /** It belongs to a health check. */
  readonly isProbe?: boolean;
  readonly signals: Signals;
  /** It has a terminal. */
  readonly tty?: boolean;
  /** Its terminal, when a person may type there. */
  readonly terminal?: Terminal | undefined;
  /** Whether an open file (0 to 2) is its terminal; without this all of them are, when it has one. */
  isTerminal?(descriptor: number): boolean;
  /** Programs that only this machine has; they go before all others of their names. */
  ownProgram?(command: string, process: Process): Program | undefined;
  /** Advice for a person who has typed a command that isn't there. */
  hintFor?(command: string): string;
  /** The files in which a pattern or a tested name is looked for, where they are more than `fs` has. */
  filesFor?(pattern: string, process: Process): Run<Files>;
  /** Reads the commands at this terminal, in place of the shell's own reader. */
  reader?(shell: Shell): CommandReader;
  /** It is on a machine whose home folders have their own `.bashrc`, and never show the user's real one. */
  readonly hasOwnBashrc?: boolean;
  /** Its way to others when it is no container's. */
  readonly outside?: Outside;
  /** Draws a number below 2^31 that can't be guessed. Containers lack it, since a replay has to draw theirs again. */
  readonly entropy?: () => number;
  /** Time after which a loop that never ends is ended, as with Ctrl-C. Absent where a user can press it. */
  readonly ctrlCAfter?: Micros | undefined;
  /** Time passes only while commands wait, so loops that wait must rest. */
  readonly needsRests?: boolean;
  /** What a turn of a loop costs, where time is not virtual. */
  turn?(): Wait;
  /** The time of the person at the keys, where the clock of `sim` may go faster. */
  wallTime?(): Micros;
  /** The machine below and the container's mounts, as far as programs show them. */
  readonly machine?: Machine;
  /** Runs `docker`, where the container reaches an engine. */
  readonly engine?: Program | undefined;
  /** The same for an engine at a TCP address, or for that of its machine. A health check gets none. */
  engineAt?(way?: EngineLookup): Program | undefined;
  /** Its image has files that nobody listed: one that isn't found may well be there. */
  readonly anyFile?: boolean;
  /** Whether its image is sure to lack a file, in spite of `anyFile`. `isIncluded`: a program in PHP includes it. */
  lacks?(path: string, isIncluded?: boolean): boolean;
  /** It is a program of the machine that has only the container's network. */
  readonly isOfMachine?: boolean;
  /** It is a step of a build. */
  readonly isBuild?: boolean;
  /** Whether a build or a commit put a file into its image, or a config into its container. */
  isBuiltIn?(path: string): boolean;
  /** Its image has files that the catalogue doesn't list. */
  readonly hasUnlistedFiles?: boolean;
  /** Whether a name is a program of this container. */
  hasTool(name: string): boolean;
  /** Path of the program of a name. */
  placeOf(name: string): string;
  /** Writes to the output of the container's first process. */
  toFirst?(stream: 'stdout' | 'stderr', text: string): void;
  /** The container's own server, for a command that starts it (ORCH-114). */
  serverFor?(argv: readonly string[], exec: boolean): Program | undefined;
  /** Permissions that new files don't get, where the shell has another `umask` than usual. `fs` applies it. */
  readonly mask?: number;
  /** Its limits, where a shell has changed one with `ulimit`. */
  readonly limits?: Machine['limits'];
  /** The command takes the place of the shell that runs it. */
  readonly takesPlace?: boolean;
  /** The words of the shell's command that has started it, before their expansion. */
  written?(): string;
  /** The program needs more memory than any limit: throws `OutOfMemoryKill` when its container has one. */
  exhaust?(): void;
  /** The kernel has killed a child of it for want of memory. */
  loseChild?(): void;
  /** Notes that unknown files came from somewhere: from now on a build may have any file, and with `programs` any program. */
  guesses?(source: string, programs?: boolean): void;
  /** Installs programs, as `apk add` does. */
  addTools(names: readonly string[]): void;
  /** Answers what comes to a TCP port of the container, until the returned function is called. `isOpenTo` may refuse a client. */
  listen?(
    this: Process,
    port: number,
    answer: (request: HttpRequest) => HttpAnswer,
    isOpenTo?: (client: string) => boolean,
  ): () => void;
  /** The packets on its node's card, where it is in the node's own network. */
  readonly nodeTap?: Tap | undefined;
  /** It is in an overlay's namespace, and `nodeTap` has the packets of that overlay without their VXLAN. */
  readonly isInOverlay?: boolean;
  /** Asks an HTTP server: `host` is an address or `localhost`; `request` is a whole request, or the path of a GET. */
  http(host: string, port: number, request: HttpRequest | string): HttpOutcome;
  /** What comes of a packet to an address: the TTL of the answer, nothing, or that there is no way to send it. */
  echo(address: string, ping?: Ping): Echo;
}

/** What comes of a packet that asks for an answer. */
export type Echo = number | 'silence' | 'no route';

/**
 * A signal comes for a whole group: from the terminal, or `sent` by a program. A `forced` Ctrl-C ends shells whatever their traps
 * and programs do.
 */
export type Press = 'typed' | 'forced' | 'sent';

/** How a process hears signals. */
export interface Signals {
  /** True when it does something of its own with the signal. */
  handler?: (number: number, press?: Press) => boolean;
  /** Whether a shell ignores a signal, which its children then do as well. */
  ignores?: (number: number) => boolean;
  /** It got Ctrl-C and may outlive it. `caught`: even an exit code of 130 is then its own. */
  ctrlC?: 'typed' | 'caught' | undefined;
  /** A shell with `trap '' INT` has started it. */
  ignoresCtrlC?: boolean;
  /** Lets a shell run its trap for a signal, if it has one. */
  trap?: (number: number) => void;
  /** Its children are on another machine, and so in no group of this one. */
  isLoggedIn?: boolean;
  /** `nohup` has started it. */
  ignoresHangUp?: boolean;
  /** Its children that have the terminal. */
  front?: Set<Running>;
  /** Whether these go on when a signal for it alone ends it. */
  leavesFront?: () => boolean;
}

/** Notes that a process deals with Ctrl-C and ends by itself, so that the script around it goes on. */
export function catchCtrlC(signals: Signals): void {
  signals.ctrlC &&= 'caught';
}

/** Input of a program: text that came, and whether more may come. */
export interface Input {
  /** Takes what came so far. */
  take(): string;
  readonly ended: boolean;
  /** Called when something came or the input ended. */
  onMore(listener: () => void): void;
}

/** Stands among installed programs for those of a package that isn't listed: builds and a container's command may run any name. */
export const unlisted = '?';
/** Stands among installed programs where a package of the system was installed. */
export const hasPackages = '?packages';
/** Stands among installed programs where only a language's installer, such as npm, brought unknown ones. */
export const ofLibraries = '?libraries';

/** Packages whose files aren't listed, as a source of unknown files. */
export const ofPackages = 'packages';

/**
 * A program: its exit code, at once or after waits in virtual time. Yields what it waits for. It never sees wall time,
 * and its clean-up runs in `finally` when it is killed.
 */
export type Program = (process: Process) => Generator<Wait, number, void> | number;

/** Whether an open file of a program is a terminal: 0 is its input, 1 its output. */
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

/** Waits for one of two things. */
export function either(one: Wait, other: Wait): Wait {
  return (resume) => {
    const stops = [one(resume), other(resume)];
    return () => {
      for (const stop of stops) stop();
    };
  };
}

/** Waits for ever: only a signal ends it. */
export const forever: Wait = () => () => {};

/** Input that is over before it began. */
export const noInput: Input = { take: () => '', ended: true, onMore: () => {} };

/** Input that is already all there. */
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

/** Thrown by a program that needs more memory than its container may have: the kernel kills it. */
export class OutOfMemoryKill extends Error {}

/** Whether a file or its disk refused what was written. */
export const isWriteError = (error: unknown): error is Error =>
  error instanceof Error && /space left|Read-only|directory|denied/.test(error.message);

/** The exit code of a program that broke off. A mistake of the simulation itself ends that program alone, and it says so. */
function brokenOff(error: unknown, process: Process): number {
  if (error instanceof BrokenPipe) return 141;
  if (error instanceof OutOfMemoryKill) return 137;
  const limit = messageOf(error) === 'Invalid string length' ? new OverLimit(500e6, 'characters in a text') : error;
  // Recursion without an end: the real one runs out of stack, too. A user at the shell hears the reason.
  const isBeyond = limit instanceof RangeError;
  if (isBeyond && !process.turn) return 139;
  const failure = isBeyond ? 'too deep or too large for the simulation' : 'the simulation of this program failed';
  const why = isWriteError(error) ? 'write error' : failure;
  try {
    process.stderr(
      `${process.argv[0]}: ${limit instanceof OverLimit ? limit.message : `${why}: ${messageOf(error)}`}\n`,
    );
  } catch {
    // Its messages go to the same full disk.
  }
  return isBeyond ? 139 : 1;
}

let atWork: Process | undefined;

/** The process that computes just now: some files (`/proc/self`) depend on who reads them. */
export function processAtWork(): Process | undefined {
  return atWork;
}

/** Ctrl-C for a younger program also ends its script. So two quick presses leave a loop whose program catches them. */
const youth = 500 * millisecond;

const timeOf = (process: Process): Micros => process.wallTime?.() ?? process.sim.now;

/** A program under way. */
export class Running {
  readonly #process: Process;
  readonly #began: Micros;
  #generator: Generator<Wait, number, void> | undefined;
  #cancel: (() => void) | undefined;
  #exit: ((code: number) => void) | undefined;
  #stepping = false;
  /** Set while a signal has stopped it; `isDue`: its wait is over. */
  #stopped: { isDue: boolean } | undefined;

  /** Starts at once. `exit` is called once, perhaps before this returns; never after `end`. */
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

  /** Ends it from outside with this exit code; nothing of it runs afterwards. */
  end(code: number): void {
    if (!this.#exit) return;
    // First of all: what its wait ends may wake it.
    const generator = this.#generator;
    this.#generator = undefined;
    this.#cancel?.();
    this.#cancel = undefined;
    // One that ends itself is at work just now: it stops at its next wait.
    if (!this.#stepping) generator?.return(code);
    this.#done(code);
  }

  /** Gives it a signal that it may handle; false when it does not. */
  hears(number: number, press?: Press): boolean {
    return this.#process.signals.handler?.(number, press) ?? false;
  }

  /**
   * Gives it a signal; what it does not handle ends it. STOP and TSTP pause it until CONT, or until it is asked to end.
   * `isAlone`: its children don't get the signal.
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

  /** What a signal does that nobody handles. */
  #unheard(number: number, isAlone = false): void {
    const { front, ignoresHangUp, leavesFront } = this.#process.signals;
    if ((number === 1 && ignoresHangUp) || [17, 18, 23, 28].includes(number)) return;
    if (isAlone && leavesFront?.()) front?.clear();
    this.end(128 + number);
  }

  /** What runs in front of it. */
  get front(): readonly Running[] {
    return [...(this.#process.signals.front ?? [])];
  }

  /** Ctrl-C (2) or Ctrl-\\ (3) on its terminal, another size of it (28), or a signal for its group: for it and for what it runs in front. */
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
    // It ends before its children, or it would go on behind them.
    if (!handled && press === 'sent') this.#unheard(number);
    // Readers get it first, or the end of their input would end them.
    for (const one of front.toReversed()) one.typed(number, press);
    if (!handled && press !== 'sent') this.#unheard(number);
  }

  /** Takes it away without an exit: the machine lost its power. */
  vanish(): void {
    this.#exit = undefined;
    this.#generator = undefined;
    this.#cancel?.();
    this.#cancel = undefined;
  }

  #step(): void {
    for (;;) {
      const generator = this.#generator;
      if (!generator) return;
      let next: IteratorResult<Wait, number>;
      const before = atWork;
      try {
        this.#stepping = true;
        atWork = this.#process;
        atWork.changing?.();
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
      // It was ended meanwhile.
      if (this.#generator !== generator) return;
      if (next.done) {
        this.#generator = undefined;
        this.#done(next.value);
        return;
      }
      // A wait may be over before it began: then the loop goes on without growing the stack.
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
