import type { Micros } from '../../runtime';
import { hashText } from '../../runtime/hash';
import type { EndpointRecord, NodeTableView, TableEntry, Version, VisibleEntry } from '../records/endpoint-record';
import type { StoredTable, TableSnapshot } from '../records/endpoint-table';
import { EndpointTable } from '../records/endpoint-table';
import { settledBy, spreadArrival } from './epidemic';
import type { Membership } from './membership';
import { reapEntryInterval, reconnectInterval } from './parameters';
import { hashToFraction } from './stateless-random';

/** A node's membership in a network. */
interface Member {
  readonly node: number;
  readonly joinedAt: Micros;
  readonly era: number;
  /**
   * The time from which the member has the full table, including entries written before a partition. Infinity while it
   * can't reach a node that has them.
   */
  fullAt: Micros;
  /** The number of undeleted table entries that this member node owns. */
  live: number;
}

interface PendingWrite {
  readonly entry: TableEntry;
  readonly version: Version;
}

interface Part {
  readonly members: Member[];
  readonly before: number;
  merged: boolean;
}

/** One network's table, its members, and the writes that may not have reached them all yet. */
interface NetworkState {
  readonly id: string;
  readonly salt: number;
  readonly table: EndpointTable;
  readonly members: Map<number, Member>;
  /** The recent writes, in order. The first `settled` of them have reached all members. */
  recent: PendingWrite[];
  settled: number;
  readonly tombstones: PendingWrite[];
  reaped: number;
  /** The highest Lamport time that every member of the network has seen. */
  witnessed: number;
}

/** A table entry as one node sees it, for `/lab/nodes/{id}/networkdb`. */
export interface NetworkDbEntry {
  readonly network: string;
  readonly key: string;
  readonly owner: number;
  readonly lamport: number;
  readonly since: Micros;
  readonly record: EndpointRecord | undefined;
  /** The time at which a tombstone is reaped (DISC-86). */
  readonly reapAt?: Micros;
}

/** A network's stored gossip state. Nodes are identified by number. */
export interface StoredNetworkNames extends StoredTable {
  readonly id: string;
  /** The network's members. `fullAt` is null while the node can't reach a member with the full table. */
  readonly members: readonly (readonly [node: number, joinedAt: Micros, era: number, fullAt: Micros | null])[];
  readonly witnessed: number;
}

/** A snapshot of a network's gossip state, with entries that are serialized lazily. */
export type NetworkNamesSnapshot = Omit<StoredNetworkNames, 'entries'> & TableSnapshot;

/**
 * A model of NetworkDB: each network has a table that the entries' owners write and gossip to its members (DISC-80 …
 * DISC-91).
 *
 * All nodes share one log per network. A write's arrival at a node is computed on demand from the seed, the round and
 * the node. So nothing is scheduled, an idle cluster costs nothing, and a write's cost is independent of the number of
 * nodes.
 */
export class NetworkDb {
  readonly #seed: number;
  readonly #membership: Membership;
  readonly #now: () => Micros;
  readonly #networks = new Map<string, NetworkState>();
  readonly #lamport: number[] = [];
  /** Loaders of the stored networks that haven't been accessed yet. */
  readonly #stored = new Map<string, () => StoredNetworkNames>();

  /** `catchUp` applies pending connectivity changes, and is called before every use. */
  constructor(seed: number, membership: Membership, now: () => Micros, catchUp: () => void) {
    this.#seed = seed;
    this.#membership = membership;
    this.#now = () => {
      catchUp();
      return now();
    };
  }

  get lamport(): readonly number[] {
    return Array.from(this.#lamport, (time) => time ?? 0);
  }

  get state(): NetworkNamesSnapshot[] {
    return [...this.#all()].map(({ id, table, members, witnessed }) => ({
      id,
      members: [...members.values()].map(
        ({ node, joinedAt, era, fullAt }) => [node, joinedAt, era, Number.isFinite(fullAt) ? fullAt : null] as const,
      ),
      witnessed,
      ...table.snapshot(),
    }));
  }

  restore(stored: StoredNetworkNames): void {
    const network = this.#network(stored.id);
    const { table, members } = network;
    network.witnessed = stored.witnessed;
    table.restore(stored);
    for (const [node, joinedAt, era, fullAt] of stored.members)
      members.set(node, { node, joinedAt, era, fullAt: fullAt ?? Number.POSITIVE_INFINITY, live: 0 });
    const pending: PendingWrite[] = [];
    for (const entry of table.entries.values()) {
      const member = members.get(entry.owner);
      if (member && entry.head.record) member.live++;
      if (entry.head.settled && !entry.head.record) network.tombstones.push({ entry, version: entry.head });
      for (let version: Version | undefined = entry.head; version; version = version.previous)
        if (!version.settled) pending.push({ entry, version });
    }
    const inOrder = (a: PendingWrite, b: PendingWrite) => a.version.sequence - b.version.sequence;
    network.recent = pending.sort(inOrder);
    network.tombstones.sort(inOrder);
  }

  /** Registers a stored network, to be restored on first access. */
  restoreLater(id: string, make: () => StoredNetworkNames): void {
    // Create the empty network now, to preserve the order of networks.
    this.#network(id);
    this.#stored.set(id, make);
  }

  restoreLamport(times: readonly number[]): void {
    for (const [node, time] of times.entries()) this.#lamport[node] = time;
  }

  /** Returns a network's table, creating it on first use. */
  table(networkID: string): EndpointTable {
    return this.#network(networkID).table;
  }

  get networkIDs(): readonly string[] {
    return [...this.#networks.keys()];
  }

  /** Yields the nodes that own entries with an address on a network. */
  *ownersOf(networkID: string, address: string): Generator<number> {
    for (const { owner } of this.#load(networkID)?.table.index.addresses(address) ?? []) yield owner;
  }

  isMember(networkID: string, node: number): boolean {
    return this.#load(networkID)?.members.has(node) ?? false;
  }

  joinedAt(networkID: string, node: number): Micros | undefined {
    return this.#load(networkID)?.members.get(node)?.joinedAt;
  }

  /**
   * Joins a node to a network and syncs it with all reachable members (DISC-84). A real engine waits for the sync
   * before it connects a container, so containers never see a partial table.
   */
  join(networkID: string, node: number): void {
    const network = this.#network(networkID);
    if (network.members.has(node)) return;
    const now = this.#now();
    const source = this.#fullSource(network, node, now);
    const fullAt = source === 'elsewhere' ? Number.POSITIVE_INFINITY : now;
    network.members.set(node, { node, joinedAt: now, era: this.#membership.era, fullAt, live: 0 });
  }

  /** Removes a node from a network, and deletes its entries and its view of the table (DISC-80). */
  leave(networkID: string, node: number): void {
    const network = this.#load(networkID);
    const member = network?.members.get(node);
    if (!network || !member) return;
    if (member.live > 0) {
      for (const entry of network.table.entries.values()) {
        if (entry.owner === node && entry.head.record) this.write(networkID, entry.key, node, undefined);
      }
    }
    network.members.delete(node);
    if (network.members.size === 0) this.#networks.delete(networkID);
  }

  /**
   * Writes an entry as its owner, or deletes it if `record` is undefined. Deleting a missing entry does nothing
   * (DISC-85).
   */
  write(networkID: string, key: string, owner: number, record: EndpointRecord | undefined): void {
    const network = this.#network(networkID);
    if (!record && !network.table.entries.get(key)?.head.record) return;
    const now = this.#now();
    this.#settle(network, now);
    const lamport = Math.max(this.#lamport[owner] ?? 0, network.witnessed) + 1;
    this.#lamport[owner] = lamport;
    const entry = network.table.write(key, owner, record, now, {
      lamport,
      members: Math.max(1, network.members.size),
      era: this.#membership.era,
    });
    const member = network.members.get(owner);
    if (member) member.live += (record ? 1 : 0) - (entry.head.previous?.record ? 1 : 0);
    network.recent.push({ entry, version: entry.head });
  }

  /**
   * Gives one node, or all nodes, copies of a container's entries that survive deletion (DISC-79). Returns false if no
   * node has such an entry.
   */
  keepStale(containerID: string, only: number | undefined): boolean {
    const now = this.#now();
    let isKept = false;
    for (const [network, entry] of this.#entriesOf(containerID, false))
      for (const member of network.members.values()) {
        const seen = member.node === (only ?? member.node) && this.#see(network, member, entry, now);
        if (!seen) continue;
        this.write(network.id, `${entry.key}@${member.node}`, member.node, { ...seen.record, staleFrom: entry.owner });
        isKept = true;
      }
    return isKept;
  }

  hasStale(containerID: string): boolean {
    return this.#entriesOf(containerID, true).length > 0;
  }

  dropStale(containerID: string): void {
    for (const [{ id }, { key, owner }] of this.#entriesOf(containerID, true)) this.write(id, key, owner, undefined);
  }

  #entriesOf(containerID: string, isStale: boolean): (readonly [NetworkState, TableEntry])[] {
    const fits = ({ head: { record } }: TableEntry) =>
      record?.containerID === containerID && (record.staleFrom !== undefined) === isStale;
    return [...this.#all()].flatMap((network) =>
      [...network.table.entries.values()].filter(fits).map((entry) => [network, entry] as const),
    );
  }

  /** Returns a node's current view of a network's table. The view is empty if the node isn't a member. */
  viewOf(networkID: string, node: number): NodeTableView {
    const network = this.#network(networkID);
    const member = network.members.get(node);
    const now = this.#now();
    if (!member) return { joinedAt: Number.POSITIVE_INFINITY, see: () => undefined };
    return {
      joinedAt: member.joinedAt,
      see: (entry) => this.#see(network, member, entry, now),
      lost: (entry) => this.#lost(network, member, entry, now),
    };
  }

  #lost(network: NetworkState, member: Member, entry: TableEntry, now: Micros): EndpointRecord | undefined {
    if (this.#membership.undisturbed) return undefined;

    const deadSince = this.#membership.deadSince(member.node, entry.owner, now);
    if (deadSince === undefined || deadSince <= member.joinedAt) return undefined;

    for (let version: Version | undefined = entry.head; version; version = version.previous)
      if (this.#arrival(network, member, entry, version) <= deadSince) return version.record;
    return undefined;
  }

  /** Returns the time until which a node's view of a network stays unchanged, barring writes and faults. */
  steadyUntil(networkID: string, node: number): Micros {
    const now = this.#now();
    const network = this.#load(networkID);
    const member = network?.members.get(node);
    if (!network || !member) return Number.POSITIVE_INFINITY;
    this.#settle(network, now);
    if (network.settled < network.recent.length) return now;
    let until = this.#membership.nextLivenessChange(node, now);
    if (member.fullAt > now) until = Math.min(until, member.fullAt);
    return until;
  }

  /** Returns the members of a network that a node knows and considers alive, in join order (API-36). */
  peers(networkID: string, node: number): number[] {
    const network = this.#network(networkID);
    const own = network.members.get(node);
    if (!own) return [];
    const now = this.#now();
    const nodes = this.#membership.size;
    return [...network.members.values()]
      .filter((member) => {
        if (member.node === node) return true;
        if (this.#membership.deadSince(node, member.node, now) !== undefined) return false;
        if (member.joinedAt <= own.joinedAt) return true;
        return spreadArrival(this.#seed, network.salt ^ 0x4e45, member.node, node, nodes, member.joinedAt) <= now;
      })
      .map((member) => member.node);
  }

  /** Returns all entries that a node has now, including tombstones (TALK-12). */
  dump(node: number): NetworkDbEntry[] {
    const now = this.#now();
    const result: NetworkDbEntry[] = [];
    for (const network of this.#all()) {
      const member = network.members.get(node);
      if (!member) continue;
      this.#settle(network, now);
      for (const entry of network.table.entries.values()) {
        // Skip an entry of which this node has a stale copy, because the copy hides the original.
        if (network.table.entries.get(`${entry.key}@${node}`)?.head.record) continue;
        const seen = this.#see(network, member, entry, now);
        const key = entry.key.replace(/@.*/, '');
        if (!seen && key !== entry.key) continue;
        const common = { network: network.id, key, owner: seen?.record.staleFrom ?? entry.owner };
        if (seen) {
          result.push({ ...common, lamport: seen.lamport, since: seen.since, record: seen.record });
          continue;
        }
        const { head } = entry;
        const arrival = this.#arrival(network, member, entry, head);
        if (head.record || arrival > now) continue;
        const reapAt = arrival + reapEntryInterval;
        if (reapAt > now) result.push({ ...common, lamport: head.lamport, since: arrival, record: undefined, reapAt });
      }
    }
    return result;
  }

  /** Marks the writes that have reached all members as settled. Call it before a partition starts, changes or heals. */
  partsWillChange(now: Micros): void {
    for (const network of this.#all()) this.#settle(network, now);
  }

  /** Resumes the gossip of writes that haven't reached all members, after a partition started, changed or healed. */
  partsChanged(now: Micros): void {
    for (const network of this.#all()) {
      this.#syncLateJoiners(network, now);
      const parts = this.#partsOf(network);
      for (let index = network.settled; index < network.recent.length; index++) {
        this.#continueSpreading(network, network.recent[index]!, parts, now);
      }
    }
  }

  /** Removes a node's entries and memberships after it restarted (DISC-88) or left the cluster. */
  evict(node: number): void {
    for (const network of this.#all()) {
      for (const entry of network.table.entries.values()) {
        if (entry.owner !== node) continue;
        this.#lamport[node] = Math.max(this.#lamport[node] ?? 0, entry.head.lamport);
        network.table.unindex(entry);
        network.table.drop(entry);
        if (entry.head.record) network.table.forget(entry.head.record);
      }
      network.recent = network.recent.slice(network.settled).filter((pending) => pending.entry.owner !== node);
      network.settled = 0;
      network.members.delete(node);
    }
  }

  /** Returns a network by ID, restoring it first if necessary. */
  #load(id: string): NetworkState | undefined {
    const make = this.#stored.get(id);
    if (make) {
      this.#stored.delete(id);
      this.restore(make());
    }
    return this.#networks.get(id);
  }

  #all(): Iterable<NetworkState> {
    for (const id of [...this.#stored.keys()]) this.#load(id);
    return this.#networks.values();
  }

  #network(id: string): NetworkState {
    let network = this.#load(id);
    if (!network) {
      network = {
        id,
        salt: hashText(id),
        table: new EndpointTable(),
        members: new Map(),
        recent: [],
        settled: 0,
        tombstones: [],
        reaped: 0,
        witnessed: 0,
      };
      this.#networks.set(id, network);
    }
    return network;
  }

  #see(network: NetworkState, member: Member, entry: TableEntry, now: Micros): VisibleEntry | undefined {
    for (let version: Version | undefined = entry.head; version; version = version.previous) {
      let since = this.#arrival(network, member, entry, version);
      if (since > now) continue;
      if (!version.record) return undefined;
      let record = version.record;
      if (record.staleFrom !== undefined && entry.owner !== member.node) return undefined;
      let bulk = entry.owner !== member.node && version.at <= member.joinedAt;
      if (!this.#membership.undisturbed && entry.owner !== member.node) {
        if (this.#membership.deadSince(member.node, entry.owner, now) !== undefined) return undefined;
        const found = this.#membership.foundAgain(member.node, entry.owner, now);
        if (found !== undefined && found >= since) {
          since = found;
          bulk = true;
        }
      }
      // A disabled entry that arrives by bulk sync is treated as new, and so is enabled (DISC-64).
      if (bulk && record.serviceDisabled) record = { ...record, serviceDisabled: false };
      return { entry, record, lamport: version.lamport, since };
    }
    return undefined;
  }

  /** Returns when a version of an entry reaches a member, or infinity while a partition prevents that. */
  #arrival(network: NetworkState, member: Member, entry: TableEntry, version: Version): Micros {
    const { node } = member;
    if (node === entry.owner) return version.at;
    const bySync = version.at <= member.joinedAt;
    if (this.#membership.undisturbed) {
      return bySync ? member.joinedAt : this.#gossipArrival(network, entry.owner, node, version.members, version.at);
    }
    return Math.min(
      this.#directArrival(network, member, entry, version, bySync),
      this.#relayedArrival(network, member, version),
    );
  }

  /**
   * Returns when a write reaches a member by gossip or by its initial sync, or infinity if a partition gets in the way.
   */
  #directArrival(network: NetworkState, member: Member, entry: TableEntry, version: Version, bySync: boolean): Micros {
    const { node } = member;
    const membership = this.#membership;
    if (bySync && version.era !== member.era) {
      // The member joined after both this write and a later change of connectivity. If the write was still spreading at
      // that change, `#relayedArrival` computes its arrival. Otherwise it arrives with the full table.
      return version.settled || version.spreads === undefined ? member.fullAt : Number.POSITIVE_INFINITY;
    }
    if (!membership.connected(node, entry.owner, version.era)) return Number.POSITIVE_INFINITY;
    const at = bySync ? member.joinedAt : this.#gossipArrival(network, entry.owner, node, version.members, version.at);
    return at < membership.endOf(version.era) || version.spreads === undefined ? at : Number.POSITIVE_INFINITY;
  }

  /** Returns when a write reaches a member through the nodes that had it when the connected components changed. */
  #relayedArrival(network: NetworkState, member: Member, version: Version): Micros {
    let first = Number.POSITIVE_INFINITY;
    for (const spread of version.spreads ?? []) {
      if (this.#membership.componentOf(member.node, spread.era) !== spread.component) continue;
      if (spread.era < member.era) continue;
      const at =
        spread.at <= member.joinedAt
          ? member.joinedAt
          : this.#gossipArrival(network, spread.component + 1, member.node, version.members, spread.at, true);
      if (at < first && at < this.#membership.endOf(spread.era)) first = at;
    }
    return first;
  }

  /**
   * Returns when gossip from `origin` reaches `node`. If `relayed`, the source is a whole group of connected nodes, and
   * `origin` only identifies that group.
   */
  #gossipArrival(
    network: NetworkState,
    origin: number,
    node: number,
    members: number,
    at: Micros,
    relayed = false,
  ): Micros {
    const { loss } = this.#membership;
    const lost = loss.never ? 0 : loss.between(relayed ? node : origin, node, at);
    return spreadArrival(this.#seed, network.salt, origin, node, members, at, lost);
  }

  /** Groups a network's live members by connected component, and marks the components that have just merged. */
  #partsOf(network: NetworkState): Map<number, Part> {
    const membership = this.#membership;
    const parts = new Map<number, Part>();
    for (const member of network.members.values()) {
      if (!membership.isAlive(member.node)) continue;
      const component = membership.componentOf(member.node, membership.era);
      const before = membership.componentOf(member.node, membership.era - 1);
      const part = parts.get(component);
      if (!part) parts.set(component, { members: [member], before, merged: false });
      else {
        part.members.push(member);
        if (part.before !== before) part.merged = true;
      }
    }
    return parts;
  }

  /**
   * Continues to spread a write in each connected component where a member has it. Components that just merged first
   * wait to reconnect.
   */
  #continueSpreading(
    network: NetworkState,
    { entry, version }: PendingWrite,
    parts: Map<number, Part>,
    now: Micros,
  ): void {
    const { era } = this.#membership;
    version.spreads ??= [];
    for (const [component, part] of parts) {
      const known = part.members.some((member) => this.#arrival(network, member, entry, version) <= now);
      if (!known) continue;
      const delay = part.merged ? hashToFraction(this.#seed, version.at % 1_000_003, component, era) : 0;
      version.spreads.push({ era, component, at: now + Math.floor(delay * reconnectInterval) });
    }
  }

  /**
   * Schedules a sync for members that joined without access to the full table, once they can reach a member that has
   * it.
   */
  #syncLateJoiners(network: NetworkState, now: Micros): void {
    for (const member of network.members.values()) {
      if (member.fullAt !== Number.POSITIVE_INFINITY) continue;
      const source = this.#fullSource(network, member.node, now);
      if (source === 'nowhere') member.fullAt = now;
      else if (source !== 'elsewhere') member.fullAt = this.#membership.reconnectTime(member.node, source.node, now);
    }
  }

  /**
   * Finds a reachable member with the full table. Returns 'elsewhere' if all such members are unreachable, and
   * 'nowhere' if none is left.
   */
  #fullSource(network: NetworkState, node: number, now: Micros): Member | 'elsewhere' | 'nowhere' {
    let any = false;
    for (const member of network.members.values()) {
      if (member.node === node || member.fullAt > now || !this.#membership.isAlive(member.node)) continue;
      if (this.#membership.connected(member.node, node)) return member;
      any = true;
    }
    return any ? 'elsewhere' : 'nowhere';
  }

  /**
   * Cleans up the writes that all members have: drops older versions, and removes tombstones from the index and later
   * from the table.
   */
  #settle(network: NetworkState, now: Micros): void {
    if (this.#membership.whole) {
      const eraStart = this.#membership.startOf(this.#membership.era);
      while (network.settled < network.recent.length) {
        const { entry, version } = network.recent[network.settled]!;
        const started = Math.max(version.at, eraStart + reconnectInterval);
        const loss = this.#membership.loss.worst(started);
        if (settledBy(version.members, started, loss) >= now) break;
        version.previous = undefined;
        version.settled = true;
        network.witnessed = Math.max(network.witnessed, version.lamport);
        if (!version.record && entry.head === version) {
          network.table.unindex(entry);
          network.tombstones.push({ entry, version });
        }
        network.settled++;
      }
      if (network.settled > 1_024 && network.settled * 2 > network.recent.length) {
        network.recent = network.recent.slice(network.settled);
        network.settled = 0;
      }
    }
    while (network.reaped < network.tombstones.length) {
      const { entry, version } = network.tombstones[network.reaped]!;
      const loss = this.#membership.loss.worst(version.at);
      if (settledBy(version.members, version.at, loss) + reapEntryInterval >= now) break;
      if (entry.head === version) network.table.drop(entry);
      network.reaped++;
    }
    if (network.reaped > 1_024 && network.reaped * 2 > network.tombstones.length) {
      network.tombstones.splice(0, network.reaped);
      network.reaped = 0;
    }
  }
}
