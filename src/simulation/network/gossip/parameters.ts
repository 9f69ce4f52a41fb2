import { millisecond, minute, second } from '../../runtime';

/** The parameters of memberlist's LAN profile and of NetworkDB (DISC-82 … DISC-104). Durations are in microseconds. */
export const gossipInterval = 200 * millisecond;
export const gossipNodes = 3;
const retransmitMultiplier = 4;
export const probeInterval = second;
export const suspicionMultiplier = 4;
export const suspicionMaxMultiplier = 6;
export const awarenessMax = 8;
/** The interval between attempts to reconnect to a failed node (DISC-87). */
export const reconnectInterval = second;
/** A failed node is forgotten at the first periodic check after this time (DISC-87). */
export const nodeReapInterval = 24 * 60 * minute;
export const nodeReapPeriod = 2 * 60 * minute;
/** The interval at which a node rejoins managers that it has forgotten (DISC-87). */
export const rejoinInterval = minute;
/** The lifetime of a tombstone (DISC-86). */
export const reapEntryInterval = 30 * minute;
/** The interval at which each node syncs with one random member (DISC-83). */
export const syncInterval = 30 * second;
/** The time to deliver and process a packet. */
export const packetTime = 300;

/** Returns how often a message is retransmitted among `members` nodes: 4·⌈log10(n+1)⌉ (DISC-82). */
export function retransmissions(members: number): number {
  return retransmitMultiplier * Math.ceil(Math.log10(members + 1));
}
