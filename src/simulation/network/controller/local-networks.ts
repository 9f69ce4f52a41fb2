import type { Profile, SubnetStatus } from '../../../api';
import { isAnySubnet } from '../../../api';
import type { Micros } from '../../runtime';
import { memoizeByObject } from '../../runtime/once';
import { stripPrefixLength } from '../address';
import type { AssignedPool, Prefix } from '../ipam';
import { cidrsOverlap, Ipam, localDefaultPools, overlapError, parsePrefix, prefixesOverlap } from '../ipam';
import type { LocalNetwork, LocalSubnet, SubnetRequest } from '../libnetwork';
import { NetworkError } from '../libnetwork';
import type { EndpointRecord, NodeTableView } from '../records/endpoint-record';
import type { StoredTable } from '../records/endpoint-table';
import { EndpointTable } from '../records/endpoint-table';

interface LocalEntry {
  network: LocalNetwork;
  /** The IPAM pool ID of each subnet. */
  readonly pools: readonly string[];
  /** The subnets in use. Each overlay that comes to the node is checked against them for overlap. */
  readonly claimed: readonly Prefix[];
  readonly table: EndpointTable;
}

/** The stored form of a node-local network, with its endpoint table. */
export interface StoredLocalNetwork {
  readonly network: LocalNetwork;
  /** The network's endpoint table. Omitted if it was never written to. */
  readonly table?: StoredTable;
}

const prefixesOf = memoizeByObject((subnets: readonly SubnetRequest[]): Prefix[] =>
  subnets.map(({ subnet = '' }) => parsePrefix(subnet)).filter((prefix) => prefix !== undefined),
);

/** Manages the node-local networks, with their address pools and endpoint tables. */
export class LocalNetworks {
  readonly #ipam: Ipam;
  /** The subnet reserved for a network that is about to be created. */
  #promised: AssignedPool | undefined;
  readonly #networks = new Map<string, LocalEntry>();
  readonly #profile: Profile;

  /** `ownPrefix` is this engine's IPv6 /48, from which each network gets a /64. `address` is the machine's address. */
  constructor(profile: Profile, ownPrefix: string, address: string) {
    this.#profile = profile;
    this.#ipam = new Ipam({
      defaults: localDefaultPools,
      defaults6: [{ base: ownPrefix, size: 64 }],
      // An engine avoids the subnet of its machine's own address, as happens with Docker-in-Docker.
      reserved: address.startsWith('172.') ? [`${address}/32`] : [],
      profile,
    });
  }

  get state(): StoredLocalNetwork[] {
    return [...this.#networks.values()].map(({ network, table }) => {
      const stored = table.state;
      return { network, ...(stored.sequence > 0 && { table: stored }) };
    });
  }

  get promised(): string | undefined {
    return this.#promised?.subnet;
  }

  /** Replaces a new engine's networks with the stored networks. */
  restore(networks: readonly StoredLocalNetwork[], promised: string | undefined): void {
    for (const id of [...this.#networks.keys()]) this.remove(id);
    for (const { network, table } of networks) {
      this.add(network, network.subnets);
      const local = this.#networks.get(network.id)!;
      // Use the stored network object, not the one that `add` built: only it shows which settings the node chose
      // itself.
      local.network = network;
      if (table) local.table.restore(table);
    }
    if (promised !== undefined) this.#promised = this.#ipam.requestPool({ subnet: promised });
  }

  get(id: string): LocalNetwork | undefined {
    return this.#networks.get(id)?.network;
  }

  all(): Iterable<LocalNetwork> {
    return [...this.#networks.values()].map((local) => local.network);
  }

  usePools(pools = localDefaultPools): void {
    this.#ipam.useDefaults(pools);
  }

  /** Reserves the next default subnet for a network that will be added with `promised` set. */
  reserveSubnet(): void {
    this.#promised ??= this.#ipam.requestPool();
  }

  /**
   * Adds a network, and chooses subnets and gateways that aren't specified. Throws NetworkError and keeps nothing on
   * failure.
   */
  add(network: LocalNetwork, subnets: readonly SubnetRequest[], promised = false): LocalNetwork {
    if (network.configOnly) {
      // A config-only network claims no subnets.
      const kept = subnets.flatMap((wanted) =>
        wanted.subnet ? [{ ...wanted, subnet: wanted.subnet, gateway: wanted.gateway ?? '' }] : [],
      );
      const complete: LocalNetwork = { ...network, subnets: kept };
      this.#networks.set(network.id, { network: complete, pools: [], claimed: [], table: new EndpointTable() });
      return complete;
    }
    const pools: string[] = [];
    const chosen: LocalSubnet[] = [];
    try {
      for (const wanted of subnets) {
        const kept = promised && !wanted.ipv6 ? this.#promised : undefined;
        if (kept) this.#promised = undefined;
        else if (wanted.subnet) this.#cancelReservation(wanted.subnet);
        const pool =
          kept ??
          this.#ipam.requestPool({
            ...(wanted.subnet && { subnet: wanted.subnet }),
            ...(wanted.range && { range: wanted.range }),
            ...(wanted.ipv6 && { ipv6: true }),
          });
        pools.push(pool.id);
        const gateway = stripPrefixLength(this.#gateway(pool.id, wanted.gateway));
        this.#reserve(pool.id, wanted.subnet ?? pool.subnet, wanted.auxiliary ?? {});
        chosen.push({
          ...wanted,
          subnet: wanted.subnet && !isAnySubnet(wanted.subnet) ? wanted.subnet : pool.subnet,
          gateway,
          ...(wanted.subnet && !wanted.gateway && { gatewayChosen: true }),
          ...(!wanted.subnet && { subnetChosen: true }),
        });
      }
    } catch (error) {
      for (const pool of pools) this.#ipam.releasePool(pool);
      throw error;
    }
    const complete: LocalNetwork = { ...network, subnets: chosen };
    this.#networks.set(network.id, {
      network: complete,
      pools,
      claimed: prefixesOf(chosen),
      table: new EndpointTable(),
    });
    return complete;
  }

  #gateway(pool: string, wanted = ''): string {
    try {
      return this.#ipam.requestAddress(pool, wanted);
    } catch (error) {
      if (!(error instanceof NetworkError) || error.reason !== 'exhausted') throw error;
      const why = this.#profile.oldWords ? error.message.replace(/^n/, 'N') : error.message;
      throw new NetworkError('exhausted', `failed to allocate gateway (${wanted}): ${why}`);
    }
  }

  /** Skips a default subnet, as older engines do when a driver rejects a network after its subnet was allocated. */
  skipSubnet(): void {
    this.#ipam.releasePool(this.#ipam.requestPool().id);
  }

  /** Releases the subnet reserved for a future network if an explicitly requested subnet overlaps it. */
  #cancelReservation(subnet: string): void {
    if (!this.#promised || !cidrsOverlap(subnet, this.#promised.subnet)) return;
    this.#ipam.releasePool(this.#promised.id);
    this.#promised = undefined;
  }

  /** Reserves auxiliary addresses, so that no endpoint gets them. */
  #reserve(pool: string, subnet: string, addresses: Readonly<Record<string, string>>): void {
    for (const [name, address] of Object.entries(addresses)) {
      try {
        this.#ipam.requestAddress(pool, address);
      } catch (error) {
        if (!(error instanceof NetworkError)) throw error;
        const which = `(${name}:${address})`;
        if (error.reason === 'forbidden') {
          throw new NetworkError('system', `failed to allocate secondary ip address ${which}: ${error.message}`);
        }
        throw new NetworkError('forbidden', `auxiliary address: ${which} must belong to the master pool: ${subnet}`);
      }
    }
  }

  /**
   * Throws if a subnet overlaps a local network's. As in real engines, such an overlap also keeps an overlay off the
   * node.
   */
  refuseOverlap(wanted: readonly SubnetRequest[]): void {
    const given = prefixesOf(wanted);
    for (const [index, prefix] of given.entries()) {
      const collides = (other: Prefix) => prefixesOverlap(prefix, other);
      if (given.slice(index + 1).some(collides)) throw overlapError(this.#profile);
      for (const { claimed } of this.#networks.values()) if (claimed.some(collides)) throw overlapError(this.#profile);
    }
  }

  usage(id: string): Readonly<Record<string, SubnetStatus>> {
    return Object.assign({}, ...(this.#networks.get(id)?.pools ?? []).map((pool) => this.#ipam.usage(pool)));
  }

  remove(id: string): void {
    for (const pool of this.#networks.get(id)?.pools ?? []) this.#ipam.releasePool(pool);
    this.#networks.delete(id);
  }

  /** Allocates the wanted address or the lowest free one, as CIDR. Returns '' if the network has no subnets. */
  takeAddress(id: string, wanted: string | undefined): string {
    const { pools, network } = this.#networks.get(id)!;
    if (pools.length === 0) return '';
    if (wanted) return this.#takeWanted(pools, wanted);
    try {
      return this.#ipam.requestAddress(pools[0]!);
    } catch (error) {
      if (!(error instanceof NetworkError) || error.reason !== 'exhausted') throw error;
      const where = `this network's address pools: ${network.name} (${id})`;
      throw new NetworkError('exhausted', `no available IPv4 addresses on ${where}`);
    }
  }

  /** Allocates an endpoint's additional IPv6 address. Returns '' unless the network is dual-stack. */
  takeSecondAddress(id: string, wanted?: string): string {
    const { pools, network } = this.#networks.get(id)!;
    const place = network.subnets.findIndex(({ subnet }) => subnet.includes(':'));
    if (!network.ipv6 || place < 1) return '';
    return this.#ipam.requestAddress(pools[place]!, wanted);
  }

  releaseAddress(id: string, address: string): void {
    for (const pool of this.#networks.get(id)?.pools ?? []) this.#ipam.releaseAddress(pool, address);
  }

  /** Writes an entry, or deletes it if `record` is undefined. The node sees the change at once. */
  write(id: string, key: string, owner: number, record: EndpointRecord | undefined, now: Micros): void {
    const table = this.#networks.get(id)?.table;
    if (!table || (!record && !table.entries.has(key))) return;
    const entry = table.write(key, owner, record, now, { lamport: 0, members: 1, era: 0 });
    entry.head.previous = undefined;
    if (record) return;
    table.unindex(entry);
    table.drop(entry);
  }

  table(id: string): EndpointTable | undefined {
    return this.#networks.get(id)?.table;
  }

  /** Allocates a specific address from the pool that contains it. */
  #takeWanted(pools: readonly string[], wanted: string): string {
    for (const pool of pools) {
      try {
        return this.#ipam.requestAddress(pool, wanted);
      } catch (error) {
        if (!(error instanceof NetworkError) || error.reason !== 'invalid') throw error;
      }
    }
    const why = `nvalid address ${stripPrefixLength(wanted)}: It does not belong to any of this network's subnets`;
    throw this.#profile.oldWords ? new NetworkError('system', `I${why}`) : new NetworkError('invalid', `i${why}`);
  }
}

/** A node's view of the endpoint table of a node-local network, where every write is visible at once. */
export const localTableView: NodeTableView = {
  joinedAt: Number.NEGATIVE_INFINITY,
  see: (entry) => {
    const { record, lamport, at } = entry.head;
    return record && { entry, record, lamport, since: at };
  },
};
