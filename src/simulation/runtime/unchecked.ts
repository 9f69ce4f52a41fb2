// Records what a simulation only assumed or imitated, without checking it. This list isn't part of the stored state.
import type { LabUnchecked } from '../../api/lab-unchecked';

/** The limit on entries, so that a long-running swarm's list stays bounded. */
const most = 1_000;

const noted = new WeakMap<object, Map<string, LabUnchecked>>();

/**
 * Records an assumption or imitation once. `subject` must be a name, never a whole command, which may contain a
 * password.
 */
export function noteUnchecked(sim: object, kind: LabUnchecked['kind'], subject: string): void {
  const all = noted.get(sim) ?? new Map<string, LabUnchecked>();
  if (all.size < most) noted.set(sim, all.set(`${kind} ${subject}`, { kind, subject }));
}

export const uncheckedIn = (sim: object): readonly LabUnchecked[] => [...(noted.get(sim)?.values() ?? [])];
