import { partitionPoint } from '../../formats/collections';
import type { Place } from './moment';
import { comesBefore } from './moment';
import type { Milestone } from './recorder';
import type { Replica } from './replica';

/** Events of the simulation between two prepared places: what a usual machine runs in a tenth of a second. */
const usualGap = 20_000;
/** Most places that are prepared close before the view. */
const mostBefore = 4;

/** A place where a cluster is wanted: there, or a little after it. */
interface Slot extends Milestone {
  readonly until: number;
}

/**
 * Clusters that stand at places of a history. As they cannot be copied and only go forward, one that leaves its place is
 * replaced by the one before it, and so on down to the beginning: so some cluster is always near.
 */
export class Pool {
  /** How many clusters there may be. */
  most = 1;
  readonly #lines: readonly string[];
  readonly #make: () => Replica;
  readonly #gap: number;
  /** Ordered by the way they came. */
  #replicas: Replica[] = [];
  /** The one that was asked for last: it stays where it is. */
  #view: Replica | undefined;
  /** How much work lay between the last two looks, if the last went a little back: the next one may do the same. */
  #step: number;
  /** Somebody looked back: it is worth while to have places prepared. */
  wanted = false;
  readonly #milestones: Milestone[] = [];
  #way: { readonly replica: Replica; readonly from: number; readonly to: number } | undefined;

  constructor(lines: readonly string[], make: () => Replica, gap = usualGap) {
    this.#lines = lines;
    this.#make = make;
    this.#gap = gap;
    this.#step = gap / 16;
  }

  /** Events of the simulation that lie between the beginning, the clusters that can go on, and the end: for tests. */
  get gaps(): readonly number[] {
    const works = this.#replicas.filter(({ spoiled }) => !spoiled).map(({ work }) => work);
    const places = [0, ...works, this.#milestones.at(-1)?.work ?? 0].sort((a, b) => a - b);
    return places.slice(1).map((work, index) => work - places[index]!);
  }

  /** How much of its way a cluster has come that somebody waits for, as a share of 1; undefined when nobody waits. */
  get way(): number | undefined {
    if (!this.#way) return undefined;
    const { replica, from, to } = this.#way;
    return to > from ? Math.min(1, (replica.work - from) / (to - from)) : 1;
  }

  /** The places up to one of which it is known how much work lies behind them. */
  milestonesUpTo(work: number): readonly Milestone[] {
    return this.#milestones.filter((one) => one.work <= work);
  }

  /** Notes how much work lies behind a place. */
  milestone({ work, place }: Milestone): void {
    const last = this.#milestones.at(-1)?.work ?? 0;
    if (work >= last + this.#gap / 16) this.#milestones.push({ work, place });
  }

  /**
   * A cluster at a place: one that is there, or the nearest one that can go there. Undefined when it may not go on.
   * `clean`: not one that was asked something which the journal does not tell.
   */
  async bring(
    place: Place,
    mayGoOn: () => boolean,
    { clean = false }: { readonly clean?: boolean } = {},
  ): Promise<Replica | undefined> {
    const there = this.#replicas.find((replica) => replica.isAt(place) && (!clean || replica.clean));
    const before = this.#view?.work ?? 0;
    const replica =
      there ?? this.#replicas.findLast((one) => one.reaches(place) && (!clean || one.clean)) ?? this.#fresh();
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

  /** Takes one step towards a cluster near every place, close before the view first; false when there is nothing to do. */
  async tend(mayGoOn: () => boolean): Promise<boolean> {
    if (!this.wanted) return false;
    const before = this.#beforeView();
    const evenly = this.#evenly(before.length);
    const nearest = before.find((slot) => !this.#holder(slot));
    const holders = evenly.map((slot) => this.#holder(slot));
    const hole = nearest ?? evenly[middleOfLargestHole(holders.map((holder) => holder !== undefined)) ?? -1];
    if (!hole) return false;
    const kept = new Set([...holders, ...before.map((slot) => this.#holder(slot)), this.#view]);
    const below = (one: Replica) => one !== this.#view && one.work < hole.work && one.reaches(hole.place);
    // One that is of no use where it stands, else the one before: its place is free then, and so on.
    const spare = this.#replicas.findLast((one) => below(one) && !kept.has(one));
    const next = this.#replicas.findLast((one) => below(one));
    const donor = spare && (!nearest || spare === next) ? spare : next;
    const replica = donor ?? this.#fresh(kept);
    await replica.goTo(hole.place, this.#lines, mayGoOn);
    this.#sort();
    return true;
  }

  remove(replica: Replica): void {
    this.#replicas = this.#replicas.filter((one) => one !== replica);
    if (this.#view === replica) this.#view = undefined;
  }

  /** Forgets the clusters, and with `all` how far it is to each place. */
  clear({ all }: { readonly all: boolean }): void {
    this.#replicas = [];
    this.#view = undefined;
    this.wanted = false;
    if (all) this.#milestones.length = 0;
  }

  #holder({ work, until }: Slot): Replica | undefined {
    return this.#replicas.find((one) => one !== this.#view && !one.spoiled && one.work >= work && one.work < until);
  }

  /** Places at equal distances; `others` are wanted elsewhere. */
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

  /** Places close before the view, the nearest first: who looks back goes on to do so, and each look takes a cluster away. */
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

  /** About how much work lies behind a place. */
  #workAt(wanted: Place): number {
    return this.#milestones.findLast(({ place }) => !comesBefore(wanted, place))?.work ?? 0;
  }

  /** Index of the first milestone that has so much work behind it. */
  #firstAt(work: number): number {
    return partitionPoint(this.#milestones, (milestone) => milestone.work < work);
  }

  /** A cluster at the beginning; where there are too many, another one goes, of those that are not kept if there is one. */
  #fresh(kept: ReadonlySet<Replica | undefined> = new Set()): Replica {
    while (this.#replicas.length >= this.most) {
      const other = this.#replicas.findIndex((one) => !kept.has(one));
      this.#replicas.splice(kept.size > 0 && other >= 0 ? other : this.#leastUseful(), 1);
    }
    const replica = this.#make();
    this.#replicas.unshift(replica);
    return replica;
  }

  /** One that cannot go on, else the one that has another close before it. */
  #leastUseful(): number {
    const spoiled = this.#replicas.findIndex((one) => one.spoiled && one !== this.#view);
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

/** Index of the free place in the middle of the longest row of them; of equal rows, the last. */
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
