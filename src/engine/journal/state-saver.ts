import { second } from '../../sim';
import type { Run } from '../run';
import type { Stage } from '../stage';
import { takeState } from '../state/state';
import { behaviour } from './behaviour';
import type { Blobs } from './blobs';
import type { JournalHeader } from './format';
import { journalVersion } from './format';
import type { Journal } from './journal';
import { Rests } from './rests';
import { stateLines } from './state-lines';

/**
 * Shortest time between two states, by the wall: `soon` when somebody changed something since the last one, for then less is to be played
 * again after a crash. After a state that took long, so many times its own time.
 */
const rest = { least: 30 * second, soon: 2 * second, times: 50 };
/** So many entries after the last state are a reason to store another one soon, whoever made them. */
const many = 400;
/** A closing program doesn't wait for a state that takes longer than this. */
const longestGoodbye = 1.5 * second;

/** A state ends execs and attached clients, whose later input a replay would drop. So it waits for them, until a replay takes this much. */
const forSessions = { entries: 20_000, events: 500_000 };
/** After that, their input causes a new state: `pause` wall milliseconds later, unless a state takes longer than `longest`. */
const afterInput = { pause: 20, longest: 0.5 * second };

/** Where a cluster stood when its state was taken. */
interface Mark {
  readonly run: Run;
  readonly executed: number;
  readonly entries: number;
  readonly requests: number;
}

/**
 * Stores a cluster's state in place of the journal so far, now and then and while the cluster goes on. So a journal doesn't grow
 * without end, opens at once, and opens in releases that behave in another way.
 */
export class StateSaver {
  readonly #journal: Journal;
  readonly #stage: Stage;
  readonly #blobs: Blobs;
  readonly #ready: () => void;
  readonly #stored: () => Promise<void>;
  #last: Mark | undefined;
  /** The newest state, which may still be on its way. */
  #taken: Mark | undefined;
  #storedAt = Number.NEGATIVE_INFINITY;
  #took = 0;
  #storing: Promise<void> | undefined;
  /** How many callers wait until the state is stored. */
  #waiting = 0;

  /** `ready` brings what is still to be written to the journal; `stored` is called after each state. */
  constructor(
    journal: Journal,
    stage: Stage,
    blobs: Blobs,
    { ready, stored }: { readonly ready: () => void; readonly stored: () => Promise<void> },
  ) {
    this.#ready = ready;
    this.#stored = stored;
    this.#journal = journal;
    this.#stage = stage;
    this.#blobs = blobs;
  }

  /** The state of a run is stored as it is now. */
  isStored(run: Run): void {
    this.#last = this.#markOf(run);
  }

  /** Stores the state if it is time to. Nobody needs to wait for it. */
  tend(run: Run): void {
    if (run.pacer.isBehind || !this.#isNews(run)) return;
    const { now } = this.#stage.host;
    const { entries = 0, requests = 0, executed = 0 } = this.#last ?? {};
    const isShort =
      this.#journal.count - entries < forSessions.entries && run.cluster.sim.executed - executed < forSessions.events;
    if (isShort && run.desk.hasSession(this.#last?.run === run ? requests : 0)) return;
    const { soon } = rest;
    const least = run.desk.next !== requests || this.#journal.count >= entries + many ? soon : rest.least;
    if (now() - this.#storedAt < Math.max(least, rest.times * this.#took)) return;
    void this.#begin(run).catch(() => {});
  }

  /** Keeps the effect of a client's input where a replay can't: its request came before the last state. */
  async keepInput(run: Run, request: number, isCurrent: () => boolean): Promise<void> {
    if (this.#taken?.run !== run || request >= this.#taken.requests || this.#took > afterInput.longest) return;
    await new Promise<void>((resolve) => void this.#stage.host.schedule(afterInput.pause, resolve));
    await this.#storing;
    if (isCurrent() && this.#isNews(run)) await this.store(run);
  }

  /** Stores the state before the program ends, unless that takes too long: then the next start plays the last entries again. */
  async sayGoodbye(run: Run): Promise<void> {
    this.#waiting++;
    await this.#storing?.catch(() => {});
    if (run.pacer.isBehind) return;
    if (this.#isNews(run) && this.#took < longestGoodbye) await this.#begin(run).catch(() => {});
  }

  /** Stores the state of this moment. Rejects when that isn't possible; then the journal goes on as before. */
  async store(run: Run): Promise<void> {
    this.#waiting++;
    await this.#begin(run).finally(() => this.#waiting--);
  }

  #begin(run: Run): Promise<void> {
    this.#storing ??= this.#store(run).finally(() => {
      this.#storing = undefined;
    });
    return this.#storing;
  }

  #markOf(run: Run): Mark {
    return { run, executed: run.cluster.sim.executed, entries: this.#journal.count, requests: run.desk.next };
  }

  #isNews({ cluster, desk }: Run): boolean {
    if (!this.#journal.renews) return false;
    const { run, executed, entries } = this.#last ?? {};
    return run?.desk !== desk || executed !== cluster.sim.executed || entries !== this.#journal.count;
  }

  async #store(run: Run): Promise<void> {
    const { host } = this.#stage;
    const began = host.now();
    const rests = new Rests(host, () => this.#waiting > 0);
    try {
      // After a large swarm was opened, its machines are looked at by and by.
      for (const engine of run.cluster.engines) {
        if (!engine.asleep) continue;
        engine.wake();
        await rests.rest();
      }
      // What is appended after this turn comes after the state.
      const { stored } = await run.pacer.ask(() => ({ stored: this.#take(run, rests) }));
      await stored;
    } finally {
      this.#storedAt = host.now();
      this.#took = this.#storedAt - began - rests.left;
    }
  }

  async #take(run: Run, rests: Rests): Promise<void> {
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
    await this.#journal.renew(header, stateLines(state, this.#blobs, rests));
    this.#last = mark;
    await this.#stored();
  }
}
