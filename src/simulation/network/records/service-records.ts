import type { Profile } from '../../../api';
import type { Micros } from '../../runtime';
import { addressRecordType } from '../address';
import type { EndpointRecord, NodeTableView, TableEntry, VisibleEntry } from './endpoint-record';
import type { EndpointTable } from './endpoint-table';
import type { Backends } from './name-index';
import { addressesOf, containerNames } from './name-index';

/** The kinds of DNS names, as a trace reports them (TALK-8). */
type RecordKind = 'service VIP' | 'service tasks' | 'container' | 'alias';

/** One address of a name, as one node sees it on one network. */
export interface AddressRecord {
  readonly address: string;
  /** The service ID for a virtual IP (DISC-59), otherwise the endpoint ID. */
  readonly owner: string;
  readonly kind: RecordKind;
  /** The number of the node that wrote the record. */
  readonly learnedFrom: number;
  readonly since: Micros;
}

export interface PointerRecord {
  readonly name: string;
  readonly owner: string;
  readonly learnedFrom: number;
  readonly since: Micros;
}

const tasksPrefix = 'tasks.';

/** One node's view of a network's service records (DISC-50 … DISC-59). */
export class ServiceRecords {
  readonly #table: EndpointTable;
  readonly #tableView: NodeTableView;

  readonly #keepsFirstAliases: boolean;

  constructor(
    table: EndpointTable,
    tableView: NodeTableView,
    { keepsFirstAliases }: Pick<Profile, 'keepsFirstAliases'>,
  ) {
    this.#table = table;
    this.#tableView = tableView;
    this.#keepsFirstAliases = keepsFirstAliases;
  }

  /** Returns a name's IPv4 and IPv6 addresses, without duplicates. The lookup ignores case (DISC-35). */
  lookup(name: string): AddressRecord[] {
    const wanted = name.toLowerCase();
    const found = new Map<string, AddressRecord>();
    const put = (record: AddressRecord) => {
      if (record.address !== '' && !found.has(record.address)) found.set(record.address, record);
    };
    for (const backends of this.#table.servicesNamed(wanted)) this.#service(backends, wanted, put);
    for (const { serviceID, identity } of this.#table.leftovers(wanted, this.#tableView.joinedAt)) {
      const { record, owner: learnedFrom, since } = identity;
      const kind = vipKind(record, wanted);
      if (kind === 'service VIP' || this.#keepsFirstAliases)
        put({ address: record.virtualIP, owner: serviceID, kind, learnedFrom, since });
    }
    if (wanted.startsWith(tasksPrefix)) this.#tasks(wanted.slice(tasksPrefix.length), put);
    for (const entry of this.#table.index.containers(wanted)) {
      const seen = this.#enabled(entry);
      if (!seen || !containerNames(seen.record).includes(wanted)) continue;
      const kind = seen.record.name.toLowerCase() === wanted ? 'container' : 'alias';
      for (const address of addressesOf(seen.record)) put(addressOf(seen, address, kind, entry.key));
    }
    return [...found.values()];
  }

  /** Returns the name of the first container with an address (DISC-56). Virtual IPs have no reverse record. */
  reverse(address: string): PointerRecord | undefined {
    let first: VisibleEntry | undefined;
    for (const entry of this.#table.index.addresses(address)) {
      const seen = this.#enabled(entry);
      if (seen && addressesOf(seen.record).includes(address) && (!first || seen.since < first.since)) first = seen;
    }
    if (!first) return undefined;
    return { name: first.record.name, owner: first.entry.key, learnedFrom: first.entry.owner, since: first.since };
  }

  /**
   * Adds a service's virtual IP, and the addresses of its dnsrr backends (DISC-53). The virtual IP stays while any
   * backend is left, even if disabled (DISC-61).
   */
  #service(backends: Backends, wanted: string, put: (record: AddressRecord) => void): void {
    let first: VisibleEntry | undefined;
    let isNamed = false;
    for (const entry of backends.entries) {
      const seen = this.#tableView.see(entry);
      if (!seen) continue;
      if (!first || seen.since < first.since) first = seen;
      const { record } = seen;
      isNamed ||= namesService(record, wanted);
      if (record.virtualIP === '') {
        if (!record.serviceDisabled && namesService(record, wanted)) {
          put(addressOf(seen, record.endpointIP, 'service tasks', entry.key));
        }
        // Stop early for a large service. Backends are in write order, so the first few show when the node learned the
        // virtual IP.
      } else if (backends.entries.size > 64 && (isNamed || this.#keepsFirstAliases)) break;
    }
    if (!first) {
      this.#lostService(backends, wanted, put);
      return;
    }
    const identity = this.#table.identityOf(backends.serviceID, this.#tableView.joinedAt)?.record ?? first.record;
    // As on real engines, a service that started without a virtual IP doesn't resolve to a later one while old backends
    // remain.
    if (identity.virtualIP === '' || !(this.#keepsFirstAliases ? namesService(identity, wanted) : isNamed)) return;
    put(addressOf(first, identity.virtualIP, vipKind(identity, wanted), backends.serviceID));
  }

  /**
   * Adds the virtual IP of a service whose backends were all on nodes that this one has declared dead. The last backend
   * took only its own names and virtual IP along, so those from before an update stay (DISC-90).
   */
  #lostService({ serviceID, entries }: Backends, wanted: string, put: (record: AddressRecord) => void): void {
    const identity = this.#table.identityOf(serviceID, this.#tableView.joinedAt);
    if (!identity || !namesService(identity.record, wanted)) return;

    const { record, owner: learnedFrom, since } = identity;
    const kind = vipKind(record, wanted);
    const last = [...entries].flatMap((entry) => this.#tableView.lost?.(entry) ?? []).at(-1);
    if (!last || (last.virtualIP === record.virtualIP && namesService(last, wanted))) return;
    if (kind === 'service VIP' || this.#keepsFirstAliases)
      put({ address: record.virtualIP, owner: serviceID, kind, learnedFrom, since });
  }

  /** Adds the addresses of all enabled tasks, for `tasks.<service>` and `tasks.<alias>` (DISC-51). */
  #tasks(service: string, put: (record: AddressRecord) => void): void {
    for (const backends of this.#table.index.services(service)) {
      for (const entry of backends.entries) {
        const seen = this.#enabled(entry);
        if (!seen || !namesService(seen.record, service)) continue;
        put(addressOf(seen, seen.record.endpointIP, 'service tasks', entry.key));
      }
    }
  }

  #enabled(entry: TableEntry): VisibleEntry | undefined {
    const seen = this.#tableView.see(entry);
    return seen && !seen.record.serviceDisabled ? seen : undefined;
  }
}

export function ofFamily<T extends { readonly address: string }>(records: readonly T[], type: 'A' | 'AAAA'): T[] {
  return records.filter((record) => addressRecordType(record.address) === type);
}

function namesService(record: EndpointRecord, wanted: string): boolean {
  return record.serviceName.toLowerCase() === wanted || record.aliases.some((alias) => alias.toLowerCase() === wanted);
}

function vipKind(record: EndpointRecord, wanted: string): RecordKind {
  return record.serviceName.toLowerCase() === wanted ? 'service VIP' : 'alias';
}

function addressOf(seen: VisibleEntry, address: string, kind: RecordKind, owner: string): AddressRecord {
  return { address, owner, kind, learnedFrom: seen.entry.owner, since: seen.since };
}
