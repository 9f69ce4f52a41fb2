// Callbacks that wake Redis list workers and Mosquitto subscribers. They replace polling, so an idle swarm has no
// events.
import type { Simulation } from '../../../simulation/runtime';
import type { Wait } from '../../../simulation/unix';

const waiting = new WeakMap<Simulation, Set<() => void>>();

/** Waits until a client pushes to a list on any Redis server, or publishes to any Mosquitto broker. */
export const nextPush =
  (sim: Simulation): Wait =>
  (resume) => {
    const all = waiting.get(sim) ?? new Set();
    waiting.set(sim, all.add(resume));
    return () => all.delete(resume);
  };

export function notifyPush(sim: Simulation): void {
  const all = waiting.get(sim);
  waiting.delete(sim);
  for (const resume of all ?? []) resume();
}
