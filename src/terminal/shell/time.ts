import type { Timer } from '../../simulation/runtime';
import { millisecond, Simulation, timestamp } from '../../simulation/runtime';
import type { Wait } from '../../simulation/unix';
import { sleep } from '../../simulation/unix/process';
import type { HostClock } from '../host-process';
import type { ShellMachine } from './machine';

/**
 * The clock of the machine in the place of a simulation's own: programs that were written for containers sleep and tell
 * the time by it. Nothing is ever queued: each wait is one of the clock's.
 */
export class HostTime extends Simulation {
  constructor(private readonly clock: HostClock) {
    super({ seed: 1, start: 0 });
  }

  override get now(): number {
    return Math.floor(this.clock.now() * 1_000);
  }

  override get timestamp(): string {
    return timestamp(this.now);
  }

  override at(time: number, run: () => void): Timer {
    return this.after(time - this.now, run);
  }

  override after(delay: number, run: () => void): Timer {
    const taken = new AbortController();
    void this.clock.sleep(Math.max(0, delay) / 1_000, taken.signal).then(() => {
      if (!taken.signal.aborted) run();
    });
    return { at: this.now + delay, cancel: () => taken.abort() };
  }
}

/** How long a script may compute before others have their turn. */
const slice = 8 * millisecond;
/** The most that a slice costs where time passes only while commands wait. */
const longestSlice = 1_000 * millisecond;

/**
 * Turns of loops cost nothing, but after each slice the editor gets its turn. Where time passes only while commands wait, the slice
 * costs its time instead, or the swarm would jump to its next event. A long loop may watch the clock, so its slices cost more and more.
 */
export function giveWay({ timers, clock }: ShellMachine, sim: Simulation): () => Wait {
  let began = timers.now();
  let [busy, until] = [0, 0];
  return () => (resume) => {
    if (timers.now() - began < slice) {
      resume();
      return () => {};
    }
    const goOn = (): void => {
      began = timers.now();
      resume();
    };
    if (clock.timeout === undefined) return timers.schedule(0, goOn);
    if (sim.now > until + slice) busy = 0;
    const cost = Math.min(Math.max(slice, Math.floor(busy / 100)), longestSlice);
    busy += cost;
    until = sim.now + cost;
    return sleep(sim, cost)(goOn);
  };
}
