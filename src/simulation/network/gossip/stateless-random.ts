/**
 * Stateless random numbers: each is a hash of the seed and its arguments, so querying a node can't change later events.
 */

function mix(value: number): number {
  let mixed = value | 0;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return (mixed ^ (mixed >>> 16)) >>> 0;
}

function hashOf(seed: number, a: number, b: number, c = 0): number {
  return mix(mix(mix(mix(seed) + a) + Math.imul(b, 0x9e3779b1)) ^ Math.imul(c + 1, 0x7feb352d));
}

/** Hashes the arguments to a number in [0, 1). */
export function hashToFraction(seed: number, a: number, b: number, c = 0): number {
  return hashOf(seed, a, b, c) / 2 ** 32;
}
