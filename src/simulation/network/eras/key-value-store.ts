import type { Profile } from '../../../api';
import type { Micros, Simulation } from '../../runtime';
import { stripPrefixLength } from '../address';
import { Ipam } from '../ipam';
import type { LocalNetwork } from '../libnetwork';
import { NetworkError } from '../libnetwork';
import type { EndpointRecord } from '../records/endpoint-record';
import type { StoredTable } from '../records/endpoint-table';
import { EndpointTable } from '../records/endpoint-table';

interface StoreEntry {
  readonly owner: number;
  readonly record: EndpointRecord;
}

/** One engine's copy of a network's endpoints: its own, and those read from the key-value store. */
interface View {
  readonly table: EndpointTable;
  /** True if the engine has read the key-value store since it started. */
  loaded: boolean;
}

interface GlobalNetwork {
  readonly network: LocalNetwork;
  readonly pools: readonly string[];
  readonly stored: Map<string, StoreEntry>;
  readonly views: Map<number, View>;
}

/** The stored state of the key-value store. Nodes are identified by number. */
export interface StoredKeyValues {
  readonly running: boolean;
  readonly cut: readonly number[];
  readonly since: Micros;
  readonly networks: readonly {
    readonly network: LocalNetwork;
    readonly stored: readonly (StoreEntry & { readonly key: string })[];
    readonly views: readonly { readonly node: number; readonly loaded: boolean; readonly table: StoredTable }[];
  }[];
}

/** The status of a multi-host network's name in the key-value store. */
export type StoreStatus =
  | { readonly found: true }
  /** `waiting` is set if a node has the name but couldn't write it to the store. */
  | { readonly found: false; readonly waiting?: { readonly node: number; readonly since: Micros } };

const overlayPools = [{ base: '10.0.0.0/8', size: 24 }];
const spread = { lamport: 0, members: 1, era: 0 };

/**
 * A model of the Consul store that engines used before swarm mode. It holds the multi-host networks and their
 * endpoints. Each engine watches and caches it, and writes that fail during an outage are made afterwards (TALK-4).
 */
export class KeyValueStore {
  /** The store's URL, as passed to `--cluster-store`. */
  readonly url: string;
  readonly #address: string;
  readonly #sim: Simulation;
  readonly #ipam: Ipam;
  readonly #networks = new Map<string, GlobalNetwork>();
  #running = true;
  #cut: ReadonlySet<number> = new Set();
  #since: Micros;

  constructor(sim: Simulation, profile: Profile, address: string) {
    this.#sim = sim;
    this.#address = address;
    this.url = `consul://${address}`;
    this.#since = sim.now;
    this.#ipam = new Ipam({ defaults: overlayPools, profile });
  }

  get state(): StoredKeyValues {
    const networks = [...this.#networks.values()].map(({ network, stored, views }) => ({
      network,
      stored: [...stored].map(([key, entry]) => ({ key, ...entry })),
      views: [...views].map(([node, { table, loaded }]) => ({ node, loaded, table: table.state })),
    }));
    return { running: this.#running, cut: [...this.#cut], since: this.#since, networks };
  }

  /** Restores the stored state. Endpoints claim their own addresses separately. */
  restore({ running, cut, since, networks }: StoredKeyValues): void {
    this.#running = running;
    this.#cut = new Set(cut);
    this.#since = since;
    for (const { network, stored, views } of networks) {
      const pools = network.subnets.map(({ subnet, range, gateway }) => {
        const pool = this.#ipam.requestPool({ subnet, ...(range && { range }) });
        this.#ipam.requestAddress(pool.id, gateway);
        return pool.id;
      });
      const known = views.map(({ node, loaded, table }) => {
        const view: View = { table: new EndpointTable(), loaded };
        view.table.restore(table);
        return [node, view] as const;
      });
      this.#networks.set(network.id, {
        network,
        pools,
        stored: new Map(stored.map(({ key, ...entry }) => [key, entry])),
        views: new Map(known),
      });
    }
  }

  get running(): boolean {
    return this.#running;
  }

  get since(): Micros {
    return this.#since;
  }

  connected(node: number): boolean {
    return this.#running && !this.#cut.has(node);
  }

  /** Sets whether the key-value store runs, and which nodes can't reach it. Nodes that regain access synchronize. */
  change(running: boolean, cut: ReadonlySet<number>): void {
    const missed = new Set<number>();
    for (const { views } of this.#networks.values()) {
      for (const node of views.keys()) if (!this.connected(node)) missed.add(node);
    }
    if (running !== this.#running) this.#since = this.#sim.now;
    this.#running = running;
    this.#cut = cut;
    for (const global of this.#networks.values()) {
      for (const node of missed) if (this.connected(node)) this.#catchUp(global, node);
    }
  }

  /** Yields the multi-host networks, which the nodes still know while the store is stopped. */
  *networks(): Iterable<LocalNetwork> {
    for (const { network } of this.#networks.values()) yield network;
  }

  network(id: string): LocalNetwork | undefined {
    return this.#networks.get(id)?.network;
  }

  /** Creates a network for `node`, and chooses subnets that aren't specified. Throws NetworkError. */
  create(
    node: number,
    network: LocalNetwork,
    subnets: readonly { readonly subnet?: string; readonly gateway?: string; readonly range?: string }[],
  ): LocalNetwork {
    this.#mustReach(node, 'error getting pools config from store: could not get pools config from store: Get', 'ipam');
    const pools: string[] = [];
    const chosen: { subnet: string; gateway: string; range?: string }[] = [];
    try {
      for (const { subnet, gateway, range } of subnets) {
        const pool = this.#ipam.requestPool({ ...(subnet && { subnet }), ...(range && { range }) });
        pools.push(pool.id);
        const first = stripPrefixLength(this.#ipam.requestAddress(pool.id, gateway));
        chosen.push({ subnet: subnet ?? pool.subnet, gateway: first, ...(range && { range }) });
      }
    } catch (error) {
      for (const pool of pools) this.#ipam.releasePool(pool);
      throw error;
    }
    const complete: LocalNetwork = { ...network, subnets: chosen, scope: 'global' };
    this.#networks.set(network.id, { network: complete, pools, stored: new Map(), views: new Map() });
    return complete;
  }

  /** Removes a network. Throws NetworkError if the store is unreachable or the network has endpoints. */
  remove(node: number, id: string): void {
    const { network, stored, views, pools } = this.#requireNetwork(id);
    this.#mustReach(node, 'failed to get network from store: Get', `network/${id}`);
    if (stored.size > 0 || [...views.values()].some(({ table }) => table.entries.size > 0)) {
      throw new NetworkError('forbidden', `network ${network.name} has active endpoints`);
    }
    for (const pool of pools) this.#ipam.releasePool(pool);
    this.#networks.delete(id);
  }

  takeAddress(id: string, wanted: string | undefined): string {
    return this.#ipam.requestAddress(this.#requireNetwork(id).pools[0]!, wanted);
  }

  releaseAddress(id: string, address: string): void {
    for (const pool of this.#networks.get(id)?.pools ?? []) this.#ipam.releaseAddress(pool, address);
  }

  /** Writes a node's endpoint, or deletes it if `record` is undefined. Other nodes learn of it through the store. */
  write(id: string, key: string, node: number, record: EndpointRecord | undefined): void {
    const global = this.#networks.get(id);
    if (!global) return;
    this.#put(this.#view(global, node), key, node, record);
    if (this.connected(node)) this.#store(global, key, node, record);
  }

  /** Deletes an endpoint that another engine left behind. Returns false if the store is unreachable. */
  erase(id: string, key: string, node: number): boolean {
    const global = this.#networks.get(id);
    if (!global || !this.connected(node)) return false;
    this.#put(this.#view(global, node), key, node, undefined);
    this.#store(global, key, node, undefined);
    return true;
  }

  /** Returns a node's copy of a network's endpoint table, or undefined if the store lacks the network. */
  table(id: string, node: number): EndpointTable | undefined {
    const global = this.#networks.get(id);
    return global && this.#view(global, node).table;
  }

  /** Drops a dead engine's cached endpoint tables. Its entries stay in the key-value store. */
  forgetNode(node: number): void {
    for (const { views } of this.#networks.values()) views.delete(node);
  }

  /** Returns whether a name is in the store and, if not, which node is waiting to write it. */
  status(id: string, name: string): StoreStatus {
    const { stored, views } = this.#requireNetwork(id);
    for (const { record } of stored.values()) if (isNamed(record, name)) return { found: true };
    for (const [node, { table }] of views) {
      for (const { owner, head } of table.entries.values()) {
        if (owner === node && head.record && isNamed(head.record, name)) {
          return { found: false, waiting: { node, since: head.at } };
        }
      }
    }
    return { found: false };
  }

  #requireNetwork(id: string): GlobalNetwork {
    const global = this.#networks.get(id);
    if (!global) throw new NetworkError('not found', `network ${id} not found`);
    return global;
  }

  #mustReach(node: number, doing: string, what: string): void {
    if (this.connected(node)) return;
    const key = what === 'ipam' ? 'ipam/default/config/GlobalDefault/' : what;
    const why = this.#running ? 'no route to host' : 'connection refused';
    throw new NetworkError(
      'system',
      `${doing} http://${this.#address}/v1/kv/docker/network/v1.0/${key}: dial tcp ${this.#address}: ${why}`,
    );
  }

  #view(global: GlobalNetwork, node: number): View {
    let view = global.views.get(node);
    if (!view) {
      view = { table: new EndpointTable(), loaded: false };
      global.views.set(node, view);
      if (this.connected(node)) this.#load(global, view);
    }
    return view;
  }

  #load(global: GlobalNetwork, view: View): void {
    view.loaded = true;
    for (const [key, { owner, record }] of global.stored) this.#put(view, key, owner, record);
  }

  /** Writes or deletes an endpoint in the key-value store, and updates the copies of the other connected nodes. */
  #store(global: GlobalNetwork, key: string, owner: number, record: EndpointRecord | undefined): void {
    if (record) global.stored.set(key, { owner, record });
    else global.stored.delete(key);
    for (const [node, view] of global.views) {
      if (node !== owner && this.connected(node)) this.#put(view, key, owner, record);
    }
  }

  /** Synchronizes a reconnected node: writes its new endpoints, deletes its removed ones, and reads the rest. */
  #catchUp(global: GlobalNetwork, node: number): void {
    const view = this.#view(global, node);
    const { entries } = view.table;
    for (const [key, entry] of [...entries]) {
      if (entry.owner === node) this.#store(global, key, node, entry.head.record);
      else if (!global.stored.has(key)) this.#put(view, key, entry.owner, undefined);
    }
    if (view.loaded) {
      for (const [key, { owner }] of [...global.stored]) {
        if (owner === node && !entries.has(key)) this.#store(global, key, node, undefined);
      }
    }
    this.#load(global, view);
  }

  #put({ table }: View, key: string, owner: number, record: EndpointRecord | undefined): void {
    const known = table.entries.get(key);
    if (record ? known?.head.record === record : !known) return;
    const entry = table.write(key, owner, record, this.#sim.now, spread);
    entry.head.previous = undefined;
    if (record) return;
    table.unindex(entry);
    table.drop(entry);
  }
}

function isNamed(record: EndpointRecord, name: string): boolean {
  const wanted = name.toLowerCase();
  return record.name.toLowerCase() === wanted || record.taskAliases.some((alias) => alias.toLowerCase() === wanted);
}
