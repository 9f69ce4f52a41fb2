import type { ClusterRun } from '../lifecycle/cluster-run';
import type { HostTimers } from '../lifecycle/pacer';
import type { Journal } from './journal';

/** The delay, in milliseconds, between the first new ID and the journal write. */
const delay = 50;
/** The maximum number of IDs in one journal line. */
const maxIdsPerLine = 2_000;

/**
 * Journals the values that the cluster chooses by itself: IDs, and the nodes, addresses and ports of tasks and
 * services. Clients may have seen them, so after the process is killed, objects newer than the last stored state must
 * get the same values again. They are written shortly after they are chosen.
 */
export class OwnIds {
  readonly #journal: Journal;
  readonly #host: HostTimers;
  #run: ClusterRun | undefined;
  #made: Record<string, string[]> = {};
  #count = 0;
  #cancel: (() => void) | undefined;

  constructor(journal: Journal, host: HostTimers) {
    this.#journal = journal;
    this.#host = host;
  }

  /** Starts recording the IDs that another `ClusterRun` generates. */
  follow(run: ClusterRun): void {
    this.stop();
    if (!this.#journal.renews) return;
    this.#run = run;
    const { given } = run.cluster.sim.random;
    given.forget();
    given.listener = (purpose, id) => {
      this.#made[purpose] ??= [];
      this.#made[purpose].push(id);
      if (++this.#count >= maxIdsPerLine) this.write();
      this.#cancel ??= this.#host.schedule(delay, () => this.write());
    };
  }

  /** Journals the pending IDs. */
  write(): void {
    this.#cancel?.();
    this.#cancel = undefined;
    if (this.#count === 0 || !this.#run) return;
    const entry = { t: this.#run.cluster.sim.now, made: this.#made };
    this.#made = {};
    this.#count = 0;
    // Ignore a failed write here, because the journal reports it.
    this.#journal.append(entry).catch(() => {});
  }

  stop(): void {
    this.write();
    if (this.#run) this.#run.cluster.sim.random.given.listener = undefined;
    this.#run = undefined;
  }
}
