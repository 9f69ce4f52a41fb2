import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import http from 'node:http';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { attempt } from '../../api/errors';
import type { SshHost } from './endpoint';
import { listLoginArguments, listTargetOptions, sshDestination } from './endpoint';
import { isolatedOptions } from './programs';

/** The number of characters of ssh's stderr that are kept for the error message. */
const maxStderrLength = 2_000;

let outlivesSignals = false;

/** Makes SSH connections opened from now on survive Ctrl-C, for a command that must then clean up on the swarm. */
export function keepSshThroughSignals(): void {
  outlivesSignals = true;
}

function hasTerminal(): boolean {
  const terminal = attempt(() => fs.openSync('/dev/tty', 'r'));
  if (terminal !== undefined) fs.closeSync(terminal);
  return terminal !== undefined;
}

/** Starts ssh. To survive Ctrl-C, ssh gets its own process group, or ignores the signal if it may need the terminal. */
function startSsh(program: string, args: readonly string[]): ChildProcessWithoutNullStreams {
  const options = isolatedOptions();
  // On Windows, the hidden console shields ssh from Ctrl-C.
  if (!outlivesSignals || process.platform === 'win32') return spawn(program, args, options);
  if (!hasTerminal()) return spawn(program, args, { ...options, detached: true });
  // ssh keeps the terminal, because a jump host or security key may prompt even in batch mode. The wrapping shell
  // ignores SIGINT and SIGHUP, and ssh inherits that.
  return spawn('/bin/sh', ['-c', `trap '' INT HUP; exec "$0" "$@"`, program, ...args], options);
}

/** ssh builds a shell command from the jump host's name, so that may have only these characters. */
const plainLogin = /^[\w[][\w.@:[\]-]*$/;

/**
 * Returns the options that lead through `host` to another machine. The destination remains the jump host's name, so
 * that its user, port and keys in the user's configuration apply. Its shared connection and forwardings don't.
 */
function jumpOptions(host: SshHost): string[] {
  if (host.jumpTo === undefined) return [];

  const jumpHost = sshDestination(host);
  if (!plainLogin.test(jumpHost)) throw new Error(`ssh can't jump through ${jumpHost}`);
  return ['-J', jumpHost, ...listTargetOptions(host.jumpTo), '-o', 'ForwardAgent=no', '-o', 'ClearAllForwardings=yes'];
}

/**
 * An HTTP agent that connects through the user's `ssh` program, as the docker command does, so that the user's keys,
 * agent, configuration and known hosts apply. The remote side runs `docker system dial-stdio`.
 */
export class SshAgent extends http.Agent {
  readonly #args: readonly string[];
  readonly #program: string;
  /** A jump is a second ssh, which would outlive the first while the node doesn't answer. So both end as a group. */
  readonly #isGroup: boolean;

  constructor(host: SshHost, program = 'ssh') {
    super({ keepAlive: true, maxFreeSockets: 8 });
    this.#program = program;
    this.#isGroup = host.jumpTo !== undefined && process.platform !== 'win32';
    this.#args = [
      // ssh runs in batch mode, because there may be no terminal for prompts. The log level hides the server's banner.
      ...['-o', 'BatchMode=yes', '-o', 'ConnectTimeout=30', '-o', 'LogLevel=ERROR', '-T'],
      ...jumpOptions(host),
      ...listLoginArguments(host),
      'docker',
      // The remote shell parses this path, so special characters are stripped.
      ...(host.path === undefined ? [] : ['--host', `unix://${host.path.replace(/[^\w./-]/g, '')}`]),
      ...['system', 'dial-stdio'],
    ];
  }

  get hasIdleConnection(): boolean {
    return Object.values(this.freeSockets).some((sockets) => sockets?.some(({ destroyed }) => !destroyed));
  }

  override createConnection(): Duplex {
    const child = this.#isGroup
      ? spawn(this.#program, this.#args, { ...isolatedOptions(), detached: true })
      : startSsh(this.#program, this.#args);
    return new ProcessStream(child, this.#program, this.#isGroup);
  }
}

/** A child process's stdin and stdout as one stream, with the socket methods that `http.Agent` calls. */
class ProcessStream extends Duplex {
  readonly #child: ChildProcessWithoutNullStreams;
  /** The ID of the child's own process group, until that has ended. */
  #group: number | undefined;

  constructor(child: ChildProcessWithoutNullStreams, program: string, isGroup: boolean) {
    super({ allowHalfOpen: false });
    this.#child = child;
    this.#group = isGroup ? child.pid : undefined;
    let stderr = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr = (stderr + text).slice(-maxStderrLength);
    });
    // Drops the stderr text from before the first response, such as a jump host's banner, as it can't explain a later
    // failure.
    child.stdout.once('data', () => {
      stderr = '';
    });
    child.stdout.on('data', (chunk: Buffer) => {
      if (!this.push(chunk)) child.stdout.pause();
    });
    child.stdin.on('error', () => {}); // Write errors are ignored here, because the process's exit reports the failure.
    child.on('error', (error) => this.destroy(new Error(`${program} cannot be run: ${error.message}`)));
    child.on('close', (code, signal) => {
      this.#group = undefined;
      if (code === 0 || this.destroyed) this.push(null);
      else this.destroy(new Error(stderr.trim() || `${program} ended with ${signal ?? `status ${code}`}`));
    });
  }

  override _read(): void {
    this.#child.stdout.resume();
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: (error?: Error | null) => void): void {
    this.#child.stdin.write(chunk, () => done());
  }

  override _final(done: () => void): void {
    this.#child.stdin.end(done);
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    const group = this.#group;
    if (group) attempt(() => process.kill(-group));
    else this.#child.kill();
    // Closes the pipes explicitly, because a ProxyCommand may outlive ssh and hold them open.
    for (const pipe of this.#child.stdio) pipe?.destroy();
    done(error);
  }

  setKeepAlive(): this {
    return this;
  }

  setNoDelay(): this {
    return this;
  }

  setTimeout(): this {
    return this;
  }

  ref(): this {
    for (const handle of this.#handles()) handle.ref();
    return this;
  }

  /** Called by the agent for an idle connection, which must not keep the process alive. */
  unref(): this {
    for (const handle of this.#handles()) handle.unref();
    return this;
  }

  #handles(): Pick<Socket, 'ref' | 'unref'>[] {
    const { stdin, stdout, stderr } = this.#child;
    return [this.#child, stdin, stdout, stderr] as Socket[];
  }
}
