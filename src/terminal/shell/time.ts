import type { Timer } from '../../simulation/runtime';
import { millisecond, Simulation, timestamp } from '../../simulation/runtime';
import type { Wait } from '../../simulation/unix';
import { sleep } from '../../simulation/unix/process';
import type { HostClock } from '../host-process';
import type { ShellMachine } from './machine';

/**
 * Adapts the machine's clock to the `Simulation` interface, so that programs written for containers can sleep and read
 * the time. It has no event queue: each timer is a sleep on the clock.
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

/** The longest time that a script may compute before it yields to other work. */
const slice = 8 * millisecond;
/** The maximum simulated time that one time slice of a busy loop may take, when virtual time is fast-forwarded. */
const longestSlice = 1_000 * millisecond;

/**
 * Returns the wait with which shell loops yield to the editor after each time slice. Iterations within a slice take no
 * simulated time. When virtual time is fast-forwarded, the wait is a simulated sleep instead, or the clock would jump
 * to the swarm's next event. The sleeps grow longer, because a long loop may be waiting for a certain time.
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
