import type { EndpointRecord, TableEntry } from './endpoint-record';

type Bucket<T> = T | Set<T>;

/** A multimap with string keys. Most keys have one value, which is stored without a set. */
export class MultiMap<T extends object> {
  readonly #buckets = new Map<string, Bucket<T>>();

  add(key: string, value: T): void {
    const bucket = this.#buckets.get(key);
    if (bucket === undefined) this.#buckets.set(key, value);
    else if (bucket instanceof Set) bucket.add(value);
    else if (bucket !== value) this.#buckets.set(key, new Set([bucket, value]));
  }

  remove(key: string, value: T): void {
    const bucket = this.#buckets.get(key);
    if (bucket === value) this.#buckets.delete(key);
    else if (bucket instanceof Set) {
      bucket.delete(value);
      if (bucket.size === 0) this.#buckets.delete(key);
    }
  }

  *values(): Generator<T> {
    for (const key of this.#buckets.keys()) yield* this.get(key);
  }

  get(key: string): Iterable<T> {
    const bucket = this.#buckets.get(key);
    if (bucket === undefined) return [];
    return bucket instanceof Set ? bucket : [bucket];
  }
}

/** The backends of one service on one network, in write order. */
export interface Backends {
  readonly serviceID: string;
  readonly entries: Set<TableEntry>;
  /** The service's names and aliases, each with the number of backends that have it. */
  readonly names: Map<string, number>;
  /** The virtual IPs that any of the backends has had. */
  readonly virtualIPs: Set<string>;
}

/** Indexes a table's entries by name, address and service. All names are lower case (DISC-57). */
export class NameIndex {
  readonly #containers = new MultiMap<TableEntry>();
  readonly #addresses = new MultiMap<TableEntry>();
  readonly #services = new Map<string, Backends>();
  readonly #serviceNames = new MultiMap<Backends>();
  readonly #virtualIPs = new MultiMap<Backends>();

  add(entry: TableEntry, record: EndpointRecord): void {
    for (const name of containerNames(record)) this.#containers.add(name, entry);
    for (const address of addressesOf(record)) this.#addresses.add(address, entry);
    if (record.serviceID === '') return;
    let backends = this.#services.get(record.serviceID);
    if (!backends) {
      backends = { serviceID: record.serviceID, entries: new Set(), names: new Map(), virtualIPs: new Set() };
      this.#services.set(record.serviceID, backends);
    }
    backends.entries.add(entry);
    backends.virtualIPs.add(record.virtualIP);
    this.#virtualIPs.add(record.virtualIP, backends);
    for (const name of serviceNames(record)) {
      const count = backends.names.get(name) ?? 0;
      backends.names.set(name, count + 1);
      if (count === 0) this.#serviceNames.add(name, backends);
    }
  }

  remove(entry: TableEntry, record: EndpointRecord): void {
    for (const name of containerNames(record)) this.#containers.remove(name, entry);
    for (const address of addressesOf(record)) this.#addresses.remove(address, entry);
    const backends = this.#services.get(record.serviceID);
    if (!backends) return;
    backends.entries.delete(entry);
    for (const name of serviceNames(record)) {
      const count = (backends.names.get(name) ?? 0) - 1;
      if (count > 0) backends.names.set(name, count);
      else {
        backends.names.delete(name);
        this.#serviceNames.remove(name, backends);
      }
    }
    if (backends.entries.size > 0) return;

    this.#services.delete(record.serviceID);
    for (const address of backends.virtualIPs) this.#virtualIPs.remove(address, backends);
  }

  containers(name: string): Iterable<TableEntry> {
    return this.#containers.get(name);
  }

  addresses(address: string): Iterable<TableEntry> {
    return this.#addresses.get(address);
  }

  services(name: string): Iterable<Backends> {
    return this.#serviceNames.get(name);
  }

  servicesAt(virtualIP: string): Iterable<Backends> {
    return this.#virtualIPs.get(virtualIP);
  }

  service(id: string): Backends | undefined {
    return this.#services.get(id);
  }

  allServices(): Iterable<Backends> {
    return this.#services.values();
  }
}

export function addressesOf({ endpointIP, endpointIP6 }: EndpointRecord): readonly string[] {
  return endpointIP6 === undefined ? [endpointIP] : [endpointIP, endpointIP6];
}

/** Returns a container's DNS names, in lower case and without duplicates (DISC-50). */
export function containerNames(record: EndpointRecord): readonly string[] {
  const name = record.name.toLowerCase();
  if (record.taskAliases.length === 0) return [name];
  const names = [name];
  for (const alias of record.taskAliases) {
    const lower = alias.toLowerCase();
    if (!names.includes(lower)) names.push(lower);
  }
  return names;
}

/** Returns a service's DNS names, in lower case and without duplicates (DISC-52). */
export function serviceNames(record: EndpointRecord): readonly string[] {
  const name = record.serviceName.toLowerCase();
  if (record.aliases.length === 0) return [name];
  const names = [name];
  for (const alias of record.aliases) {
    const lower = alias.toLowerCase();
    if (!names.includes(lower)) names.push(lower);
  }
  return names;
}
