import type { EndpointResource } from '../../../api';
import { inKeyOrder } from '../../../api';
import type { EndpointOptions, LocalNetwork } from '../libnetwork';
import { isNodeLocal } from '../libnetwork';
import type { EndpointRecord } from '../records/endpoint-record';
import type { EndpointTable } from '../records/endpoint-table';
import type { Endpoint, StoredEndpoint } from './endpoint';
import { gatewayOf, macAddressOf } from './endpoint';
import type { FabricContext } from './fabric-context';
import type { LocalNetworks } from './local-networks';

const noAliases: readonly string[] = [];
const noLinks: Readonly<Record<string, string>> = {};
const nothing: ReadonlyMap<string, Endpoint> = new Map();

/** The owner of an endpoint, with the key and name under which networks list it (API-36). */
export interface EndpointOwner {
  readonly key: string;
  readonly name: string;
  readonly sandboxID: string;
}

/** Manages one node's endpoints: their addresses, their listing in networks, and their records. */
export class Endpoints {
  readonly #surroundings: FabricContext;
  readonly #node: number;
  readonly #local: LocalNetworks;
  readonly #newId: () => string;
  /** The endpoints by network ID, then by the key of their owner (a container or load balancer). */
  readonly #listed = new Map<string, Map<string, Endpoint>>();
  /** The last interface index. The first indexes belong to the machine's own interfaces. */
  #interfaces = 4;

  constructor(surroundings: FabricContext, node: number, local: LocalNetworks, newId: () => string) {
    this.#surroundings = surroundings;
    this.#node = node;
    this.#local = local;
    this.#newId = newId;
  }

  /** Returns a network's endpoints by the key of their owner (a container or load balancer). */
  on(networkID: string): ReadonlyMap<string, Endpoint> {
    return this.#listed.get(networkID) ?? nothing;
  }

  /** Returns a network's endpoints in the Engine API's format. */
  resources(networkID: string): Readonly<Record<string, EndpointResource>> {
    return inKeyOrder([...this.on(networkID)].map(([key, endpoint]) => [key, resourceOf(endpoint)]));
  }

  get interfaces(): number {
    return this.#interfaces;
  }

  set interfaces(last: number) {
    this.#interfaces = last;
  }

  /** Serializes an endpoint. `owner` is the name of its owner. */
  state(endpoint: Endpoint, owner: string): StoredEndpoint {
    const { id, network, address, gateway, macAddress, aliases, links, priority, published } = endpoint;
    const stored: { -readonly [K in keyof StoredEndpoint]: StoredEndpoint[K] } = { id, network: network.id };
    if (address !== '') stored.address = address;
    if (gateway !== '') stored.gateway = gateway;
    if (endpoint.address6) stored.address6 = endpoint.address6;
    if (macAddress !== undefined) stored.macAddress = macAddress;
    if (aliases.length > 0) stored.aliases = aliases;
    if (links !== noLinks) stored.links = links;
    if (priority !== 0) stored.priority = priority;
    if (endpoint.interfaceIndex !== 0) stored.interface = [endpoint.interfaceIndex, endpoint.interfaceName] as const;
    if (endpoint.listedName !== owner) stored.listedName = endpoint.listedName;
    if (published) stored.published = true;
    return stored;
  }

  /**
   * Restores an endpoint and claims its address. If no endpoint table has its DNS record, the `record` callback builds
   * one.
   */
  restore(
    stored: StoredEndpoint,
    network: LocalNetwork,
    owner: EndpointOwner,
    record: (endpoint: Endpoint) => EndpointRecord,
  ): Endpoint {
    const [interfaceIndex, interfaceName] = stored.interface ?? [0, ''];
    const endpoint: Endpoint = {
      id: stored.id,
      network,
      address: stored.address ?? '',
      gateway: stored.gateway ?? '',
      ...(stored.address6 !== undefined && { address6: stored.address6 }),
      ...(stored.macAddress !== undefined && { macAddress: stored.macAddress }),
      aliases: stored.aliases ?? noAliases,
      links: stored.links ?? noLinks,
      priority: stored.priority ?? 0,
      interfaceIndex,
      interfaceName,
      listedName: '',
      published: undefined,
    };
    this.rename(endpoint, { ...owner, name: stored.listedName ?? owner.name });
    if (isNodeLocal(network))
      for (const address of [stored.address, stored.address6])
        if (address) this.#local.takeAddress(network.id, address);
    if (stored.address && network.scope === 'global')
      this.#surroundings.old?.store.takeAddress(network.id, stored.address);
    if (!stored.published) return endpoint;
    endpoint.published = this.#tableOf(network)?.entries.get(stored.id)?.head.record ?? record(endpoint);
    return endpoint;
  }

  /** Sorts each network's endpoints into creation order. */
  sortByCreation(): void {
    for (const [id, listed] of this.#listed) {
      const inOrder = [...listed].sort(([, a], [, b]) => a.interfaceIndex - b.interfaceIndex);
      this.#listed.set(id, new Map(inOrder));
    }
  }

  /** Returns a network's endpoint table, or undefined for a network in the key-value store. */
  #tableOf(network: LocalNetwork): EndpointTable | undefined {
    if (isNodeLocal(network)) return this.#local.table(network.id);
    return network.scope === 'global' ? undefined : this.#surroundings.db.table(network.id);
  }

  /** Creates an endpoint, allocates its address and lists it in the network. Throws NetworkError. */
  create(network: LocalNetwork, owner: EndpointOwner, options: EndpointOptions): Endpoint {
    const { old } = this.#surroundings;
    // First remove any endpoint that a crashed engine left behind for this container.
    if (old) this.cleanStale(network.id, owner.key);
    const address = this.#local.get(network.id)
      ? this.#local.takeAddress(network.id, options.address)
      : old && network.scope === 'global'
        ? old.store.takeAddress(network.id, options.address)
        : (options.address ?? '');
    const address6 = this.#local.get(network.id) ? this.#local.takeSecondAddress(network.id, options.address6) : '';
    const id = this.#newId();
    // Containers on an overlay reach the outside through docker_gwbridge, never through the overlay's own gateway.
    const gateway = isNodeLocal(network) ? gatewayOf(network, address.includes(':')) : '';
    const endpoint: Endpoint = {
      id,
      network,
      address,
      gateway: address === '' ? '' : gateway,
      address6: address6 || undefined,
      macAddress: options.macAddress || undefined,
      aliases: options.aliases ?? noAliases,
      links: options.links ?? noLinks,
      priority: options.priority ?? 0,
      interfaceIndex: address === '' ? 0 : this.#newInterface(),
      interfaceName: '',
      listedName: '',
      published: undefined,
    };
    this.rename(endpoint, owner);
    return endpoint;
  }

  /** Lists the endpoint under its owner's new name. */
  rename(endpoint: Endpoint, owner: EndpointOwner): void {
    const { network } = endpoint;
    endpoint.listedName = owner.name;
    let listed = this.#listed.get(network.id);
    if (!listed) {
      listed = new Map();
      this.#listed.set(network.id, listed);
    }
    listed.set(owner.key, endpoint);
  }

  delete({ network, address, address6 }: Endpoint, owner: EndpointOwner): void {
    this.unlist(network.id, owner.key);
    if (address6) this.#local.releaseAddress(network.id, address6);
    if (address === '') return;
    if (network.scope === 'global') this.#surroundings.old?.store.releaseAddress(network.id, address);
    else this.#local.releaseAddress(network.id, address);
  }

  /** Drops an endpoint whose engine died without notifying other nodes. */
  abandon(endpoint: Endpoint, owner: EndpointOwner): void {
    const { old, sim } = this.#surroundings;
    const { id: key, network, address, published } = endpoint;
    if (!old || !published) {
      // Swarm-mode engines keep DNS names in memory only, so a crash leaves no stale record behind.
      if (published && isNodeLocal(network)) this.#local.write(network.id, key, this.#node, undefined, sim.now);
      this.delete(endpoint, owner);
      return;
    }
    this.unlist(network.id, owner.key);
    const { containerID, name: containerName } = published;
    old.addStale({ key, network, address, node: this.#node, containerID, containerName });
  }

  /** Writes the endpoint's record to its network's table, or deletes it if the endpoint isn't published. */
  publish({ network, published, id }: Endpoint): void {
    const { db, sim, old } = this.#surroundings;
    if (isNodeLocal(network)) this.#local.write(network.id, id, this.#node, published, sim.now);
    else if (network.scope === 'global') old?.store.write(network.id, id, this.#node, published);
    else db.write(network.id, id, this.#node, published);
  }

  unlist(networkID: string, key: string): void {
    const listed = this.#listed.get(networkID);
    listed?.delete(key);
    if (listed?.size === 0) this.#listed.delete(networkID);
  }

  forget(networkID: string): void {
    this.#listed.delete(networkID);
  }

  /** Removes the stale endpoints that a crashed engine left for a container. Returns false if there were none. */
  cleanStale(networkID: string, container: string): boolean {
    const { old, sim } = this.#surroundings;
    let cleaned = false;
    for (const { key, network, node, address } of old?.staleOn(networkID, container) ?? []) {
      if (network.scope === 'global') {
        if (!old!.store.erase(networkID, key, this.#node)) continue;
        old!.store.releaseAddress(networkID, address);
      } else {
        if (node !== this.#node) continue;
        this.#local.write(networkID, key, node, undefined, sim.now);
        this.#local.releaseAddress(networkID, address);
      }
      old!.removeStale(key);
      cleaned = true;
    }
    return cleaned;
  }

  /** Each veth pair takes two interface indexes, and the container's end gets the second. */
  #newInterface(): number {
    this.#interfaces += 2;
    return this.#interfaces;
  }
}

function resourceOf(endpoint: Endpoint): EndpointResource {
  const { address, address6 = '' } = endpoint;
  const six = address.includes(':');
  return {
    Name: endpoint.listedName,
    EndpointID: endpoint.id,
    MacAddress: macAddressOf(endpoint),
    IPv4Address: six ? '' : address,
    IPv6Address: six ? address : address6,
  };
}
