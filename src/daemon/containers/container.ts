import type {
  Architecture,
  ContainerConfig,
  ContainerStateName,
  EndpointSettings,
  HostConfig,
  Labels,
} from '../../api';
import type { EndpointOptions, Sandbox, ServiceBinding } from '../../network/libnetwork';
import type { Micros } from '../../sim';
import type { HttpRequest, Process, ProcessTable, Running } from '../../unix';
import { derive } from '../../unix/derive';
import type { FileFacts } from '../../unix/files/file-facts';
import type { FileSystem } from '../../unix/files/file-system';
import type { HttpAnswer } from '../../unix/process';
import type { Memory, Server } from '../guest';
import type { Behaviour, ImageDefinition } from '../images/definition';
import type { LocalImage } from '../images/image-store';
import { describedBy } from '../images/label';
import type { Volume } from '../volumes/volume-store';
import { mergeArgv, mergeConfig } from './configuration';
import type { Exec } from './execs';
import type { HealthMonitor } from './health';
import type { Chunk } from './log-buffer';
import { LogBuffer } from './log-buffer';
import { serverLines, serverWrites } from './server-log';
import type { Traffic } from './traffic';

const noChunks: readonly Chunk[] = [];

/** A volume, host folder or tmpfs at a path. */
export interface MountPoint {
  /** Asked for with `--tmpfs`: it is not among the mounts that an inspect shows. */
  readonly unlisted?: boolean;
  readonly type: 'volume' | 'bind' | 'tmpfs' | 'image';
  /** Volume name, host path, name of an image, or empty. */
  readonly source: string;
  readonly target: string;
  readonly readOnly: boolean;
  readonly volume?: Volume;
  /** The part of the volume or image that is mounted, from `/` on. */
  readonly part?: string;
  /** Nobody named the volume: it goes with the container, if it is asked for. */
  readonly anonymous?: boolean;
  /** Bytes that a tmpfs takes; absent: half of the machine's memory. */
  readonly size?: number;
  /** Permission bits of a tmpfs; absent: anybody may write. */
  readonly mode?: number;
  /** The owner of a tmpfs; absent: root. */
  readonly owner?: { readonly uid: number; readonly gid: number };
  /** `ro`, `rw,rshared`: the mode of one of the older form, as it was said. */
  readonly words?: string;
  /** How mounts below a bind are seen on either side; absent: `rprivate`. */
  readonly propagation?: string;
  /** A bind of the older form, whose source is made when it is missing. */
  readonly makesSource?: boolean;
  /** The engine has made that source, so it surely was root's. */
  readonly isMade?: boolean;
  /** The source is in a share, whose server or options decide who may write it. */
  readonly isShared?: boolean;
  /** A folder of the machine whose contents nobody described. */
  readonly assumed?: boolean;
}

/** Settings that a request chose for a container on a network. */
export interface ChosenEndpoint extends EndpointSettings {
  /** The hardware address that it will have, where it is another than the one that it shows until then. */
  readonly DesiredMacAddress?: string;
}

/** A port of the container that is open on the node. */
export interface PublishedPort {
  readonly protocol: 'tcp' | 'udp' | 'sctp';
  readonly target: number;
  readonly published: number;
  readonly hostIP: string;
}

/** A secret or config as a file. */
export interface TaskFile {
  /** ID of the secret or config; earlier releases stored none. */
  readonly id?: string;
  readonly content: string;
  readonly facts: FileFacts;
}

/** What a stopped container still shows of the networks of its last run. */
export interface LastRun {
  readonly sandboxID: string;
  readonly networks: readonly {
    readonly id: string;
    readonly name: string;
    readonly aliases: readonly string[];
    /** The address that the swarm gave it; empty without. */
    readonly address: string;
    /** The names that it had there; absent in older files. */
    readonly dnsNames?: readonly string[];
  }[];
}

/** What the container has of the swarm: given by the agent (ORCH-121). */
export interface TaskPlan {
  readonly taskID: string;
  readonly service: ServiceBinding | undefined;
  /** The networks of the task with its addresses, in order. */
  readonly endpoints: readonly EndpointOptions[];
  readonly ports: readonly {
    readonly protocol: 'tcp' | 'udp' | 'sctp';
    readonly target: number;
    readonly published: number;
  }[];
  /** Secrets and configs by path. */
  readonly files: ReadonlyMap<string, TaskFile> | undefined;
  /** Why the container can't start, as when one of them is missing. */
  readonly unreadable?: string | undefined;
  /** Its service expects its program to end, as a job does. */
  readonly isOneOff?: true | undefined;
}

/** A server that a shell of the container has started, as it is stored. */
export interface ShellServer {
  readonly behaviour: Behaviour;
  /** The shell became the server. */
  readonly exec: boolean;
  readonly argv?: readonly string[];
  readonly cwd?: string;
  /** Variables that the shell gave it besides the container's own. */
  readonly env?: readonly (readonly [string, string])[];
  /** It runs in the background, so the shell may start others. */
  readonly isBehind?: boolean;
}

/** Such a server while it runs. */
export interface StartedServer extends ShellServer {
  site?: Server | undefined;
  /** Its process, where that isn't the container's first. */
  process?: Process;
  /** Ends its job. */
  end?: (code: number) => void;
}

/** A program that answers on a port. */
export interface Listener {
  readonly answer: (request: HttpRequest) => HttpAnswer;
  readonly isOpenTo?: ((client: string) => boolean) | undefined;
}

/** One container. Parts that most containers never need are made when they are first used. */
export class Container {
  status: ContainerStateName = 'created';
  pid = 0;
  exitCode = 0;
  error = '';
  oomKilled = false;
  /** It does a step of a build, so what it runs has an end; `guessed`: programs whose results are not known; `origin`: the image that its stage began with. */
  builds: { readonly guessed: Set<string>; readonly origin?: ImageDefinition } | undefined;
  /** The servers that a shell has started in it. The one in front is the last. */
  shellServers: readonly StartedServer[] | undefined;
  /** What answers on its ports, while its first process is a server that is more than fixed texts. */
  server: Server | undefined;
  /** The traffic of its node: its server reaches and sees what is there, whoever asks it. */
  home: Traffic | undefined = undefined;
  /** What its programs answer that listen on ports. */
  listeners: Map<number, Listener> | undefined = undefined;
  /** Its server waits for the lock on its data, and doesn't listen. */
  isLockedOut = false;
  startedAt: Micros = 0;
  finishedAt: Micros = 0;
  restartCount = 0;
  /** Its limits or its restart policy were changed. */
  updated = false;
  /** A person stopped it: `unless-stopped` and `always` leave it alone until it is started again. */
  stoppedByHand = false;
  sandbox: Sandbox | undefined = undefined;
  /** Texts of /etc/hosts and /etc/resolv.conf as its last sandbox left them. */
  filesLeft: { readonly hosts: string; readonly resolvConf: string } | undefined = undefined;
  lastRun: LastRun | undefined = undefined;
  running: Running | undefined = undefined;
  health: HealthMonitor | undefined = undefined;
  files: FileSystem | undefined = undefined;
  /** The container whose network it shares, while it runs: the sandbox is that one's. */
  joined: Pick<Container, 'id' | 'hostname'> | undefined = undefined;
  ports: readonly PublishedPort[] | undefined = undefined;
  /** Programs that were installed inside; `*` after a package manager whose packages are not known. */
  extraTools: Set<string> | undefined = undefined;
  /** Networks with its settings there: what the request named, and all of them since it was connected or disconnected. */
  networks: Readonly<Record<string, ChosenEndpoint>>;
  /** `networks` is complete: the one that its mode names counts no more by itself. */
  networksChosen = false;
  /** The processor that it was made for, where that is not the machine's. */
  architecture: Architecture | undefined = undefined;
  /** Exit code of a process that ended while the container was paused. */
  heldExit: number | undefined = undefined;
  /** Its execs since it started, oldest first. */
  execs: Exec[] | undefined = undefined;
  /** Networks, by ID, where the swarm's managers gave it its address (ALLOC-45). */
  attached: Set<string> | undefined = undefined;
  /** Its processes, once there is another than the first. */
  processes: ProcessTable | undefined = undefined;
  /** Ends what sends its log to a server. */
  sentLogs: (() => void) | undefined = undefined;
  /** The memory of its server in a stored swarm, until the server is opened again. */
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
    /** The configuration as it was asked for: without what the image adds. */
    readonly given: ContainerConfig,
    /** Replaced by updates. */
    public hostConfig: HostConfig,
    networks: Readonly<Record<string, ChosenEndpoint>>,
    readonly mounts: readonly MountPoint[],
    readonly task: TaskPlan | undefined,
  ) {
    this.networks = networks;
  }

  /** Its image, as a label of the container may describe it further. */
  get definition(): ImageDefinition {
    this.#definition ??= describedBy(this.given.Labels, this.image.definition);
    return this.#definition;
  }

  get shortId(): string {
    return this.id.slice(0, 12);
  }

  get hostname(): string {
    return this.joined?.hostname ?? (this.given.Hostname || this.shortId);
  }

  /** The whole configuration, with the image's part. */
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

  /** Running, paused or between two runs of a restart policy: what `docker ps` shows. */
  get isUp(): boolean {
    return this.status === 'running' || this.status === 'paused' || this.status === 'restarting';
  }

  /** The lines of its image's server are the same in all containers, up to their times: one character is kept for them. */
  said(mark: string, time: Micros): readonly Chunk[] | undefined {
    const part = serverLines[mark];
    return part && serverWrites(this, this.definition.behaviour[part], time);
  }

  /** What it wrote so far, without a log being made for it. */
  get written(): readonly Chunk[] {
    return this.#logs?.chunks ?? noChunks;
  }

  get logs(): LogBuffer {
    this.#logs ??= new LogBuffer(this);
    return this.#logs;
  }

  /** The server that a shell runs in front, or else its newest. */
  get shellServer(): StartedServer | undefined {
    return this.shellServers?.at(-1);
  }

  /** The web server of that one, or its own. The first request since the start makes it. */
  get site(): Server | undefined {
    return this.shellServer ? this.shellServer.site : this.#site;
  }

  set site(site: Server | undefined) {
    if (this.shellServer) this.shellServer.site = site;
    else this.#site = site;
  }

  /** Gives a server its site. The one in front gets back the memory that it had in a stored swarm. */
  openedSite(site: Server | undefined, started: StartedServer | undefined): void {
    (started ?? this).site = site;
    if (!site || site !== this.site || this.siteMemory === undefined) return;
    site.recall?.(this.siteMemory);
    this.siteMemory = undefined;
  }

  /** The process of a server. For the one in front it is the first process, which gets the server's variables. */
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

  /** Path and arguments of its process. */
  get argv(): readonly string[] {
    this.#argv ??= mergeArgv(this.given, this.definition);
    return this.#argv;
  }

  /** Attributes that all its events have (API-72). */
  get attributes(): Labels {
    // Not by spreading: an object that is spread and then grows gets a hidden class of its own each time.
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

  /** Hears the next exit, once; the result takes it back. */
  onceExited(listener: (exitCode: number) => void): () => void {
    this.#exits ??= [];
    const exits = this.#exits;
    exits.push(listener);
    return () => {
      const index = exits.indexOf(listener);
      if (index >= 0) exits.splice(index, 1);
    };
  }

  /** Hears the removal, once. */
  onceRemoved(listener: () => void): () => void {
    this.#removals ??= new Set();
    const removals = this.#removals;
    removals.add(listener);
    return () => removals.delete(listener);
  }

  tellExit(): void {
    const exits = this.#exits;
    this.#exits = undefined;
    if (!exits) return;
    // One that is called may take others back.
    for (const listener of [...exits]) if (exits.includes(listener)) listener(this.exitCode);
  }

  tellRemoval(): void {
    const removals = this.#removals;
    this.#removals = undefined;
    for (const listener of removals ?? []) listener();
  }
}
