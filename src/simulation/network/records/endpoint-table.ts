import type { Micros } from '../../runtime';
import type {
  Binding,
  EndpointRecord,
  ServiceIdentity,
  StoredServiceIdentity,
  StoredVersion,
  TableEntry,
  Version,
} from './endpoint-record';
import { identityAtJoin, restoredIdentity, restoredVersion, storedIdentity, storedVersion } from './endpoint-record';
import type { Leftover, StoredLeftover } from './leftovers';
import { Leftovers } from './leftovers';
import type { Backends } from './name-index';
import { MultiMap, NameIndex } from './name-index';

/** A consumer of an endpoint table's service bindings, which assigns firewall marks to them. */
export interface BindingReader {
  /** Consumes the unread service bindings of all the reader's tables. Called before closed bindings are discarded. */
  read(): void;
}

const none: readonly Binding[] = [];

/** A stored entry with its versions, newest first. A version without a record is a tombstone. */
export interface StoredEntry {
  readonly key: string;
  readonly owner: number;
  readonly versions: readonly { readonly record?: EndpointRecord; readonly written: StoredVersion }[];
}

export interface StoredTable {
  readonly sequence: number;
  readonly entries: readonly StoredEntry[];
  /**
   * The log of service bindings (periods in which a service has backends). Ended ones keep no virtual IPs or aliases.
   */
  readonly bindings: readonly (Omit<Binding, 'faces' | 'closedAt'> & {
    readonly faces: readonly StoredServiceIdentity[];
    readonly closedAt?: Micros;
  })[];
  readonly leftovers: readonly StoredLeftover[];
}

/** A snapshot of a table, with entries that are serialized lazily. */
export type TableSnapshot = Omit<StoredTable, 'entries'> & { readonly entries: Iterable<StoredEntry> };

/** True if a version will never be modified again. */
const isImmutable = ({ settled, previous }: Version): boolean => settled && previous === undefined;

/**
 * Copies an entry's chain of versions, which later writes may truncate. A snapshot calls this for every entry, so it
 * copies as little as possible.
 */
function noted(version: Version): Version {
  const { record, at, lamport, sequence, previous, members, era, settled, spreads } = version;
  return {
    record,
    at,
    lamport,
    sequence,
    previous: previous && noted(previous),
    members,
    era,
    settled,
    spreads: spreads && [...spreads],
  };
}

/** Serializes an entry's versions, starting at `head`. */
function versionsOf(entry: TableEntry, head: Version): StoredEntry['versions'] {
  const versions: { record?: EndpointRecord; written: StoredVersion }[] = [];
  for (let version: Version | undefined = head; version; version = version.previous)
    versions.push({ ...(version.record && { record: version.record }), written: storedVersion(entry, version) });
  return versions;
}

function* entriesOf(entries: readonly TableEntry[], heads: readonly Version[]): Generator<StoredEntry> {
  for (const [index, entry] of entries.entries())
    yield { key: entry.key, owner: entry.owner, versions: versionsOf(entry, heads[index]!) };
}

/**
 * One network's `endpoint_table`, shared by all nodes. Each node's view is computed on demand (`NodeTableView`).
 * Expired tombstones and versions that no node can still have are dropped.
 */
export class EndpointTable {
  readonly entries = new Map<string, TableEntry>();
  readonly #index = new NameIndex();
  readonly #bindings = new Map<string, Binding>();
  /** The open service bindings by lower-case alias. An alias outlives the backends that had it. */
  readonly #aliased = new MultiMap<Binding>();
  /** The open service bindings by virtual IP, which outlives its backends too. */
  readonly #addressed = new MultiMap<Binding>();
  readonly #leftovers = new Leftovers();
  /**
   * The bindings in order, which determines the virtual servers' numbers (API-36, `LocalLBIndex`). Closed bindings are
   * pruned in batches.
   */
  #log: Binding[] = [];
  /** Each reader's position in the log of service bindings. */
  readonly #readers = new Map<BindingReader, number>();
  /** The entries that aren't indexed yet. The index is built lazily. */
  #unindexed: TableEntry[] = [];
  #sequence = 0;
  /** An upper bound on the number of dropped entries that are still in `#unindexed`. */
  #dropped = 0;

  get state(): StoredTable {
    const noted = this.snapshot();
    return { ...noted, entries: [...noted.entries] };
  }

  /** Takes a snapshot of the table. Entries are serialized during iteration, as there may be very many. */
  snapshot(): TableSnapshot {
    const entries = [...this.entries.values()];
    const heads = entries.map(({ head }) => (isImmutable(head) ? head : noted(head)));
    const bindings = this.#log.map(({ faces, closedAt, ...rest }) => ({
      ...rest,
      faces: faces.map(storedIdentity),
      ...(Number.isFinite(closedAt) && { closedAt }),
    }));
    return {
      sequence: this.#sequence,
      entries: { [Symbol.iterator]: () => entriesOf(entries, heads) },
      bindings,
      leftovers: this.#leftovers.state,
    };
  }

  restore({ sequence, entries, bindings, leftovers }: StoredTable): void {
    for (const { key, owner, versions } of entries) {
      let head: Version | undefined;
      for (const { record, written } of versions.toReversed()) head = restoredVersion(record, written, head);
      const entry: TableEntry = { key, owner, first: versions[0]!.written[0], head: head!, indexed: undefined };
      this.entries.set(key, entry);
      this.#unindexed.push(entry);
    }
    this.#sequence = sequence;
    for (const { faces, closedAt = Number.POSITIVE_INFINITY, ...rest } of bindings) {
      const binding: Binding = { ...rest, faces: faces.map(restoredIdentity), closedAt };
      this.#log.push(binding);
      if (Number.isFinite(closedAt)) continue;
      this.#bindings.set(binding.serviceID, binding);
      for (const { record } of binding.faces) this.#indexBinding(binding, record);
    }
    this.#leftovers.restore(leftovers);
  }

  /** Writes a new version of an entry, or a tombstone if `record` is undefined. */
  write(
    key: string,
    owner: number,
    record: EndpointRecord | undefined,
    at: Micros,
    spread: { readonly lamport: number; readonly members: number; readonly era: number },
  ): TableEntry {
    const known = this.entries.get(key);
    const version: Version = {
      record,
      at,
      lamport: spread.lamport,
      sequence: this.#sequence++,
      previous: known?.head,
      members: spread.members,
      era: spread.era,
      settled: false,
      spreads: undefined,
    };
    const entry: TableEntry = known ?? { key, owner, first: version.sequence, head: version, indexed: undefined };
    if (known) {
      known.head = version;
      if (known.indexed) this.#addToIndex(known, record);
    } else {
      this.entries.set(key, entry);
      this.#unindexed.push(entry);
    }
    this.#updateBinding(version.previous?.record, record, at, owner);
    return entry;
  }

  /** Removes an entry from the name index once no node can have it. Its tombstone may stay in the table. */
  unindex(entry: TableEntry): void {
    for (const record of entry.indexed ?? []) this.#index.remove(entry, record);
    entry.indexed = [];
  }

  drop(entry: TableEntry): void {
    if (this.entries.get(entry.key) === entry) this.entries.delete(entry.key);
    // The name index may never be built, so prune dropped entries from its queue to avoid a memory leak.
    this.#dropped++;
    if (this.#dropped < 64 || this.#dropped * 2 < this.#unindexed.length) return;
    this.#unindexed = this.#unindexed.filter((queued) => !queued.indexed);
    this.#dropped = 0;
  }

  get waiting(): number {
    return this.#unindexed.length;
  }

  /** Removes a backend from its service's binding, for an entry that was dropped without a tombstone. */
  forget(record: EndpointRecord): void {
    this.#updateBinding(record, undefined, 0, 0);
  }

  /** Registers a reader of service bindings, starting at position `read` of the log. */
  attach(reader: BindingReader, read = 0): void {
    this.#readers.set(reader, read);
  }

  readBy(reader: BindingReader): number {
    return this.#readers.get(reader) ?? 0;
  }

  get open(): Iterable<Binding> {
    return this.#bindings.values();
  }

  /** Unregisters a reader of service bindings, and returns the whole log of bindings, read or not. */
  detach(reader: BindingReader): readonly Binding[] {
    this.#readers.delete(reader);
    return this.#log;
  }

  /** Returns a reader's unread service bindings, and advances its position. */
  unread(reader: BindingReader): readonly Binding[] {
    const from = this.#readers.get(reader) ?? 0;
    if (from === this.#log.length) return none;
    this.#readers.set(reader, this.#log.length);
    return this.#log.slice(from);
  }

  /** Prunes closed service bindings once there are many, after letting all readers catch up. */
  #forgetClosed(): void {
    if (this.#log.length < 256 + 2 * this.#bindings.size) return;
    for (const reader of this.#readers.keys()) reader.read();
    this.#log = this.#log.filter(({ closedAt }) => closedAt === Number.POSITIVE_INFINITY);
    for (const reader of this.#readers.keys()) this.#readers.set(reader, this.#log.length);
  }

  binding(serviceID: string): Binding | undefined {
    return this.#bindings.get(serviceID);
  }

  /**
   * Returns a service's virtual IP and aliases as seen by a node that joined at `joinedAt`, or undefined without
   * backends.
   */
  identityOf(serviceID: string, joinedAt: Micros): ServiceIdentity | undefined {
    return identityAtJoin(this.#bindings.get(serviceID)?.faces ?? [], joinedAt);
  }

  /** Returns the virtual IPs without backends that a name still resolves to, on a node that joined at `joinedAt`. */
  leftovers(name: string, joinedAt: Micros): Iterable<Leftover> {
    return this.#leftovers.of(name, joinedAt);
  }

  /** Yields the services that have a name or alias, or had it through an earlier backend (DISC-54). */
  *servicesNamed(name: string): Generator<Backends> {
    const { index } = this;
    yield* index.services(name);
    for (const { serviceID } of this.#aliased.get(name)) {
      const backends = index.service(serviceID);
      if (backends && !backends.names.has(name)) yield backends;
    }
  }

  /** Returns the services that have a virtual IP, or had it through an earlier backend, oldest first (DISC-53). */
  servicesAt(virtualIP: string): Iterable<Backends> {
    const { index } = this;
    const bound = [...this.#addressed.get(virtualIP)].flatMap(({ serviceID }) => index.service(serviceID) ?? []);
    const found = new Set([...index.servicesAt(virtualIP), ...bound]);
    return found.size > 1 ? [...index.allServices()].filter((backends) => found.has(backends)) : found;
  }

  /** The index of all entries that any node may have. Reading it indexes the pending entries. */
  get index(): NameIndex {
    if (this.#unindexed.length > 0) {
      for (const entry of this.#unindexed) {
        if (entry.indexed) continue;
        entry.indexed = [];
        for (let version: Version | undefined = entry.head; version; version = version.previous) {
          this.#addToIndex(entry, version.record);
        }
      }
      this.#unindexed = [];
    }
    return this.#index;
  }

  /** Indexes a record, unless an earlier version of its entry has the same names. */
  #addToIndex(entry: TableEntry, record: EndpointRecord | undefined): void {
    if (!record || entry.indexed!.some((other) => sameNames(other, record))) return;
    entry.indexed!.push(record);
    this.#index.add(entry, record);
  }

  /** Opens a service's binding with its first backend, and closes it with its last. */
  #updateBinding(
    before: EndpointRecord | undefined,
    after: EndpointRecord | undefined,
    at: Micros,
    owner: number,
  ): void {
    if (before && after && before.serviceID === after.serviceID) return;
    if (before && before.serviceID !== '') this.#removeBackend(before, at);
    if (after && after.serviceID !== '') this.#addBackend(after, at, owner);
  }

  #addBackend(record: EndpointRecord, at: Micros, owner: number): void {
    const { serviceID } = record;
    let binding = this.#bindings.get(serviceID);
    if (!binding) {
      binding = { serviceID, openedAt: at, faces: [], backends: 0, closedAt: Number.POSITIVE_INFINITY };
      this.#bindings.set(serviceID, binding);
      this.#log.push(binding);
      this.#forgetClosed();
    }
    binding.backends++;
    const identity = findIdentity(binding.faces, record);
    if (identity) {
      identity.backends++;
      return;
    }
    binding.faces.push({ record, owner, since: at, backends: 1, until: Number.POSITIVE_INFINITY });
    this.#indexBinding(binding, record);
  }

  #indexBinding(binding: Binding, { aliases, virtualIP }: EndpointRecord): void {
    for (const alias of aliases) this.#aliased.add(alias.toLowerCase(), binding);
    this.#addressed.add(virtualIP, binding);
  }

  #removeBackend(record: EndpointRecord, at: Micros): void {
    const binding = this.#bindings.get(record.serviceID);
    if (!binding) return;
    const identity = findIdentity(binding.faces, record);
    if (identity && --identity.backends === 0) identity.until = at;
    if (--binding.backends > 0) return;
    binding.closedAt = at;
    for (const { record: had } of binding.faces) {
      for (const alias of had.aliases) this.#aliased.remove(alias.toLowerCase(), binding);
      this.#addressed.remove(had.virtualIP, binding);
    }
    this.#leftovers.close(binding.serviceID, binding.faces, record, at);
    binding.faces = [];
    this.#bindings.delete(binding.serviceID);
  }
}

/** Finds the service identity that still has backends and has the same virtual IP and aliases as a record. */
function findIdentity(
  faces: readonly ServiceIdentity[],
  { virtualIP, aliases }: EndpointRecord,
): ServiceIdentity | undefined {
  return faces.find(
    (identity) =>
      identity.backends > 0 && identity.record.virtualIP === virtualIP && sameTexts(identity.record.aliases, aliases),
  );
}

function sameNames(a: EndpointRecord, b: EndpointRecord): boolean {
  return (
    a.name === b.name &&
    a.endpointIP === b.endpointIP &&
    a.endpointIP6 === b.endpointIP6 &&
    a.virtualIP === b.virtualIP &&
    a.serviceID === b.serviceID &&
    a.serviceName === b.serviceName &&
    sameTexts(a.aliases, b.aliases) &&
    sameTexts(a.taskAliases, b.taskAliases)
  );
}

function sameTexts(a: readonly string[], b: readonly string[]): boolean {
  return a === b || (a.length === b.length && a.every((text, index) => text === b[index]));
}
