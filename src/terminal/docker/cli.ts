import { EngineClient } from '../../client/engine-client';
import { VersionedTransport } from '../../client/versioned-transport';
import { callersSettings } from '../../simulation/unix/programs/accounts/sudo';
import type { HostProcess } from '../host-process';
import { Api } from './api';
import { cli28, cliFor } from './cli-version';
import type { Command } from './command';
import { currentContext, readContext } from './context/store';
import type { EngineKind } from './engine-kind';
import { CliError } from './errors';
import type { FlagValues } from './flags/flag-values';
import type { FlagPlace } from './flags/values';
import { parseHost } from './hosts';
import type { CliOutput } from './output';
import { defaultHost, fileError, inFolder, resolvePath } from './paths';
import type { Settings } from './settings';
import { readSettings } from './settings';
import { contextTls, givenTls } from './tls';

/** What a command works with. */
export class Cli implements CliOutput {
  /** Ends requests that are still open when the command ends, as the end of a process does. */
  readonly #end = new AbortController();
  #api: Promise<Api> | undefined;
  #kind: Promise<EngineKind> | undefined;
  #settings: Promise<Settings> | undefined;

  constructor(
    readonly process: HostProcess,
    /** What stood before the command. */
    readonly globals: FlagValues,
    /** The command's plugins, as `docker info` lists them. */
    readonly plugins: readonly {
      readonly Name: string;
      readonly ShortDescription: string;
      readonly Version: string;
    }[] = [],
  ) {}

  out(text: string): void {
    this.process.stdout.write(text);
  }

  error(text: string): void {
    this.process.stderr.write(text);
  }

  /** A warning as the CLI logs it. */
  warn(message: string): void {
    const level = this.globals.text('log-level') || 'info';
    if (level === 'error' || level === 'fatal') return;
    if (this.process.stderr.isTerminal) this.error(`\x1b[33mWARN\x1b[0m[0000] ${message}\n`);
    else this.error(`time="${this.timestamp()}" level=warning msg=${JSON.stringify(message)}\n`);
  }

  /** Milliseconds since the epoch, on the engine's clock. */
  now(): number {
    return this.process.clock.now();
  }

  timestamp(): string {
    return `${new Date(this.now()).toISOString().slice(0, 19)}Z`;
  }

  get place(): FlagPlace {
    const { env, cwd } = this.process;
    return { env, cwd, readText: (path) => this.readText(path) };
  }

  /** The text of a file of the user's machine. Throws with Go's text. */
  async readText(path: string): Promise<string> {
    return new TextDecoder().decode(await this.readFile(path));
  }

  async readFile(path: string): Promise<Uint8Array> {
    try {
      return await this.process.files.read(resolvePath(this.process.cwd, path));
    } catch (error) {
      throw new Error(`open ${path}: ${fileError(error)}`);
    }
  }

  /** Where settings and contexts are. */
  get configFolder(): string {
    const { env, cwd } = this.process;
    const folder = this.globals.text('config') || env.DOCKER_CONFIG;
    return folder ? resolvePath(cwd, folder) : inFolder(env.HOME ?? env.USERPROFILE ?? '', '.docker');
  }

  settings(): Promise<Settings> {
    this.#settings ??= this.#readSettings();
    return this.#settings;
  }

  /** A user whose own settings have no list of logins gets those of the caller of `su` or `sudo`. */
  async #readSettings(): Promise<Settings> {
    const { env, files } = this.process;
    const named = this.globals.text('config') || env.DOCKER_CONFIG;
    const own = await readSettings(this.configFolder, named || this.configFolder, files, this);
    const other = env[callersSettings];
    if (named || own.auths || !other) return own;
    const { auths } = await readSettings(other, other, files, this);
    return { ...own, ...(auths && { auths }) };
  }

  api(): Promise<Api> {
    this.#api ??= this.#connect(AbortSignal.any([this.process.signal, this.#end.signal]));
    return this.#api;
  }

  /** Requests that outlive Ctrl-C, for what ends by itself after it. */
  lastingApi(): Promise<Api> {
    return this.#connect(this.#end.signal);
  }

  /** Lets go of all engines. */
  end(): void {
    this.#end.abort();
  }

  async #connect(signal: AbortSignal): Promise<Api> {
    const context = await currentContext(this);
    const given = context === 'default' ? givenHost(this) : await this.#hostOf(context);
    try {
      const host = parseHost(given);
      const tls = await (context === 'default' ? givenTls(this) : contextTls(this, context));
      const { transport } = this.process.engine(host, tls);
      const engine = new EngineClient(new VersionedTransport(transport, () => this.#version()));
      // A shell on a machine asks that machine's engine at the usual socket.
      const { HOSTNAME, DOCKER_MACHINE_NAME: machine } = this.process.env;
      return new Api(engine, machine !== undefined && machine === HOSTNAME ? defaultHost : host, signal);
    } catch (error) {
      throw new CliError(`Failed to initialize: ${(error as Error).message}`);
    }
  }

  async #hostOf(context: string): Promise<string> {
    try {
      return (await readContext(this, context)).Endpoints?.docker?.Host ?? '';
    } catch (error) {
      const why = (error as Error).message;
      throw new CliError(`Failed to initialize: unable to resolve docker endpoint: ${why}`);
    }
  }

  /** The version of the API in each path: DOCKER_API_VERSION, or the newest that both sides speak. */
  async #version(): Promise<string> {
    return this.process.env.DOCKER_API_VERSION || `1.${(await this.kind()).api}`;
  }

  /** What the engine is, asked once. */
  kind(): Promise<EngineKind> {
    this.#kind ??= this.#ask();
    return this.#kind;
  }

  /** Whether the imitated command is that of 29. */
  async isNewer(): Promise<boolean> {
    return (await this.kind()).client !== cli28;
  }

  async #ask(): Promise<EngineKind> {
    try {
      const headers = await (await this.api()).headers('GET', '/_ping');
      const [state, role] = headers.swarm?.split('/') ?? [];
      const wanted = /^1\.(\d+)$/.exec(this.process.env.DOCKER_API_VERSION ?? '')?.[1];
      const newest = Number(headers['api-version']?.split('.')[1] ?? cli28.api);
      const client = cliFor(newest);
      return {
        client,
        api: Number(wanted ?? Math.min(client.api, newest)),
        experimental: headers['docker-experimental'] === 'true',
        os: headers.ostype ?? '',
        swarm: state === undefined ? undefined : { state, manager: role === 'manager' },
      };
    } catch {
      return { client: cli28, api: cli28.api, experimental: true, os: '', swarm: undefined };
    }
  }
}

/** What `-H` says, or the environment. */
function givenHost({ globals, process }: Cli): string {
  if (globals.all('host').length > 1)
    throw new CliError('Failed to initialize: unable to resolve docker endpoint: Specify only one -H');
  return globals.changed('host') ? globals.text('host') : (process.env.DOCKER_HOST ?? '');
}

/** One call of a command. */
interface Invocation {
  readonly cli: Cli;
  readonly command: Command;
  readonly flags: FlagValues;
  readonly operands: readonly string[];
}

/** Does what a command says; an exit status other than 0 may be returned or thrown as a CliError. */
export type Handler = (invocation: Invocation) => Promise<number | undefined>;

/** Handlers by the paths of their commands. */
export type Handlers = Readonly<Record<string, Handler>>;
