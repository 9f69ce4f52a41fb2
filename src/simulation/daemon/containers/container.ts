import type {
  Architecture,
  ContainerConfig,
  ContainerStateName,
  EndpointSettings,
  HostConfig,
  Labels,
} from '../../../api';
import type { EndpointOptions, Sandbox, ServiceBinding } from '../../network/libnetwork';
import type { Micros } from '../../runtime';
import type { HttpRequest, Process, ProcessTable, Running } from '../../unix';
import { derive } from '../../unix/derive';
import type { FileFacts } from '../../unix/files/file-facts';
import type { FileSystem } from '../../unix/files/file-system';
import type { Gap } from '../../unix/gap';
import type { HttpAnswer } from '../../unix/process';
import type { Memory, Server } from '../guest';
import type { Behaviour, ImageDefinition } from '../images/definition';
import type { LocalImage } from '../images/image-store';
import { withLabelDescription } from '../images/label';
import type { Volume } from '../volumes/volume-store';
import { mergeArgv, mergeConfig } from './configuration';
import type { HealthMonitor } from './health';
import type { Chunk } from './logs/log-buffer';
import { LogBuffer } from './logs/log-buffer';
import { serverLines, serverWrites } from './logs/server-log';
import type { Traffic } from './network/traffic';
import type { Exec } from './processes/execs';

const noChunks: readonly Chunk[] = [];

export interface MountPoint {
  /** True for a `--tmpfs` mount, which inspect doesn't list under `Mounts`. */
  readonly unlisted?: boolean;
  readonly type: 'volume' | 'bind' | 'tmpfs' | 'image';
  /** The volume name, host path or image name, or empty. */
  readonly source: string;
  readonly target: string;
  readonly readOnly: boolean;
  readonly volume?: Volume;
  /** The mounted subpath of the volume or image, starting with `/`. */
  readonly part?: string;
  /** True for an anonymous volume, which can be removed along with its container. */
  readonly anonymous?: boolean;
  /** The size of a tmpfs in bytes. The default is half of the machine's memory. */
  readonly size?: number;
  /** The permission bits of a tmpfs. By default it is writable by all. */
  readonly mode?: number;
  /** The owner of a tmpfs. The default is root. */
  readonly owner?: { readonly uid: number; readonly gid: number };
  /** The mode of a `Binds` entry as written, such as `ro` or `rw,rshared`. */
  readonly words?: string;
  /** The propagation of a bind mount. The default is `rprivate`. */
  readonly propagation?: string;
  /** True for a `Binds` entry, whose missing source folder is created. */
  readonly makesSource?: boolean;
  /** True if the engine created the mount's missing source folder, with root as its owner. */
  readonly isMade?: boolean;
  /** True if the source is on a network share, whose server or options decide who may write. */
  readonly isShared?: boolean;
  /** True for a host folder whose content is unknown. */
  readonly assumed?: boolean;
}

export interface ChosenEndpoint extends EndpointSettings {
  /** The requested MAC address, set if `MacAddress` still shows an earlier one. */
  readonly DesiredMacAddress?: string;
}

/** A container's port that is published on its node. */
export interface PublishedPort {
  readonly protocol: 'tcp' | 'udp' | 'sctp';
  readonly target: number;
  readonly published: number;
  readonly hostIP: string;
}

export interface TaskFile {
  /** The ID of the secret or config. Absent in swarms that earlier releases saved. */
  readonly id?: string;
  readonly content: string;
  readonly facts: FileFacts;
}

/** The network details that a stopped container still shows from its last run. */
export interface LastRun {
  readonly sandboxID: string;
  readonly networks: readonly {
    readonly id: string;
    readonly name: string;
    readonly aliases: readonly string[];
    /** The address that the swarm assigned, or empty. */
    readonly address: string;
    /** The container's DNS names on the network. Absent in swarms that earlier releases saved. */
    readonly dnsNames?: readonly string[];
  }[];
}

/** The swarm-specific settings that the agent gives to a task's container (ORCH-121). */
export interface TaskPlan {
  readonly taskID: string;
  readonly service: ServiceBinding | undefined;
  /** The task's networks and its addresses on them, in order. */
  readonly endpoints: readonly EndpointOptions[];
  readonly ports: readonly {
    readonly protocol: 'tcp' | 'udp' | 'sctp';
    readonly target: number;
    readonly published: number;
  }[];
  /** The task's secrets and configs, by path. */
  readonly files: ReadonlyMap<string, TaskFile> | undefined;
  /** The reason why the container can't start, such as a missing secret or config. */
  readonly unreadable?: string | undefined;
  /** True if the task's program is expected to exit, as a job's does. */
  readonly isOneOff?: true | undefined;
}

/** The stored state of a server that a container's shell has started. */
export interface ShellServer {
  readonly behaviour: Behaviour;
  /** True if the server replaced the shell. */
  readonly exec: boolean;
  readonly argv?: readonly string[];
  readonly cwd?: string;
  /** The variables that the shell passed to the server in addition to the container's own. */
  readonly env?: readonly (readonly [string, string])[];
  /** True if the server runs in the background, so the shell may start others. */
  readonly isBehind?: boolean;
}

export interface StartedServer extends ShellServer {
  site?: Server | undefined;
  /** The server's process, unless it is the container's main process. */
  process?: Process;
  /** Ends the shell job that runs the server. */
  end?: (code: number) => void;
}

export interface Listener {
  readonly answer: (request: HttpRequest) => HttpAnswer;
  readonly isOpenTo?: ((client: string) => boolean) | undefined;
}

/** One container. Fields that most containers never need are created lazily. */
export class Container {
  status: ContainerStateName = 'created';
  pid = 0;
  exitCode = 0;
  error = '';
  oomKilled = false;
  /** The files that the main script has run, read or looked for. They aren't part of the stored state. */
  declare usedFiles?: Set<string>;
  /** The last file that the main script wasn't allowed to change. It isn't stored either. */
  declare deniedFile?: string;
  /** The first program that the main script didn't find. It isn't stored either. */
  declare missedProgram?: string;
  /** What an imitation lacked for the main script, and for the latest health check. They aren't stored either. */
  declare scriptGap?: Gap;
  declare checkGap?: Gap | undefined;
  /**
   * Set if the container runs a build step, so its programs always exit. `guessed` lists programs with unknown results,
   * and `origin` is the stage's base image.
   */
  builds: { readonly guessed: Set<string>; readonly origin?: ImageDefinition } | undefined;
  /** The servers that the container's shell has started, with the foreground server last. */
  shellServers: readonly StartedServer[] | undefined;
  /** The server that answers on the container's ports. Undefined if the main process only returns fixed texts. */
  server: Server | undefined;
  /**
   * The traffic router of the container's node. The container's server sends all its outgoing requests through this
   * router, even while it answers a request from another node.
   */
  home: Traffic | undefined = undefined;
  listeners: Map<number, Listener> | undefined = undefined;
  /** True while the server waits for the lock on its data and isn't listening. */
  isLockedOut = false;
  startedAt: Micros = 0;
  finishedAt: Micros = 0;
  restartCount = 0;
  updated = false;
  /** True if a user stopped the container. `unless-stopped` and `always` don't restart it until it is started again. */
  stoppedByHand = false;
  sandbox: Sandbox | undefined = undefined;
  /** The contents of /etc/hosts and /etc/resolv.conf when the last sandbox was closed. */
  filesLeft: { readonly hosts: string; readonly resolvConf: string } | undefined = undefined;
  lastRun: LastRun | undefined = undefined;
  running: Running | undefined = undefined;
  health: HealthMonitor | undefined = undefined;
  files: FileSystem | undefined = undefined;
  /** The container whose network sandbox this running container shares. */
  joined: Pick<Container, 'id' | 'hostname'> | undefined = undefined;
  ports: readonly PublishedPort[] | undefined = undefined;
  /** Programs installed in the container. Contains `*` after a package manager installed unknown packages. */
  extraTools: Set<string> | undefined = undefined;
  /** The endpoint settings by network: those of the create request, or the full list after a connect or disconnect. */
  networks: Readonly<Record<string, ChosenEndpoint>>;
  /** True if `networks` is the full list, so `NetworkMode` no longer implies a network. */
  networksChosen = false;
  /** The container's architecture, if it differs from the machine's. */
  architecture: Architecture | undefined = undefined;
  /** The exit code of a process that ended while the container was paused. */
  heldExit: number | undefined = undefined;
  /** The execs since the container started, oldest first. */
  execs: Exec[] | undefined = undefined;
  /** The IDs of the networks on which the swarm's managers assigned the container's address (ALLOC-45). */
  attached: Set<string> | undefined = undefined;
  /** The process table, created once there is more than the main process. */
  processes: ProcessTable | undefined = undefined;
  /** Stops forwarding the container's log to a log server. */
  sentLogs: (() => void) | undefined = undefined;
  /** The saved state of the container's imitated server, kept until that server is created again. */
  siteMemory: Memory | undefined = undefined;
  #site: Server | undefined;
  #logs: LogBuffer | undefined;
  #attributes: Labels | undefined;
  #exits: ((exitCode: number) => void)[] | undefined;
  #argv: readonly string[] | undefined;
  #config: ContainerConfig | undefined;
  #definition: ImageDefinition | undefined;
  #removals: Set<() => void> | undefined;

  constructor(
    readonly id: string,
    public name: string,
    readonly created: Micros,
    readonly image: LocalImage,
    /** The configuration as requested, without the image's defaults. */
    readonly given: ContainerConfig,
    /** The host configuration, which `docker update` replaces. */
    public hostConfig: HostConfig,
    networks: Readonly<Record<string, ChosenEndpoint>>,
    readonly mounts: readonly MountPoint[],
    readonly task: TaskPlan | undefined,
  ) {
    this.networks = networks;
  }

  /** The image's definition, extended by the image description that the container's labels may contain. */
  get definition(): ImageDefinition {
    this.#definition ??= withLabelDescription(this.given, this.image.definition);
    return this.#definition;
  }

  get shortId(): string {
    return this.id.slice(0, 12);
  }

  get hostname(): string {
    return this.joined?.hostname ?? (this.given.Hostname || this.shortId);
  }

  get config(): ContainerConfig {
    this.#config ??= mergeConfig(this.given, this.definition, this.id);
    return this.#config;
  }

  get user(): string {
    return this.given.User || this.definition.user || '';
  }

  get workingDir(): string {
    return this.given.WorkingDir || this.definition.workingDir || '';
  }

  get stopSignal(): string {
    return this.given.StopSignal || this.definition.stopSignal || 'SIGTERM';
  }

  /** True if the container is running, paused or restarting, so that `docker ps` lists it. */
  get isUp(): boolean {
    return this.status === 'running' || this.status === 'paused' || this.status === 'restarting';
  }

  /**
   * Expands a one-character placeholder in the log into the server's standard lines. Logs store placeholders because
   * those lines differ between containers only in their timestamps.
   */
  expandMark(mark: string, time: Micros): readonly Chunk[] | undefined {
    const part = serverLines[mark];
    return part && serverWrites(this, this.definition.behaviour[part], time);
  }

  /** The container's output so far. Reading it doesn't allocate a log buffer. */
  get written(): readonly Chunk[] {
    return this.#logs?.chunks ?? noChunks;
  }

  get logs(): LogBuffer {
    this.#logs ??= new LogBuffer(this);
    return this.#logs;
  }

  /** The server that the container's shell runs in the foreground, or else the last server that the shell started. */
  get shellServer(): StartedServer | undefined {
    return this.shellServers?.at(-1);
  }

  /** The command line that reaches the server, also through a shell's start script. */
  get serverArgv(): readonly string[] {
    return this.shellServer?.argv ?? this.argv;
  }

  /**
   * The imitated web server of `shellServer`, or else of the main process. It is created on the first request after a
   * start.
   */
  get site(): Server | undefined {
    return this.shellServer ? this.shellServer.site : this.#site;
  }

  set site(site: Server | undefined) {
    if (this.shellServer) this.shellServer.site = site;
    else this.#site = site;
  }

  /**
   * Records a newly created imitated server. If it is the foreground server and the swarm was restored, its saved state
   * is loaded.
   */
  setServer(site: Server | undefined, started: StartedServer | undefined): void {
    (started ?? this).site = site;
    if (!site || site !== this.site || this.siteMemory === undefined) return;
    site.recall?.(this.siteMemory);
    this.siteMemory = undefined;
  }

  /**
   * Returns the process in which a server runs. A foreground server runs in the main process, and its variables are
   * added to that process.
   */
  serverProcess(server = this.shellServer): Process | undefined {
    const first = this.running?.process;
    if (!first || !server || server.process) return server?.process ?? first;
    if (server.isBehind) {
      server.process = derive(first, { env: new Map([...first.env, ...(server.env ?? [])]) });
      return server.process;
    }
    for (const [name, value] of server.env ?? []) first.env.set(name, value);
    return first;
  }

  get argv(): readonly string[] {
    this.#argv ??= mergeArgv(this.given, this.definition);
    return this.#argv;
  }

  /** The attributes that all of the container's events have (API-72). */
  get attributes(): Labels {
    // `Object.assign` avoids the new hidden class that V8 creates each time a spread object grows.
    this.#attributes ??= Object.assign({}, this.definition.labels, this.given.Labels, {
      image: this.given.Image ?? '',
      name: this.name,
    });
    return this.#attributes;
  }

  rename(name: string): void {
    this.name = name;
    this.#attributes = undefined;
  }

  /** Calls `listener` at the container's next exit. Returns a function that unsubscribes. */
  onceExited(listener: (exitCode: number) => void): () => void {
    this.#exits ??= [];
    const exits = this.#exits;
    exits.push(listener);
    return () => {
      const index = exits.indexOf(listener);
      if (index >= 0) exits.splice(index, 1);
    };
  }

  onceRemoved(listener: () => void): () => void {
    this.#removals ??= new Set();
    const removals = this.#removals;
    removals.add(listener);
    return () => removals.delete(listener);
  }

  notifyExit(): void {
    const exits = this.#exits;
    this.#exits = undefined;
    if (!exits) return;
    // Iterate over a copy and check each listener, since one listener may unsubscribe others.
    for (const listener of [...exits]) if (exits.includes(listener)) listener(this.exitCode);
  }

  notifyRemoval(): void {
    const removals = this.#removals;
    this.#removals = undefined;
    for (const listener of removals ?? []) listener();
  }
}
