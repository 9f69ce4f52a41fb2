import { gossipInterval, gossipNodes, packetTime, retransmissions, syncInterval } from './parameters';
import { hashToFraction } from './stateless-random';

/**
 * Computes the mean spread of a message when each node that has it sends it to three random members every 200 ms
 * (DISC-82). `curve[r]` is the share of the other members reached after r rounds. One node's arrival time is a random
 * draw on that curve.
 */
function curveOf(members: number, lossPercent: number): Float64Array {
  const others = members - 1;
  if (lossPercent === 0 && others <= gossipNodes) return Float64Array.of(0, 1);
  const limit = retransmissions(members);
  const missed = 1 - Math.min(1, gossipNodes / others) * (1 - lossPercent / 100);
  const shares = [0];
  // Senders stop after 4·log10(n) retransmissions, which in practice reach every node unless packets are lost. Missed
  // nodes learn from the next bulk sync.
  const rounds = lossPercent === 0 ? limit + 20 : limit;
  for (let knowing = 1, round = 0; round < rounds; round++) {
    knowing = members - (members - knowing) * missed ** knowing;
    const share = (knowing - 1) / others;
    if (share > 1 - 1 / (64 * others)) break;
    shares.push(share);
  }
  if (lossPercent === 0) shares.push(1);
  return Float64Array.from(shares);
}

const curves = new Map<number, Float64Array>();

function curve(members: number, lossPercent: number): Float64Array {
  const key = members * 128 + lossPercent;
  let found = curves.get(key);
  if (!found) {
    found = curveOf(members, lossPercent);
    curves.set(key, found);
  }
  return found;
}

/** Returns the number of gossip rounds until all members have a message. */
export function roundsToAll(members: number): number {
  return members < 2 ? 0 : curve(members, 0).length - 1;
}

/** Returns the time of a node's first gossip round strictly after `at`. Each node has its own phase. */
export function nextRound(seed: number, node: number, at: number): number {
  const phase = Math.floor(hashToFraction(seed, node, 0x70) * gossipInterval);
  return Math.floor((at - phase) / gossipInterval + 1) * gossipInterval + phase;
}

/**
 * Returns when a message that `origin` queues at `at` reaches `node`. Messages of the same round travel together and
 * share one random draw. `loss` is the packet loss rate; a node that gossip misses gets the message by TCP bulk sync
 * within 30 s (DISC-83).
 */
export function spreadArrival(
  seed: number,
  salt: number,
  origin: number,
  node: number,
  members: number,
  at: number,
  loss = 0,
): number {
  const start = nextRound(seed, origin, at);
  const shares = curve(Math.max(2, members), Math.round(loss * 100));
  let round = 1;
  if (shares.length > 2 || loss > 0) {
    const draw = hashToFraction(seed ^ salt, origin * 65_536 + node, Math.floor(start / gossipInterval), 1);
    while (round < shares.length - 1 && draw >= shares[round]!) round++;
    if (loss > 0 && draw >= (shares[round] ?? 0)) {
      const sync = hashToFraction(seed ^ salt, node * 65_536 + origin, Math.floor(start / gossipInterval), 2);
      return start + round * gossipInterval + Math.floor(sync * syncInterval);
    }
  }
  return start + (round - 1) * gossipInterval + packetTime;
}

/** Returns the time by which all members have a message queued at `at`. */
export function settledBy(members: number, at: number, loss = 0): number {
  const gossiped = at + (roundsToAll(members) + 1) * gossipInterval + packetTime;
  return loss > 0 ? gossiped + retransmissions(members) * gossipInterval + syncInterval : gossiped;
}
