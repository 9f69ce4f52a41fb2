import type { Architecture, EngineLookup, Profile } from '../../../../api';
import { assumedText } from '../../../../api';
import type { Sandbox } from '../../../network/libnetwork';
import type { Simulation } from '../../../runtime';
import { noteUnchecked } from '../../../runtime/unchecked';
import type { HttpOutcome, HttpRequest, Input, Machine, Process, Program, Signals, Terminal } from '../../../unix';
import { httpRequest, isSimulated, ProcessTable, Running, toolName } from '../../../unix';
import type { Ping, Tap } from '../../../unix/capture';
import type { FileSystem } from '../../../unix/files/file-system';
import type { Gap } from '../../../unix/gap';
import { weightierGap } from '../../../unix/gap';
import { ofMachineMark } from '../../../unix/gnu';
import type { Link } from '../../../unix/machine';
import type { Echo } from '../../../unix/process';
import { OutOfMemoryKill, ofLibraries, ofPackages, unlisted } from '../../../unix/process';
import { namedEngine, ownEnginePort } from '../../../unix/remote-commands';
import { call, derive } from '../../../unix/run-command';
import { systemPackageTools, waitsForServer } from '../../images/catalogue/programs';
import { imageContents, programPathInImage } from '../../images/contents';
import { applications } from '../../installed-guests';
import type { Container, Listener } from '../container';
import { environmentOf } from '../environment';
import { diskOf, isNoExec } from '../files/mounts';
import { hasUnlistedFiles, lacksFile } from '../files/unknown-files';
import { unknownOwners } from '../files/unknown-owners';
import { UserFiles } from '../files/user-files';
import { hasEngineSocket } from '../network/socket-proxy';
import { groupID, groupsOf, userID } from '../users';
import { hasCapability } from '../validation/capabilities';
import { commandProgram, probeOwnServer } from './commands';
import { commandPid, firstProcesses } from './first-processes';
import { deferIfPaused } from './freezer';
import { workMeters } from './work-meter';

export interface ProcessHost {
  readonly sim: Simulation;
  readonly powered: boolean;
  /** The machine's architecture, CPU count and memory in bytes. */
  readonly architecture: Architecture;
  readonly cpus: number;
  readonly memory: number;
  readonly profile: Profile;
  /** Called before anything on the machine changes. */
  changing(): void;
  filesOf(container: Container): FileSystem;
  http(container: Container, host: string, port: number, request: HttpRequest): HttpOutcome;
  echo(container: Container, address: string, ping?: Ping): Echo;
  /** Sends an HTTP request to a node's address from the machine `from`. */
  httpToNode(host: string, port: number, request: HttpRequest, from?: string): HttpOutcome;
  /** Returns the reason why a container's server can't answer now, or undefined if it can. */
  trouble(container: Container): string | undefined;
  /** Returns the `docker` command for a container that has the engine's socket or runs its own engine (`within`). */
  dockerIn(container: Container, within: boolean, way?: EngineLookup): Program;
  readonly machineName: string;
  links(): readonly Link[];
  signalFirst(container: Container, number: number): void;
}

/** Observations during a health check that decide whether its result is certain. */
export interface ProbeNotes {
  /** True if an unknown program or server took part in the check. */
  guessed: boolean;
  /** True if a tool was missing or a server didn't answer. */
  failed: boolean;
  /** True if an interpreted program looked in vain for a file, which the real container may have. */
  missesFile?: boolean;
  /** What an imitation lacked. */
  gap?: Gap;
  readonly log: NonNullable<HttpRequest['check']>['log'];
}

/** Package managers that Alpine, the system assumed for unknown images, doesn't have. */
const otherPackageManagers = new Set(['apt', 'apt-get', 'dpkg', 'dnf', 'microdnf', 'yum']);
const maxUsedFiles = 100;

export class ContainerProcess implements Process {
  private folder: string | undefined;
  private variables: Map<string, string> | undefined;
  private run: number | undefined;
  private number: number | undefined;
  private ownFiles: FileSystem | undefined;
  private heard: Signals | undefined;

  constructor(
    private readonly host: ProcessHost,
    private readonly container: Container,
    readonly argv: readonly string[],
    readonly stdin: Input,
    readonly stdout: (text: string) => void,
    readonly stderr: (text: string) => void,
    private readonly extra?: {
      readonly env?: readonly string[];
      readonly tty?: boolean;
      readonly terminal?: Terminal;
      readonly user?: string;
      readonly cwd?: string;
      readonly first?: boolean;
      readonly probe?: ProbeNotes;
    },
  ) {}

  get machine(): Machine {
    const { cpus, memory } = this.host;
    const architecture = this.container.architecture ?? this.host.architecture;
    const mounts = this.container.mounts.map((mount) => ({
      ...mount,
      type: mount.type === 'image' ? 'volume' : mount.type,
      disk: diskOf(mount),
      noExec: isNoExec(mount, this.container.hostConfig),
    }));
    const { Ulimits, ShmSize, Sysctls } = this.container.hostConfig;
    return {
      architecture,
      cpus,
      memory,
      mounts,
      limits: (Ulimits as Machine['limits'] | null) ?? [],
      lacks: (capability) => !hasCapability(this.container.hostConfig, capability),
      sharedMemory: Number(ShmSize) || undefined,
      loopback6: this.host.profile.checksNetworks && !/\.(?:all|lo)\.disable_ipv6":"1/.test(JSON.stringify(Sysctls)),
      links: this.container.hostConfig.NetworkMode === 'host' ? this.host.links() : undefined,
      given: this.container.task?.files?.keys(),
    };
  }

  get cwd(): string {
    this.folder ??= this.extra?.cwd || this.container.workingDir || '/';
    return this.folder;
  }

  set cwd(folder: string) {
    this.folder = folder;
  }

  get env(): Map<string, string> {
    if (this.variables) return this.variables;
    const variables = environmentOf(this.container, this.extra?.env, this.extra?.tty, this.user);
    // Cache the environment only once the container runs: link variables are added when it joins its networks, which is
    // after its command was looked up.
    if (this.container.status === 'running') this.variables = variables;
    return variables;
  }

  set env(variables: Map<string, string>) {
    this.variables = variables;
  }

  get fs(): FileSystem {
    const files = this.host.filesOf(this.container);
    const [name = '', group] = this.user.split(':');
    if (name === '' || name === 'root' || name === '0') return files;
    this.ownFiles ??= new UserFiles(
      files,
      userID(files, name),
      groupID(files, name, group),
      [...this.groups.map((extraGroup) => groupID(files, name, extraGroup)), ...(group ? [] : groupsOf(files, name))],
      unknownOwners(name, files, this.container.definition, this.container.builds?.origin),
      (path) => {
        if (this.extra?.first) this.container.deniedFile = path;
      },
    );
    return this.ownFiles;
  }

  get sandbox(): Sandbox | undefined {
    return this.container.sandbox;
  }

  get sim(): Simulation {
    return this.host.sim;
  }

  changing(): void {
    this.host.changing();
  }

  freezes(step: () => void): boolean {
    return deferIfPaused(this.container, step, this.extra?.first);
  }

  countWork(steps: number): void {
    workMeters.get(this.sim)?.count(this.container, steps);
  }

  get isStopped(): boolean {
    return workMeters.get(this.sim)?.isStopped(this.container) ?? false;
  }

  get hostname(): string {
    return this.container.hostConfig.UTSMode === 'host' ? this.host.machineName : this.container.hostname;
  }

  get alive(): boolean {
    this.run ??= this.container.pid;
    return this.host.powered && this.container.isUp && this.container.pid === this.run;
  }

  get user(): string {
    return this.extra?.user || this.container.user;
  }

  get groups(): readonly string[] {
    return (this.container.hostConfig.GroupAdd as readonly string[] | null | undefined) ?? [];
  }

  get pid(): number {
    this.number ??= this.extra?.first ? this.commandPid : this.processes.takePid();
    return this.number;
  }

  get commandPid(): number {
    return commandPid(this.container);
  }

  get processes(): ProcessTable {
    const { container, host } = this;
    if (container.processes) return container.processes;
    const signalOf = (pid: number) => (number: number) => {
      // Signals to a server's workers are ignored, since the server would just replace them. Only PID 1 is immune to
      // SIGKILL.
      if (pid > this.commandPid) return;
      if (pid > 1 && number === 9) container.running?.end(137);
      else host.signalFirst(container, number);
    };
    const [first, ...others] = firstProcesses(container).map((entry) => ({
      ...entry,
      signal: signalOf(entry.pid),
      vanish() {},
    }));
    const most = Math.min(ProcessTable.most, Math.max(0, Number(container.hostConfig.PidsLimit)) || ProcessTable.most);
    container.processes = new ProcessTable(first!, ((others.at(-1) ?? first)?.pid ?? 1) + 1, most);
    for (const entry of others) container.processes.add(entry);
    return container.processes;
  }

  get signals(): Signals {
    this.heard ??= {};
    return this.heard;
  }

  get tty(): boolean {
    return this.extra?.tty ?? false;
  }

  get terminal(): Terminal | undefined {
    return this.extra?.terminal;
  }

  /** Starts a program as this process, so that it appears in `ps` and receives signals. */
  start(program: Program, exit: (code: number) => void): Running {
    if (this.extra?.first) return new Running(program, this, exit);
    const { processes, pid } = this;
    let running: Running | undefined;
    processes.add({
      pid,
      parent: 0,
      user: this.user || 'root',
      argv: this.argv,
      started: this.sim.now,
      signal: (number) => running?.signal(number),
      vanish: () => {},
    });
    running = new Running(program, this, (code) => {
      processes.remove(pid);
      exit(code);
    });
    return running;
  }

  get engine(): Program | undefined {
    const { container, extra } = this;
    const named = namedEngine(this);
    const isOwn = named === undefined || (ownEnginePort.test(named) && this.hasTool('dockerd'));
    const reaches = !isOwn || hasEngineSocket(container);
    // The main process can use a Docker engine inside the container only if its script has started one.
    const within = !reaches && (!extra?.first || container.shellServer !== undefined) && this.hasTool('dockerd');
    if (!reaches && !within) return undefined;
    // A health check can't run real `docker` commands, so it only tests that the server is up.
    const probe = extra?.probe;
    return probe ? (process) => probeOwnServer(container, process, probe) : this.host.dockerIn(container, within);
  }

  engineAt(way?: EngineLookup): Program | undefined {
    return this.extra?.probe ? undefined : this.host.dockerIn(this.container, false, way);
  }

  placeOf(name: string): string {
    return programPathInImage(name, this.container.definition);
  }

  toFirst(stream: 'stdout' | 'stderr', text: string): void {
    this.container.logs.write(this.sim.now, stream, text);
  }

  get anyFile(): boolean {
    const { builds, definition, extraTools } = this.container;
    if (!this.extra?.first) return false;
    // In a build, unsimulated programs may have created files anywhere.
    return builds ? builds.guessed.size > 0 : hasUnlistedFiles(definition) || extraTools?.has('*') === true;
  }

  lacks(path: string, isIncluded = false): boolean {
    return (isIncluded ? applications()?.lacksIncluded : lacksFile)?.(this.container, path) ?? false;
  }

  dependsOn(path: string): void {
    if (!this.extra?.first) return;

    this.container.usedFiles ??= new Set();
    if (this.container.usedFiles.size < maxUsedFiles) this.container.usedFiles.add(path);
  }

  noteGap(gap: Gap): void {
    if (this.extra?.probe) this.extra.probe.gap = weightierGap(this.extra.probe.gap, gap);
    else if (this.extra?.first) this.container.scriptGap = weightierGap(this.container.scriptGap, gap);
  }

  noteMissingProgram(name: string): void {
    if (this.extra?.first) this.container.missedProgram ??= name;
  }

  noteMissingFile(): void {
    if (this.extra?.probe) this.extra.probe.missesFile = true;
  }

  get hasUnknownTools(): boolean {
    return this.container.definition.anyTool === true;
  }

  get hasUnlistedFiles(): boolean {
    return hasUnlistedFiles(this.container.definition);
  }

  get isOfMachine(): boolean {
    return this.extra?.env?.includes(ofMachineMark) ?? false;
  }

  get isBuild(): boolean {
    return this.container.builds !== undefined;
  }

  isBuiltIn(path: string): boolean {
    const { definition, task } = this.container;
    return definition.facts?.[path] !== undefined || task?.files?.has(path) === true;
  }

  guesses(source: string, programs = false): void {
    this.container.builds?.guessed.add(source);
    if (programs) this.addTools([unlisted]);
  }

  hasTool(name: string): boolean {
    const { extraTools, definition } = this.container;
    const has =
      extraTools?.has(name) ||
      imageContents(definition).tools.has(name) ||
      this.isOfMachine ||
      this.isAssumedInstalled(name);
    if (!has && this.extra?.probe) this.extra.probe.failed = true;
    return has;
  }

  /**
   * Returns true if a program is assumed to exist. An unknown image has all simulated programs and those that its
   * containers are configured to run.
   */
  private isAssumedInstalled(name: string): boolean {
    const { definition, extraTools, argv, builds } = this.container;
    const has = (mark: string) => extraTools?.has(mark) || imageContents(definition).tools.has(mark);
    if (builds && has(unlisted)) return true;
    if (!builds && applications()?.lacksLibrary(name, definition, extraTools)) return false;
    // A language's installer, such as npm, doesn't add network tools. An unknown system package may add them, but
    // rarely curl or wget.
    if (systemPackageTools.test(name) && has(ofLibraries) && (/^(?:curl|wget)$/.test(name) || !has(unlisted)))
      return false;
    // An unsimulated program may have come with an application's image, or from an installer that ran.
    const mayBeBrought = !isSimulated(name) && (definition.base !== 'alpine' || !otherPackageManagers.has(name));
    if (builds && mayBeBrought && [...builds.guessed].some((source) => source !== ofPackages)) return true;
    // If the container's own command calls the program, assume that an unknown package or archive added it.
    if (mayBeBrought && this.extra?.first && has(unlisted) && /^[\w.+-]+$/.test(name)) return true;
    if ((!definition.anyTool && !extraTools?.has('*')) || !/^[\w.+-]+$/.test(name)) return false;
    if (this.extra?.first || this.extra?.probe) return true;
    const told = [...argv, ...this.argv, ...(this.container.config.Healthcheck?.Test ?? [])].join(' ');
    return (isSimulated(name) && !otherPackageManagers.has(name)) || told.split(/[^\w.+-]+/).includes(name);
  }

  /** Returns a program that fails a build which waits for a database, since no database starts during a build. */
  ownProgram(command: string): Program | undefined {
    const { container, sim } = this;
    if (!container.builds || !waitsForServer.test(`${command} ping`) || !this.hasTool(toolName(command)))
      return undefined;
    return (process) => {
      if (!waitsForServer.test(process.argv.join(' '))) return call(derive(process, { ownProgram: () => undefined }));
      process.stderr(
        `${command}: no server runs in a simulated build: fill a database from /docker-entrypoint-initdb.d\n`,
      );
      sim.after(0, () => container.running?.end(1));
      return 1;
    };
  }

  serverFor(argv: readonly string[], exec: boolean): Program | undefined {
    const { container, extra: { first = false, probe } = {} } = this;
    const signalFirst = (number: number) => this.host.signalFirst(container, number);
    return commandProgram(
      { container, process: this, argv, name: toolName(argv[0] ?? ''), first, probe, signalFirst },
      exec,
    );
  }

  get isProbe(): boolean {
    return this.extra?.probe !== undefined;
  }

  loseChild(): void {
    this.container.oomKilled = true;
  }

  exhaust(): void {
    if (!this.container.hostConfig.Memory) return;
    this.container.oomKilled = true;
    throw new OutOfMemoryKill();
  }

  addTools(names: readonly string[]): void {
    this.container.extraTools ??= new Set();
    for (const name of names) this.container.extraTools.add(name);
  }

  listen(port: number, answer: Listener['answer'], isOpenTo?: Listener['isOpenTo']): () => void {
    const { container } = this;
    container.listeners ??= new Map();
    const { listeners } = container;
    listeners.set(port, { answer, isOpenTo });
    return () => {
      if (listeners.get(port)?.answer === answer) listeners.delete(port);
    };
  }

  http(host: string, port: number, request: HttpRequest | string): HttpOutcome {
    const whole = typeof request === 'string' ? httpRequest(request) : request;
    const probe = this.extra?.probe;
    const check = probe && !whole.isProbe ? { container: this.container.id, log: probe.log } : undefined;
    const outcome = this.host.http(this.container, host, port, check ? { ...whole, isProbe: true, check } : whole);
    if (outcome.kind === 'answer' && outcome.assumed && outcome.body.endsWith(`${assumedText}\n`))
      noteUnchecked(this.sim, 'download', `${whole.headers.host ?? host}${whole.path.replace(/\?.*/, '')}`);
    if (outcome.kind === 'answer' && outcome.gap) this.noteGap({ what: outcome.gap });
    if (probe && outcome.kind === 'answer' && outcome.status < 500) probe.guessed ||= outcome.assumed ?? false;
    else if (probe && !whole.isSurvey) probe.failed = true;
    return outcome;
  }

  get nodeTap(): Tap | undefined {
    return this.sandbox?.endpoints.some(({ networkName }) => networkName === 'host')
      ? this.container.home?.tap
      : undefined;
  }

  echo(address: string, ping?: Ping): Echo {
    return this.host.echo(this.container, address, ping);
  }
}
