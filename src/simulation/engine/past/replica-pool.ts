import { partitionPoint } from '../../../formats/collections';
import type { Place } from './moment';
import { comesBefore } from './moment';
import type { Milestone } from './recorder';
import type { Replica } from './replica';

/**
 * The number of simulation events between two prepared cluster replicas: about a tenth of a second of replay on a
 * typical machine.
 */
const usualGap = 20_000;
/** The maximum number of cluster replicas that are prepared just before the moment that the user is viewing. */
const mostBefore = 4;

/** A range of journal positions in which the pool should keep a cluster replica. */
interface Slot extends Milestone {
  readonly until: number;
}

/**
 * A pool of replicas: copies of the cluster that wait at positions in its history. A replica can't be cloned and only
 * moves forward. When one leaves its position, the preceding one advances to fill it, and so on back to the journal's
 * start. Every position thus has a replica nearby.
 */
export class ReplicaPool {
  /** The maximum number of cluster replicas in the pool. */
  most = 1;
  readonly #lines: readonly string[];
  readonly #make: () => Replica;
  readonly #gap: number;
  /** The cluster replicas, ordered by the number of simulation events that they have run. */
  #replicas: Replica[] = [];
  /** The cluster replica that served the latest read. It stays at its position. */
  #view: Replica | undefined;
  /**
   * The expected size of the user's next step back in time, in simulation events. It equals the last step back, if that
   * was small.
   */
  #step: number;
  /** True once the past was read, so that preparing cluster replicas is worthwhile. */
  wanted = false;
  readonly #milestones: Milestone[] = [];
  #way: { readonly replica: Replica; readonly from: number; readonly to: number } | undefined;

  constructor(lines: readonly string[], make: () => Replica, gap = usualGap) {
    this.#lines = lines;
    this.#make = make;
    this.#gap = gap;
    this.#step = gap / 16;
  }

  /**
   * The gaps between consecutive usable cluster replicas, in simulation events, including the gaps to the journal's
   * start and end. For tests.
   */
  get gaps(): readonly number[] {
    const works = this.#replicas.filter(({ spoiled }) => !spoiled).map(({ work }) => work);
    const places = [0, ...works, this.#milestones.at(-1)?.work ?? 0].sort((a, b) => a - b);
    return places.slice(1).map((work, index) => work - places[index]!);
  }

  /** The replay progress, from 0 to 1, of the cluster replica that a caller waits for. Undefined if no caller waits. */
  get way(): number | undefined {
    if (!this.#way) return undefined;
    const { replica, from, to } = this.#way;
    return to > from ? Math.min(1, (replica.work - from) / (to - from)) : 1;
  }

  /** Returns the known journal positions that a replay reaches within `work` simulation events. */
  milestonesUpTo(work: number): readonly Milestone[] {
    return this.#milestones.filter((milestone) => milestone.work <= work);
  }

  /** Records the number of simulation events that precede a journal position. */
  milestone({ work, place }: Milestone): void {
    const last = this.#milestones.at(-1)?.work ?? 0;
    if (work >= last + this.#gap / 16) this.#milestones.push({ work, place });
  }

  /**
   * Returns a cluster replica at a journal position, advancing the nearest one if needed. Returns undefined if
   * `mayGoOn` returns false on the way. `clean` excludes replicas that handled a request that isn't in the journal.
   */
  async bring(
    place: Place,
    mayGoOn: () => boolean,
    { clean = false }: { readonly clean?: boolean } = {},
  ): Promise<Replica | undefined> {
    const there = this.#replicas.find((replica) => replica.isAt(place) && (!clean || replica.clean));
    const before = this.#view?.work ?? 0;
    const replica =
      there ??
      this.#replicas.findLast((candidate) => candidate.reaches(place) && (!clean || candidate.clean)) ??
      this.#fresh();
    this.#view = replica;
    this.wanted = true;
    this.#way = { replica, from: replica.work, to: this.#workAt(place) };
    const arrived = await replica.goTo(place, this.#lines, mayGoOn).finally(() => {
      this.#way = undefined;
    });
    this.#sort();
    const back = before - replica.work;
    if (back !== 0) this.#step = back > 0 && back < 4 * this.#gap ? back : this.#gap / 16;
    return arrived ? replica : undefined;
  }

  /**
   * Prepares one missing cluster replica, preferring positions just before the moment that the user is viewing. Returns
   * false if none is missing.
   */
  async tend(mayGoOn: () => boolean): Promise<boolean> {
    if (!this.wanted) return false;
    const before = this.#beforeView();
    const evenly = this.#evenly(before.length);
    const nearest = before.find((slot) => !this.#holder(slot));
    const holders = evenly.map((slot) => this.#holder(slot));
    const hole = nearest ?? evenly[middleOfLargestHole(holders.map((holder) => holder !== undefined)) ?? -1];
    if (!hole) return false;
    const kept = new Set([...holders, ...before.map((slot) => this.#holder(slot)), this.#view]);
    const below = (candidate: Replica) =>
      candidate !== this.#view && candidate.work < hole.work && candidate.reaches(hole.place);
    // Fill the empty position with a spare cluster replica if possible. Otherwise advance the preceding replica, whose
    // own position is refilled later.
    const spare = this.#replicas.findLast((candidate) => below(candidate) && !kept.has(candidate));
    const next = this.#replicas.findLast((candidate) => below(candidate));
    const donor = spare && (!nearest || spare === next) ? spare : next;
    const replica = donor ?? this.#fresh(kept);
    await replica.goTo(hole.place, this.#lines, mayGoOn);
    this.#sort();
    return true;
  }

  remove(replica: Replica): void {
    this.#replicas = this.#replicas.filter((other) => other !== replica);
    if (this.#view === replica) this.#view = undefined;
  }

  /** Drops the cluster replicas and, with `all`, also the recorded event counts of journal positions. */
  clear({ all }: { readonly all: boolean }): void {
    this.#replicas = [];
    this.#view = undefined;
    this.wanted = false;
    if (all) this.#milestones.length = 0;
  }

  #holder({ work, until }: Slot): Replica | undefined {
    return this.#replicas.find(
      (replica) => replica !== this.#view && !replica.spoiled && replica.work >= work && replica.work < until,
    );
  }

  /**
   * Returns evenly spaced journal positions for cluster replicas. `others` is the number of replicas needed elsewhere.
   */
  #evenly(others: number): readonly Slot[] {
    const total = this.#milestones.at(-1)?.work ?? 0;
    const count = Math.min(this.most - 2 - others, Math.floor(total / this.#gap));
    const slots: Slot[] = [];
    for (let number = 1; number <= count; number++) {
      const { place, work } = this.#milestones[this.#firstAt((number * total) / (count + 1))]!;
      slots.push({ place, work, until: work + this.#gap / 4 });
    }
    return slots;
  }

  /**
   * Returns positions for cluster replicas just before the moment that the user is viewing, nearest first. A user who
   * steps back usually does so again, and each step uses up a replica.
   */
  #beforeView(): readonly Slot[] {
    const slots: Slot[] = [];
    const view = this.#view?.work ?? 0;
    let until = view;
    for (let number = 1; number <= Math.min(mostBefore, this.most >> 2); number++) {
      const milestone = this.#milestones[this.#firstAt(Math.min(until, view - (number + 0.1) * this.#step)) - 1];
      if (!milestone) break;
      slots.push({ ...milestone, until });
      until = milestone.work;
    }
    return slots;
  }

  /** Estimates the number of simulation events that precede a journal position. */
  #workAt(wanted: Place): number {
    return this.#milestones.findLast(({ place }) => !comesBefore(wanted, place))?.work ?? 0;
  }

  /** Returns the index of the first known journal position with at least `work` simulation events before it. */
  #firstAt(work: number): number {
    return partitionPoint(this.#milestones, (milestone) => milestone.work < work);
  }

  /**
   * Creates a cluster replica at the journal's start. If the pool is full, it evicts another, preferably one outside
   * `kept`.
   */
  #fresh(kept: ReadonlySet<Replica | undefined> = new Set()): Replica {
    while (this.#replicas.length >= this.most) {
      const other = this.#replicas.findIndex((candidate) => !kept.has(candidate));
      this.#replicas.splice(kept.size > 0 && other >= 0 ? other : this.#leastUseful(), 1);
    }
    const replica = this.#make();
    this.#replicas.unshift(replica);
    return replica;
  }

  /**
   * Returns the index of the cluster replica to evict: one that can no longer advance, or else the one closest to its
   * predecessor.
   */
  #leastUseful(): number {
    const spoiled = this.#replicas.findIndex((replica) => replica.spoiled && replica !== this.#view);
    if (spoiled >= 0) return spoiled;
    let least = 0;
    let nearest = Number.POSITIVE_INFINITY;
    for (const [index, replica] of this.#replicas.entries()) {
      const distance = replica.work - (this.#replicas[index - 1]?.work ?? 0);
      if (replica === this.#view || distance >= nearest) continue;
      nearest = distance;
      least = index;
    }
    return least;
  }

  #sort(): void {
    this.#replicas.sort((a, b) => a.work - b.work);
  }
}

/** Returns the middle index of the longest run of free slots. Of equal runs, the last wins. */
function middleOfLargestHole(taken: readonly boolean[]): number | undefined {
  let best: { readonly length: number; readonly middle: number } | undefined;
  let length = 0;
  for (let index = 0; index <= taken.length; index++) {
    if (index < taken.length && !taken[index]) {
      length++;
      continue;
    }
    if (length > 0 && length >= (best?.length ?? 0)) best = { length, middle: index - 1 - (length >> 1) };
    length = 0;
  }
  return best?.middle;
}
