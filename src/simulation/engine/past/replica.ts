import type { Ids, Micros } from '../../runtime';
import { millisecond, second } from '../../runtime';
import type { InputEntry, JournalEntry, MadeEntry, RequestEntry } from '../journal/format';
import { isRequest } from '../journal/format';
import type { Origin } from '../journal/origin';
import type { Retiming } from '../journal/retiming';
import type { ClusterEnvironment } from '../lifecycle/cluster-environment';
import { ClusterRun } from '../lifecycle/cluster-run';
import type { Place } from './moment';
import { Recorder } from './recorder';

/** The number of simulation events between two checks for cancellation. */
const stretch = 500;
/** The time spent replaying before yielding to the event loop. */
const slice = 6 * millisecond;

/** A cluster that replays a journal up to a chosen position, to show the state there. It can only move forward. */
export class Replica {
  #run: ClusterRun | undefined;
  recorder: Recorder | undefined;
  /**
   * True if a request outside the journal changed this copy of the cluster. It still shows its moment, but must not
   * advance.
   */
  spoiled = false;
  /** A function that undoes the random draws of DNS queries, which aren't in the journal. */
  #undoQueries: (() => void) | undefined;
  #asked = false;
  #entries: number;
  /** The estimated span of virtual time in which `stretch` simulation events occur. */
  #pace: Micros = 10 * second;
  readonly #origin: Origin;
  readonly #environment: ClusterEnvironment;
  readonly #options: ReplicaOptions;
  /** The IDs that requests generated after waiting, by request number, and the number of lines searched for them. */
  readonly #late = new Map<number, Ids>();
  #searched = 1;
  /** The wall time of the last yield to the event loop. */
  #rested: Micros;

  /** The cluster is created lazily, by the first `goTo` or `begin`. */
  constructor(origin: Origin, environment: ClusterEnvironment, options: ReplicaOptions = {}) {
    this.#origin = origin;
    this.#environment = environment;
    this.#options = options;
    this.#entries = origin.entries;
    this.#rested = environment.host.now();
  }

  /** The replica's `ClusterRun`. Throws before the first `goTo`. */
  get run(): ClusterRun {
    if (!this.#run) throw new Error('the replica has not begun');
    return this.#run;
  }

  get place(): Place {
    return { t: this.#run?.cluster.sim.now ?? this.#origin.t, entries: this.#entries };
  }

  /** The number of simulation events run so far. */
  get work(): number {
    return this.#run?.cluster.sim.executed ?? 0;
  }

  /** True if this copy of the cluster has handled no DNS query and no change from outside the journal. */
  get clean(): boolean {
    return !this.spoiled && !this.#asked;
  }

  /**
   * Call this before querying a container's resolver. The query's random draws are undone when the replica advances.
   */
  markQueried(): void {
    this.#asked = true;
    this.#undoQueries ??= this.run.cluster.fabric.checkpointDnsRandom();
  }

  /** Returns true if this copy of the cluster can advance to a journal position. */
  reaches(wanted: Place): boolean {
    const { t, entries } = this.place;
    return !this.spoiled && entries <= wanted.entries && t <= wanted.t;
  }

  isAt({ t, entries }: Place): boolean {
    return this.#run !== undefined && this.#entries === entries && this.#run.cluster.sim.now === t;
  }

  /**
   * Replays a journal's lines, which begin at its starting point, up to a position. Returns false, part of the way
   * there, if `mayGoOn` stops it.
   */
  async goTo(place: Place, lines: readonly string[], mayGoOn: () => boolean = () => true): Promise<boolean> {
    const run = this.#run ?? (await this.#begin());
    if (!this.isAt(place)) {
      this.#undoQueries?.();
      this.#undoQueries = undefined;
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
      if (isRequest(entry)) await this.#replayRequest(entry);
      else await run.replay(entry);
    }
    return this.#pass(place.t + (retiming?.delay ?? 0), mayGoOn);
  }

  async #replayRequest(entry: RequestEntry): Promise<void> {
    const { run } = this;
    const answer = await run.replay(entry, this.recorder?.request(entry), this.#late.get(run.requestRunner.next));
    const later = answer && this.#options.retiming?.retry(entry, answer);
    if (!later) return;
    run.requestRunner.releaseLastNumber();
    await this.#replayRequest(later);
  }

  /** Creates the cluster, without running the events due at its first moment. */
  async begin(): Promise<void> {
    if (!this.#run) await this.#begin();
  }

  async #begin(): Promise<ClusterRun> {
    const cluster = await this.#origin.make(() => this.#yieldToHost());
    this.#run = new ClusterRun(cluster, this.#environment, { paused: true }, this.#origin.requests);
    if (this.#options.collects) this.recorder = new Recorder(cluster, this.#environment.apiServer, () => this.#entries);
    this.#options.begun?.(this.#run);
    return this.#run;
  }

  /** Reads ahead for IDs that were generated with a delay, and so appear in later lines. */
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
      if (this.#environment.host.now() - this.#rested > slice) await this.#yieldToHost();
      this.recorder?.addMilestoneIfDue();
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

  async #yieldToHost(): Promise<void> {
    await new Promise<void>((resolve) => {
      this.#environment.host.schedule(0, resolve);
    });
    this.#rested = this.#environment.host.now();
  }
}

export interface ReplicaOptions {
  /** If true, the timeline is recorded during the replay. */
  readonly collects?: boolean;
  readonly retiming?: Retiming;
  /** Called with each entry before it is replayed. */
  readonly playing?: (entry: JournalEntry) => void;
  /** Called once the cluster is created. */
  readonly begun?: (run: ClusterRun) => void;
}
