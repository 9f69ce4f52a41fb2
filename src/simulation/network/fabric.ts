import type { Profile, Trouble } from '../../api';
import type { Micros, Random, Simulation } from '../runtime';
import { hashText } from '../runtime/hash';
import { Controller } from './controller/controller';
import type { FabricContext, FabricNode } from './controller/fabric-context';
import { OverlayTunnel } from './controller/tunnel';
import { DataPlane } from './data-plane';
import type { Era } from './eras/era';
import type { StoredLegacyDiscovery } from './eras/legacy-discovery';
import { LegacyDiscovery } from './eras/legacy-discovery';
import type { Links } from './gossip/links';
import type { LossRates, StoredLoss } from './gossip/loss';
import type { StoredMembership } from './gossip/membership';
import { Membership } from './gossip/membership';
import type { NetworkDbEntry, NetworkNamesSnapshot, StoredNetworkNames } from './gossip/networkdb';
import { NetworkDb } from './gossip/networkdb';
import type { NetworkController, SandboxEndpoint, Tunnel } from './libnetwork';
import { serviceBackends } from './loadbalancer/virtual-server';
import { ServiceRecords } from './records/service-records';
import type { HostResolvConf } from './resolver/resolv-conf';
import type { StoredUpstream } from './resolver/upstream';
import { Upstream } from './resolver/upstream';

/** The stored form of a node. Its index in the list is its number. */
interface StoredFabricNode extends Omit<FabricNode, 'number'> {
  /** True if the machine was removed permanently. */
  readonly removed?: boolean;
}

export interface StoredFabric {
  /** The seed of all randomness in the gossip. */
  readonly seed: number;
  readonly nodes: readonly StoredFabricNode[];
  /** The time of the pending change to links or node liveness, if one hasn't been applied yet. */
  readonly changedAt?: number;
  readonly membership: StoredMembership;
  readonly networks: readonly NetworkNamesSnapshot[];
  readonly lamport: readonly number[];
  /** The packet loss of container traffic. */
  readonly loss: readonly StoredLoss[];
  readonly upstream: StoredUpstream;
  readonly old?: StoredLegacyDiscovery;
}

/**
 * The traffic that a fault affects: gossip (port 7946), container packets (VXLAN, port 4789), only encrypted packets
 * (ESP), or all.
 */
export type Plane = 'gossip' | 'data' | 'esp' | 'both';

/** A NetworkDB entry as one node sees it, with the owner's name in place of its number. */
export type NetworkDbRow = Omit<NetworkDbEntry, 'owner'> & { readonly owner: string };

/**
 * The network shared by all nodes' libnetworks, with the faults that can be injected between them. Nodes are identified
 * by name.
 */
export class NetworkFabric {
  readonly upstream: Upstream;
  /** The service discovery of engines before swarm mode. */
  readonly old: LegacyDiscovery | undefined;
  /** A callback that loads a node's stored state, if that hasn't been restored yet. */
  wake: (node: string) => void = () => {};
  readonly #sim: Simulation;
  readonly #random: Random;
  readonly #seed: number;
  readonly #nodes: FabricNode[] = [];
  readonly #byName = new Map<string, { readonly node: FabricNode; readonly controller: Controller }>();
  readonly #membership: Membership;
  readonly #db: NetworkDb;
  readonly #dataPlane = new DataPlane();
  readonly #surroundings: FabricContext;
  /** The time of the pending change to links or node liveness, if one hasn't been applied yet. */
  #changedAt: number | undefined;

  constructor(options: FabricOptions) {
    const { sim, random, profile } = options;
    this.#sim = sim;
    this.#random = random;
    this.upstream = options.upstream ?? new Upstream();
    const { era = '1.12' } = options;
    this.old = era === '1.12' ? undefined : new LegacyDiscovery(era, sim, profile);
    const seed = options.stored?.seed ?? hashText(random.stream('gossip').hexId(16));
    this.#seed = seed;
    this.#membership = new Membership(seed);
    this.#db = new NetworkDb(
      seed,
      this.#membership,
      () => sim.now,
      () => this.#applyFaults(),
    );
    this.#surroundings = {
      sim,
      profile,
      db: this.#db,
      membership: this.#membership,
      dataPlane: this.#dataPlane,
      upstream: this.upstream,
      old: this.old,
      hostResolvConf: options.hostResolvConf ?? { nameservers: this.upstream.servers, search: [], options: [] },
      dnsRandom: random.stream('dns'),
      node: (number) => this.#nodes[number]!,
      locate: (networkID, address) => this.#locate(networkID, address),
    };
  }

  get state(): StoredFabric {
    const { old } = this;
    return {
      seed: this.#seed,
      nodes: this.#nodes.map(({ number, ...node }) => ({
        ...node,
        ...(this.#byName.get(node.name)?.node.number !== number && { removed: true }),
      })),
      ...(this.#changedAt !== undefined && { changedAt: this.#changedAt }),
      membership: this.#membership.state,
      networks: this.#db.state,
      lamport: this.#db.lamport,
      loss: this.#dataPlane.loss.state,
      upstream: this.upstream.state,
      ...(old && { old: old.state }),
    };
  }

  /** Recreates the stored nodes and their controllers in a new fabric. */
  restoreNodes({ nodes, old, membership }: StoredFabric): void {
    if (old) this.old?.restore(old);
    for (const { removed, ...rest } of nodes) {
      const node = { number: this.#membership.add(), ...rest };
      this.#nodes.push(node);
      if (removed) continue;
      const controller = new Controller(this.#surroundings, node, this.#random.stream(`network of ${node.name}`));
      this.#byName.set(node.name, { node, controller });
    }
    this.#membership.restore(membership);
  }

  /** Registers a network's stored endpoint table, which is restored on first use. */
  restoreNames(networkID: string, make: () => StoredNetworkNames): void {
    this.#db.restoreLater(networkID, make);
  }

  /** Completes the restore, after all faults are in place. */
  finishRestoring({ lamport, loss, upstream, changedAt }: StoredFabric): void {
    this.#db.restoreLamport(lamport);
    this.#dataPlane.loss.restore(loss);
    this.upstream.restore(upstream);
    this.#changedAt = changedAt;
  }

  /**
   * Yields the nodes whose endpoints have this address, according to the endpoint tables. Searches all networks by
   * default.
   */
  *nodesWith(address: string, networkIDs = this.#db.networkIDs): Generator<string> {
    for (const id of networkIDs) for (const node of this.#db.ownersOf(id, address)) yield this.#nodes[node]!.name;
  }

  /** Adds a machine. Faults identify it by name, so a duplicate name throws. */
  addNode(name: string, address: string, interfaces: readonly string[] = ['eth0']): NetworkController {
    if (this.#byName.has(name)) throw new Error(`there is a node ${name} already`);
    this.#beforeChange();
    const random = this.#random.stream(`network of ${name}`);
    const node: FabricNode = {
      number: this.#membership.add(),
      name,
      address,
      gossipName: random.hexId(12),
      interfaces,
    };
    this.#nodes.push(node);
    const controller = new Controller(this.#surroundings, node, random);
    this.#byName.set(name, { node, controller });
    if (!this.#membership.whole || !this.#membership.links.whole) this.#topologyChanged();
    return controller;
  }

  /** Saves the state of the DNS random stream, and returns a function that restores it. */
  checkpointDnsRandom(): () => void {
    return this.#surroundings.dnsRandom.mark();
  }

  controller(name: string): NetworkController {
    return this.#requireNode(name).controller;
  }

  moveNode(name: string, address: string): void {
    this.#requireNode(name).node.address = address;
  }

  /** Removes a machine permanently. The other nodes drop its entries (DISC-90). */
  removeNode(name: string): void {
    const { node, controller } = this.#requireNode(name);
    this.#applyFaults();
    controller.powerOff();
    this.#db.evict(node.number);
    this.#byName.delete(name);
    this.#membership.setAlive(node.number, false);
    this.#membership.retire(node.number);
    this.#membership.forget(node.number);
  }

  /**
   * Cuts a node's power, which drops its sandboxes and overlays. Other nodes detect that gradually (DISC-100 …
   * DISC-103), or at once if `leaves` is true (DISC-90).
   */
  kill(name: string, leaves = false): void {
    const { node, controller } = this.#requireNode(name);
    if (!this.#membership.isAlive(node.number)) return;
    this.#beforeChange();
    controller.powerOff();
    if (leaves) this.#db.evict(node.number);
    this.#membership.setAlive(node.number, false);
    this.#topologyChanged();
  }

  /** Powers a machine on again, with only its local networks. Its old entries are discarded (DISC-88). */
  revive(name: string): void {
    const { node } = this.#requireNode(name);
    if (this.#membership.isAlive(node.number)) return;
    this.#beforeChange();
    this.#db.evict(node.number);
    this.#membership.forget(node.number);
    this.#membership.setAlive(node.number, true);
    this.#topologyChanged();
    this.#applyFaults();
  }

  /** Breaks or restores the direct link between two nodes. */
  setReachable(a: string, b: string, reachable: boolean, plane: Plane = 'both'): void {
    this.#fault(plane, (links) => links.setReachable(this.#number(a), this.#number(b), reachable));
  }

  /** Cuts a node off from all others. */
  cut(name: string, plane: Plane = 'both'): void {
    this.#fault(plane, (links) => links.setCut(this.#number(name), true));
  }

  /** Undoes one `cut` of a node. Partitions stay. */
  reconnect(name: string, plane: Plane = 'both'): void {
    this.#fault(plane, (links) => links.setCut(this.#number(name), false));
  }

  /** Partitions the cluster into groups. The unlisted nodes form one more group. */
  partition(groups: readonly (readonly string[])[], plane: Plane = 'both'): void {
    const numbers = groups.map((group) => group.map((name) => this.#number(name)));
    this.#fault(plane, (links) => links.partition(numbers));
  }

  /** Undoes every cut, partition and broken link. Dead machines stay dead. */
  heal(plane: Plane = 'both'): void {
    this.#fault(plane, (links) => links.heal());
    if (plane === 'both') this.#dataPlane.esp.heal();
  }

  /** Sets the packet loss of gossip or container traffic from now on. Rates are from 0 to 1. */
  lose(plane: 'gossip' | 'data', everywhere: number, nodes: ReadonlyMap<string, number> = new Map()): void {
    const rates: LossRates = {
      everywhere,
      nodes: new Map([...nodes].map(([name, share]) => [this.#number(name), share])),
    };
    const loss = plane === 'gossip' ? this.#membership.loss : this.#dataPlane.loss;
    if (loss.never && everywhere === 0 && nodes.size === 0) return;
    loss.set(this.#sim.now, rates);
  }

  /** Starts or stops the key-value store used before swarm mode. The nodes in `cut` can't reach it. */
  setStore(running: boolean, cut: readonly string[]): void {
    this.old?.store.change(running, new Set(cut.map((name) => this.#number(name))));
  }

  /** True if container packets get from one node to another, on a plain or encrypted network. */
  reaches(a: string, b: string, encrypted = false): boolean {
    return this.#dataPlane.reaches(this.#number(a), this.#number(b), encrypted);
  }

  /** Sets the physical network, and its faults that drop only some packets. */
  setUnderlay(given: Pick<DataPlane, 'underlay' | 'limits' | 'badCards' | 'withoutIpvs'>): void {
    Object.assign(this.#dataPlane, given);
  }

  /** Returns an overlay's tunnel between two different nodes. */
  tunnel(networkID: string, from: string, to: string): Tunnel | undefined {
    this.#applyFaults();
    const { node, controller } = this.#requireNode(from);
    const network = controller.findNetwork(networkID);
    if (from === to || network?.driver !== 'overlay') return undefined;
    return new OverlayTunnel(this.#surroundings, network, node, this.#requireNode(to).node);
  }

  /** Returns the nodes that have a container of this name on an overlay. */
  nodesNaming(networkID: string, name: string): readonly string[] {
    if (!this.#db.networkIDs.includes(networkID)) return [];
    const entries = [...this.#db.table(networkID).index.containers(name.toLowerCase())];
    return entries.flatMap(({ head, owner }) => (head.record ? this.#nodes[owner]!.name : []));
  }

  /**
   * Makes one node, or all nodes, miss a container's removal and keep its record. Returns false if no node has the
   * record.
   */
  keepStale(containerID: string, node?: string): boolean {
    return this.#db.keepStale(containerID, node === undefined ? undefined : this.#number(node));
  }

  get stale(): Pick<NetworkDb, 'hasStale' | 'dropStale'> {
    return this.#db;
  }

  /** Returns the records of a service's ended tasks that a node still holds on an overlay. */
  staleRecords(node: string, networkID: string, serviceID: string): readonly Trouble[] {
    const number = this.#number(node);
    if (!this.#db.isMember(networkID, number)) return [];
    return serviceBackends(this.#db.table(networkID), this.#db.viewOf(networkID, number), serviceID)
      .filter(({ record }) => record.staleFrom !== undefined && !record.serviceDisabled)
      .map(({ record }) => ({ kind: 'stale-record', node, service: record.serviceName, address: record.endpointIP }));
  }

  /**
   * Returns true if a node has joined an overlay after `since`, and would have other addresses for a name if it had
   * joined at another moment between then and now (DISC-54).
   */
  dependsOnJoinTime(node: string, networkID: string, name: string, since: Micros): boolean {
    const number = this.#number(node);
    if ((this.#db.joinedAt(networkID, number) ?? since) <= since) return false;

    const view = this.#db.viewOf(networkID, number);
    const addresses = (joinedAt: Micros) =>
      new ServiceRecords(this.#db.table(networkID), { ...view, joinedAt }, this.#surroundings.profile)
        .lookup(name)
        .map(({ address }) => address)
        .sort();
    return String(addresses(since)) !== String(addresses(this.#sim.now));
  }

  gossipName(name: string): string {
    return this.#requireNode(name).node.gossipName;
  }

  /** Returns the loss rate of container packets from one node to another. */
  lost(a: string, b: string): number {
    return a === b ? 0 : this.#dataPlane.loss.between(this.#number(a), this.#number(b), this.#sim.now);
  }

  /** Returns the current contents of a node's NetworkDB (TALK-12). */
  networkdb(name: string): readonly NetworkDbRow[] {
    return this.#db.dump(this.#number(name)).map((entry) => ({ ...entry, owner: this.#nodes[entry.owner]!.name }));
  }

  /**
   * Returns the nodes that a node considers dead, and since when. Nodes that it has forgotten are omitted (DISC-87).
   */
  failed(name: string): readonly { readonly node: string; readonly since: number }[] {
    this.#applyFaults();
    const observer = this.#number(name);
    return [...this.#byName.values()].flatMap(({ node }) => {
      const since = this.#membership.deadSince(observer, node.number, this.#sim.now);
      const known = since !== undefined && !this.#membership.hasForgotten(observer, node.number, this.#sim.now);
      return known ? [{ node: node.name, since }] : [];
    });
  }

  get hostResolvConf(): HostResolvConf {
    return this.#surroundings.hostResolvConf;
  }

  set hostResolvConf(conf: HostResolvConf) {
    this.#surroundings.hostResolvConf = conf;
  }

  #fault(plane: Plane, change: (links: Links) => void): void {
    if (plane === 'data' || plane === 'both') change(this.#dataPlane.vxlan);
    if (plane === 'esp') change(this.#dataPlane.esp);
    if (plane === 'data' || plane === 'esp') return;
    this.#beforeChange();
    change(this.#membership.links);
    this.#topologyChanged();
  }

  /**
   * Applies pending changes from an earlier instant. Changes at the same instant are merged, so a heal followed at once
   * by a cut has no effect.
   */
  #beforeChange(): void {
    if (this.#changedAt !== undefined && this.#changedAt < this.#sim.now) this.#applyFaults();
  }

  #topologyChanged(): void {
    this.#changedAt = this.#sim.now;
  }

  #applyFaults(): void {
    const at = this.#changedAt;
    if (at === undefined) return;
    this.#changedAt = undefined;
    this.#db.partsWillChange(at);
    this.#membership.change(at);
    this.#db.partsChanged(at);
  }

  #locate(networkID: string, address: string): { node: number; endpoint: SandboxEndpoint } | undefined {
    for (const name of this.nodesWith(address, [networkID])) this.wake(name);
    for (const { node, controller } of this.#byName.values()) {
      const endpoint = controller.endpointAt(networkID, address);
      if (endpoint) return { node: node.number, endpoint };
    }
    return undefined;
  }

  #number(name: string): number {
    return this.#requireNode(name).node.number;
  }

  #requireNode(name: string): { readonly node: FabricNode; readonly controller: Controller } {
    const known = this.#byName.get(name);
    if (!known) throw new Error(`there is no node ${name}`);
    return known;
  }
}

export interface FabricOptions {
  readonly sim: Simulation;
  /** The parent of the network fabric's named random streams. No numbers are drawn from it directly. */
  readonly random: Random;
  readonly profile: Profile;
  readonly upstream?: Upstream;
  readonly hostResolvConf?: HostResolvConf;
  /** The generation of service discovery. Defaults to swarm mode (1.12). */
  readonly era?: Era;
  readonly stored?: StoredFabric;
}

export function createNetworkFabric(options: FabricOptions): NetworkFabric {
  return new NetworkFabric(options);
}
