import type { OpenSimulation } from '../../client/simulation';

/** The number of event-loop turns without a request after which the script counts as waiting. */
const quietTurns = 4;
/** The real milliseconds without activity after which a script counts as stuck. */
const stuckAfter = 500;

/**
 * Advances virtual time only while a script waits, by jumping from event to event. So a script ends as early as
 * possible, and prints the same times on every run.
 */
export class FastForward {
  #stopped = false;
  #held = 0;
  readonly #late = Promise.withResolvers<void>();
  /** Resolves when the script has exceeded its time limit or is stuck. */
  readonly late = this.#late.promise;

  /** `limit` is in microseconds of virtual time. */
  constructor(
    private readonly simulation: OpenSimulation,
    private readonly limit: number,
    /** Returns a counter that grows while the script computes. */
    private readonly work: () => number,
  ) {}

  async run(): Promise<void> {
    const { live } = this.simulation;
    const end = live.cluster.sim.now + this.limit;
    let still = 0;
    let done = this.work();
    while (!this.#stopped) {
      const before = live.touches;
      for (let turn = 0; turn < quietTurns; turn++) await live.host.drain();
      const { next } = live.cluster.sim;
      // Don't advance while the pacer is busy: a queued sleep hasn't set its timer yet.
      if (this.#stopped || live.touches !== before || live.pacer.isBusy) continue;
      if (this.#held > 0) {
        await new Promise<void>((resolve) => void live.host.schedule(1, resolve));
        continue;
      }
      if (next !== undefined && next <= end) {
        still = 0;
        await live.pacer.advanceTo(next);
        continue;
      }
      // No event is due, but the script may be waiting for the real disk or the user's input, so give it time.
      if (this.work() !== done) still = 0;
      done = this.work();
      if (++still === stuckAfter) this.#late.resolve();
      await new Promise<void>((resolve) => void live.host.schedule(1, resolve));
    }
  }

  /** Freezes virtual time until `work`, a promise for real work on this machine, settles. */
  async hold<Result>(work: Promise<Result>): Promise<Result> {
    this.#held++;
    try {
      return await work;
    } finally {
      this.#held--;
    }
  }

  stop(): void {
    this.#stopped = true;
  }
}
