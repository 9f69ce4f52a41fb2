import type { Meta } from '../../../api';
import type { Micros, Simulation, Timer } from '../../runtime';
import { deepFreeze } from '../../runtime/freeze';
import type { ObjectKind, StoredObjects, StoredTask } from '../objects';
import { StoreError } from './errors';
import type { KeyIndex } from './key-index';
import { Table } from './table';
import type { Writable } from './task-copy';
import { copyOfTask } from './task-copy';

const copyOf = <K extends ObjectKind>(kind: K, object: StoredObjects[K]): StoredObjects[K] =>
  // Avoid spreading: V8 gives a spread object its own hidden class if it later gets more fields.
  kind === 'task' ? (copyOfTask(object as StoredTask) as StoredObjects[K]) : Object.assign({}, object);

/** A committed transaction's change to one object. */
export type Change = {
  readonly [K in ObjectKind]:
    | { readonly kind: K; readonly action: 'create'; readonly object: StoredObjects[K]; readonly previous?: undefined }
    | {
        readonly kind: K;
        readonly action: 'update';
        readonly object: StoredObjects[K];
        readonly previous: StoredObjects[K];
      }
    | { readonly kind: K; readonly action: 'remove'; readonly object: StoredObjects[K]; readonly previous?: undefined };
}[ObjectKind];

/** A change with its object's row number in the table (`place`), which stays the same while the object exists. */
export type Committed = Change & { readonly place: number };

export interface Watch {
  /** True if some committed changes haven't been delivered to the watcher yet. */
  readonly behind: boolean;
  stop(): void;
}

/** An object to create. The store fills in its version and timestamps. */
export type NewObject<K extends ObjectKind> = Omit<StoredObjects[K], 'Version' | 'CreatedAt' | 'UpdatedAt'>;

/** The write operations of one transaction. Reads go to the store, and see the writes at once. */
export interface Transaction {
  /** Creates an object. Throws `exists` or `name conflict`. */
  create<K extends ObjectKind>(kind: K, object: NewObject<K>): StoredObjects[K];
  /** Stores a copy of the object. Throws `sequence conflict` unless its `Version` matches the stored one (CTRL-16). */
  update<K extends ObjectKind>(kind: K, object: StoredObjects[K]): StoredObjects[K];
  /**
   * Like `update`, but takes ownership of the object instead of copying it. Passing its row number `place` saves a
   * lookup.
   */
  replace<K extends ObjectKind>(kind: K, object: StoredObjects[K], place?: number): StoredObjects[K];
  /** Removes and returns an object. Throws `not found`. */
  remove<K extends ObjectKind>(kind: K, id: string): StoredObjects[K];
}

/** The changes of the running transaction, and the version and time that they all get. */
interface OpenTransaction {
  readonly changes: Committed[];
  readonly Version: Meta['Version'];
  readonly now: string;
}

interface Watcher {
  readonly kinds: number;
  inbox: readonly Committed[];
  /** The number of changes in the watcher's inbox that were already delivered. */
  heard: number;
  /** True if the watcher's array of pending changes is its own copy, not a commit's shared array. */
  own: boolean;
  /** True if a delivery of changes to the watcher is scheduled or waiting. */
  due: boolean;
  readonly deliver: () => void;
  /** The event callback that delivers changes, once the managers can write. */
  readonly wake: () => void;
}

const noChanges: readonly Committed[] = [];

const kindBits: Readonly<Record<ObjectKind, number>> = {
  node: 1,
  service: 2,
  task: 4,
  network: 8,
  secret: 16,
  config: 32,
  cluster: 64,
  volume: 128,
};

function bitsOf(kinds: readonly ObjectKind[]): number {
  return kinds.reduce((bits, kind) => bits | kindBits[kind], 0);
}

/** Filters changes by kind. Returns the same list if all match. */
function changesOf(changes: readonly Committed[], all: number, kinds: number): readonly Committed[] {
  if ((all & ~kinds) === 0) return changes;
  const wanted: Committed[] = [];
  for (const change of changes) if (kindBits[change.kind] & kinds) wanted.push(change);
  return wanted;
}

/**
 * The maximum number of changes delivered to a watcher per event. Events can't be interrupted, so a huge commit would
 * otherwise block the host. The rest follow at the same virtual time, after the events already due.
 */
const maxChangesPerEvent = 500;

type NamedKind = 'service' | 'network' | 'secret' | 'config' | 'volume';
type Named = StoredObjects[NamedKind];

function hasName(kind: ObjectKind): kind is NamedKind {
  return kind === 'service' || kind === 'network' || kind === 'secret' || kind === 'config' || kind === 'volume';
}

const nameOf = ({ Spec }: Named): string => Spec.Name.toLowerCase();

/** Returns a task's slot number, or its node's ID for slot 0 (ORCH-15, ORCH-20). */
function slotOf({ Slot, NodeID }: Pick<StoredTask, 'Slot' | 'NodeID'>): string | number {
  return Slot || (NodeID ?? '');
}

/**
 * The managers' replicated state: indexed tables with atomic transactions. `Version.Index` is the raft index at the
 * transaction's start (CTRL-15). Control loops share only the store, which they watch and write.
 */
export class Store {
  readonly #sim: Simulation;
  readonly #tables: { readonly [K in ObjectKind]: Table<StoredObjects[K]> } = {
    node: new Table(),
    service: new Table(),
    task: new Table(),
    network: new Table(),
    secret: new Table(),
    config: new Table(),
    cluster: new Table(),
    volume: new Table(),
  };
  readonly #watchers = new Set<Watcher>();
  readonly #observers = new Set<{ kinds: number; react: (changes: readonly Committed[]) => void }>();
  readonly #names: { readonly [K in NamedKind]: KeyIndex<StoredObjects[K]> } = {
    service: this.#tables.service.index(nameOf),
    network: this.#tables.network.index(nameOf),
    secret: this.#tables.secret.index(nameOf),
    config: this.#tables.config.index(nameOf),
    volume: this.#tables.volume.index(nameOf),
  };
  readonly #byService = this.#tables.task.index((task) => task.ServiceID || undefined, slotOf);
  readonly #byNode = this.#tables.task.index((task) => task.NodeID || undefined);
  readonly #freeze: boolean;
  #index = 10;
  #open: OpenTransaction | undefined;
  /** The one transaction object that all transactions share, as they don't nest. */
  readonly #transaction: Transaction = {
    create: (kind, object) => this.#create(kind, object),
    update: (kind, object) => this.#replace(kind, copyOf(kind, object)),
    replace: (kind, object, place) => this.#replace(kind, object, place),
    remove: (kind, id) => this.#remove(kind, id),
  };
  /** The callbacks that wait until writes are possible again. */
  #held = new Set<() => void>();
  /**
   * Called before each write; throws if the managers have no quorum (CTRL-5). Its owner must call `resume()` when
   * writes are possible again.
   */
  guard: () => void = () => {};

  constructor(sim: Simulation, options: { readonly freeze?: boolean } = {}) {
    this.#sim = sim;
    this.#freeze = options.freeze ?? false;
  }

  /** The raft index, which increases with every committed transaction. */
  get index(): number {
    return this.#index;
  }

  set index(index: number) {
    this.#index = index;
  }

  get<K extends ObjectKind>(kind: K, id: string): StoredObjects[K] | undefined {
    return this.#tables[kind].get(id) as StoredObjects[K] | undefined;
  }

  /** Returns an object's row number in its table, or -1 if the ID is unknown. */
  placeOf(kind: ObjectKind, id: string): number {
    return this.#tables[kind].place(id);
  }

  /** Returns the object with this row number. Rows are reused after a removal, so callers must check the ID. */
  at<K extends ObjectKind>(kind: K, place: number): StoredObjects[K] | undefined {
    return this.#tables[kind].at(place) as StoredObjects[K] | undefined;
  }

  /** Iterates over all objects of a kind, in order of creation. */
  all<K extends ObjectKind>(kind: K): IterableIterator<StoredObjects[K]> {
    return this.#tables[kind].values() as IterableIterator<StoredObjects[K]>;
  }

  /** Returns a snapshot of all objects of a kind, in order of creation. */
  list<K extends ObjectKind>(kind: K): StoredObjects[K][] {
    return this.#tables[kind].list() as StoredObjects[K][];
  }

  count(kind: ObjectKind): number {
    return this.#tables[kind].size;
  }

  /** Finds an object by name, ignoring case (CTRL-17). */
  named<K extends NamedKind>(kind: K, name: string): StoredObjects[K] | undefined {
    for (const object of this.#names[kind].find(name.toLowerCase()).values()) return object as StoredObjects[K];
    return undefined;
  }

  tasksOfService(serviceID: string): ReadonlyMap<string, StoredTask> {
    return this.#byService.find(serviceID);
  }

  tasksOnNode(nodeID: string): ReadonlyMap<string, StoredTask> {
    return this.#byNode.find(nodeID);
  }

  /** Returns the tasks of one slot, identified by its number or, for slot 0, by its node. */
  tasksInSlot(
    serviceID: string,
    slot: number | undefined,
    nodeID: string | undefined,
  ): ReadonlyMap<string, StoredTask> {
    return this.#byService.findPart(serviceID, slotOf({ Slot: slot, NodeID: nodeID }));
  }

  get cluster(): StoredObjects['cluster'] | undefined {
    return this.#tables.cluster.first;
  }

  /** Applies another store's committed changes without notifying watchers, to build views of the past. */
  adopt(changes: readonly Change[]): void {
    for (const { kind, action, object } of changes) {
      if (action === 'remove') this.#table(kind).delete(object.ID);
      else this.#table(kind).put(object);
    }
  }

  /** Puts a stored object into a store that is being restored, without notifying watchers. */
  restore<K extends ObjectKind>(kind: K, object: StoredObjects[K]): void {
    this.#table(kind).put(object);
  }

  /** Runs `write` as one transaction, and rolls it back if it throws. Transactions don't nest. */
  update<T>(write: (tx: Transaction) => T): T {
    this.guard();
    return this.#transact(write);
  }

  #transact<T>(write: (tx: Transaction) => T): T {
    if (this.#open) throw new Error('a transaction is open already');
    const changes: Committed[] = [];
    this.#open = { changes, Version: { Index: this.#index }, now: this.#sim.timestamp };
    let result: T;
    try {
      result = write(this.#transaction);
    } catch (error) {
      for (const change of changes.reverse()) {
        if (change.action === 'create') this.#table(change.kind).delete(change.object.ID);
        else if (change.action === 'update') this.#table(change.kind).put(change.previous);
        else this.#table(change.kind).put(change.object);
      }
      throw error;
    } finally {
      this.#open = undefined;
    }
    if (changes.length > 0) {
      this.#index++;
      this.#publish(changes);
    }
    return result;
  }

  /**
   * Calls `run` after a delay, and not before the managers can write. A real leader's loop blocks on an uncommitted
   * proposal in the same way, until the quorum returns or the loop is stopped.
   */
  after(delay: Micros, run: () => void): Timer {
    const timer = this.#sim.after(delay, () => this.#whenWritable(run));
    return {
      at: timer.at,
      cancel: () => {
        timer.cancel();
        this.#held.delete(run);
      },
    };
  }

  /** Schedules, in order, the callbacks that waited until writes were possible. */
  resume(): void {
    if (this.#held.size === 0) return;
    this.#sim.after(0, () => {
      for (const run of [...this.#held]) if (this.#held.delete(run)) this.#whenWritable(run);
    });
  }

  #whenWritable(run: () => void): void {
    if (this.#writable()) run();
    else this.#held.add(run);
  }

  #writable(): boolean {
    try {
      this.guard();
      return true;
    } catch {
      return false;
    }
  }

  /**
   * Subscribes to changes of the given kinds. `react` runs at the same virtual time, after the events already due, and
   * may get several commits at once, in order. It waits while the managers can't write.
   */
  watch(kinds: readonly ObjectKind[], react: (changes: readonly Committed[]) => void): Watch {
    const watcher: Watcher = {
      kinds: bitsOf(kinds),
      inbox: noChanges,
      heard: 0,
      own: false,
      due: false,
      deliver: () => {
        const { inbox, heard } = watcher;
        const end = heard + maxChangesPerEvent;
        const more = inbox.length > end && this.#watchers.has(watcher);
        watcher.heard = more ? end : 0;
        watcher.due = more;
        if (more) this.#sim.after(0, watcher.wake);
        else watcher.inbox = noChanges;
        if (this.#watchers.has(watcher)) react(inbox.length > maxChangesPerEvent ? inbox.slice(heard, end) : inbox);
      },
      wake: () => this.#whenWritable(watcher.deliver),
    };
    this.#watchers.add(watcher);
    return {
      get behind() {
        return watcher.inbox.length > 0;
      },
      stop: () => {
        this.#watchers.delete(watcher);
        this.#held.delete(watcher.deliver);
      },
    };
  }

  /** Calls `react` synchronously with each commit's changes, for event logs and history. It must not write. */
  observe(kinds: readonly ObjectKind[], react: (changes: readonly Committed[]) => void): Watch {
    const observer = { kinds: bitsOf(kinds), react };
    this.#observers.add(observer);
    return { behind: false, stop: () => this.#observers.delete(observer) };
  }

  #table(kind: ObjectKind): Table<StoredObjects[ObjectKind]> {
    return this.#tables[kind] as unknown as Table<StoredObjects[ObjectKind]>;
  }

  get #writing(): OpenTransaction {
    if (!this.#open) throw new Error('the transaction has ended');
    return this.#open;
  }

  #create<K extends ObjectKind>(kind: K, given: NewObject<K>): StoredObjects[K] {
    const { Version, now } = this.#writing;
    const object = copyOf(kind, given as StoredObjects[K]);
    const fresh: Writable<Meta> = object;
    fresh.Version = Version;
    fresh.CreatedAt = now;
    fresh.UpdatedAt = now;
    this.#keep(object);
    const table = this.#table(kind);
    if (table.get(object.ID)) throw new StoreError('exists', `${kind} ${object.ID} already exists`, kind);
    this.#checkName(kind, object);
    this.#record(kind, 'create', object, table.put(object));
    return object;
  }

  #replace<K extends ObjectKind>(kind: K, object: StoredObjects[K], known = -1): StoredObjects[K] {
    const { Version, now } = this.#writing;
    const table = this.#table(kind);
    const place = known >= 0 && table.at(known)?.ID === object.ID ? known : table.place(object.ID);
    const previous = place < 0 ? undefined : table.at(place);
    if (!previous) throw new StoreError('not found', `${kind} ${object.ID} not found`, kind);
    if (previous.Version.Index !== object.Version.Index) {
      throw new StoreError('sequence conflict', 'update out of sequence', kind);
    }
    const fresh: Writable<Meta> = object;
    fresh.Version = Version;
    fresh.CreatedAt = previous.CreatedAt;
    fresh.UpdatedAt = now;
    if (kind !== 'task') this.#checkName(kind, object);
    table.replace(place, this.#keep(object));
    this.#record(kind, 'update', object, place, previous);
    return object;
  }

  #remove<K extends ObjectKind>(kind: K, id: string): StoredObjects[K] {
    const place = this.placeOf(kind, id);
    const object = this.#table(kind).delete(id);
    if (!object) throw new StoreError('not found', `${kind} ${id} not found`, kind);
    this.#record(kind, 'remove', object, place);
    return object as StoredObjects[K];
  }

  #keep<T extends object>(object: T): T {
    return this.#freeze ? deepFreeze(object) : object;
  }

  /** Records a change with all fields set, so that all changes share one object shape. */
  #record(kind: ObjectKind, action: Change['action'], object: object, place: number, previous?: object): void {
    this.#writing.changes.push({ kind, action, object, previous, place } as Committed);
  }

  #checkName(kind: ObjectKind, object: StoredObjects[ObjectKind]): void {
    if (!hasName(kind)) return;
    for (const other of this.#names[kind].find(nameOf(object as Named)).values()) {
      if (other.ID !== object.ID) throw new StoreError('name conflict', 'name conflicts with an existing object', kind);
    }
  }

  #publish(changes: readonly Committed[]): void {
    let kinds = 0;
    for (const change of changes) kinds |= kindBits[change.kind];
    for (const observer of this.#observers) {
      if (kinds & observer.kinds) observer.react(changesOf(changes, kinds, observer.kinds));
    }
    for (const watcher of this.#watchers) {
      if ((kinds & watcher.kinds) === 0) continue;
      const wanted = changesOf(changes, kinds, watcher.kinds);
      if (watcher.inbox.length === 0) {
        watcher.inbox = wanted;
        watcher.own = false;
      } else {
        if (!watcher.own) Object.assign(watcher, { inbox: watcher.inbox.slice(watcher.heard), heard: 0, own: true });
        for (const change of wanted) (watcher.inbox as Committed[]).push(change);
      }
      if (watcher.due) continue;
      watcher.due = true;
      this.#sim.after(0, watcher.wake);
    }
  }
}

/** Returns a slot's key from its service and its number, or its node's ID for slot 0 (ORCH-15, ORCH-20). */
export function slotKey(serviceID: string, slot: number | undefined, nodeID: string | undefined): string {
  return slot ? `${serviceID}.${slot}` : `${serviceID}@${nodeID ?? ''}`;
}
