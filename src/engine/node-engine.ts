import type { EventMessage, LocalNodeState, NetworkCreateRequest, Profile } from '../api';
import { vxlanPort } from '../api';
import type { Daemon } from '../daemon';
import { splitHostPort } from '../formats/host-port';
import { raftLogFile } from '../formats/paths';
import type { Era } from '../network';
import type { LocalNetwork, NetworkController } from '../network/libnetwork';
import type { Random } from '../sim';
import { lostQuorum, UncommittedError } from '../swarm/raft';
import { StatusError } from '../swarm/status-error';
import { logOf } from './backup';
import type { Cluster } from './cluster';
import type { Machine } from './config';
import { groupedEngineId, uuidEngineId } from './engine-id';
import type { StreamSink } from './http';
import { EngineError, WaitingError } from './http';
import { MembershipOffice, workersCannot } from './membership-office';
import type { Swarm } from './swarm';
import { managerPort } from './swarm';

type SubnetConfig = NonNullable<NonNullable<NetworkCreateRequest['IPAM']>['Config']>[number];

/** A machine with every field filled in. */
export type { Machine };

/** A node's place in a swarm. */
export interface Membership {
  readonly swarm: Swarm;
  readonly nodeID: string;
}

/** What an engine says that manages no swarm (CTRL-60). */
export const initOrJoin =
  'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.';
const managerStarts =
  'This node is not a swarm manager. Manager is being prepared or has trouble connecting to the cluster.';
const lockedText =
  'Swarm is encrypted and needs to be unlocked before it can be used. Please use "docker swarm unlock" to unlock it.';
const expiredText = 'Swarm certificates have expired. To replace them, leave the swarm and join again.';

/** An engine as it is stored, without its daemon. */
export interface StoredEngine {
  readonly engineId: string;
  readonly oldEngineId: string;
  readonly locked?: boolean;
  readonly unlockKey?: string;
  readonly expired?: boolean;
  readonly wasManager?: boolean;
  /** Where its swarm finds it, when that is not the machine's own address: `10.0.0.1:2377`. */
  readonly advertised?: string;
  /** Further addresses of the machine, as `10.0.0.2/24`. */
  readonly moreAddresses?: readonly string[];
  /** Its host name, when that is not the one that the machine was made with. */
  readonly hostname?: string;
  readonly power: 'on' | 'off';
}

/** One machine's engine as the routes see it: its daemon, its networks, its place in a swarm. */
export class NodeEngine {
  readonly cluster: Cluster;
  machine: Machine;
  #daemon: Daemon | undefined;
  /** Makes the daemon of a machine that was stored, and gives it all that it had. */
  #wake: (() => void) | undefined;
  /** Pictures of what is on the machine that are still to be drawn. */
  #undrawn: (() => void)[] = [];
  #slowness = 1;
  #cut: boolean | undefined;
  readonly engineId: string;
  readonly oldEngineId: string;
  readonly membershipOffice: MembershipOffice;
  membership: Membership | undefined;
  /** The manager's state is sealed until somebody unlocks it (CTRL-50). */
  locked = false;
  /** The key that its swarm had when its manager ended last: a rotation doesn't reach a manager that is down (CTRL-52). */
  unlockKey: string | undefined;
  /** The engine started with a certificate that had ended: its part of the swarm does not run (CTRL-42). */
  expired = false;
  /** It was a manager when its engine ended, and has heard nothing else from its swarm since. */
  wasManager = false;
  /** As `StoredEngine` has it. */
  advertised: string | undefined;
  moreAddresses: readonly string[];
  /** The machine's present name. `name` is the one that the simulation knows it by, and never changes. */
  hostname: string;
  /** The machine runs, and its engine with it. */
  power: 'on' | 'off' = 'on';
  /** The answers that go on until their clients leave, or the engine ends. */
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
    this.membershipOffice = new MembershipOffice(this);
  }

  /** The daemon. A machine that was stored has it from when it is first asked for. */
  get daemon(): Daemon {
    this.wake();
    this.touch();
    return this.#daemon!;
  }

  /** What a look at the daemon gives that changes nothing. */
  quietly<T>(look: (daemon: Daemon) => T): T {
    this.wake();
    return look(this.#daemon!);
  }

  set daemon(daemon: Daemon) {
    this.#daemon = daemon;
    daemon.slowness = this.#slowness;
    daemon.disk.files.live = (path) => (path === raftLogFile ? this.raftLog : undefined);
  }

  /** The log of raft that a copy of its folder gets now; empty unless it is a manager. */
  get raftLog(): string {
    return this.managedSwarm ? logOf(this.managedSwarm, this.membership!.nodeID) : '';
  }

  /** It was stored, and nobody has looked at it yet. */
  get asleep(): boolean {
    return this.#wake !== undefined;
  }

  /** Looks at what it had when it was stored, unless that was done. */
  wake(): void {
    const wake = this.#wake;
    if (!wake) return;
    this.#wake = undefined;
    // It has to be there whole before somebody draws it.
    const undrawn = this.#undrawn;
    this.#undrawn = [];
    wake();
    this.#undrawn = undrawn;
  }

  /** Something on the machine is about to change: pictures of it are drawn first. */
  touch(): void {
    if (this.#undrawn.length === 0) return;
    const undrawn = this.#undrawn;
    this.#undrawn = [];
    for (const draw of undrawn) draw();
  }

  /** Gives a picture of what is on the machine now. It is drawn when it is first wanted, or before something changes. */
  drawLater<T>(draw: () => T): () => T {
    let drawn: { readonly picture: T } | undefined;
    const once = (): void => {
      drawn ??= { picture: draw() };
    };
    this.#undrawn.push(once);
    return () => {
      this.#undrawn = this.#undrawn.filter((other) => other !== once);
      once();
      return drawn!.picture;
    };
  }

  /** `wake` sets the daemon, and is called when that is first asked for. `cut`: as `cutOff` had it. */
  sleep(wake: () => void, cut: boolean): void {
    this.#wake = wake;
    this.#cut = cut;
  }

  get network(): NetworkController {
    return this.daemon.networks;
  }

  /** Packets to the managers do or do not get through. */
  cutOff(cut: boolean): void {
    if (this.#cut === cut) return;
    this.#cut = cut;
    this.daemon.agent.cutOff(cut);
  }

  /** Work takes so many times as long. */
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

  /** Whether an address is one of its further ones. */
  hasMore(address: string): boolean {
    return this.moreAddresses.some((one) => one.startsWith(`${address}/`));
  }

  /** Where other nodes of its swarm find it, with the port of its managers. */
  get remoteAddress(): string {
    return this.advertised ?? `${this.address}:${managerPort}`;
  }

  /** The address that its swarm has for it. */
  get swarmAddress(): string {
    return splitHostPort(this.remoteAddress)[0];
  }

  get profile(): Profile {
    return this.cluster.profile;
  }

  /** How containers find each other (TALK-3 … TALK-5). */
  get era(): Era {
    return this.cluster.fabric.old?.era ?? '1.12';
  }

  get localState(): LocalNodeState {
    if (this.locked) return 'locked';
    if (this.expired) return 'error';
    if (!this.membership) return 'inactive';
    return this.daemon.agent.pending ? 'pending' : 'active';
  }

  /** Whether this node's manager takes part in its swarm. */
  get isManager(): boolean {
    return this.managedSwarm !== undefined;
  }

  get dataPathPort(): number {
    return this.membership?.swarm.store.cluster?.DataPathPort ?? vxlanPort;
  }

  /** Whether its swarm removed this manager while it was off: it goes on as one that finds no leader (CTRL-23). */
  get isStrayManager(): boolean {
    return this.wasManager && this.power === 'on' && !this.expired;
  }

  /** The swarm that this node helps to manage. */
  get managedSwarm(): Swarm | undefined {
    const { membership } = this;
    if (!membership || this.locked || this.expired) return undefined;
    return membership.swarm.isManager(membership.nodeID) ? membership.swarm : undefined;
  }

  /** The swarm, with its leader in reach. Throws what CTRL-5, CTRL-51 and CTRL-60…62 say otherwise. */
  manager(): Swarm {
    if (this.locked || this.expired) throw new EngineError(503, this.swarmError);
    if (!this.membership) throw new EngineError(503, initOrJoin);
    const { swarm, nodeID } = this.membership;
    if (this.isStrayManager) throw new StatusError('Unknown', lostQuorum);
    if (!swarm.isManager(nodeID)) {
      const starts = swarm.store.get('node', nodeID)?.Role === 'manager' && !swarm.raft.isLost(nodeID);
      throw new EngineError(503, starts ? managerStarts : workersCannot);
    }
    const why = swarm.leaderless(nodeID);
    if (!why) return swarm;
    // The quorum is lost: nothing to wait for.
    if (why.code === 'Unknown') throw why;
    throw new WaitingError(500, why.message, (done) => swarm.raft.whenWritable(done, nodeID));
  }

  /** The same error, or what there is to wait for: a leader that cannot write yet lets its clients wait (CTRL-5). */
  patient(error: unknown): unknown {
    const { membership } = this;
    if (!(error instanceof UncommittedError) || !membership) return error;
    return new WaitingError(500, error.message, (done) => {
      membership.swarm.raft.whenWritable(done, membership.nodeID);
    });
  }

  /** What `look` sees: at once, or where a manager must wait for its leader, when that has an end, good or bad (CTRL-4). */
  afterWaiting<T>(look: () => T): T | Promise<T> {
    const { membership, managedSwarm: swarm } = this;
    const why = membership && swarm?.leaderless(membership.nodeID);
    if (!swarm || !why || why.code === 'Unknown') return look();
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

  /** Why an overlay cannot be made on this node (CTRL-63; a worker has words of its own). */
  noOverlayHere(): string {
    const { checksNetworks } = this.profile;
    return this.membership && !this.locked && !this.expired && !checksNetworks
      ? 'Cannot create a multi-host network from a worker node. Please create the network from a manager node.'
      : initOrJoin;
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

  /** Hears the engine's own events and, on a manager, the swarm's; the result ends it. */
  subscribeEvents(listener: (event: EventMessage) => void): () => void {
    const stop = this.daemon.events.follow(listener);
    // The node may come to manage a swarm later, or another one.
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

  /** Lets a stream end with the engine. */
  hold(sink: StreamSink): void {
    this.#streams.add(sink);
    sink.onClose(() => this.#streams.delete(sink));
  }

  endStreams(): void {
    for (const sink of [...this.#streams]) sink.end();
  }

  /** A network of this node alone. Throws NetworkError. */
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
    // What nobody named is chosen.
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
