import type { Cluster } from '../cluster';
import type { EngineResponse } from '../http';
import type { RequestEntry } from '../journal/format';
import type { ApiServer } from '../request/api-server';
import { History } from './history';
import type { Place } from './moment';
import { PastLists } from './past-lists';

/**
 * The number of simulation events between two milestones, which record how much replay work precedes a journal
 * position.
 */
const stride = 1_000;

/** A position in a history, and the number of simulation events that precede it. */
export interface Milestone {
  readonly place: Place;
  readonly work: number;
}

/** Records a running cluster's history and store for reads of the past. It changes nothing. */
export class Recorder {
  /** The timeline's events and their causes. */
  readonly history: History;
  /** The store's recorded states. */
  readonly pastLists: PastLists;
  readonly milestones: Milestone[] = [];
  #cluster: Cluster;
  #last = 0;
  /** Returns the number of journal entries applied so far. */
  entries: () => number;
  /** Called periodically as the recording grows. */
  grown: () => void = () => {};

  constructor(cluster: Cluster, apiServer: ApiServer, entries: () => number) {
    this.#cluster = cluster;
    this.entries = entries;
    this.history = new History(cluster, () => this.entries());
    this.pastLists = new PastLists(
      cluster,
      apiServer,
      () => this.entries(),
      () => this.addMilestoneIfDue(),
    );
  }

  /** Records a request that is about to run. Pass its response to the returned function. */
  request(entry: RequestEntry): (answer: Promise<EngineResponse>) => void {
    this.addMilestoneIfDue();
    const answered = this.history.request(entry);
    return (answer) => {
      answered(answer);
      this.pastLists.findNewSwarms();
    };
  }

  /**
   * Records the current journal position and event count as a milestone, if enough events have run since the last one.
   */
  addMilestoneIfDue(): void {
    const { now, executed } = this.#cluster.sim;
    if (executed < this.#last + stride) return;
    this.#last = executed;
    this.milestones.push({ place: { t: now, entries: this.entries() }, work: executed });
    this.grown();
  }

  /**
   * Discards the recording after a journal position, and continues recording another cluster that is at that position.
   */
  continueFrom(cluster: Cluster, place: Place): void {
    this.#cluster = cluster;
    this.#last = cluster.sim.executed;
    this.entries = () => place.entries;
    this.grown = () => {};
    this.history.continueFrom(cluster, place);
    this.pastLists.continueFrom(cluster, place);
  }

  /** Stops recording. */
  stop(): void {
    this.history.stop();
    this.pastLists.stop();
  }
}
