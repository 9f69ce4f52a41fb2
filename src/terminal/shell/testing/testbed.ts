import { EngineClient } from '../../../client/engine-client';
import type { Transport } from '../../../client/transport';
import { machineTools } from '../../../imitations/machine-tools';
import { noInput, textInput } from '../../../simulation/unix';
import { FileSystem } from '../../../simulation/unix/files/file-system';
import type { HostClock, HostProgram } from '../../host-process';
import type { ShellMachine } from '../machine';
import { startShell } from '../shell';

const nowhere: Transport = {
  label: 'nowhere',
  request: () => Promise.reject(new Error('Cannot connect to the Docker daemon. Is the docker daemon running?')),
  open: () => Promise.reject(new Error('Cannot connect to the Docker daemon. Is the docker daemon running?')),
  hijack: () => Promise.reject(new Error('Cannot connect to the Docker daemon. Is the docker daemon running?')),
  close: () => {},
};

/** Returns a clock on which every sleep finishes at once and advances the time. */
function quickClock(): HostClock {
  let now = Date.UTC(2026, 0, 1);
  return {
    now: () => now,
    sleep: async (milliseconds, signal) => {
      await new Promise((resolve) => setTimeout(resolve, 0));
      if (!signal?.aborted) now += milliseconds;
    },
  };
}

/** Lets a test machine make some steps. A fixed sleep would allow fewer of them on a busy computer. */
export async function passTurns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) await new Promise((resolve) => setTimeout(resolve, 0));
}

export interface TestMachine extends Partial<ShellMachine> {
  readonly programs?: Readonly<Record<string, HostProgram>>;
}

/** Returns a test machine without an engine, with in-memory files that include /home/me. */
export function testMachine(changes: TestMachine = {}): ShellMachine {
  const files = new FileSystem();
  files.makeFolder('/home/me');
  files.makeFolder('/tmp');
  return {
    files,
    clock: quickClock(),
    timers: {
      now: () => performance.now() * 1_000,
      schedule: (milliseconds, run) => {
        const timer = setTimeout(run, milliseconds);
        return () => clearTimeout(timer);
      },
      drain: () => new Promise((resolve) => setTimeout(resolve, 0)),
    },
    programs: {},
    tools: machineTools,
    hostname: 'laptop',
    user: 'me',
    engine: () => new EngineClient(nowhere),
    ...changes,
  };
}

export interface Outcome {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

/** Runs a script to completion. `during` can send it signals. */
export function runScript(
  machine: ShellMachine,
  script: string,
  options: {
    readonly input?: string;
    readonly cwd?: string;
    during?(shell: { typed(signal: number): void }): void;
  } = {},
): Promise<Outcome> {
  return new Promise((resolve) => {
    let [out, err] = ['', ''];
    const shell = startShell(machine, {
      argv: ['bash', '-c', script],
      env: { HOME: '/home/me' },
      cwd: options.cwd ?? '/home/me',
      stdin: options.input === undefined ? noInput : textInput(options.input),
      stdout: (text) => {
        out += text;
      },
      stderr: (text) => {
        err += text;
      },
      ended: (code) => resolve({ code, out, err }),
    });
    options.during?.(shell);
  });
}
