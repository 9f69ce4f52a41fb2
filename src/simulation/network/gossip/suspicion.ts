import { awarenessMax, probeInterval, suspicionMaxMultiplier, suspicionMultiplier } from './parameters';
import { hashToFraction } from './stateless-random';

/**
 * Returns the microseconds that a suspected node has to refute (DISC-102). Independent confirmations shrink the timeout
 * logarithmically, from six times the minimum to the minimum. A cluster too small to confirm gets the minimum.
 */
export function suspicionTimeout(nodes: number, confirmations: number): number {
  const scale = Math.max(1, Math.log10(Math.max(1, nodes)));
  const shortest = suspicionMultiplier * scale * probeInterval;
  const longest = suspicionMaxMultiplier * shortest;
  const expected = suspicionMultiplier - 2;
  if (nodes - 2 < expected) return Math.floor(shortest);
  const progress = Math.log(confirmations + 1) / Math.log(expected + 1);
  return Math.floor(Math.max(shortest, longest - progress * (longest - shortest)));
}

/**
 * Returns when connected `observers` declare `target` dead, after losing it at `at` (DISC-101 … DISC-104).
 *
 * Each observer probes one member a second, in its own order. The first to probe the target suspects it at the end of
 * that interval, and each later probe confirms and shortens the timeout. A lone observer gets no NACKs, so its health
 * score rises and slows it down (DISC-104).
 */
export function detectionTime(
  seed: number,
  at: number,
  observers: readonly number[],
  target: number,
  nodes: number,
): number {
  const probed = observers
    .map((observer) => {
      const place = probePosition(seed, at, observer, target, nodes);
      const phase = hashToFraction(seed, observer, 0x71) * probeInterval;
      return at + phase + (observers.length === 1 ? slowedProbeTime(place) : place * probeInterval);
    })
    .sort((a, b) => a - b);
  const suspected = probed[0]! + probeInterval;
  let end = suspected + suspicionTimeout(nodes, 0);
  for (
    let confirmations = 1;
    confirmations <= suspicionMultiplier - 2 && confirmations < probed.length;
    confirmations++
  ) {
    const confirmed = probed[confirmations]! + probeInterval;
    if (confirmed >= end) break;
    end = Math.max(confirmed, suspected + suspicionTimeout(nodes, confirmations));
  }
  return Math.floor(end);
}

/** Returns how many other nodes `observer` probes after `at` before it probes `target` (DISC-101). */
export function probePosition(seed: number, at: number, observer: number, target: number, nodes: number): number {
  return Math.floor(hashToFraction(seed, observer * 65_536 + target, Math.floor(at / 1_000_000), 2) * (nodes - 1));
}

/** Returns the duration of `places` failed probes, each of which raises the health score (DISC-104). */
function slowedProbeTime(places: number): number {
  let time = 0;
  for (let place = 0; place < places; place++) time += (1 + Math.min(place, awarenessMax)) * probeInterval;
  return time;
}
