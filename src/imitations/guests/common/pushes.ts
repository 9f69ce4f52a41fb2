// Wakes the workers that poll a list of Redis, and the subscribers of Mosquitto, so that an idle swarm has no events.
import type { Simulation } from '../../../simulation/runtime';
import type { Wait } from '../../../simulation/unix';

const waiting = new WeakMap<Simulation, Set<() => void>>();

/** Waits until a client adds to a list of any Redis, or publishes at any Mosquitto. */
export const nextPush =
  (sim: Simulation): Wait =>
  (resume) => {
    const all = waiting.get(sim) ?? new Set();
    waiting.set(sim, all.add(resume));
    return () => all.delete(resume);
  };

export function pushed(sim: Simulation): void {
  const all = waiting.get(sim);
  waiting.delete(sim);
  for (const resume of all ?? []) resume();
}
