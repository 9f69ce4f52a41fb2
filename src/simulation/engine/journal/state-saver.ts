import { second } from '../../runtime';
import type { ClusterEnvironment } from '../lifecycle/cluster-environment';
import type { ClusterRun } from '../lifecycle/cluster-run';
import { takeState } from '../state/state';
import { behaviour } from './behaviour';
import type { Blobs } from './blobs';
import type { JournalHeader } from './format';
import { journalVersion } from './format';
import type { Journal } from './journal';
import { stateLines } from './state-lines';
import { TimeSlicer } from './time-slicer';

/**
 * The minimum wall time between two saves of the state: `least` normally, and `soon` after a client's change, to
 * shorten the replay after a crash. The interval is also at least `times` multiplied by the last save's duration.
 */
const saveInterval = { least: 30 * second, soon: 2 * second, times: 50 };
/** After this many journal entries of any kind since the last stored state, the next state is stored soon. */
const manyEntries = 400;
/** When the program exits, it doesn't store a final state if the last save took longer than this. */
const maxFinalSave = 1.5 * second;

/**
 * While an exec or attach session is open, saving the state is postponed until this many entries or events have passed
 * since the last save. The reason is that restoring a state ends such sessions, so a replay would drop their later
 * input.
 */
const sessionReplayLimit = { entries: 20_000, events: 500_000 };
/**
 * If an exec or attach session began before the last stored state, its input triggers a new save after `pause` wall
 * milliseconds. That save is skipped if the last one took longer than `longest`.
 */
const afterInput = { pause: 20, longest: 0.5 * second };

/** The point in a cluster's history at which its state was taken. */
interface Mark {
  readonly run: ClusterRun;
  readonly executed: number;
  readonly entries: number;
  readonly requests: number;
}

/**
 * Periodically replaces the journal with the cluster's state, while the cluster keeps running. So the journal stays
 * small, opens quickly, and opens in releases that behave differently.
 */
export class StateSaver {
  readonly #journal: Journal;
  readonly #environment: ClusterEnvironment;
  readonly #blobs: Blobs;
  readonly #ready: () => void;
  readonly #stored: () => Promise<void>;
  #last: Mark | undefined;
  /** The point at which the newest state was taken. That state may not be written yet. */
  #taken: Mark | undefined;
  #storedAt = Number.NEGATIVE_INFINITY;
  #took = 0;
  #storing: Promise<void> | undefined;
  /** The number of callers that wait for the state to be stored. */
  #waiting = 0;

  /** `ready` flushes pending entries to the journal. `stored` is called after each state is saved. */
  constructor(
    journal: Journal,
    environment: ClusterEnvironment,
    blobs: Blobs,
    { ready, stored }: { readonly ready: () => void; readonly stored: () => Promise<void> },
  ) {
    this.#ready = ready;
    this.#stored = stored;
    this.#journal = journal;
    this.#environment = environment;
    this.#blobs = blobs;
  }

  /** Records that the cluster's current state is already stored. */
  markStored(run: ClusterRun): void {
    this.#last = this.#markOf(run);
  }

  /** Stores the state in the background if a save is due. */
  storeIfDue(run: ClusterRun): void {
    if (run.pacer.isBehind || !this.#hasChanged(run)) return;
    const { now } = this.#environment.host;
    const { entries = 0, requests = 0, executed = 0 } = this.#last ?? {};
    const isShort =
      this.#journal.count - entries < sessionReplayLimit.entries &&
      run.cluster.sim.executed - executed < sessionReplayLimit.events;
    if (isShort && run.requestRunner.hasSession(this.#last?.run === run ? requests : 0)) return;
    const { soon } = saveInterval;
    const least =
      run.requestRunner.next !== requests || this.#journal.count >= entries + manyEntries ? soon : saveInterval.least;
    if (now() - this.#storedAt < Math.max(least, saveInterval.times * this.#took)) return;
    void this.#begin(run).catch(() => {});
  }

  /**
   * Stores a new state after a client's input, if the client's request precedes the last stored state. A replay would
   * otherwise lose that input.
   */
  async keepInput(run: ClusterRun, request: number, isCurrent: () => boolean): Promise<void> {
    if (this.#taken?.run !== run || request >= this.#taken.requests || this.#took > afterInput.longest) return;
    await new Promise<void>((resolve) => void this.#environment.host.schedule(afterInput.pause, resolve));
    await this.#storing;
    if (isCurrent() && this.#hasChanged(run)) await this.store(run);
  }

  /**
   * Stores the state before the program exits. If that would take too long, the next start replays the last entries
   * instead.
   */
  async storeBeforeExit(run: ClusterRun): Promise<void> {
    this.#waiting++;
    await this.#storing?.catch(() => {});
    if (run.pacer.isBehind) return;
    if (this.#hasChanged(run) && this.#took < maxFinalSave) await this.#begin(run).catch(() => {});
  }

  /** Stores the current state. On failure it rejects, and the journal continues as before. */
  async store(run: ClusterRun): Promise<void> {
    this.#waiting++;
    await this.#begin(run).finally(() => this.#waiting--);
  }

  #begin(run: ClusterRun): Promise<void> {
    this.#storing ??= this.#store(run).finally(() => {
      this.#storing = undefined;
    });
    return this.#storing;
  }

  #markOf(run: ClusterRun): Mark {
    return { run, executed: run.cluster.sim.executed, entries: this.#journal.count, requests: run.requestRunner.next };
  }

  #hasChanged({ cluster, requestRunner }: ClusterRun): boolean {
    if (!this.#journal.renews) return false;
    const { run, executed, entries } = this.#last ?? {};
    return run?.requestRunner !== requestRunner || executed !== cluster.sim.executed || entries !== this.#journal.count;
  }

  async #store(run: ClusterRun): Promise<void> {
    const { host } = this.#environment;
    const began = host.now();
    const slicer = new TimeSlicer(host, () => this.#waiting > 0);
    try {
      // Restore, in time slices, the machines of a large swarm that haven't been restored since it was opened.
      for (const engine of run.cluster.engines) {
        if (!engine.asleep) continue;
        engine.wake();
        await slicer.yieldIfDue();
      }
      // Take the state in one tick. Entries that are appended later follow it in the journal.
      const { stored } = await run.pacer.ask(() => ({ stored: this.#take(run, slicer) }));
      await stored;
    } finally {
      this.#storedAt = host.now();
      this.#took = this.#storedAt - began - slicer.left;
    }
  }

  async #take(run: ClusterRun, slicer: TimeSlicer): Promise<void> {
    const { cluster } = run;
    this.#ready();
    const state = takeState(cluster);
    const mark = this.#markOf(run);
    this.#taken = mark;
    const header: JournalHeader = {
      swarmscope: journalVersion,
      behaviour,
      config: cluster.config,
      state: state.count,
      t: state.t,
      entries: mark.entries,
      requests: mark.requests,
    };
    await this.#journal.renew(header, stateLines(state, this.#blobs, slicer));
    this.#last = mark;
    await this.#stored();
  }
}
