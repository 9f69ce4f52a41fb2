// The interface between the daemon and its guests, the imitations of other software in src/guests.
import type { TlsAnswer } from '../api';
import type { Micros, Simulation } from '../sim';
import type { GuestPrograms, HttpOutcome, HttpRequest, Process, Program, Wait } from '../unix';
import type { Files } from '../unix/files';
import type { DatabaseQuery } from '../unix/programs/http';
import type { Run } from '../unix/run-command';
import type { Container, StartedServer } from './containers/container';
import type { Neighbours } from './containers/neighbours';
import type { Behaviour, ImageDefinition } from './images/definition';

/** One imitated product. The daemon asks all guests, so each answers only for its own commands and texts. */
export interface Guest extends GuestPrograms {
  /** Its servers, by the names that descriptions of images give as `site` or `server`. */
  readonly servers?: Readonly<Record<string, GuestServer>>;
  /** Words with which its programs only check their files or show their version, by the programs' names. */
  readonly shortFlags?: Readonly<Record<string, RegExp>>;
  /** The program for a command line that ends soon, as one with such a word does. */
  shortCommand?(command: Command): Program | undefined;
  /** The program for any other command line. */
  command?(command: Command): Program | undefined;
  /** Whether a container with this command runs a program, and not its image's server. */
  isProgram?(argv: readonly string[], image: ImageDefinition): boolean;
  /** Whether a server with this command line goes into the background by itself. */
  daemonizes?(argv: readonly string[], process: Process): boolean;
  titles?(program: string, argv: readonly string[], container: Container): Titles | undefined;
  /** Completes a text of an image's log or pages; undefined for texts of other products. */
  fill?(text: string, container: Container, process: Process): string | undefined;
  /** Whether a start leaves out the `writes` of the container's image. */
  skipsWrites?(container: Container): boolean;
  /** Makes the servers that packages install on a machine. `http` asks from that machine. */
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
  /** Images that run it although their descriptions don't name it. */
  readonly images?: readonly string[];
  /** Makes the server; undefined while its settings can't be read. A `site` is made with the first request. */
  open(host: GuestHost, state?: unknown): Server | undefined;
  /** Whether it has work without requests, and so is made at the start. */
  works?(process: Process): boolean;
  /** Runs the image's entry script. A status other than 0 ends the container. */
  prepare?(host: GuestHost): Run;
  /** Whether an earlier start has left its data. */
  hasData?(process: Process): boolean;
  check?(host: GuestHost, start: Start): FailedStart | undefined;
  begin?(host: GuestHost, start: Start): void;
  lock?(process: Process): Lock | undefined;
  /** Makes its first data, and writes `firstLogs`. A status other than 0 ends the container. */
  initialize?(host: GuestHost, start: Start): Run;
  /** Whether it still lacks peers to be ready. */
  awaitsPeers?(host: GuestHost): boolean;
  /** Adapts a part of its image's log to its settings. */
  log?(usual: string, host: GuestHost, part: LogPart): string;
  /** The signals on which it reads its files again. `read` does that, and gives their mistake. */
  readonly reload?: { readonly signals: readonly number[]; read(host: GuestHost): string | undefined };
  /** Runs before an exec, which may change its files. */
  beforeExec?(host: GuestHost): void;
  /** It ends, because it `isAsked` to or all of a sudden. */
  end?(host: GuestHost, isAsked: boolean): void;
  /** Whether its command line closes a port to other containers. */
  isClosed?(argv: readonly string[], port: number): boolean;
  /** Its last words when another server has its port. */
  portTaken?(port: number): string;
  /** The settings in its files, as `name=value`. */
  settings?(process: Pick<Process, 'argv' | 'env' | 'fs' | 'machine'>): readonly string[];
  /** Whether it starts without the variables that its image requires. */
  needsNoLogin?(process: Process): boolean;
  /** Optional variables whose `_FILE` form its entry script reads. */
  readonly fileVariables?: RegExp;
  /** A shell can start several of them in one container. */
  readonly runsSideBySide?: boolean;
  /** It writes the files that the real one writes, and none of the simulation's own kind. */
  readonly writesRealFiles?: boolean;
}

/** The place where a server runs. `started` is given where a shell has started it. */
export class GuestHost {
  constructor(
    readonly container: Container,
    readonly process: Process,
    readonly started?: StartedServer,
  ) {}

  /** The command line that the shell gave it. */
  get argv(): readonly string[] | undefined {
    return this.started?.argv;
  }

  get image(): string | undefined {
    return this.container.config.Image;
  }

  get neighbours(): Neighbours {
    return this.container.home!.neighbours;
  }

  /** Lets a server that has read its files answer from now on. */
  keep(server: Server | undefined): void {
    (this.started ?? this.container).site = server;
  }
}

/** A running server. It answers from its container's files and settings. */
export interface Server {
  /** It runs a user's program, whose answer to the next health check may be another. */
  readonly mayChange?: boolean;
  /** Its program waits before it answers, so the client gets no answer if the container ends meanwhile. */
  readonly waits?: boolean;
  /** An image's description answers in its place if it has this page. */
  readonly yieldsTo?: string;
  /** The stored state of an image's `server`, as plain JSON. `open` gets it back. */
  readonly state?: unknown;
  /** Data that clients gave it and no file has, for a stored swarm. `recall` takes it back, and any texts may come there. */
  memory?(): Memory;
  recall?(memory: Memory): void;
  /** Whether it listens on a port; undefined where the image's description says it. */
  listens?(port: number, client?: string): boolean | undefined;
  /** Seconds of silence after which it probes a connection, where it doesn't leave that to the kernel. */
  readonly keepAlive?: number | undefined;
  /** Whether it surely listens for IPv4 alone there. */
  lacksIPv6?(port: number): boolean;
  answer(port: number, request: HttpRequest): HttpReply;
  /** Answers a database's client; undefined for a protocol that it doesn't speak. */
  query?(port: number, query: DatabaseQuery): HttpReply | undefined;
  /** The request as the image's description knows it, where the server's pages are below a path. */
  withoutPrefix?(request: HttpRequest): HttpRequest;
  /** Whether its settings put TLS on a port; undefined where they don't say it. */
  speaksTls?(port: number): boolean | undefined;
  /** The file with the certificates that it shows to a client who starts TLS. */
  certificateFile?(port: number, request: HttpRequest): string | undefined;
  /** Those certificates, where they aren't in one file. */
  certificates?(port: number, request: HttpRequest): string;
  /** The server that takes its place because its code has changed; undefined while it goes on. */
  reloaded?(): Server | undefined;
  /** Gives it a signal; false when it does nothing with that. */
  hears?(signal: number): boolean;
  /** Does by itself, as long as the container runs, what its settings say. A program that ends gives its exit code. */
  work?(): Generator<Wait, number | undefined, void>;
}

/** What a server answers; `hops` tell where it sent the request on to, and what came back. */
export interface HttpReply {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string;
  /** As `HttpAnswer` has them. */
  readonly spellings?: readonly string[] | undefined;
  readonly raw?: string;
  readonly tls?: TlsAnswer | undefined;
  readonly hops?: readonly string[];
  /** The real server's answer isn't known. */
  readonly isUnknown?: boolean;
}

/** Texts by their names. */
export type Memory = readonly (readonly [name: string, text: string])[];

/** Whether a server speaks TLS on a port. Where its settings don't say it, the port's number does. */
export const hasTls = (site: Server | undefined, port: number): boolean =>
  site?.speaksTls?.(port) ?? port % 1_000 === 443;

export interface MachinePorts {
  /** Undefined where no server listens. */
  answer(port: number, request: HttpRequest): HttpOutcome | undefined;
}

/** A command line that the userland has no program for. */
export interface Command {
  readonly container: Container;
  readonly process: Process;
  readonly argv: readonly string[];
  /** The name of its program, without a folder. */
  readonly name: string;
  /** It runs below the container's first process, and not in an exec or a health check. */
  readonly first: boolean;
  /** The notes of the health check that runs it. */
  readonly probe: { guessed: boolean; failed: boolean } | undefined;
  /** Gives a signal to the container's first process. */
  signalFirst(number: number): void;
}

export interface Start {
  readonly behaviour: Behaviour;
  /** The server finds no data. */
  readonly isNew: boolean;
  /** The image's own entry script starts the image's own server. */
  readonly byEntryScript: boolean;
}

/** The last words of a server that can't start. It ends `after` 50 ms with the `code` 1, unless these are given. */
export interface FailedStart {
  readonly said: string;
  readonly code?: number;
  readonly after?: Micros;
}

export type LogPart = 'logs' | 'firstLogs' | 'readyLogs' | 'stopLogs';

/** The lock that a server takes on its data, and what it does while another server has it. */
export interface Lock {
  readonly folder: string;
  /** It tries again each second, so many times. */
  readonly tries: number;
  /** It writes this line at the first try, or with `repeats` at each. */
  readonly waiting?: string;
  readonly repeats?: boolean;
  readonly last: readonly string[];
  readonly exitCode: number;
}

/** A server as `ps` shows it: its own title, and those of the processes that it starts. */
export interface Titles {
  readonly own?: readonly string[];
  readonly children?: readonly string[];
  /** Their user, where the server runs as root. */
  readonly user?: string;
}

/** Runs the user's own programs, and the tools that build them. */
export interface Applications {
  /** Whether an interpreter gets its code on the command line or as input. */
  endsSoon(argv: readonly string[]): boolean;
  /** Whether an interpreter runs the command line as it is, also as a first process. */
  isInterpreted(argv: readonly string[]): boolean;
  isFileServer(argv: readonly string[]): boolean;
  /** Whether a command installs a project's modules. */
  installs(argv: readonly string[]): boolean;
  /** The server in a line of code. */
  inlineServer(argv: readonly string[]): Behaviour | undefined;
  /** Whether a command starts a server, wherever a script has it. */
  startsServer(command: Command): boolean;
  /** The program for a command outside a health check. `exec`: it takes its shell's place. */
  command(command: Command, exec: boolean): Program | undefined;
  /** A health check that may run a file of the application; `guess` runs otherwise. */
  healthCheck(container: Container, guess: Program): Program;
  /** The program for a command of a build or an entry script that does some work and ends. */
  job(command: Command): Program;
  /** Fails a start whose script or library is missing. */
  check(host: GuestHost): FailedStart | undefined;
  /** Whether the application's code may run. */
  mayRun(host: GuestHost): boolean;
  /** Runs the application, and gives its exit code if it ends. Without `isStart`, a stored swarm was opened. */
  run(host: GuestHost, isStart: boolean): Run<number | undefined>;
  open(container: Container, started: StartedServer | undefined): Server | undefined;
  /** Gives the application a signal; false if it has no handler. */
  hears(container: Container, signal: number): boolean;
  /** Whether a built image surely lacks a library, also after the installations of its container. */
  lacksLibrary(name: string, image: ImageDefinition, installed?: Iterable<string>): boolean;
  /** Whether the real container also lacks a file that a program includes. */
  lacksIncluded(container: Container, path: string): boolean;
}
