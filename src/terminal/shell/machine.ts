import type { LabNode } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import type { Process, Program } from '../../simulation/unix';
import type { Files } from '../../simulation/unix/files';
import type { Run } from '../../simulation/unix/run-command';
import type { ChosenContext, EngineTls, HostClock, HostProgram } from '../host-process';
import type { RealNetwork } from '../internet/real-http';
import type { Guesses } from './guesses';

/** The machine that the shell runs on: what the editor, a command line or a test puts below it. */
export interface ShellMachine {
  readonly files: Files;
  /** Keeps what was changed in files that a simulation has, and brings them up to date. */
  sync?(): Promise<void>;
  /** The part of `sync` that is quick enough to run around each typed command. */
  syncAtPrompt?(): Promise<void>;
  /** Whether the shell is beside a real engine at the moment. All files are the user's real ones then. */
  isReal?(): boolean;
  /** Says how to begin without a swarm, where the simulation has begun with one. */
  withoutSwarm?(): string | undefined;
  chosenContext?(): ChosenContext | undefined;
  /** `curl` and `wget` use it beside a real engine. */
  readonly network?: RealNetwork;
  /** The clock that the engine's times are of. */
  readonly clock: HostClock;
  /** Milliseconds of that clock that a program of the machine takes to start, where time passes only while somebody waits. */
  readonly startTime?: number | undefined;
  /** Wall time, for giving way to others. */
  readonly timers: HostTimers;
  /** Programs by name, beside the shell's own text tools. */
  readonly programs: Readonly<Record<string, HostProgram>>;
  readonly tools: MachineTools;
  /** The editor behind `nano` and `vi` at a prompt. */
  readonly edit?: Edit;
  readonly hostname: string;
  readonly user: string;
  /** Runs around each program, without changing its work. */
  observe?(program: Program): Program;
  readonly guesses?: Guesses;
  /** See `HostProcess`. With `present`, the client doesn't follow the editor into the past. */
  engine(address?: string, tls?: EngineTls, options?: { readonly present: boolean }): EngineClient;
}

/** Imitations of a machine's administration: systemd, packages, git and others. */
export interface MachineTools {
  readonly programs: Readonly<Record<string, Program>>;
  /** Run around the machine's own programs of these names. */
  readonly wrappers: Readonly<Record<string, (program: Program) => Program>>;
  /** The program that an installed package has brought. */
  installed(fs: Files, command: string): Program | undefined;
  /** Whether a script that looks for one of the programs doesn't find it. */
  hides(name: string, process: Process): boolean;
  /** The folder of the clone that a process is in, if its repository is published at `place`. */
  cloneOf(place: string, process: Process): string | undefined;
  /** The target with which firewalls stop a connection between two machines; undefined where they let it pass. */
  stopOf(process: Process, from: LabNode, to: LabNode, port: number, all: readonly LabNode[]): Run<string | undefined>;
}

/** A file of the shell while a person edits it. */
export interface EditedFile {
  readonly path: string;
  readonly content: Uint8Array;
  /** Rejects with the reason why the file can't be written. */
  save(content: Uint8Array): Promise<void>;
  /** Prints a line in the terminal. */
  say(line: string): void;
}

/** Lets a person edit a file. Resolves when they close it, or `signal` aborts. */
export type Edit = (file: EditedFile, signal: AbortSignal) => Promise<void>;

/** A program that runs others, for a terminal's screen if there is one. */
export type ShellTool = (screen: Screen | undefined) => Program;

/** A terminal as the shell's programs see its screen. */
export interface Screen {
  readonly size: { readonly columns: number; readonly rows: number } | undefined;
  onResize(changed: () => void): () => void;
}
