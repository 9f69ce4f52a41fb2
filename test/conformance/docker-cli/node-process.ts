import fs from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { EngineClient } from '../../../src/client/engine-client';
import type { Transport } from '../../../src/client/transport';
import type {
  EngineTls,
  HostClock,
  HostFiles,
  HostInput,
  HostOutput,
  HostProcess,
} from '../../../src/terminal/host-process';

export interface Settings {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly stdin?: string;
  readonly signal?: AbortSignal;
  /** The process's clock. Defaults to real time. */
  readonly clock?: HostClock;
  /** If set, stdout is a terminal of this size. */
  readonly terminal?: { readonly columns: number; readonly rows: number };
  /** Returns the transport to the engine at this address. */
  connect(address?: string, tls?: EngineTls): Transport;
}

/** Creates a `HostProcess` that uses the real file system and captures its output. */
export function recordedProcess(settings: Settings): { readonly process: HostProcess; out(): string; err(): string } {
  const streams = { out: [] as Uint8Array[], err: [] as Uint8Array[] };
  const text = (name: 'out' | 'err') => Buffer.concat(streams[name]).toString();
  const process: HostProcess = {
    args: settings.args,
    env: settings.env,
    cwd: settings.cwd,
    stdin: input(settings.stdin ?? ''),
    stdout: output(streams.out, settings.terminal),
    stderr: output(streams.err),
    files,
    clock: settings.clock ?? machineClock,
    signal: settings.signal ?? new AbortController().signal,
    engine: (address, tls) => new EngineClient(settings.connect(address, tls)),
  };
  return { process, out: () => text('out'), err: () => text('err') };
}

const machineClock: HostClock = {
  now: () => Date.now(),
  sleep: (milliseconds, signal) => wait(milliseconds, undefined, { ...(signal && { signal }) }).catch(() => {}),
};

function input(text: string): HostInput {
  let rest: Uint8Array | undefined = text === '' ? undefined : Buffer.from(text);
  return {
    isTerminal: false,
    async read() {
      const chunk = rest;
      rest = undefined;
      return chunk;
    },
    raw: () => () => {},
  };
}

function output(chunks: Uint8Array[], size?: HostOutput['size']): HostOutput {
  return {
    isTerminal: size !== undefined,
    size,
    write: (chunk) => void chunks.push(Buffer.from(chunk as string)),
    onResize: () => () => {},
  };
}

const files: HostFiles = {
  read: (path) => fs.readFile(path),
  write: (path, data) => fs.writeFile(path, data),
  list: (path) => fs.readdir(path),
  async kind(path) {
    const found = await fs.stat(path).catch(() => undefined);
    return found && (found.isDirectory() ? 'directory' : 'file');
  },
  mode: async (path) => (await fs.stat(path)).mode & 0o7777,
  async makeFolder(path) {
    await fs.mkdir(path, { recursive: true });
  },
  remove: (path) => fs.rm(path, { recursive: true, force: true }),
};
