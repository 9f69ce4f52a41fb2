import type { OpenSimulation } from '../../client/simulation';

/** Turns of the event loop without a request after which everybody is taken to wait. */
const quietTurns = 4;
/** How many milliseconds nothing may happen on this machine before a script is taken to wait for ever. */
const stuckAfter = 500;

/**
 * Lets virtual time pass only while a script waits for it: it jumps from event to event when nothing else goes on. So a
 * script is over as soon as it can be, and the same script prints the same times again.
 */
export class FastForward {
  #stopped = false;
  #held = 0;
  #tell!: () => void;
  /** Resolves when the script has waited for longer than it may, or for what never comes. */
  readonly late = new Promise<void>((resolve) => {
    this.#tell = resolve;
  });

  /** `limit`: microseconds of virtual time. */
  constructor(
    private readonly simulation: OpenSimulation,
    private readonly limit: number,
    /** A number that grows while the script computes. */
    private readonly work: () => number,
  ) {}

  /** Goes on until `stop`. */
  async run(): Promise<void> {
    const { live } = this.simulation;
    const end = live.cluster.sim.now + this.limit;
    let still = 0;
    let done = this.work();
    while (!this.#stopped) {
      const before = live.touches;
      for (let turn = 0; turn < quietTurns; turn++) await live.host.drain();
      const { next } = live.cluster.sim;
      // A sleep that still waits for its turn has set no timer yet.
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
      // Something of this machine may still answer: its disk, or who types.
      if (this.work() !== done) still = 0;
      done = this.work();
      if (++still === stuckAfter) this.#tell();
      await new Promise<void>((resolve) => void live.host.schedule(1, resolve));
    }
  }

  /** No time passes until a promise that this machine's threads keep. */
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
