import type { PortConfig } from '../../../api';
import type { Micros } from '../../runtime';

/** A value of NetworkDB's `endpoint_table`, keyed by endpoint ID (DISC-60). */
export interface EndpointRecord {
  /** The container's name, which reverse lookups return (DISC-56). */
  readonly name: string;
  readonly containerID: string;
  /** The service's name. Empty for a container that doesn't belong to a service. */
  readonly serviceName: string;
  readonly serviceID: string;
  /** The service's virtual IP. Empty in dnsrr mode. */
  readonly virtualIP: string;
  readonly endpointIP: string;
  /** The additional IPv6 address. */
  readonly endpointIP6?: string;
  /** The service's aliases (DISC-52). */
  readonly aliases: readonly string[];
  /** The container's other names: network aliases, short ID, hostname (DISC-50). */
  readonly taskAliases: readonly string[];
  /** The service's published ports. Set only on the ingress network. */
  readonly ingressPorts: readonly PortConfig[];
  /** True while the task shuts down: it has no DNS names, and weight 0 in the balancer (DISC-61). */
  readonly serviceDisabled: boolean;
  /**
   * Set if this record is a stale copy, kept by a node that missed its deletion: the node on which the ended task ran.
   * The node with the copy owns its table entry (DISC-79).
   */
  readonly staleFrom?: number;
}

/** One write of an entry by its owner. `record` is absent in a tombstone. */
export interface Version {
  readonly record: EndpointRecord | undefined;
  readonly at: Micros;
  readonly lamport: number;
  /** The version's position in the table's log of writes. */
  readonly sequence: number;
  /** The previous version, kept while some node may still have it. */
  previous: Version | undefined;
  /** The network's member count and the gossip era (period of unchanged connectivity) at the time of the write. */
  readonly members: number;
  readonly era: number;
  /** True once every member has this version. Nodes that join later get it by bulk sync. */
  settled: boolean;
  /**
   * The groups of connected nodes in which gossip resumed spreading this version after a partition started, changed or
   * healed.
   */
  spreads: { readonly era: number; readonly component: number; readonly at: Micros }[] | undefined;
}

/** The stored form of a version, without its record. `first` is the sequence number of the entry's first write. */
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

/** An entry of the endpoint table. Only its owner node writes it (DISC-85). */
export interface TableEntry {
  readonly key: string;
  readonly owner: number;
  /** The sequence number of the entry's first write. */
  readonly first: number;
  head: Version;
  /** The entry's records whose DNS names are in the name index. Undefined until the entry is indexed. */
  indexed: EndpointRecord[] | undefined;
}

/** The version of an entry that one node sees. */
export interface VisibleEntry {
  readonly entry: TableEntry;
  readonly record: EndpointRecord;
  readonly lamport: number;
  readonly since: Micros;
}

/** One node's current view of an endpoint table. */
export interface NodeTableView {
  /** Returns the node's version of an entry, or undefined if it has none. */
  see(entry: TableEntry): VisibleEntry | undefined;
  /** Returns the record that the node deleted when it declared the entry's owner dead (DISC-90). */
  lost?(entry: TableEntry): EndpointRecord | undefined;
  /** The time at which the node joined the network. */
  readonly joinedAt: Micros;
}

/** The virtual IP and aliases that a group of a service's backends share. */
export interface ServiceIdentity {
  readonly record: EndpointRecord;
  /** The node that wrote the first backend with this virtual IP and these aliases, and the time of that write. */
  readonly owner: number;
  readonly since: Micros;
  backends: number;
  /** The time at which the last backend with this virtual IP and these aliases was removed, or infinity. */
  until: Micros;
}

/** The stored form of a service's virtual IP and aliases. `until` is omitted while backends have them. */
export type StoredServiceIdentity = Omit<ServiceIdentity, 'until'> & { readonly until?: Micros };

export function storedIdentity({ until, ...identity }: ServiceIdentity): StoredServiceIdentity {
  return Number.isFinite(until) ? { ...identity, until } : identity;
}

export function restoredIdentity({
  until = Number.POSITIVE_INFINITY,
  ...identity
}: StoredServiceIdentity): ServiceIdentity {
  return { ...identity, until };
}

/**
 * A service binding: the period from a service's first backend on a network, on any node, to its last. Throughout it, a
 * node keeps the virtual IP and aliases of the first backend that it saw, even if later backends differ (DISC-53,
 * DISC-54).
 */
export interface Binding {
  readonly serviceID: string;
  readonly openedAt: Micros;
  /**
   * The service's identities (virtual IP and aliases) in write order. Cleared when the binding closes, because a
   * crash-looping service leaves many closed bindings.
   */
  faces: ServiceIdentity[];
  backends: number;
  /** The time at which the service lost its last backend on the network, or infinity while it has one. */
  closedAt: Micros;
}

/**
 * Returns the virtual IP and aliases that a node uses for a service: the oldest that still had backends when it joined.
 */
export function identityAtJoin(faces: readonly ServiceIdentity[], joinedAt: Micros): ServiceIdentity | undefined {
  return faces.find((identity) => identity.until > joinedAt);
}
