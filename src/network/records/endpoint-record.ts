import type { PortConfig } from '../../api';
import type { Micros } from '../../sim';

/** A value of NetworkDB's `endpoint_table`, keyed by endpoint ID (DISC-60). */
export interface EndpointRecord {
  /** Container name; its own in reverse records (DISC-56). */
  readonly name: string;
  readonly containerID: string;
  /** Empty for containers that are no service's. */
  readonly serviceName: string;
  readonly serviceID: string;
  /** Empty in dnsrr mode. */
  readonly virtualIP: string;
  readonly endpointIP: string;
  /** Its second address, of IPv6. */
  readonly endpointIP6?: string;
  /** Service aliases (DISC-52). */
  readonly aliases: readonly string[];
  /** The container's other names: network aliases, short ID, hostname (DISC-50). */
  readonly taskAliases: readonly string[];
  /** Only on the ingress network. */
  readonly ingressPorts: readonly PortConfig[];
  /** Shutting down: no names, weight 0 (DISC-61). */
  readonly serviceDisabled: boolean;
  /** The task ran on the node of this number, and has gone. The entry's owner missed that, and no other node has the entry (DISC-79). */
  readonly staleFrom?: number;
}

/** One write of an entry by its owner. `record` is absent in a tombstone. */
export interface Version {
  readonly record: EndpointRecord | undefined;
  readonly at: Micros;
  readonly lamport: number;
  /** Position in the table's log of writes. */
  readonly sequence: number;
  /** The earlier version, as long as some node may still have that one. */
  previous: Version | undefined;
  /** Members of the network when it was written; era of the cluster (src/network/gossip). */
  readonly members: number;
  readonly era: number;
  /** Every member has it: nodes that join later get it with their bulk sync. */
  settled: boolean;
  /** Where else it began to spread after the connected parts changed. */
  spreads: { readonly era: number; readonly component: number; readonly at: Micros }[] | undefined;
}

/** A write of an entry as it is stored, without its record. `first`: the sequence of the entry's first write. */
export type StoredVersion = readonly [
  first: number,
  sequence: number,
  at: Micros,
  lamport: number,
  members: number,
  era: number,
  settled: boolean,
  spreads?: readonly (readonly [era: number, component: number, at: Micros])[],
];

export function storedVersion(
  { first }: TableEntry,
  { sequence, at, lamport, members, era, settled, spreads }: Version,
): StoredVersion {
  const told = spreads?.map((spread) => [spread.era, spread.component, spread.at] as const);
  return [first, sequence, at, lamport, members, era, settled, ...(told ? [told] : [])] as unknown as StoredVersion;
}

export function restoredVersion(
  record: EndpointRecord | undefined,
  [, sequence, at, lamport, members, era, settled, spreads]: StoredVersion,
  previous?: Version,
): Version {
  const spread = spreads?.map(([itsEra, component, itsTime]) => ({ era: itsEra, component, at: itsTime }));
  return { record, at, lamport, sequence, previous, members, era, settled, spreads: spread };
}

/** An entry with its owner: only the owner writes it (DISC-85). */
export interface TableEntry {
  readonly key: string;
  readonly owner: number;
  /** The sequence of its first write. */
  readonly first: number;
  head: Version;
  /** The records under whose names it stands in the index; undefined before it was looked at. */
  indexed: EndpointRecord[] | undefined;
}

/** What one node has of an entry. */
export interface Seen {
  readonly entry: TableEntry;
  readonly record: EndpointRecord;
  readonly lamport: number;
  readonly since: Micros;
}

/** How one node sees a table now. */
export interface Sight {
  /** Undefined for entries that the node does not have. */
  see(entry: TableEntry): Seen | undefined;
  /** When the node came to the network. */
  readonly joinedAt: Micros;
}

/** VIP and aliases that backends of a service have in common. */
export interface Face {
  readonly record: EndpointRecord;
  /** Who wrote the first of them, and when. */
  readonly owner: number;
  readonly since: Micros;
  backends: number;
  /** When the last of them was gone; infinite before. */
  until: Micros;
}

/** A face as it is stored; without `until` it has backends. */
export type StoredFace = Omit<Face, 'until'> & { readonly until?: Micros };

export function storedFace({ until, ...face }: Face): StoredFace {
  return Number.isFinite(until) ? { ...face, until } : face;
}

export function restoredFace({ until = Number.POSITIVE_INFINITY, ...face }: StoredFace): Face {
  return { ...face, until };
}

/**
 * The time from a service's first backend on a network to its last one gone, over all nodes. The face of the backend that
 * a node meets first is the service's there all that time, whatever later backends say (DISC-53, DISC-54).
 */
export interface Binding {
  readonly serviceID: string;
  readonly openedAt: Micros;
  /** In the order of writing. Forgotten once it is closed: services that fail for ever leave many behind. */
  faces: Face[];
  backends: number;
  /** Infinite while it is open. */
  closedAt: Micros;
}

/** What a node that came to the network at some time takes a service for: the oldest face that was left then. */
export function faceMetBy(faces: readonly Face[], joinedAt: Micros): Face | undefined {
  return faces.find((face) => face.until > joinedAt);
}
