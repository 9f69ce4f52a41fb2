import type { EngineClient } from '../client/engine-client';
import type { Files } from '../simulation/unix/files';
import type { DockerGuesses } from './docker/guesses';

/** Where the machine's programs are shown to be; they are on no disk. */
export const programFolder = '/usr/bin';

/** The reason of a program's `signal` when the program was killed, or lost its reader: it does nothing more. */
export const gone = new DOMException('The program is gone', 'AbortError');
export const terminated = new DOMException('The program is told to end', 'AbortError');

/**
 * What a program of the user's own machine gets: `docker`, `dig`, `curl` and the like in the Swarm terminal and in
 * `swarmscope sh`. Everything that such a program does to the world goes through here, so that it runs in the editor, on a
 * command line and in tests alike.
 */
export interface HostProcess {
  /** The arguments without the program's own name. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Absolute path of the working directory. */
  readonly cwd: string;
  readonly stdin: HostInput;
  readonly stdout: HostOutput;
  readonly stderr: HostOutput;
  readonly files: HostFiles;
  readonly clock: HostClock;
  /** Its shell is beside a real engine, so it may not imitate or guess anything. */
  readonly isReal?: boolean | undefined;
  readonly guesses?: DockerGuesses;
  readonly chosenContext?: ChosenContext | undefined;
  /** Aborts on Ctrl-C, and with the reason `terminated` on SIGTERM and SIGHUP. The program stops as the real one does and gives its exit status. */
  readonly signal: AbortSignal;
  /**
   * Says what the next Ctrl-C does after the one that aborted `signal`, until the returned function is called. Without it, a
   * second one ends the program at once.
   */
  onForce?(act: () => void): () => void;
  /** Hands signals other than Ctrl-C to `act`, until the returned function is called. They don't abort `signal` meanwhile. */
  onSignal?(act: (number: number) => void): () => void;
  /**
   * The engine at an address as in DOCKER_HOST; without one the engine that this terminal is for. Throws an Error with
   * Docker's own text when the address cannot be read.
   */
  engine(address?: string, tls?: EngineTls): EngineClient;
}

/** The current context of a terminal that keeps its own. It replaces the one that a folder of settings names. */
export interface ChosenContext {
  readonly folder: string;
  name: string;
}

/** What an engine behind TLS wants to see, and how it is known: texts in PEM. */
export interface EngineTls {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  /** The engine's certificate is not checked. */
  readonly skipVerify?: boolean;
}

/** Runs to its end and gives the exit status. */
export type HostProgram = (process: HostProcess) => Promise<number>;

export interface HostInput {
  readonly isTerminal: boolean;
  /** A person types at it. */
  readonly hasPerson?: boolean;
  /** The next bytes; undefined at the end. While a person is asked, `signal` ends the program, unless that `heedsSignal` itself. */
  read(heedsSignal?: boolean): Promise<Uint8Array | undefined>;
  /** On a terminal: gives keys as they are typed, unechoed, Ctrl-C among them, until the returned function is called. */
  raw(): () => void;
  /** Hides the typed lines, until the returned function is called. Ctrl-C stays a signal. */
  hide?(): () => void;
}

export interface HostOutput {
  readonly isTerminal: boolean;
  /** Size of the terminal in characters; undefined when it is none. */
  readonly size: { readonly columns: number; readonly rows: number } | undefined;
  write(chunk: string | Uint8Array): void;
  /** Calls back when the terminal's size changes, until the returned function is called. */
  onResize(changed: () => void): () => void;
}

/** Paths are absolute. Errors have the `code` that Node's have: ENOENT, EACCES, EISDIR. */
export interface HostFiles {
  read(path: string): Promise<Uint8Array>;
  write(path: string, data: string | Uint8Array, mode?: number): Promise<void>;
  /** Names in a directory, unsorted. */
  list(path: string): Promise<readonly string[]>;
  kind(path: string): Promise<'file' | 'directory' | undefined>;
  /** Permission bits; undefined where the files have none. */
  mode(path: string): Promise<number | undefined>;
  /** Makes a directory and those above it, as far as they are missing. */
  makeFolder(path: string): Promise<void>;
  remove(path: string): Promise<void>;
  /** The files themselves, with their links, owners and times. Absent where they are far, as a container's. */
  readonly near?: Files | undefined;
}

export interface HostClock {
  /** Milliseconds since the epoch, on the clock that the engine's times are of. */
  now(): number;
  /** Resolves after that many milliseconds of this clock, or when `signal` aborts. */
  sleep(milliseconds: number, signal?: AbortSignal): Promise<void>;
  /** Milliseconds after which a command gives up on what never comes. Absent where a person can press Ctrl-C. */
  readonly timeout?: number;
  /** Keeps the clock still while this machine works; absent where the clock is the wall's. */
  hold?<Result>(work: Promise<Result>): Promise<Result>;
}
