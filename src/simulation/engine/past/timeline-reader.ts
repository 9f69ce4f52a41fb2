import type { NetworkAttachment } from '../../../api';
import type { Change } from '../../swarm/store';
import { Store } from '../../swarm/store';
import type { Cluster } from '../cluster';
import type { ClusterConfig } from '../config';
import type { Lines } from '../journal/lines';
import type { ApiServer } from '../request/api-server';
import { changedList } from './list-change';
import { Recorder } from './recorder';
import { StoreLog } from './store-log';
import type { ChangesLine, EventLine, ObjectChange } from './timeline-writer';
import { sharedFields } from './timeline-writer';

/** The number of lines read before yielding to the event loop. */
const linesPerSlice = 500;

/** Rebuilds a recorder from a `TimelineWriter`'s lines, as if the recorder had observed the events. */
export class TimelineReader {
  readonly recorder: Recorder;
  /** A stub cluster, from which the recorder reads only the time. */
  readonly #cluster: {
    readonly config: ClusterConfig;
    readonly sim: { now: number; executed: number };
    readonly engines: [];
  };
  readonly #stores = new Map<number, Store>();
  #log: StoreLog | undefined;
  #entries = 0;
  /** The journal entry number of the last request. */
  #requests = 0;
  #shared = new Map<number, unknown>();
  /** The lines received so far of a multi-line snapshot. */
  #partialSnapshot:
    | { readonly t: number; readonly changes: ObjectChange[]; left: number; readonly isBack: boolean }
    | undefined;

  constructor(config: ClusterConfig, apiServer: ApiServer) {
    this.#cluster = { config, sim: { now: config.start, executed: 0 }, engines: [] };
    this.recorder = new Recorder(this.#cluster as unknown as Cluster, apiServer, () => this.#entries);
  }

  /** Reads timeline lines. `rest` yields to the event loop. */
  async read(lines: Lines, rest: () => Promise<void>): Promise<void> {
    let count = 0;
    for await (const line of lines) {
      this.take(line);
      if (++count % linesPerSlice === 0) await rest();
    }
  }

  take(line: string): void {
    let note: EventLine | ChangesLine;
    try {
      note = JSON.parse(line);
    } catch {
      // Skip a line that a crash cut off.
      return;
    }
    const { sim } = this.#cluster;
    const { t, n } = note;
    // The cluster was rewound, so another history starts here. While the clock stands, only the entries show that.
    const isBack = 'picture' in note && (t < sim.now || (t === sim.now && n < this.#requests));
    if (isBack) this.#requests = n;
    // Skip duplicates: after a crash, the last requests are written again.
    if ('event' in note && note.event.kind === 'request') {
      if (n <= this.#requests) return;
      this.#requests = n;
    }
    if (isBack) this.recorder.history.continueFrom(this.#cluster as unknown as Cluster, { t, entries: n });
    sim.now = t;
    this.#entries = n;
    if ('event' in note) this.recorder.history.addStored(note.event, t);
    else if (note.picture) this.#addSnapshotLine(note, isBack);
    else this.#change(note, isBack);
  }

  /** Collects a snapshot's lines, and applies it only once all have arrived, since a crash may have cut it off. */
  #addSnapshotLine(note: ChangesLine, isBack: boolean): void {
    const { t, changes, left = 0 } = note;
    if (this.#partialSnapshot?.t !== t || this.#partialSnapshot.left !== left + 1)
      this.#partialSnapshot = { t, changes: [], left, isBack };
    const drawing = this.#partialSnapshot;
    drawing.left = left;
    for (const change of changes) drawing.changes.push(change);
    if (left > 0) return;
    this.#partialSnapshot = undefined;
    this.#change({ ...note, changes: drawing.changes }, drawing.isBack);
  }

  #change({ swarm, changes, picture }: ChangesLine, isBack: boolean): void {
    if (picture) this.#shared = new Map();
    let store = this.#stores.get(swarm);
    if (!store) {
      const { sim } = this.#cluster;
      store = new Store(sim as never);
      this.#stores.set(swarm, store);
      if (this.#stores.size === 1) this.#log = new StoreLog(sim as never, store, () => this.#entries);
      this.recorder.pastLists.adoptLog(this.#stores.size === 1 ? this.#log : undefined);
    }
    const there = changes.flatMap((change) => this.#read(change, store));
    const all = picture ? [...this.#gone(there, changes, store), ...there] : there;
    if (all.length > 0) store.adopt(all);
    for (const change of all) this.recorder.history.take(change, store);
    if (this.#stores.size > 1) return;
    const { sim } = this.#cluster;
    if (isBack) this.#log?.continueFrom(sim as never, store, { t: sim.now, entries: this.#entries }, { anew: true });
    else if (all.length > 0) this.#log?.note(all);
  }

  /** Returns a removal for each object in the store that a snapshot no longer contains. */
  #gone(_: readonly Change[], changes: readonly ObjectChange[], store: Store): Change[] {
    const ids = new Set(changes.map((change) => ('is' in change ? (change.is as { ID: string }).ID : change.id)));
    const kinds = ['task', 'service', 'volume', 'config', 'secret', 'network', 'node', 'cluster'] as const;
    return kinds.flatMap((kind) =>
      [...store.all(kind)].flatMap((object) =>
        ids.has(object.ID) ? [] : ({ kind, action: 'remove', object } as Change),
      ),
    );
  }

  #read(change: ObjectChange, store: Store): Change[] {
    const { kind } = change;
    const id = 'is' in change ? (change.is as { ID: string }).ID : change.id;
    const previous = store.get(kind, id);
    if ('is' in change) {
      const object = this.#fields(change.is) as typeof previous;
      if (!previous) return [{ kind, action: 'create', object } as Change];
      return previous.Version.Index === object!.Version.Index
        ? []
        : [{ kind, action: 'update', object, previous } as Change];
    }
    if (!previous) return [];
    if (!('set' in change)) return [{ kind, action: 'remove', object: previous } as Change];
    const object: Record<string, unknown> = { ...previous, ...this.#fields(change.set) };
    for (const name of change.without ?? []) delete object[name];
    for (const [name, changed] of Object.entries(change.lists ?? {})) {
      object[name] = changedList((object[name] ?? []) as readonly unknown[], changed);
    }
    return [{ kind, action: 'update', object, previous } as unknown as Change];
  }

  #fields(given: object): object {
    const fields: Record<string, unknown> = { ...given };
    for (const name of sharedFields) fields[name] &&= this.#value(fields[name]);
    const attachments = fields.NetworksAttachments as readonly NetworkAttachment[] | undefined;
    fields.NetworksAttachments &&= attachments!.map((attachment) => ({
      ...attachment,
      Network: this.#value(attachment.Network),
    }));
    return fields;
  }

  /** Resolves a shared value, which is written out only at its first use. */
  #value(given: unknown): unknown {
    const { '#': number, is } = given as { readonly '#'?: number; readonly is?: unknown };
    if (number === undefined) return given;
    if (is !== undefined) this.#shared.set(number, is);
    return this.#shared.get(number);
  }
}
