// The interface between the daemon and its guests: the imitations of other software, such as nginx or Redis, in
// src/imitations/guests.

import type { HttpHop, TlsAnswer } from '../../api';
import type { Micros, Simulation } from '../runtime';
import type { GuestPrograms, HttpOutcome, HttpRequest, Process, Program, Wait } from '../unix';
import { derive } from '../unix/derive';
import type { Files } from '../unix/files';
import type { DatabaseQuery } from '../unix/programs/http/http';
import type { Run } from '../unix/run-command';
import type { Container, StartedServer } from './containers/container';
import type { Neighbours } from './containers/network/neighbours';
import type { Behaviour, ImageDefinition } from './images/definition';
import type { LabelReading, ProxyRoute } from './proxy-routes';

/** One imitated product. The daemon consults all guests, so each must answer only for its own commands and texts. */
export interface Guest extends GuestPrograms {
  /** The product's servers, by the names that image descriptions use as `site` or `server`. */
  readonly servers?: Readonly<Record<string, GuestServer>>;
  /** For each program, the arguments with which it only checks its files or prints its version. */
  readonly shortFlags?: Readonly<Record<string, RegExp>>;
  /** Returns the program for a short-lived command line, such as one that matches `shortFlags`. */
  shortCommand?(command: Command): Program | undefined;
  /** Returns the program for a command line that isn't short-lived. */
  command?(command: Command): Program | undefined;
  /** Returns true if a container with this command runs a program instead of its image's server. */
  isProgram?(argv: readonly string[], image: ImageDefinition): boolean;
  daemonizes?(argv: readonly string[], process: Process): boolean;
  titles?(program: string, argv: readonly string[], container: Container): Titles | undefined;
  /** Fills in the placeholders of an image's log or page. Returns undefined for other products' texts. */
  fill?(text: string, container: Container, process: Process): string | undefined;
  /** Returns true if a starting container must not create the files listed in its image's `writes`. */
  skipsWrites?(container: Container): boolean;
  /** Creates the servers that packages install on a machine. `http` sends requests from that machine. */
  onMachine?(
    sim: Simulation,
    disk: Files,
    hostname: string,
    http: (host: string, port: number, request: HttpRequest) => HttpOutcome,
  ): MachinePorts;
  readonly applications?: Applications;
}

/** A kind of server. A start calls `prepare`, `check`, `begin`, `lock` and `initialize`, in this order. */
export interface GuestServer {
  /** Images that run this server although their descriptions don't name it. */
  readonly images?: readonly string[];
  /**
   * Creates the server, or returns undefined while its settings can't be read. For an image's web server (`site`), this
   * is called on the first request.
   */
  open(host: GuestHost, state?: unknown): Server | undefined;
  /** Returns true if the server has background work, and so must be created at the start. */
  works?(process: Process): boolean;
  /** Runs the image's entrypoint script. A non-zero status ends the container. */
  prepare?(host: GuestHost): Run;
  /** Returns true if an earlier start has left the server's data. */
  hasData?(process: Process): boolean;
  check?(host: GuestHost, start: Start): FailedStart | undefined;
  begin?(host: GuestHost, start: Start): void;
  lock?(process: Process): Lock | undefined;
  /** Creates the server's initial data and writes `firstLogs`. A non-zero status ends the container. */
  initialize?(host: GuestHost, start: Start): Run;
  awaitsPeers?(host: GuestHost): boolean;
  /** Adapts a part of the image's log to the server's settings. */
  log?(usual: string, host: GuestHost, part: LogPart): string;
  /** The signals on which the server reloads its configuration. `read` reloads it and returns any error. */
  readonly reload?: { readonly signals: readonly number[]; read(host: GuestHost): string | undefined };
  /** Called before an exec, which may change the server's files. */
  beforeExec?(host: GuestHost): void;
  /** Called when the server ends: gracefully if `isAsked`, otherwise abruptly. */
  end?(host: GuestHost, isAsked: boolean): void;
  /** Returns true if the server's command line closes a port to other containers. */
  isClosed?(argv: readonly string[], port: number): boolean;
  /** Returns the error that the server logs when its port is taken. */
  portTaken?(port: number): string;
  /** Returns the settings in the server's files, as `name=value`. */
  settings?(process: Pick<Process, 'argv' | 'env' | 'fs' | 'machine'>): readonly string[];
  /** Returns true if the server can start without the variables that its image requires. */
  needsNoLogin?(process: Process): boolean;
  /** Optional variables whose `_FILE` form the entrypoint script reads. */
  readonly fileVariables?: RegExp;
  /** True if a shell can start several of these servers in one container. */
  readonly runsSideBySide?: boolean;
  /** True if the server writes the same files as the real one, and none specific to the simulation. */
  readonly writesRealFiles?: boolean;
}

/** The container and process in which a guest's server runs. `started` is set if a shell started the server. */
export class GuestHost {
  constructor(
    readonly container: Container,
    readonly process: Process,
    readonly started?: StartedServer,
  ) {}

  /** The command line with which a shell started the server. */
  get argv(): readonly string[] | undefined {
    return this.started?.argv;
  }

  /** The process as the server sees it: with its own command line, and not that of a shell which started it. */
  get ownProcess(): Process {
    const { process, argv } = this;
    return argv ? derive(process, { argv }) : process;
  }

  get image(): string | undefined {
    return this.container.config.Image;
  }

  get neighbours(): Neighbours {
    return this.container.home!.neighbours;
  }

  /** Installs a configured server, which answers requests from now on. */
  keep(server: Server | undefined): void {
    (this.started ?? this.container).site = server;
  }
}

/** A running server. It answers from its container's files and settings. */
export interface Server {
  /** True if the server runs a user's program, whose answer to the next health check may differ. */
  readonly mayChange?: boolean;
  /** True if the server delays its answers, so a client gets none if the container exits meanwhile. */
  readonly waits?: boolean;
  /**
   * The path of a page that the image's description may override: if the description has this page, it answers instead
   * of the server.
   */
  readonly yieldsTo?: string;
  /** The state of an image's `server` for storage, as plain JSON. It is passed back to `open`. */
  readonly state?: unknown;
  /**
   * Returns the data that the server holds only in memory, so that it can be saved with the swarm. `recall` restores
   * it, and must tolerate arbitrary strings.
   */
  memory?(): Memory;
  recall?(memory: Memory): void;
  /** Returns whether the server listens on a port, or undefined to let the image's description decide. */
  listens?(port: number, client?: string): boolean | undefined;
  /** The idle seconds after which the server sends a keepalive probe, unless it leaves that to the kernel. */
  readonly keepAlive?: number | undefined;
  /** Returns true if the server certainly listens only for IPv4 on a port. */
  lacksIPv6?(port: number): boolean;
  answer(port: number, request: HttpRequest): HttpReply;
  /**
   * Lists a proxy's routes from all its sources, as it will have them after its next poll. Trial requests at the same
   * simulated time use this listing.
   */
  routes?(): readonly ProxyRoute[];
  /** Returns undefined if the proxy's settings are unknown. */
  labelReading?(): LabelReading | undefined;
  /** Answers a database client. Returns undefined for an unsupported protocol. */
  query?(port: number, query: DatabaseQuery): HttpReply | undefined;
  /** Strips the server's path prefix from a request, so that it matches the image's description. */
  withoutPrefix?(request: HttpRequest): HttpRequest;
  /** Returns whether the server's settings enable TLS on a port, or undefined if they don't say. */
  speaksTls?(port: number): boolean | undefined;
  /** Returns the file with the certificates that the server presents in a TLS handshake. */
  certificateFile?(port: number, request: HttpRequest): string | undefined;
  /** Returns the certificates for a TLS handshake, if they aren't in a single file. */
  certificates?(port: number, request: HttpRequest): string;
  /** Returns the server that replaces this one after its code has changed, or undefined. */
  reloaded?(): Server | undefined;
  /** Delivers a signal to the server. Returns false if the server doesn't handle it. */
  hears?(signal: number): boolean;
  /** Runs the server's background work for as long as the container runs. Returns an exit code if the program ends. */
  work?(): Generator<Wait, number | undefined, void>;
}

/** A server's response. `hops` record where it forwarded the request, and what came back. */
export interface HttpReply {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string;
  /** Header names as the server spells them; see `HttpAnswer.spellings`. */
  readonly spellings?: readonly string[] | undefined;
  readonly raw?: string;
  readonly tls?: TlsAnswer | undefined;
  readonly hops?: readonly HttpHop[];
  /** True if the real server's answer isn't known. */
  readonly isUnknown?: boolean;
  /** The part of its API that the imitation lacks for this request. The client's failure then proves nothing. */
  readonly gap?: string;
}

/** A server's in-memory data, as pairs of name and text. */
export type Memory = readonly (readonly [name: string, text: string])[];

/** Returns true if a server uses TLS on a port. If its settings don't say, ports that end in 443 do. */
export const hasTls = (site: Server | undefined, port: number): boolean =>
  site?.speaksTls?.(port) ?? port % 1_000 === 443;

export interface MachinePorts {
  /** Answers a request on a machine's port. Returns undefined if no server listens there. */
  answer(port: number, request: HttpRequest): HttpOutcome | undefined;
}

/** A command line for which the simulated userland has no program. */
export interface Command {
  readonly container: Container;
  readonly process: Process;
  readonly argv: readonly string[];
  /** The program's name, without its folder. */
  readonly name: string;
  /** True if the command runs under the container's main process, not in an exec or health check. */
  readonly first: boolean;
  /** The notes of the health check that runs the command, if any. */
  readonly probe: { guessed: boolean; failed: boolean } | undefined;
  signalFirst(number: number): void;
}

export interface Start {
  readonly behaviour: Behaviour;
  /** True if the server finds no data from an earlier start. */
  readonly isNew: boolean;
  /** True if the image's own entrypoint script starts the image's own server. */
  readonly byEntryScript: boolean;
}

/** The error output of a server that can't start. By default it exits after 50 ms with code 1. */
export interface FailedStart {
  readonly said: string;
  readonly code?: number;
  readonly after?: Micros;
}

export type LogPart = 'logs' | 'firstLogs' | 'readyLogs' | 'stopLogs';

/** The lock that a server takes on its data, and its behaviour while another server holds it. */
export interface Lock {
  readonly folder: string;
  /** The number of attempts to take the lock, one per second. */
  readonly tries: number;
  /** The line logged at the first failed attempt, or at each with `repeats`. */
  readonly waiting?: string;
  readonly repeats?: boolean;
  readonly last: readonly string[];
  readonly exitCode: number;
}

/** The titles that `ps` shows for a server and its child processes. */
export interface Titles {
  readonly own?: readonly string[];
  readonly children?: readonly string[];
  /** The user of the child processes, if the server runs as root. */
  readonly user?: string;
}

/** The imitated language runtimes, which run a user's own programs and the tools that build them. */
export interface Applications {
  /** Returns true if an interpreter gets its code on the command line or from stdin. */
  endsSoon(argv: readonly string[]): boolean;
  /**
   * Returns true if a simulated interpreter runs the command directly, even as a main process: `python` without
   * arguments, or a line of Perl.
   */
  isInterpreted(argv: readonly string[]): boolean;
  isFileServer(argv: readonly string[]): boolean;
  installs(argv: readonly string[]): boolean;
  /** Returns the behaviour of a server whose code is on the command line. */
  inlineServer(argv: readonly string[]): Behaviour | undefined;
  /** Returns true if a command starts a server, regardless of its position in a script. */
  startsServer(command: Command): boolean;
  /** Returns the program for a command outside a health check. `exec` is true if it replaces its shell. */
  command(command: Command, exec: boolean): Program | undefined;
  /** Returns a health check that may run one of the application's files, and otherwise runs `guess`. */
  healthCheck(container: Container, guess: Program): Program;
  /** Returns the program for a command in a build or entrypoint script that does some work and exits. */
  job(command: Command): Program;
  /** Returns a failure if the application's script or a library is missing. */
  check(host: GuestHost): FailedStart | undefined;
  mayRun(host: GuestHost): boolean;
  /** Runs the application, and returns its exit code if it ends. `isStart` is false when a stored swarm is opened. */
  run(host: GuestHost, isStart: boolean): Run<number | undefined>;
  open(container: Container, started: StartedServer | undefined): Server | undefined;
  /** Delivers a signal to the application. Returns false if it has no handler. */
  hears(container: Container, signal: number): boolean;
  /** Returns true if a built image certainly lacks a library, even after its container's installations. */
  lacksLibrary(name: string, image: ImageDefinition, installed?: Iterable<string>): boolean;
  /** Returns true if the real container would also lack a file that a program includes. */
  lacksIncluded(container: Container, path: string): boolean;
}
