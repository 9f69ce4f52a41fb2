import { partitionPoint } from '../../formats/collections';
import type { Simulation } from '../../sim';
import type { ObjectKind, StoredObjects } from '../../swarm/objects';
import type { Change, Watch } from '../../swarm/store';
import { Store } from '../../swarm/store';
import type { Place } from './moment';
import { comesBefore } from './moment';

const kinds = ['node', 'service', 'task', 'network', 'secret', 'config', 'cluster', 'volume'] as const;
/** Changes between two whole pictures, at least; in large stores there are a quarter as many as objects. */
const stride = 4_096;
/** Changes that are remembered, and so many more for each object; the oldest are forgotten with their picture. */
const most = { always: 100 * stride, each: 16 };
/** How many objects are put into a store before the host has its turn. */
const atOnce = 4_000;

interface Step extends Place {
  readonly changes: readonly Change[];
  /** How many changes there were with these since the log began. */
  readonly total: number;
}

type Objects = { readonly [K in ObjectKind]: readonly StoredObjects[K][] };

interface Picture {
  /** How many steps were made before it. */
  readonly step: number;
  /** How many changes there were before it since the log began. */
  readonly total: number;
  readonly size: number;
  readonly objects: Objects;
}

interface Shown {
  readonly store: Store;
  /** How many steps it has, and how many changes. */
  steps: number;
  total: number;
}

/**
 * What a store had at each place of its history. Objects in a store never change, so it is enough to remember them, with
 * a whole picture now and then. Only what the store has is known here: for all else a cluster has to be brought there.
 */
export class StoreLog {
  #sim: Simulation;
  #store: Store;
  #watch: Watch;
  readonly #entries: () => number;
  readonly #noted: () => void;
  #steps: Step[] = [];
  #pictures: Picture[] = [];
  /** From where on all is known. */
  #from: Place;
  /** How many changes there were since the log began. */
  #total = 0;
  /** The store that was asked for last. */
  #shown: Shown | undefined;
  #turn: Promise<unknown> = Promise.resolve();

  /** `entries` tells how many of the journal's entries were played; `noted` is called after each change. */
  constructor(sim: Simulation, store: Store, entries: () => number, noted: () => void = () => {}) {
    this.#sim = sim;
    this.#store = store;
    this.#entries = entries;
    this.#noted = noted;
    this.#from = { t: sim.now, entries: entries() };
    this.#draw();
    this.#watch = this.#observe();
  }

  /** Forgets what came after a place, and goes on with another store that is as this one was there; `anew`: about as it was. */
  goOn(sim: Simulation, store: Store, place: Place, { anew = false }: { readonly anew?: boolean } = {}): void {
    this.stop();
    this.#sim = sim;
    this.#store = store;
    this.#shown = undefined;
    const end = comesBefore(place, this.#from) ? 0 : this.#stepsUpTo(place);
    this.#steps = this.#steps.slice(0, end);
    this.#pictures = end > 0 ? this.#pictures.filter(({ step }) => step <= end) : [];
    this.#total = this.#steps.at(-1)?.total ?? 0;
    if (end === 0) this.#from = place;
    if (end === 0 || anew) this.#draw();
    this.#watch = this.#observe();
  }

  #observe(): Watch {
    return this.#store.observe(kinds, (changes) => this.note(changes));
  }

  /** Takes in changes that the store has already. */
  note(changes: readonly Change[]): void {
    this.#total += changes.length;
    this.#steps.push({ t: this.#sim.now, entries: this.#entries(), changes, total: this.#total });
    const { total, size } = this.#pictures.at(-1)!;
    if (this.#total - total >= Math.max(stride, size / 4)) this.#draw();
    this.#noted();
  }

  /** How many changes are remembered. */
  get count(): number {
    return this.#total - this.#pictures[0]!.total;
  }

  /** Looks no more. */
  stop(): void {
    this.#watch.stop();
  }

  /**
   * Shows the store as it was, which is only to be looked at inside `use`; undefined for a place before what is remembered.
   * `rest` is awaited now and then.
   */
  look<T>(place: Place, rest: () => Promise<void>, use: (store: Store) => T): Promise<T | undefined> {
    const seen = this.#turn.then(async () => {
      const store = await this.#bring(place, rest);
      return store && use(store);
    });
    this.#turn = seen.catch(() => {});
    return seen;
  }

  async #bring(place: Place, rest: () => Promise<void>): Promise<Store | undefined> {
    if (comesBefore(place, this.#from)) return undefined;
    const end = this.#stepsUpTo(place);
    const picture = this.#pictures.findLast(({ step }) => step <= end)!;
    // What is forgotten meanwhile stays here.
    const steps = this.#steps;
    let shown = this.#shown;
    // The store that was shown last goes on where that is less work than to begin with the picture.
    if (!shown || shown.steps > end || shown.total < picture.total - picture.size) {
      shown = { store: new Store(this.#sim), steps: picture.step, total: picture.total };
      for (const kind of kinds) {
        const objects: readonly StoredObjects[ObjectKind][] = picture.objects[kind];
        for (let from = 0; from < objects.length; from += atOnce) {
          shown.store.adopt(
            objects.slice(from, from + atOnce).map((object) => ({ kind, action: 'create', object }) as Change),
          );
          if (objects.length > atOnce) await rest();
        }
      }
    }
    let done = 0;
    for (; shown.steps < end; shown.steps++) {
      const { changes, total } = steps[shown.steps]!;
      shown.store.adopt(changes);
      shown.total = total;
      done += changes.length;
      if (done < atOnce) continue;
      done = 0;
      await rest();
    }
    if (steps === this.#steps) this.#shown = shown;
    return shown.store;
  }

  #stepsUpTo(place: Place): number {
    return partitionPoint(this.#steps, (step) => !comesBefore(place, step));
  }

  #draw(): void {
    const objects = Object.fromEntries(kinds.map((kind) => [kind, [...this.#store.all(kind)]])) as unknown as Objects;
    const size = kinds.reduce((sum, kind) => sum + objects[kind].length, 0);
    this.#pictures.push({ step: this.#steps.length, total: this.#total, size, objects });
    if (this.count > most.always + most.each * size) this.#forget();
  }

  /** Forgets the older half. */
  #forget(): void {
    const kept = this.#pictures.slice(this.#pictures.length >> 1);
    const gone = kept[0]!.step;
    this.#from = this.#steps[gone - 1]!;
    this.#steps = this.#steps.slice(gone);
    this.#pictures = kept.map((picture) => ({ ...picture, step: picture.step - gone }));
    this.#shown = undefined;
  }
}
