import type { EngineClient } from '../../client/engine-client';
import type { Micros } from '../../simulation/runtime';
import type { HttpOutcome, Process, Running } from '../../simulation/unix';
import type { Side } from '../../simulation/unix/programs/files/copy-sides';
import type { Run } from '../../simulation/unix/run-command';

export interface Pasted {
  /** The last one may be open. */
  readonly commands: readonly string[];
  /** Sentences about the lines that don't run. */
  readonly notes: readonly string[];
}

export interface Surroundings {
  readonly isReal: boolean;
  hasVariable(name: string): boolean;
}

export type FindProgram = NonNullable<Process['ownProgram']>;

/** The parts of a shell that its guesses use. */
export interface GuessingShell {
  running(): Running | undefined;
  /** The engine of the machine that a process is on. */
  client(process: Process): EngineClient;
  stderr(text: string): void;
}

/** The places at which one shell takes a guess. Without one, a command does what it says. */
export interface ShellGuesses {
  /** Announces a guess. */
  say?(line: string): void;
  /** The commands to run in place of the script's own text. */
  readonly text?: string | undefined;
  /** The time after which an endless loop gets Ctrl-C. */
  readonly ctrlCAfter?: Micros;
  /** A machine has its name in each domain. */
  readonly ignoresDomains?: boolean;
  readonly waitsForReboots?: boolean;
  readonly hasOldTools?: boolean | undefined;
  /** Changes the words or the pace of programs. */
  around?(find: FindProgram): FindProgram;
  /** A command has stopped, started or cut off a machine, or has given a container a signal. */
  disturbed?(what: 'machine' | 'container'): void;
  /** Asks a server, maybe more than once. */
  answer?(process: Process, ask: () => Promise<HttpOutcome>, maxTime?: number): Run<HttpOutcome>;
  /** Makes the machine that a script logs in to, or that `serves` it a page; or names the one that stands for it. */
  readonly meet?: ((host: string, serves?: boolean) => Promise<string | undefined>) | undefined;
  /** The manager that a join has taken for an unknown address. */
  managerAt?(address: string): string | undefined;
  /** The host that answers for an unknown address. */
  hostFor?(process: Process, address: string, port?: number): Promise<string | undefined>;
  /** The same for an address in the settings of a machine's web server. */
  upstreamFor?(process: Process, address: string): Run<string | undefined>;
  /** `scp` or `rsync` is about to copy into a folder that the other machine lacks. */
  missingFolder?(target: Side): void;
}

/** Guesses about tutorials. The shell receives them from above, and a strict one receives none. */
export interface Guesses {
  forShell(shell: GuessingShell): ShellGuesses;
  /** Finds the commands in a text that was pasted at a prompt. */
  readPasted?(text: string, surroundings: Surroundings): Pasted;
}
