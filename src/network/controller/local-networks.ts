import type { Profile, SubnetStatus } from '../../api';
import { isAnySubnet } from '../../api';
import type { Micros } from '../../sim';
import { once } from '../../sim/once';
import { hostOf } from '../address';
import type { AssignedPool, Prefix } from '../ipam';
import { Ipam, localDefaultPools, overlap, overlaps, parsePrefix, prefixesOverlap } from '../ipam';
import type { LocalNetwork, LocalSubnet, WantedSubnet } from '../libnetwork';
import { NetworkError } from '../libnetwork';
import type { EndpointRecord, Sight } from '../records/endpoint-record';
import type { StoredTable } from '../records/endpoint-table';
import { EndpointTable } from '../records/endpoint-table';

interface Local {
  network: LocalNetwork;
  /** One for each subnet. */
  readonly pools: readonly string[];
  /** The subnets that it claims. Each overlay that comes to the node is compared with them. */
  readonly claimed: readonly Prefix[];
  readonly table: EndpointTable;
}

/** A network of one node as it is stored, with its names. */
export interface StoredLocalNetwork {
  readonly network: LocalNetwork;
  /** Absent while nobody had a name there. */
  readonly table?: StoredTable;
}

const prefixesOf = once((subnets: readonly WantedSubnet[]): Prefix[] =>
  subnets.map(({ subnet = '' }) => parsePrefix(subnet)).filter((prefix) => prefix !== undefined),
);

/** The networks of one node alone, with their addresses and their names. */
export class LocalNetworks {
  readonly #ipam: Ipam;
  /** A subnet that is kept for a network to come. */
  #promised: AssignedPool | undefined;
  readonly #networks = new Map<string, Local>();
  readonly #profile: Profile;

  /** `ownPrefix`: 48 bits of IPv6 that are this engine's, as CIDR; its networks have 64 each. `address` is its machine's. */
  constructor(profile: Profile, ownPrefix: string, address: string) {
    this.#profile = profile;
    this.#ipam = new Ipam({
      defaults: localDefaultPools,
      defaults6: [{ base: ownPrefix, size: 64 }],
      // An engine leaves out the subnet of its own interface, as one in a container does.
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

  /** The subnet that is kept for a network to come. */
  get promised(): string | undefined {
    return this.#promised?.subnet;
  }

  /** Takes over networks that were stored, in place of those that a new engine has. */
  restore(networks: readonly StoredLocalNetwork[], promised: string | undefined): void {
    for (const id of [...this.#networks.keys()]) this.remove(id);
    for (const { network, table } of networks) {
      this.add(network, network.subnets);
      const local = this.#networks.get(network.id)!;
      // As it was made: what its creator left open is among it.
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

  /** Takes the next of the engine's own subnets for a network to come, which is added as `promised`. */
  promise(): void {
    this.#promised ??= this.#ipam.requestPool();
  }

  /** Adds a network, its subnets and gateways chosen where they are not given. Throws NetworkError; nothing is kept then. */
  add(network: LocalNetwork, subnets: readonly WantedSubnet[], promised = false): LocalNetwork {
    if (network.configOnly) {
      // What is only kept for others claims nothing.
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
        else if (wanted.subnet) this.#breakPromise(wanted.subnet);
        const pool =
          kept ??
          this.#ipam.requestPool({
            ...(wanted.subnet && { subnet: wanted.subnet }),
            ...(wanted.range && { range: wanted.range }),
            ...(wanted.ipv6 && { ipv6: true }),
          });
        pools.push(pool.id);
        const gateway = hostOf(this.#gateway(pool.id, wanted.gateway));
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

  /** A driver refused a network after it had got one of the engine's own subnets: older engines go on behind it. */
  skipSubnet(): void {
    this.#ipam.releasePool(this.#ipam.requestPool().id);
  }

  /** Who asks for a subnet by name gets it as long as nobody has it. */
  #breakPromise(subnet: string): void {
    if (!this.#promised || !overlaps(subnet, this.#promised.subnet)) return;
    this.#ipam.releasePool(this.#promised.id);
    this.#promised = undefined;
  }

  /** Keeps addresses from being given. */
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

  /** Throws where one of the subnets is taken: no overlay comes then (recorded). */
  refuseOverlap(wanted: readonly WantedSubnet[]): void {
    const given = prefixesOf(wanted);
    for (const [index, one] of given.entries()) {
      const collides = (other: Prefix) => prefixesOverlap(one, other);
      if (given.slice(index + 1).some(collides)) throw overlap(this.#profile);
      for (const { claimed } of this.#networks.values()) if (claimed.some(collides)) throw overlap(this.#profile);
    }
  }

  /** What is in use of a network's subnets. */
  usage(id: string): Readonly<Record<string, SubnetStatus>> {
    return Object.assign({}, ...(this.#networks.get(id)?.pools ?? []).map((pool) => this.#ipam.usage(pool)));
  }

  remove(id: string): void {
    for (const pool of this.#networks.get(id)?.pools ?? []) this.#ipam.releasePool(pool);
    this.#networks.delete(id);
  }

  /** An address of the network as CIDR: the wanted one, or the lowest free. Empty where the network has no subnets. */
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

  /** The address of IPv6 that an endpoint has beside its other one; empty where the network has none for it. */
  takeSecondAddress(id: string, wanted?: string): string {
    const { pools, network } = this.#networks.get(id)!;
    const place = network.subnets.findIndex(({ subnet }) => subnet.includes(':'));
    if (!network.ipv6 || place < 1) return '';
    return this.#ipam.requestAddress(pools[place]!, wanted);
  }

  giveAddress(id: string, address: string): void {
    for (const pool of this.#networks.get(id)?.pools ?? []) this.#ipam.releaseAddress(pool, address);
  }

  /** Writes or (without a record) deletes an entry; known on this node at once. */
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

  /** The pool that the address belongs to decides. */
  #takeWanted(pools: readonly string[], wanted: string): string {
    for (const pool of pools) {
      try {
        return this.#ipam.requestAddress(pool, wanted);
      } catch (error) {
        if (!(error instanceof NetworkError) || error.reason !== 'invalid') throw error;
      }
    }
    const why = `nvalid address ${hostOf(wanted)}: It does not belong to any of this network's subnets`;
    throw this.#profile.oldWords ? new NetworkError('system', `I${why}`) : new NetworkError('invalid', `i${why}`);
  }
}

/** On a node's own networks everything is known as soon as it is written. */
export const localSight: Sight = {
  joinedAt: Number.NEGATIVE_INFINITY,
  see: (entry) => {
    const { record, lamport, at } = entry.head;
    return record && { entry, record, lamport, since: at };
  },
};
