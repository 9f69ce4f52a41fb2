// The things that a simulation has only assumed or imitated. They aren't part of its stored state.
import type { LabUnchecked } from '../api/lab-unchecked';

/** A swarm that lives for weeks doesn't collect more. */
const most = 1_000;

const noted = new WeakMap<object, Map<string, LabUnchecked>>();

/** Notes one such thing, once. The subject is a name, and never a whole command, which may have a password. */
export function noteUnchecked(sim: object, kind: LabUnchecked['kind'], subject: string): void {
  const all = noted.get(sim) ?? new Map<string, LabUnchecked>();
  if (all.size < most) noted.set(sim, all.set(`${kind} ${subject}`, { kind, subject }));
}

export const uncheckedIn = (sim: object): readonly LabUnchecked[] => [...(noted.get(sim)?.values() ?? [])];
