import { partitionPoint } from '../../../formats/collections';
import type { Simulation } from '../../runtime';
import type { ObjectKind, StoredObjects } from '../../swarm/objects';
import type { Change, Watch } from '../../swarm/store';
import { Store } from '../../swarm/store';
import type { Place } from './moment';
import { comesBefore } from './moment';

const kinds = ['node', 'service', 'task', 'network', 'secret', 'config', 'cluster', 'volume'] as const;
/** The minimum number of changes between two snapshots. In a large store it is a quarter of the object count. */
const stride = 4_096;
/**
 * The number of store changes that the log keeps: `always`, plus `each` for every object. The oldest are dropped with
 * their snapshot.
 */
const most = { always: 100 * stride, each: 16 };
/** The number of objects added to a store before yielding to the event loop. */
const objectsPerSlice = 4_000;

interface Step extends Place {
  readonly changes: readonly Change[];
  /** The number of changes since the log began, including those of this transaction. */
  readonly total: number;
}

type Objects = { readonly [K in ObjectKind]: readonly StoredObjects[K][] };

interface Snapshot {
  /** The number of logged transactions before the snapshot. */
  readonly step: number;
  /** The number of changes between the log's start and the snapshot. */
  readonly total: number;
  readonly size: number;
  readonly objects: Objects;
}

interface RebuiltStore {
  readonly store: Store;
  /** The numbers of logged transactions and of changes that the rebuilt store includes. */
  steps: number;
  total: number;
}

/**
 * Records a store's contents at every position of its history. Store objects are immutable, so it keeps references to
 * them, with periodic snapshots. Any state outside the store needs a replay.
 */
export class StoreLog {
  #sim: Simulation;
  #store: Store;
  #watch: Watch;
  readonly #entries: () => number;
  readonly #noted: () => void;
  #steps: Step[] = [];
  #snapshots: Snapshot[] = [];
  /** The earliest position that the log covers. */
  #from: Place;
  /** The number of changes since the log began. */
  #total = 0;
  /** The most recently rebuilt store. */
  #shown: RebuiltStore | undefined;
  #turn: Promise<unknown> = Promise.resolve();

  /** `entries` returns the number of journal entries applied. `noted` is called after each change. */
  constructor(sim: Simulation, store: Store, entries: () => number, noted: () => void = () => {}) {
    this.#sim = sim;
    this.#store = store;
    this.#entries = entries;
    this.#noted = noted;
    this.#from = { t: sim.now, entries: entries() };
    this.#takeSnapshot();
    this.#watch = this.#observe();
  }

  /**
   * Discards everything after a position, and continues with another store that matches the log there. With `anew`, the
   * store matches only roughly, so a new snapshot is taken.
   */
  continueFrom(sim: Simulation, store: Store, place: Place, { anew = false }: { readonly anew?: boolean } = {}): void {
    this.stop();
    this.#sim = sim;
    this.#store = store;
    this.#shown = undefined;
    const end = comesBefore(place, this.#from) ? 0 : this.#stepsUpTo(place);
    this.#steps = this.#steps.slice(0, end);
    this.#snapshots = end > 0 ? this.#snapshots.filter(({ step }) => step <= end) : [];
    this.#total = this.#steps.at(-1)?.total ?? 0;
    if (end === 0) this.#from = place;
    if (end === 0 || anew) this.#takeSnapshot();
    this.#watch = this.#observe();
  }

  #observe(): Watch {
    return this.#store.observe(kinds, (changes) => this.note(changes));
  }

  /** Records changes that the store has already applied. */
  note(changes: readonly Change[]): void {
    this.#total += changes.length;
    this.#steps.push({ t: this.#sim.now, entries: this.#entries(), changes, total: this.#total });
    const { total, size } = this.#snapshots.at(-1)!;
    if (this.#total - total >= Math.max(stride, size / 4)) this.#takeSnapshot();
    this.#noted();
  }

  /** The number of changes that the log holds. */
  get count(): number {
    return this.#total - this.#snapshots[0]!.total;
  }

  /** Stops recording. */
  stop(): void {
    this.#watch.stop();
  }

  /**
   * Calls `use` with the store as it was at a journal position; the store is valid only during the call. Returns
   * undefined if the position precedes the log. It periodically awaits `rest` to yield to the event loop.
   */
  readAt<T>(place: Place, rest: () => Promise<void>, use: (store: Store) => T): Promise<T | undefined> {
    const seen = this.#turn.then(async () => {
      const store = await this.#rebuild(place, rest);
      return store && use(store);
    });
    this.#turn = seen.catch(() => {});
    return seen;
  }

  async #rebuild(place: Place, rest: () => Promise<void>): Promise<Store | undefined> {
    if (comesBefore(place, this.#from)) return undefined;
    const end = this.#stepsUpTo(place);
    const picture = this.#snapshots.findLast(({ step }) => step <= end)!;
    // Keep a reference to the logged transactions, since the log may be compacted while this runs.
    const steps = this.#steps;
    let shown = this.#shown;
    // Reuse the last rebuilt store if advancing it is cheaper than starting from the snapshot.
    if (!shown || shown.steps > end || shown.total < picture.total - picture.size) {
      shown = { store: new Store(this.#sim), steps: picture.step, total: picture.total };
      for (const kind of kinds) {
        const objects: readonly StoredObjects[ObjectKind][] = picture.objects[kind];
        for (let from = 0; from < objects.length; from += objectsPerSlice) {
          shown.store.adopt(
            objects.slice(from, from + objectsPerSlice).map((object) => ({ kind, action: 'create', object }) as Change),
          );
          if (objects.length > objectsPerSlice) await rest();
        }
      }
    }
    let done = 0;
    for (; shown.steps < end; shown.steps++) {
      const { changes, total } = steps[shown.steps]!;
      shown.store.adopt(changes);
      shown.total = total;
      done += changes.length;
      if (done < objectsPerSlice) continue;
      done = 0;
      await rest();
    }
    if (steps === this.#steps) this.#shown = shown;
    return shown.store;
  }

  #stepsUpTo(place: Place): number {
    return partitionPoint(this.#steps, (step) => !comesBefore(place, step));
  }

  #takeSnapshot(): void {
    const objects = Object.fromEntries(kinds.map((kind) => [kind, [...this.#store.all(kind)]])) as unknown as Objects;
    const size = kinds.reduce((sum, kind) => sum + objects[kind].length, 0);
    this.#snapshots.push({ step: this.#steps.length, total: this.#total, size, objects });
    if (this.count > most.always + most.each * size) this.#compact();
  }

  /** Drops the older half of the log. */
  #compact(): void {
    const kept = this.#snapshots.slice(this.#snapshots.length >> 1);
    const gone = kept[0]!.step;
    this.#from = this.#steps[gone - 1]!;
    this.#steps = this.#steps.slice(gone);
    this.#snapshots = kept.map((picture) => ({ ...picture, step: picture.step - gone }));
    this.#shown = undefined;
  }
}
