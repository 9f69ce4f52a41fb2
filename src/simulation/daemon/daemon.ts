import type { Architecture, EnginePlugin, GenericResource, Labels, NodeDescription, Profile } from '../../api';
import { serverAt } from '../../formats/machine-servers';
import { stripPrefixLength } from '../network/address';
import type { BackendAffinity, NetworkController } from '../network/libnetwork';
import type { Micros, Random, Simulation } from '../runtime';
import { millisecond } from '../runtime';
import type { HttpOutcome, HttpRequest } from '../unix';
import type { JoinOptions, StoredAgent } from './agent/agent';
import { TaskAgent } from './agent/agent';
import type { Attachment } from './attachments';
import { Attachments } from './attachments';
import type { Container } from './containers/container';
import type { Counters } from './containers/containers';
import { Containers } from './containers/containers';
import type { LogLine, LogQuery } from './containers/logs/log-buffer';
import { readLog } from './containers/logs/log-files';
import { Networking } from './containers/network/networking';
import { Execs } from './containers/processes/execs';
import { StdinHub } from './containers/processes/stdin';
import { bridgeSettings, engineSettings, genericResourcesOf } from './engine-settings';
import type { LocalEvent } from './events/event-log';
import { EventLog } from './events/event-log';
import type { MachinePorts } from './guest';
import type { StoredDisk } from './host-disk';
import { HostDisk } from './host-disk';
import { ImageStore } from './images/image-store';
import { Registry } from './images/registry';
import { askGuests } from './installed-guests';
import { describeNode } from './node-description';
import type { ManagedPlugin } from './plugins/plugin-store';
import { PluginStore } from './plugins/plugin-store';
import { registriesOf } from './registry-access';
import { VolumeStore } from './volumes/volume-store';
import type { WireNode } from './wire';
import { Wire } from './wire';

/** The managers' side of `docker run --network <attachable overlay>` (ALLOC-45). */
export interface NetworkAttacher {
  /** Creates a network attachment task on this node. Throws the managers' error. */
  attach(request: { readonly target: string; readonly containerID: string; readonly addresses: readonly string[] }): {
    readonly taskID: string;
    readonly networkID: string;
  };
  detach(taskID: string): void;
}

export interface DaemonOptions {
  readonly sim: Simulation;
  readonly random: Random;
  readonly profile: Profile;
  readonly hostname: string;
  readonly address: string;
  /** True for a VirtualBox machine with a NAT interface; see `LabAddNode`. */
  readonly hasNat?: boolean;
  /** The machine's architecture. The default is `amd64`. */
  readonly architecture?: Architecture;
  readonly cpus: number;
  /** The machine's memory in bytes. */
  readonly memory: number;
  readonly labels?: Labels;
  readonly genericResources?: readonly GenericResource[];
  /** The CSI drivers for cluster volumes. */
  readonly csiPlugins?: readonly string[];
  /** Volume and log drivers in addition to the built-in ones. */
  readonly plugins?: readonly EnginePlugin[];
  readonly networks: NetworkController;
  /** The registry that all nodes share. By default the daemon creates its own. */
  readonly registry?: Registry;
  /** The link between all nodes. By default the daemon creates its own. */
  readonly wire?: Wire;
  readonly preload?: readonly string[];
  /** Folders and files that exist on the machine besides the usual ones. */
  readonly hostPaths?: readonly string[];
  /** Called before the machine's state changes by itself, rather than through a client's request. */
  readonly changing?: () => void;
  /** Called when the machine's host name or additional addresses change. */
  readonly renamed?: (hostname: string, moreAddresses: readonly string[]) => void;
}

/** The stored state of an engine, without its images, volumes, networks, containers and tasks. */
export interface StoredDaemon extends Counters {
  readonly hostFiles: StoredDisk;
  readonly unhealthy: readonly string[];
  /** The attachments of standalone containers to swarm networks, by container ID. */
  readonly attached: Readonly<Record<string, readonly Attachment[]>>;
  readonly events: readonly LocalEvent[];
  readonly agent?: StoredAgent;
  readonly installed?: readonly ManagedPlugin[];
  readonly cachedSteps?: readonly string[];
}

/** One simulated dockerd: images, containers, volumes, events, and the agent of its node. */
export class Daemon implements WireNode {
  readonly sim: Simulation;
  readonly random: Random;
  readonly profile: Profile;
  readonly hostname: string;
  address: string;
  readonly architecture: Architecture;
  readonly cpus: number;
  readonly memory: number;
  readonly networks: NetworkController;
  readonly events: EventLog;
  readonly images: ImageStore;
  readonly volumes: VolumeStore;
  readonly plugins: PluginStore;
  readonly networking: Networking;
  readonly containers: Containers;
  readonly execs: Execs;
  readonly agent: TaskAgent;
  readonly wire: Wire;
  readonly disk: HostDisk;
  readonly stdin = new StdinHub();
  /** The IDs of containers whose health checks are forced to fail. */
  readonly unhealthy = new Set<string>();
  /** The factor by which this machine is slower to pull, create, start, stop and exec. */
  slowness = 1;
  /** Attaches standalone containers to swarm networks. The cluster sets it while the node is in a swarm. */
  attacher: NetworkAttacher | undefined;
  readonly attachments = new Attachments(this);
  /** The engine's labels. */
  readonly labels: Labels;
  readonly #genericResources: readonly GenericResource[];
  readonly #csiPlugins: readonly string[];
  readonly #ownPlugins: readonly EnginePlugin[];
  readonly #logDrivers = new Set<string>();
  readonly #changing: () => void;
  #description: NodeDescription | undefined;
  #servers: MachinePorts | undefined;
  #powered = true;
  /** Counts power cuts, so that timers from before the last cut do nothing. */
  #epoch = 0;

  constructor(options: DaemonOptions) {
    this.sim = options.sim;
    this.random = options.random;
    this.profile = options.profile;
    this.hostname = options.hostname;
    this.address = options.address;
    this.architecture = options.architecture ?? 'amd64';
    this.cpus = options.cpus;
    this.memory = options.memory;
    this.labels = options.labels ?? {};
    this.networks = options.networks;
    this.#changing = options.changing ?? (() => {});
    this.#genericResources = options.genericResources ?? [];
    this.#csiPlugins = options.csiPlugins ?? [];
    this.#ownPlugins = options.plugins ?? [];
    this.wire = options.wire ?? new Wire();
    this.wire.addNode(options.address, this);
    this.events = new EventLog(this.sim);
    const clock = {
      sim: this.sim,
      after: this.after.bind(this),
      get now() {
        return this.sim.now;
      },
    };
    this.images = new ImageStore(options.registry ?? new Registry(), {
      clock: { ...clock, after: this.work.bind(this) },
      random: this.random.stream('images'),
      events: this.events,
      architecture: this.architecture,
      own: registriesOf(this),
      containerd: this.profile.containerdStore,
    });
    this.disk = new HostDisk(options.hostname, options.address, options.hostPaths);
    this.disk.diskAt = (address) => this.wire.node(address)?.disk;
    this.disk.onName = () => {
      this.#description = undefined;
      options.renamed?.(this.machineName, this.disk.moreAddresses);
      this.agent.describeAgain();
    };
    this.volumes = new VolumeStore(
      clock,
      this.random.stream('volumes'),
      this.events,
      this.disk,
      this.profile.marksAnonymousVolumes,
    );
    this.plugins = new PluginStore(this.random.stream('plugins'), this.events, () => {
      this.#updateDrivers();
      this.agent.describeAgain();
    });
    this.#updateDrivers();
    this.networking = new Networking(this.networks, this.events, this.wire, this, this.profile);
    const machineName = () => this.machineName;
    this.containers = new Containers({
      sim: this.sim,
      random: this.random.stream('containers'),
      profile: this.profile,
      hostname: this.hostname,
      get machineName() {
        return machineName();
      },
      hasNat: options.hasNat ?? false,
      architecture: this.architecture,
      cpus: this.cpus,
      memory: this.memory,
      images: this.images,
      volumes: this.volumes,
      events: this.events,
      networks: this.networks,
      networking: this.networking,
      wire: this.wire,
      hostFiles: this.disk.files,
      assumedPaths: options.hostPaths ?? [],
      logDrivers: this.#logDrivers,
      unhealthy: this.unhealthy,
      changing: this.#changing,
      after: clock.after,
      work: this.work.bind(this),
      hostGateway: () => this.networks.find('bridge')?.subnets[0]?.gateway ?? '172.17.0.1',
      ownsAddress: (address) =>
        ['0.0.0.0', '::', '::1', this.address].includes(address) ||
        address.startsWith('127.') ||
        this.networks.list().some(({ subnets }) => subnets.some(({ gateway }) => gateway === address)),
      ingressPort: (protocol, port) =>
        this.networks.routePort(protocol, port) !== undefined ||
        this.agent.hasPort(protocol, port) ||
        (protocol === 'tcp' && serverAt(this.disk.files, port) !== undefined),
      withAttachments: (container, then) => this.attachments.withAttachments(container, then),
      detachAll: (container) => this.attachments.detachAll(container),
      taskExited: (container) => this.agent.taskExited(container),
      healthChanged: (container, status) => this.agent.healthChanged(container, status),
      endExecs: (container) => this.execs.endAll(container),
      inputOf: (container) => this.stdin.inputOf(container.id),
    });
    const after = (delay: number, run: () => void) => this.work(delay, run);
    this.execs = new Execs(this.containers, this.random.stream('execs'), this.events, after, this.profile);
    this.agent = new TaskAgent({
      sim: this.sim,
      profile: this.profile,
      random: this.random.stream('agent'),
      containers: this.containers,
      images: this.images,
      networks: this.networks,
      events: this.events,
      address: this.address,
      describe: () => this.describe(),
      registered: () => this.attachments.detachEnded(),
      changing: this.#changing,
      after: (delay, run) => this.after(delay, run),
      work: (delay, run) => this.work(delay, run),
    });
    for (const name of options.preload ?? []) this.images.preload(name);
  }

  /** The machine's current name. `hostname` is its fixed name in the simulation. */
  get machineName(): string {
    return this.disk.hostname ?? this.hostname;
  }

  /** The engine's labels, including those in its settings files. */
  get #allLabels(): Labels {
    const named = engineSettings(this.disk.files).labels.map((label) => label.split(/=(.*)/s).slice(0, 2));
    return { ...this.labels, ...Object.fromEntries(named) };
  }

  /** Returns the node description that the engine sends to the managers (SCHED-61, SCHED-62). */
  describe(): NodeDescription {
    this.#description ??= describeNode({
      profile: this.profile,
      hostname: this.machineName,
      architecture: this.architecture,
      cpus: this.cpus,
      memory: this.memory,
      labels: this.#allLabels,
      genericResources: [...this.#genericResources, ...genericResourcesOf(this.disk.files)],
      csiPlugins: this.#csiPlugins,
      plugins: [...this.#ownPlugins, ...this.plugins.drivers],
    });
    return this.#description;
  }

  /** Rebuilds the sets of volume and log drivers from the plugins. */
  #updateDrivers(): void {
    this.#description = undefined;
    const all = [...this.#ownPlugins, ...this.plugins.drivers];
    for (const [kind, drivers] of [
      ['Volume', this.volumes.drivers],
      ['Log', this.#logDrivers],
    ] as const) {
      drivers.clear();
      for (const { Type, Name } of all) {
        if (Type !== kind) continue;
        // A plugin name without a tag means `latest`.
        const plain = Name.replace(/:latest$/, '');
        for (const name of [Name, plain, ...(plain.includes(':') ? [] : [`${plain}:latest`])]) drivers.add(name);
      }
    }
  }

  get state(): StoredDaemon {
    const agent = this.agent.state;
    return {
      hostFiles: this.disk.state,
      unhealthy: [...this.unhealthy],
      attached: Object.fromEntries(this.attachments.attached),
      ...this.containers.counters,
      events: this.events.kept,
      ...(agent && { agent }),
      ...(this.plugins.state.length > 0 && { installed: this.plugins.state }),
      ...(this.images.cachedSteps.size > 0 && { cachedSteps: [...this.images.cachedSteps] }),
    };
  }

  /**
   * Restores the engine's stored state. Call this before restoring its images, volumes, networks, containers and tasks.
   */
  restore(stored: StoredDaemon, powered: boolean): void {
    this.#powered = powered;
    this.containers.powered = powered;
    this.disk.restore(stored.hostFiles);
    this.networks.usePools(bridgeSettings(this.disk.files).pools);
    for (const id of stored.unhealthy) this.unhealthy.add(id);
    for (const [id, attachments] of Object.entries(stored.attached)) this.attachments.attached.set(id, attachments);
    this.containers.restoreCounters(stored);
    this.events.restore(stored.events);
    for (const id of stored.cachedSteps ?? []) this.images.cachedSteps.add(id);
    if (stored.installed) {
      this.plugins.restore(stored.installed);
      this.#updateDrivers();
    }
  }

  get powered(): boolean {
    return this.#powered;
  }

  /** Schedules work, which takes longer on a slow machine. */
  work(delay: Micros, run: () => void): { cancel(): void } {
    return this.after(Math.round(delay * this.slowness), run);
  }

  /** Sets a timer that a power cut cancels. */
  after(delay: Micros, run: () => void): { cancel(): void } {
    const epoch = this.#epoch;
    return this.sim.after(delay, () => {
      if (epoch !== this.#epoch || !this.#powered) return;
      this.#changing();
      run();
    });
  }

  /** Cuts the power: everything stops without notice. With `engineOnly`, the containers first get their stop signal. */
  powerOff(engineOnly = false, isOrderly = false): void {
    if (!this.#powered) return;
    this.#powered = false;
    this.#epoch++;
    this.images.powerCut();
    this.containers.powerCut(engineOnly, isOrderly);
    this.agent.powerCut();
  }

  /**
   * Boots the machine and registers its agent again. Containers that were running count as exited, with code 255 or the
   * code with which they stopped.
   */
  powerOn(): void {
    if (this.#powered) return;
    this.#powered = true;
    this.#description = undefined;
    // An engine keeps its events only in memory, so a restart clears them.
    this.events.restore([]);
    this.networks.configure(bridgeSettings(this.disk.files));
    // The containers' sandboxes went with the engine, so they no longer list the addresses to detach.
    this.wire.detachAllOn(this);
    this.containers.powerBack();
    this.agent.powerBack();
  }

  joinSwarm(options: JoinOptions): void {
    this.agent.join(options);
  }

  /** Leaves the swarm. Standalone containers keep running, without the swarm's networks. */
  leaveSwarm(): void {
    for (const container of this.containers.list()) {
      for (const { networkID } of this.attachments.attached.get(container.id) ?? []) {
        const endpoint = container.sandbox?.endpoints.find((candidate) => candidate.networkID === networkID);
        if (!endpoint) continue;
        this.networking.disconnect(container, networkID);
        this.containers.ports.followNetworks(container);
        this.attachments.detachFrom(container, networkID);
        for (const name of [networkID, endpoint.networkName])
          this.networking.setEndpointSettings(container, name, undefined);
      }
    }
    this.agent.leave();
  }

  /**
   * Returns a container's log lines, oldest first, for `docker logs` and `docker service logs` (API-32). With `follow`,
   * it streams new lines until `stop` is called, and calls `ended` once the container has stopped.
   */
  containerLogs(
    reference: string,
    query: LogQuery,
    follow?: { readonly lines: (lines: readonly LogLine[]) => void; readonly ended: () => void },
  ): { readonly container: Container; readonly lines: readonly LogLine[]; readonly stop: () => void } {
    const container = this.containers.get(reference);
    let lines = readLog(container, query);
    // A partial line isn't logged until it ends or the container exits, and doesn't count for the tail until then.
    if (!follow && container.isUp && lines.at(-1)?.partial) {
      if (query.tail !== undefined) lines = readLog(container, { ...query, tail: query.tail + 1 });
      lines.pop();
    }
    if (!follow) return { container, lines, stop: () => {} };
    if (!container.isUp) {
      this.after(0, follow.ended);
      return { container, lines, stop: () => {} };
    }
    const wanted = (line: LogLine) => (line.stream === 'stdout' ? query.stdout : query.stderr);
    const stopLines = container.logs.followAll((fresh) => follow.lines(fresh.filter(wanted)));
    let stopped = false;
    const stop = () => {
      stopped = true;
      stopLines();
      stopExit();
    };
    const ended = () => {
      if (stopped) return;
      stop();
      follow.ended();
    };
    const until = query.until;
    if (until !== undefined) this.after(Math.max(0, until - this.sim.now), ended);
    const stopExit = container.onceExited(() => this.after(millisecond, ended));
    return { container, lines, stop };
  }

  setUnhealthy(reference: string, on: boolean): void {
    const container = this.containers.get(reference);
    if (on) this.unhealthy.add(container.id);
    else this.unhealthy.delete(container.id);
    container.health?.wake();
  }

  crash(reference: string, exitCode: number): void {
    this.containers.crash(this.containers.get(reference), exitCode);
  }

  serve(port: number, request: HttpRequest): HttpOutcome | undefined {
    this.#servers ??= askGuests((guest) =>
      guest.onMachine?.(this.sim, this.disk.files, this.hostname, (host, to, asked) =>
        this.containers.httpToNode(host, to, { ...asked, client: this.address }, this.hostname),
      ),
    );
    return this.#servers?.answer(port, request);
  }

  get ownPorts() {
    return this.#powered ? engineSettings(this.disk.files) : undefined;
  }

  balancerOn(networkID: string): string | undefined {
    return this.#powered ? this.networks.balancerOn(networkID) : undefined;
  }

  /** Returns the target of a published port. `container` is undefined if packets are lost on the way (DISC-71). */
  published(protocol: 'tcp' | 'udp', port: number, stays?: BackendAffinity) {
    if (!this.#powered) return undefined;
    const own = this.containers.ports.find(protocol, port);
    const hops = [{ text: `${this.hostname}:${port}`, node: this.hostname }];
    if (own) {
      const { gatewayEndpoint, endpoints = [] } = own.container.sandbox ?? {};
      const network = this.networks.find(gatewayEndpoint ? 'docker_gwbridge' : (endpoints[0]?.networkID ?? 'bridge'));
      const client = network?.subnets[0]?.gateway;
      const { container, target, isLocal } = own;
      return { container, port: target, hops, client, isDirect: true, isLocal };
    }
    const route = this.networks.routePort(protocol, port, stays);
    if (!route) {
      const near = protocol === 'tcp' ? this.containers.onMachine(port) : undefined;
      return near && { container: near, port, hops };
    }
    const ingress = this.networks.list().findLast((network) => network.ingress);
    // The lookup is limited to this ingress network, since other swarms use the same addresses.
    const container =
      route.reached && ingress ? this.wire.find([ingress.id], route.containerAddress, this.hostname) : undefined;
    const balancer = ingress && this.networks.endpoints(ingress.id)[`${ingress.name}-sbox`]?.IPv4Address;
    const client = balancer && stripPrefixLength(balancer);
    const crossing =
      client && this.wire.tunnels.isTapped
        ? { networkID: ingress.id, sender: this.hostname, own: client, peer: route.containerAddress }
        : undefined;
    return { container, port: route.targetPort ?? port, hops: route.hops, client, crossing, route };
  }
}
