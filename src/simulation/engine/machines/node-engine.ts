import type { EventMessage, LocalNodeState, NetworkCreateRequest, Profile } from '../../../api';
import { vxlanPort } from '../../../api';
import { splitHostPort } from '../../../formats/host-port';
import { raftLogFile } from '../../../formats/paths';
import type { Daemon } from '../../daemon';
import type { Era } from '../../network';
import { oldReleases } from '../../network/eras/era';
import type { LocalNetwork, NetworkController } from '../../network/libnetwork';
import type { Random } from '../../runtime';
import { lostQuorum, UncommittedError } from '../../swarm/raft';
import { StatusError } from '../../swarm/status-error';
import type { Cluster } from '../cluster';
import type { Machine } from '../config';
import type { EngineRequest, StreamSink } from '../http';
import { EngineError, WaitingError } from '../http';
import { serializeRaftLog } from '../managers/backup';
import { MembershipManager, workerRefusalMessage } from '../managers/membership';
import type { Swarm } from '../managers/swarm';
import { managerPort } from '../managers/swarm';
import { groupedEngineId, uuidEngineId } from './engine-id';

type SubnetConfig = NonNullable<NonNullable<NetworkCreateRequest['IPAM']>['Config']>[number];

/** A machine's configuration with all defaults applied. */
export type { Machine };

/** A node's membership in a swarm. */
export interface Membership {
  readonly swarm: Swarm;
  readonly nodeID: string;
}

/** Docker's error message on an engine that manages no swarm (CTRL-60). */
export const initOrJoinMessage =
  'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.';
const managerStarts =
  'This node is not a swarm manager. Manager is being prepared or has trouble connecting to the cluster.';
const lockedText =
  'Swarm is encrypted and needs to be unlocked before it can be used. Please use "docker swarm unlock" to unlock it.';
const expiredText = 'Swarm certificates have expired. To replace them, leave the swarm and join again.';

/** The stored form of an engine, without its daemon. */
export interface StoredEngine {
  readonly engineId: string;
  readonly oldEngineId: string;
  readonly locked?: boolean;
  readonly unlockKey?: string;
  readonly expired?: boolean;
  readonly wasManager?: boolean;
  /** The advertised address, such as `10.0.0.1:2377`, if it isn't the machine's own. */
  readonly advertised?: string;
  /** The machine's additional addresses, such as `10.0.0.2/24`. */
  readonly moreAddresses?: readonly string[];
  /** The host name, if it differs from the machine's original name. */
  readonly hostname?: string;
  readonly power: 'on' | 'off';
}

/** One machine's engine as the routes see it: its daemon, networks and swarm membership. */
export class NodeEngine {
  readonly cluster: Cluster;
  machine: Machine;
  #daemon: Daemon | undefined;
  /** The function that creates and restores the daemon of a stored machine, until it has been called. */
  #wake: (() => void) | undefined;
  /** The machine's snapshots that were requested, but are taken only on first use or before the next change. */
  #pendingSnapshots: (() => void)[] = [];
  #slowness = 1;
  #cut: boolean | undefined;
  readonly engineId: string;
  readonly oldEngineId: string;
  readonly membershipManager: MembershipManager;
  membership: Membership | undefined;
  /** True while the manager's state is locked (CTRL-50). */
  locked = false;
  /**
   * The swarm's unlock key at the time when this manager last stopped. A key rotation doesn't reach a manager that is
   * down (CTRL-52).
   */
  unlockKey: string | undefined;
  /** True if the engine started with an expired certificate, so that its swarm component doesn't run (CTRL-42). */
  expired = false;
  /** True if the node was a manager when its engine stopped, and hasn't heard from its swarm since. */
  wasManager = false;
  /** The advertised address, if it isn't the machine's own. */
  advertised: string | undefined;
  moreAddresses: readonly string[];
  /** The machine's current host name. `name` identifies it in the simulation and never changes. */
  hostname: string;
  /** The power state: `on` while both the machine and its engine run. */
  power: 'on' | 'off' = 'on';
  /** The open response streams, which end when their clients disconnect or the engine stops. */
  readonly #streams = new Set<StreamSink>();

  constructor(cluster: Cluster, machine: Machine, random: Random, stored?: StoredEngine) {
    this.cluster = cluster;
    this.machine = machine;
    this.engineId = stored?.engineId ?? uuidEngineId(random);
    this.oldEngineId = stored?.oldEngineId ?? groupedEngineId(random);
    this.locked = stored?.locked ?? false;
    this.unlockKey = stored?.unlockKey;
    this.expired = stored?.expired ?? false;
    this.wasManager = stored?.wasManager ?? false;
    this.advertised = stored?.advertised;
    this.moreAddresses = stored?.moreAddresses ?? [];
    this.hostname = stored?.hostname ?? machine.name;
    this.power = stored?.power ?? 'on';
    this.membershipManager = new MembershipManager(this);
  }

  /** The daemon. For a stored machine it is restored on first access. */
  get daemon(): Daemon {
    this.wake();
    this.touch();
    return this.#daemon!;
  }

  /** Reads from the daemon without taking the machine's pending snapshots, so `look` must change nothing. */
  peek<T>(look: (daemon: Daemon) => T): T {
    this.wake();
    return look(this.#daemon!);
  }

  set daemon(daemon: Daemon) {
    this.#daemon = daemon;
    daemon.slowness = this.#slowness;
    daemon.disk.files.live = (path) => (path === raftLogFile ? this.raftLog : undefined);
  }

  /**
   * The raft log that a backup of the machine's Docker folder would contain now. Empty unless the node is a manager.
   */
  get raftLog(): string {
    return this.managedSwarm ? serializeRaftLog(this.managedSwarm, this.membership!.nodeID) : '';
  }

  /** True if the machine was stored and its daemon isn't restored yet. */
  get asleep(): boolean {
    return this.#wake !== undefined;
  }

  /** Restores a stored machine's daemon, unless that has happened already. */
  wake(): void {
    const wake = this.#wake;
    if (!wake) return;
    this.#wake = undefined;
    // Hold back the pending snapshots of the machine until its daemon is fully restored.
    const pending = this.#pendingSnapshots;
    this.#pendingSnapshots = [];
    wake();
    this.#pendingSnapshots = pending;
  }

  /** Takes the pending lazy snapshots of the machine. Call it before anything on the machine changes. */
  touch(): void {
    if (this.#pendingSnapshots.length === 0) return;
    const pending = this.#pendingSnapshots;
    this.#pendingSnapshots = [];
    for (const draw of pending) draw();
  }

  /** Returns a lazy snapshot of the machine's current state. It is taken on first use, or before the next change. */
  lazySnapshot<T>(draw: () => T): () => T {
    let drawn: { readonly picture: T } | undefined;
    const once = (): void => {
      drawn ??= { picture: draw() };
    };
    this.#pendingSnapshots.push(once);
    return () => {
      this.#pendingSnapshots = this.#pendingSnapshots.filter((other) => other !== once);
      once();
      return drawn!.picture;
    };
  }

  /**
   * Defers restoring a stored machine's daemon until its first access, which calls `wake`. `cut` is true if the node
   * was cut off from the managers when it was stored.
   */
  sleep(wake: () => void, cut: boolean): void {
    this.#wake = wake;
    this.#cut = cut;
  }

  get network(): NetworkController {
    return this.daemon.networks;
  }

  /** Sets whether the node is cut off from the managers. */
  cutOff(cut: boolean): void {
    if (this.#cut === cut) return;
    this.#cut = cut;
    this.daemon.agent.cutOff(cut);
  }

  /** The factor by which work on this machine takes longer. */
  set slowness(slowness: number) {
    this.#slowness = slowness;
    if (this.#daemon) this.#daemon.slowness = slowness;
  }

  get state(): StoredEngine {
    const { engineId, oldEngineId, locked, unlockKey, expired, wasManager, power, advertised, hostname } = this;
    return {
      engineId,
      oldEngineId,
      power,
      ...(locked && { locked }),
      ...(unlockKey !== undefined && { unlockKey }),
      ...(expired && { expired }),
      ...(wasManager && { wasManager }),
      ...(advertised !== undefined && { advertised }),
      ...(this.moreAddresses.length > 0 && { moreAddresses: this.moreAddresses }),
      ...(hostname !== this.name && { hostname }),
    };
  }

  get name(): string {
    return this.machine.name;
  }

  get address(): string {
    return this.machine.address;
  }

  /** Returns true if an address is one of the machine's additional addresses. */
  hasExtraAddress(address: string): boolean {
    return this.moreAddresses.some((cidr) => cidr.startsWith(`${address}/`));
  }

  /** The address and manager port at which other nodes of the swarm reach this node. */
  get remoteAddress(): string {
    return this.advertised ?? `${this.address}:${managerPort}`;
  }

  /** The advertised address as the Engine API shows it. A fault may replace it. */
  get shownAddress(): string {
    return this.cluster.faults.wrongAddressOf(this.name) ?? this.swarmAddress;
  }

  /** The node's address as its swarm knows it. */
  get swarmAddress(): string {
    return splitHostPort(this.remoteAddress)[0];
  }

  get profile(): Profile {
    return this.cluster.profile;
  }

  /** The Docker era, which decides how containers find each other (TALK-3 … TALK-5). */
  get era(): Era {
    return this.cluster.fabric.old?.era ?? '1.12';
  }

  /** The version that the engine reports. In an old era, it still speaks the API of its profile. */
  get release(): string {
    return this.era === '1.12' ? this.profile.engineVersion : oldReleases[this.era];
  }

  get localState(): LocalNodeState {
    if (this.locked) return 'locked';
    if (this.expired) return 'error';
    if (!this.membership) return 'inactive';
    return this.daemon.agent.pending ? 'pending' : 'active';
  }

  /** True if this node is an active manager of its swarm. */
  get isManager(): boolean {
    return this.managedSwarm !== undefined;
  }

  get dataPathPort(): number {
    return this.membership?.swarm.store.cluster?.DataPathPort ?? vxlanPort;
  }

  /** True if the swarm removed this manager while it was off. It then acts as a manager without a leader (CTRL-23). */
  get isStrayManager(): boolean {
    return this.wasManager && this.power === 'on' && !this.expired;
  }

  /** The swarm that this node is an active manager of. */
  get managedSwarm(): Swarm | undefined {
    const { membership } = this;
    if (!membership || this.locked || this.expired) return undefined;
    return membership.swarm.isManager(membership.nodeID) ? membership.swarm : undefined;
  }

  /**
   * Returns the swarm that this node manages. Throws Docker's error if the node is locked, isn't a manager or can't
   * reach the leader (CTRL-5, CTRL-51, CTRL-60…62).
   */
  manager(): Swarm {
    if (this.locked || this.expired) throw new EngineError(503, this.swarmError);
    if (!this.membership) throw new EngineError(503, initOrJoinMessage);
    const { swarm, nodeID } = this.membership;
    if (this.isStrayManager) throw new StatusError('Unknown', lostQuorum);
    if (!swarm.isManager(nodeID)) {
      const starts = swarm.store.get('node', nodeID)?.Role === 'manager' && !swarm.raft.isLost(nodeID);
      throw new EngineError(503, starts ? managerStarts : workerRefusalMessage);
    }
    const why = swarm.leaderless(nodeID);
    if (!why) return swarm;
    // The quorum is lost, so waiting for a leader is pointless.
    if (why.code === 'Unknown') throw why;
    throw new WaitingError(500, why.message, (done) => swarm.raft.whenWritable(done, nodeID));
  }

  /**
   * Converts the error of a write that raft didn't commit to a WaitingError, so that the client waits until the leader
   * can write (CTRL-5). Returns other errors unchanged.
   */
  toWaitingError(error: unknown): unknown {
    const { membership } = this;
    if (!(error instanceof UncommittedError) || !membership) return error;
    return new WaitingError(500, error.message, (done) => {
      membership.swarm.raft.whenWritable(done, membership.nodeID);
    });
  }

  /**
   * Calls `look` and returns its result. If this manager must wait for a leader, the call is delayed until that wait
   * ends, with or without success (CTRL-4). A request to a stopped clock doesn't wait.
   */
  afterWaiting<T>({ still }: Pick<EngineRequest, 'still'>, look: () => T): T | Promise<T> {
    const { membership, managedSwarm: swarm } = this;
    const why = membership && swarm?.leaderless(membership.nodeID);
    if (still || !swarm || !why || why.code === 'Unknown') return look();
    return new Promise((resolve, reject) => {
      swarm.raft.whenWritable(() => {
        try {
          resolve(look());
        } catch (error) {
          reject(error);
        }
      }, membership.nodeID);
    });
  }

  /** Returns the error message for creating an overlay on this node. A worker has its own message (CTRL-63). */
  noOverlayHere(): string {
    const { checksNetworks } = this.profile;
    return this.membership && !this.locked && !this.expired && !checksNetworks
      ? 'Cannot create a multi-host network from a worker node. Please create the network from a manager node.'
      : initOrJoinMessage;
  }

  /** The `Swarm` header of `_ping` (API-5). */
  get swarmHeader(): string {
    const state = this.localState;
    return state === 'active' ? `active/${this.isManager ? 'manager' : 'worker'}` : state;
  }

  get swarmError(): string {
    if (this.locked) return lockedText;
    if (this.isStrayManager) return new StatusError('Unknown', lostQuorum).message;
    return this.expired ? expiredText : '';
  }

  /** Subscribes to the engine's events and, on a manager, the swarm's. Returns a function that unsubscribes. */
  subscribeEvents(listener: (event: EventMessage) => void): () => void {
    const stop = this.daemon.events.follow(listener);
    // Check the node's role on each event, because it may later become a manager, or manage another swarm.
    const ofSwarms = (swarm: Swarm, event: EventMessage) => {
      if (this.managedSwarm === swarm) listener(event);
    };
    const { swarmListeners } = this.cluster;
    swarmListeners.add(ofSwarms);
    return () => {
      stop();
      swarmListeners.delete(ofSwarms);
    };
  }

  /** Registers a stream to be ended when the engine stops. */
  hold(sink: StreamSink): void {
    this.#streams.add(sink);
    sink.onClose(() => this.#streams.delete(sink));
  }

  endStreams(): void {
    for (const sink of [...this.#streams]) sink.end();
  }

  /** Creates a network that is local to this node. Throws NetworkError. */
  createLocalNetwork(
    request: NetworkCreateRequest,
    driver: string,
    configuration: { readonly configOnly?: boolean; readonly configFrom?: string; readonly sameName?: boolean } = {},
  ): LocalNetwork {
    const configs = (six: boolean) =>
      (request.IPAM?.Config ?? []).filter(({ Subnet }) => (Subnet?.includes(':') ?? false) === six);
    const six = configs(true);
    const four = configs(false);
    const withoutIPv4 = request.EnableIPv4 === false;
    // Subnets that the request doesn't specify are allocated automatically.
    const chosen = !configuration.configOnly;
    const subnets: (SubnetConfig & { readonly ipv6?: true })[] = withoutIPv4 ? [] : [...four];
    if (chosen && !withoutIPv4 && four.length === 0) subnets.push({});
    subnets.push(...six);
    if (chosen && request.EnableIPv6 && six.length === 0) subnets.push({ ipv6: true });
    const network = this.network.create({
      name: request.Name,
      driver,
      ...configuration,
      subnets: subnets.map(({ Subnet, Gateway, IPRange, AuxiliaryAddresses, ipv6 }) => ({
        ...(ipv6 && { ipv6 }),
        ...(Subnet ? { subnet: Subnet } : {}),
        ...(Gateway ? { gateway: Gateway } : {}),
        ...(IPRange ? { range: IPRange } : {}),
        ...(AuxiliaryAddresses ? { auxiliary: AuxiliaryAddresses } : {}),
      })),
      internal: request.Internal ?? false,
      attachable: request.Attachable ?? false,
      ipv6: request.EnableIPv6 ?? false,
      ...(withoutIPv4 && { withoutIPv4 }),
      options: request.Options ?? {},
      ...(request.IPAM?.Options ? { ipamOptions: request.IPAM.Options } : {}),
      labels: request.Labels ?? {},
    });
    this.daemon.events.emit('network', 'create', network.id, { name: network.name, type: driver });
    return network;
  }

  removeLocalNetwork(id: string): void {
    const network = this.network.find(id);
    this.network.remove(id);
    if (network) this.daemon.events.emit('network', 'destroy', id, { name: network.name, type: network.driver });
  }
}
