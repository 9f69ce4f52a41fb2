import type { ChildProcess } from 'node:child_process';
import { execFile, spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { folderWith } from '../testing/folder';

/** A program's exit code and output. */
export interface Outcome {
  readonly exit: number;
  readonly out: string;
  readonly err: string;
}

let bundle: Promise<Uint8Array> | undefined;

/**
 * Bundles the program into a single file in `folder`. Each test worker bundles only once, because bundling takes
 * seconds.
 */
export async function writeProgram(folder: string): Promise<string> {
  bundle ??= build({
    entryPoints: ['src/program/main.ts'],
    write: false,
    bundle: true,
    platform: 'node',
    loader: { '.node': 'empty' },
    format: 'cjs',
    logLevel: 'silent',
  }).then(({ outputFiles }) => outputFiles[0]!.contents);
  const program = path.join(folder, 'swarmscope.cjs');
  fs.writeFileSync(program, await bundle);
  return program;
}

/** A `swarmscope serve` child process with three nodes. */
export class Served {
  private constructor(
    /** A temporary folder, which `stop` deletes. */
    readonly folder: string,
    readonly sockets: readonly string[],
    private readonly process: ChildProcess,
  ) {}

  static start(...options: string[]): Promise<Served> {
    return Served.within(4_096, ...options);
  }

  /** Starts the server with a JavaScript heap limit of `megabytes`. */
  static async within(megabytes: number, ...options: string[]): Promise<Served> {
    const folder = folderWith({});
    const sockets = [1, 2, 3].map((number) => path.join(folder, `swarm-${number}.sock`));
    const program = await writeProgram(folder);
    const hosts = sockets.flatMap((socket) => ['--host', `unix://${socket}`]);
    const child = spawn(
      process.execPath,
      [`--max-old-space-size=${megabytes}`, program, 'serve', ...hosts, ...options],
      {
        stdio: ['ignore', 'pipe', 'inherit'],
      },
    );
    await new Promise((resolve, reject) => {
      child.stdout!.once('data', resolve);
      child.once('exit', (status) => reject(new Error(`serve ended with ${status}`)));
    });
    return new Served(folder, sockets, child);
  }

  /** Runs a program with DOCKER_HOST set to the first node. */
  run(file: string, args: readonly string[], timeout = 120_000): Promise<Outcome> {
    const env = {
      ...process.env,
      DOCKER_HOST: `unix://${this.sockets[0]}`,
      HOME: this.folder,
      DOCKER_CLI_HINTS: 'false',
    };
    return new Promise((resolve) => {
      execFile(file, args, { env, timeout, maxBuffer: 2 ** 26, cwd: this.folder }, (error, out, err) => {
        resolve({ exit: error ? Number(error.code ?? 1) : 0, out, err });
      });
    });
  }

  /** The server's peak resident memory, in megabytes. */
  get peak(): number {
    const status = fs.readFileSync(`/proc/${this.process.pid}/status`, 'utf8');
    return Number(/VmHWM:\s+(\d+)/.exec(status)?.[1]) / 1_024;
  }

  async stop(): Promise<void> {
    const ended = new Promise((resolve) => this.process.once('exit', resolve));
    this.process.kill('SIGTERM');
    await ended;
  }
}
