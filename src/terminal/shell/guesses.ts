import type { EngineClient } from '../../client/engine-client';
import type { Micros } from '../../simulation/runtime';
import type { HttpOutcome, Process, Running } from '../../simulation/unix';
import type { Side } from '../../simulation/unix/programs/files/copy-sides';
import type { Run } from '../../simulation/unix/run-command';

export interface Pasted {
  /** The commands in the pasted text. The last one may be incomplete. */
  readonly commands: readonly string[];
  /** Notes that explain why some lines aren't run. */
  readonly notes: readonly string[];
}

export interface Surroundings {
  readonly isReal: boolean;
  hasVariable(name: string): boolean;
}

export type FindProgram = NonNullable<Process['ownProgram']>;

/** The parts of a shell that the tutorial guesses need. */
export interface GuessingShell {
  running(): Running | undefined;
  /** Returns the engine of the machine that a process runs on. */
  client(process: Process): EngineClient;
  stderr(text: string): void;
}

/** Hooks through which a shell guesses what a tutorial means. Without a hook, commands run exactly as written. */
export interface ShellGuesses {
  /** Prints a line that explains a guess. */
  say?(line: string): void;
  /** The commands to run instead of the script's own text. */
  readonly text?: string | undefined;
  /** The time after which an endless loop gets Ctrl-C. */
  readonly ctrlCAfter?: Micros;
  /** True if a machine's name also matches with any domain appended. */
  readonly ignoresDomains?: boolean;
  readonly waitsForReboots?: boolean;
  readonly hasOldTools?: boolean | undefined;
  /** Wraps the program lookup, to change programs' arguments or timing. */
  around?(find: FindProgram): FindProgram;
  /** Called when a command has stopped, started or cut off a machine, or has signalled a container. */
  disturbed?(what: 'machine' | 'container'): void;
  /** Sends an HTTP request with `ask`, possibly retrying it. */
  answer?(process: Process, ask: () => Promise<HttpOutcome>, maxTime?: number): Run<HttpOutcome>;
  /**
   * Creates the machine that a script logs in to or, with `serves`, fetches a page from. May instead return the name of
   * a machine that stands in for it.
   */
  readonly meet?: ((host: string, serves?: boolean) => Promise<string | undefined>) | undefined;
  /** Returns the manager that `swarm join` used in place of an unknown address. */
  managerAt?(address: string): string | undefined;
  /** Returns the host that stands in for an unknown address. */
  hostFor?(process: Process, address: string, port?: number): Promise<string | undefined>;
  /** Returns the host that stands in for an unknown address in the configuration of a machine's web server. */
  upstreamFor?(process: Process, address: string): Run<string | undefined>;
  /** Called when `scp` or `rsync` is about to copy into a folder that the other machine lacks. */
  missingFolder?(target: Side): void;
}

/** Guesses about what tutorials mean. A higher layer passes them to the shell, and a strict shell gets none. */
export interface Guesses {
  forShell(shell: GuessingShell): ShellGuesses;
  /** Extracts the commands from text that was pasted at a prompt. */
  readPasted?(text: string, surroundings: Surroundings): Pasted;
}
