import type { LabNode } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import type { Process, Program } from '../../simulation/unix';
import type { Files } from '../../simulation/unix/files';
import type { Outside } from '../../simulation/unix/outside';
import type { Run } from '../../simulation/unix/run-command';
import type { ToolCompletions } from '../completion/context';
import type { ChosenContext, EngineTls, HostClock, HostProgram } from '../host-process';
import type { Guesses, ShellGuesses } from './guesses';
import type { RealNetwork } from './real-http';

/** The machine that a shell runs on, as provided by the editor, the command line or a test. */
export interface ShellMachine {
  readonly files: Files;
  /** Saves changed files to the simulation and fetches the simulation's changes. */
  sync?(): Promise<void>;
  /** Runs the part of `sync` that is fast enough to run before and after each typed command. */
  syncAtPrompt?(): Promise<void>;
  /**
   * Returns true if the shell is currently connected to a real engine, in which case all files are the user's real
   * ones.
   */
  isReal?(): boolean;
  /** Returns advice on how to start without a swarm, if the simulation started with one. */
  withoutSwarm?(): string | undefined;
  chosenContext?(): ChosenContext | undefined;
  /** The real network, which `curl` and `wget` use while the engine is real. */
  readonly network?: RealNetwork;
  /** The clock on which the engine's timestamps are based. */
  readonly clock: HostClock;
  /**
   * The time that a host program takes to start, in milliseconds, on a clock that advances only while commands wait.
   */
  readonly startTime?: number | undefined;
  /** Wall-clock timers, for yielding to the event loop. */
  readonly timers: HostTimers;
  /** The machine's programs by name, in addition to the shell's built-in text tools. */
  readonly programs: Readonly<Record<string, HostProgram>>;
  readonly tools: MachineTools;
  /** The editor that `nano` and `vi` open at a prompt. */
  readonly edit?: Edit;
  readonly hostname: string;
  readonly user: string;
  /** Wraps each program to observe it, without changing its behaviour. */
  observe?(program: Program): Program;
  readonly guesses?: Guesses;
  /**
   * Returns an engine's client, as `HostProcess.engine` does. With `present`, the client sees the simulation's current
   * state even while the editor shows an earlier moment.
   */
  engine(address?: string, tls?: EngineTls, options?: { readonly present: boolean }): EngineClient;
}

/** Imitations of a machine's tools, such as ssh, systemd, package managers and git. */
export interface MachineTools {
  readonly programs: Readonly<Record<string, ShellTool>>;
  readonly completions: ToolCompletions;
  /** Returns the network that a shell's programs reach from outside the containers. */
  network(
    folder: string,
    engine: (process: Process) => EngineClient,
    guesses: ShellGuesses,
    machine: ShellMachine,
  ): Outside;
  /** Returns the engine that an address means to a process, which may run in an SSH login. */
  engineFor(process: Process, machine: ShellMachine, address?: string, tls?: EngineTls): EngineClient;
  /** Returns the programs that replace the machine's at one terminal. `begin` tells them each typed command. */
  atPrompt(machine: ShellMachine): { begin(command: string): void; programs(): ShellMachine['programs'] };
  /** Lets a program read the files that an engine keeps on its machine, such as logs and certificates. */
  withEngineFiles(program: Program, machine: ShellMachine): Program;
  /** Provides those files before the shell expands a pattern. */
  readonly filesFor: NonNullable<Process['filesFor']>;
  /** Wrappers around the machine's own programs, by program name. */
  readonly wrappers: Readonly<Record<string, (program: Program) => Program>>;
  /** Returns the program that an installed package provides for a command, if any. */
  installed(fs: Files, command: string): Program | undefined;
  /** Returns true if a program should appear not to be installed when a script looks for it. */
  hides(name: string, process: Process): boolean;
  /** Returns the folder of the Git clone that a process is in, if that repository is published at `place`. */
  cloneOf(place: string, process: Process): string | undefined;
  /**
   * Returns the firewall target, such as DROP, that blocks a connection between two machines, or undefined if it is
   * allowed.
   */
  stopOf(process: Process, from: LabNode, to: LabNode, port: number, all: readonly LabNode[]): Run<string | undefined>;
}

/** A file of the shell that the user has open in an editor. */
export interface EditedFile {
  readonly path: string;
  readonly content: Uint8Array;
  /** Writes the file. Rejects with the reason if it can't be written. */
  save(content: Uint8Array): Promise<void>;
  /** Prints a line in the terminal. */
  say(line: string): void;
}

/** Opens a file in an editor. Resolves when the user closes it or `signal` aborts. */
export type Edit = (file: EditedFile, signal: AbortSignal) => Promise<void>;

/**
 * Creates a program that runs inside the shell and may call other programs, given the terminal's screen if there is
 * one.
 */
export type ShellTool = (screen: Screen | undefined) => Program;

/** A terminal's size and resize events, as the shell's programs see them. */
export interface Screen {
  readonly size: { readonly columns: number; readonly rows: number } | undefined;
  onResize(changed: () => void): () => void;
}
