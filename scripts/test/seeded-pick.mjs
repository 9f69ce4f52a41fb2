import { createHash } from 'node:crypto';

/** Returns a function that picks one of its arguments. The same seed gives the same series of picks. */
export function seededPick(seed) {
  let drawn = 0;
  return (...choices) =>
    choices[createHash('sha256').update(`${seed} ${drawn++}`).digest().readUInt32BE() % choices.length];
}
