import type { Ids, Micros } from '../../sim';
import { millisecond, second } from '../../sim';
import type { InputEntry, JournalEntry, MadeEntry, RequestEntry } from '../journal/format';
import { isRequest } from '../journal/format';
import type { Origin } from '../journal/origin';
import type { Retiming } from '../journal/retiming';
import { Run } from '../run';
import type { Stage } from '../stage';
import type { Place } from './moment';
import { Recorder } from './recorder';

/** How many events of the simulation are run between two looks at whether to go on. */
const stretch = 500;
/** How long it plays before the host has its turn. */
const slice = 6 * millisecond;

/** A cluster that a journal is played to, as far as wanted: it shows how things were there. It can only go forward. */
export class Replica {
  #run: Run | undefined;
  recorder: Recorder | undefined;
  /** Something was done to it that the journal does not tell: it shows its moment, and is not to go on. */
  spoiled = false;
  /** Takes back the chance that questions drew here, which the journal does not tell of. */
  #unask: (() => void) | undefined;
  #asked = false;
  #entries: number;
  /** Virtual time that takes about one stretch. */
  #pace: Micros = 10 * second;
  readonly #origin: Origin;
  readonly #stage: Stage;
  readonly #options: ReplicaOptions;
  /** IDs that requests gave out after they had waited, by the number of the request; and how many lines were searched for them. */
  readonly #late = new Map<number, Ids>();
  #searched = 1;
  /** Wall time at which the host had its last turn. */
  #rested: Micros;

  /** The cluster is made with the first step. */
  constructor(origin: Origin, stage: Stage, options: ReplicaOptions = {}) {
    this.#origin = origin;
    this.#stage = stage;
    this.#options = options;
    this.#entries = origin.entries;
    this.#rested = stage.host.now();
  }

  /** The cluster's course. There is none before the first `goTo`. */
  get run(): Run {
    if (!this.#run) throw new Error('the replica has not begun');
    return this.#run;
  }

  get place(): Place {
    return { t: this.#run?.cluster.sim.now ?? this.#origin.t, entries: this.#entries };
  }

  /** Events of the simulation that it took to come here. */
  get work(): number {
    return this.#run?.cluster.sim.executed ?? 0;
  }

  /** Whether nobody asked it anything that left a trace, however small. */
  get clean(): boolean {
    return !this.spoiled && !this.#asked;
  }

  /** Containers' resolvers are about to be asked: what they draw counts as long as it stands here. */
  ask(): void {
    this.#asked = true;
    this.#unask ??= this.run.cluster.fabric.markQuestions();
  }

  /** Whether it can go to a place. */
  reaches(wanted: Place): boolean {
    const { t, entries } = this.place;
    return !this.spoiled && entries <= wanted.entries && t <= wanted.t;
  }

  isAt({ t, entries }: Place): boolean {
    return this.#run !== undefined && this.#entries === entries && this.#run.cluster.sim.now === t;
  }

  /**
   * Plays the lines of a journal, which begin at the origin, up to a place. Between two stretches it asks whether to go on, and
   * gives false when not: then it stands somewhere on the way.
   */
  async goTo(place: Place, lines: readonly string[], mayGoOn: () => boolean = () => true): Promise<boolean> {
    const run = this.#run ?? (await this.#begin());
    if (!this.isAt(place)) {
      this.#unask?.();
      this.#unask = undefined;
    }
    this.#findLate(lines);
    const { retiming, playing } = this.#options;
    while (this.#entries < place.entries) {
      const number = this.#entries - this.#origin.entries;
      const written = JSON.parse(lines[number + 1]!) as JournalEntry;
      const entry = retiming?.next(written) ?? written;
      if (!(await this.#pass(entry.t, mayGoOn))) return false;
      this.#entries++;
      playing?.(written);
      if (isRequest(entry)) await this.#ask(entry);
      else await run.again(entry);
    }
    return this.#pass(place.t + (retiming?.delay ?? 0), mayGoOn);
  }

  async #ask(entry: RequestEntry): Promise<void> {
    const { run } = this;
    const answer = await run.again(entry, this.recorder?.request(entry), this.#late.get(run.desk.next));
    const later = answer && this.#options.retiming?.retry(entry, answer);
    if (!later) return;
    run.desk.takeBack();
    await this.#ask(later);
  }

  /** Makes the cluster. What is due at its first moment is still to be done. */
  async begin(): Promise<void> {
    if (!this.#run) await this.#begin();
  }

  async #begin(): Promise<Run> {
    const cluster = await this.#origin.make(() => this.#rest());
    this.#run = new Run(cluster, this.#stage, { paused: true }, this.#origin.requests);
    if (this.#options.collects) this.recorder = new Recorder(cluster, this.#stage.door, () => this.#entries);
    this.#options.begun?.(this.#run);
    return this.#run;
  }

  /** IDs that were given out later than at once stand in later lines: they are read ahead. */
  #findLate(lines: readonly string[]): void {
    for (; this.#searched < lines.length; this.#searched++) {
      const line = lines[this.#searched]!;
      if (/^\{"t":\d+,"made":/.test(line)) {
        this.run.cluster.sim.random.given.remember((JSON.parse(line) as MadeEntry).made);
      } else if (/^\{"t":\d+,"of":\d+,"ids":/.test(line)) {
        const { of, ids } = JSON.parse(line) as InputEntry;
        this.#late.set(of, ids!);
      }
    }
  }

  async #pass(until: Micros, mayGoOn: () => boolean): Promise<boolean> {
    const { pacer, cluster } = this.run;
    const { sim } = cluster;
    for (;;) {
      if (this.#stage.host.now() - this.#rested > slice) await this.#rest();
      this.recorder?.pass();
      if (!mayGoOn()) return false;
      const { next } = sim;
      if (next === undefined || next > until) break;
      const before = sim.executed;
      await pacer.advanceTo(Math.min(until, next + this.#pace));
      const ran = sim.executed - before;
      if (ran > 2 * stretch) this.#pace = Math.max(1, Math.floor(this.#pace / 2));
      else if (ran < stretch / 2) this.#pace *= 2;
    }
    await pacer.advanceTo(until);
    return true;
  }

  async #rest(): Promise<void> {
    await new Promise<void>((resolve) => {
      this.#stage.host.schedule(0, resolve);
    });
    this.#rested = this.#stage.host.now();
  }
}

export interface ReplicaOptions {
  /** Collects what happens. */
  readonly collects?: boolean;
  readonly retiming?: Retiming;
  /** Hears of each entry before it is played. */
  readonly playing?: (entry: JournalEntry) => void;
  /** Hears when there is a cluster. */
  readonly begun?: (run: Run) => void;
}
