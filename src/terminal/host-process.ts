import type { EngineClient } from '../client/engine-client';
import type { Files } from '../simulation/unix/files';
import type { DockerGuesses } from './docker/guesses';

/** The folder in which the machine's programs appear to be. They don't exist on any disk. */
export const programFolder = '/usr/bin';

/**
 * The abort reason of a program's `signal` when the program was killed or its pipe was closed. The program must do
 * nothing more.
 */
export const killedReason = new DOMException('The program is gone', 'AbortError');
export const terminatedReason = new DOMException('The program is told to end', 'AbortError');

/**
 * The environment of a program on the user's machine, such as `docker`, `dig` or `curl` in the Swarm terminal and in
 * `swarmscope sh`. All its side effects go through this interface, so it runs the same in the editor, on the command
 * line and in tests.
 */
export interface HostProcess {
  /** The arguments without the program's own name. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The absolute path of the working directory. */
  readonly cwd: string;
  readonly stdin: HostInput;
  readonly stdout: HostOutput;
  readonly stderr: HostOutput;
  readonly files: HostFiles;
  readonly clock: HostClock;
  /** True if the shell is connected to a real engine, so the program must not imitate or guess anything. */
  readonly isReal?: boolean | undefined;
  readonly guesses?: DockerGuesses;
  readonly chosenContext?: ChosenContext | undefined;
  /**
   * Aborts on Ctrl-C, and with the reason `terminatedReason` on SIGTERM and SIGHUP. The program then stops as the real one
   * does and returns its exit code.
   */
  readonly signal: AbortSignal;
  /**
   * Sets the handler for a second Ctrl-C, until the returned function is called. Without a handler, a second Ctrl-C
   * ends the program at once.
   */
  onForce?(act: () => void): () => void;
  /** Passes signals other than Ctrl-C to `act` instead of aborting `signal`, until the returned function is called. */
  onSignal?(act: (number: number) => void): () => void;
  /**
   * Returns a client for the engine at a DOCKER_HOST address, by default this terminal's engine. Throws with Docker's
   * error message for an invalid address.
   */
  engine(address?: string, tls?: EngineTls): EngineClient;
}

/** A terminal's own current Docker context, which overrides the one stored in Docker's config folder. */
export interface ChosenContext {
  readonly folder: string;
  name: string;
}

/** The CA certificate, client certificate and key for a TLS connection to an engine, in PEM. */
export interface EngineTls {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  /** True if the engine's certificate isn't verified. */
  readonly skipVerify?: boolean;
}

/** A program on the user's machine. It runs to completion and returns its exit code. */
export type HostProgram = (process: HostProcess) => Promise<number>;

export interface HostInput {
  readonly isTerminal: boolean;
  /** True if a person types this input interactively. */
  readonly hasPerson?: boolean;
  /**
   * Reads the next bytes, or returns undefined at the end of input. If `signal` aborts while this waits for typed
   * input, the program ends, unless `heedsSignal` says that it handles the signal itself.
   */
  read(heedsSignal?: boolean): Promise<Uint8Array | undefined>;
  /**
   * Puts a terminal in raw mode until the returned function is called: keys, including Ctrl-C, arrive at once and
   * without echo.
   */
  raw(): () => void;
  /** Turns off the echo of typed lines until the returned function is called. Ctrl-C still sends a signal. */
  hide?(): () => void;
}

export interface HostOutput {
  readonly isTerminal: boolean;
  /** The terminal's size in characters, or undefined if the output isn't a terminal. */
  readonly size: { readonly columns: number; readonly rows: number } | undefined;
  write(chunk: string | Uint8Array): void;
  /** Calls `changed` whenever the terminal is resized, until the returned function is called. */
  onResize(changed: () => void): () => void;
}

/** The file system of a host program. Paths are absolute, and errors have Node's `code`: ENOENT, EACCES, EISDIR. */
export interface HostFiles {
  read(path: string): Promise<Uint8Array>;
  write(path: string, data: string | Uint8Array, mode?: number): Promise<void>;
  /** Lists the names in a directory, unsorted. */
  list(path: string): Promise<readonly string[]>;
  kind(path: string): Promise<'file' | 'directory' | undefined>;
  /** Returns a file's permission bits, or undefined if the file system has none. */
  mode(path: string): Promise<number | undefined>;
  /** Creates a directory and any missing parents. */
  makeFolder(path: string): Promise<void>;
  remove(path: string): Promise<void>;
  /**
   * Direct access to the files, with their links, owners and times. Undefined for remote files, such as a container's.
   */
  readonly near?: Files | undefined;
}

export interface HostClock {
  /** Returns the milliseconds since the epoch, on the same clock as the engine's timestamps. */
  now(): number;
  /** Resolves after the given milliseconds on this clock, or when `signal` aborts. */
  sleep(milliseconds: number, signal?: AbortSignal): Promise<void>;
  /** The time after which a command stops waiting, in milliseconds. Undefined if a person can press Ctrl-C instead. */
  readonly timeout?: number;
  /** Pauses the clock until `work` settles. Undefined for the wall clock. */
  hold?<Result>(work: Promise<Result>): Promise<Result>;
}
