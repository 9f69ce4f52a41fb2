import type { EngineClient } from '../../client/engine-client';
import { byName } from './rows/rows';

/** The response of `GET /lab/nodes/{id}/networkdb`. Times are microseconds since the epoch. */
export interface NodeDatabase {
  readonly node: string;
  readonly entries: readonly KnownEntry[];
  /** The nodes that this node considers dead. */
  readonly failed: readonly { readonly node: string; readonly since: number }[];
  /** True if the node is powered off and can't be queried. */
  readonly off?: boolean;
}

export interface KnownEntry {
  readonly network: string;
  /** The endpoint's ID. */
  readonly key: string;
  readonly owner: string;
  /** The Lamport time of the node's version of the entry. */
  readonly lamport: number;
  readonly since: number;
  /** The endpoint record; absent in the tombstone of a deleted entry. */
  readonly record?: {
    readonly name: string;
    readonly serviceName: string;
    readonly endpointIP: string;
    readonly virtualIP: string;
    readonly serviceDisabled: boolean;
  };
  readonly reapAt?: number;
}

/** A row of the comparison: one entry across all nodes. */
export interface ComparedEntry {
  readonly key: string;
  readonly owner: string;
  /**
   * The name, service and address come from the newest version on any node. They are empty if all nodes deleted the
   * entry.
   */
  readonly name: string;
  readonly service: string;
  readonly address: string;
  /** Each node's version of the entry, in node order; undefined where a node lacks it. */
  readonly known: readonly (KnownEntry | undefined)[];
  /** True if the network's nodes disagree about the entry. */
  readonly differs: boolean;
}

export interface ComparedNetwork {
  readonly id: string;
  /** For each node, whether it has any entry of the network. */
  readonly members: readonly boolean[];
  readonly entries: readonly ComparedEntry[];
}

/** Compares the nodes' entries. Groups them by network ID, and sorts them by service and name. */
export function compareNetworkDbs(nodes: readonly NodeDatabase[]): ComparedNetwork[] {
  const networks = new Map<string, Map<string, (KnownEntry | undefined)[]>>();
  for (const [index, { entries }] of nodes.entries()) {
    for (const entry of entries) {
      const rows = networks.get(entry.network) ?? new Map<string, (KnownEntry | undefined)[]>();
      networks.set(entry.network, rows);
      const row = rows.get(entry.key) ?? nodes.map(() => undefined);
      rows.set(entry.key, row);
      row[index] = entry;
    }
  }
  return [...networks].map(([id, rows]) => {
    const members = nodes.map((_, index) => [...rows.values()].some((row) => row[index] !== undefined));
    const entries = [...rows]
      .map(([key, known]) => entryOf(key, known, members))
      .sort((a, b) => byName(a.service, b.service) || byName(a.name, b.name) || byName(a.key, b.key));
    return { id, members, entries };
  });
}

function entryOf(key: string, known: readonly (KnownEntry | undefined)[], members: readonly boolean[]): ComparedEntry {
  const there = known.filter((entry) => entry !== undefined);
  const newest = there.filter((entry) => entry.record).sort((a, b) => b.lamport - a.lamport)[0];
  const versions = new Set(
    known.flatMap((entry, index) => (members[index] ? [entry ? `${entry.lamport} ${!entry.record}` : 'unknown'] : [])),
  );
  return {
    key,
    owner: there[0]?.owner ?? '',
    name: newest?.record?.name ?? '',
    service: newest?.record?.serviceName ?? '',
    address: newest?.record?.endpointIP ?? '',
    known,
    differs: versions.size > 1,
  };
}

const globalTaskIDs = /(?:\.[0-9a-z]{25}){2}$/;
const taskID = /\.[0-9a-z]{25}$/;

/** Returns an entry's name without IDs, which mean nothing to the user. A global task gets its node's name. */
export const entryName = ({ name, owner }: ComparedEntry): string =>
  name.replace(globalTaskIDs, () => `.${owner}`).replace(taskID, '');

/** Returns for each node the tasks on its networks that only other nodes know. */
export function listMissingRecords(nodes: readonly NodeDatabase[]): Map<string, string[]> {
  const networks = compareNetworkDbs(nodes);
  const missing = new Map<string, string[]>();

  for (const [index, { node }] of nodes.entries()) {
    const entries = networks.flatMap((network) => (network.members[index] ? network.entries : []));
    const unknown = entries.filter(({ service, known }) => service !== '' && !known[index]?.record);
    if (unknown.length > 0) missing.set(node, [...new Set(unknown.map(entryName))].sort(byName));
  }
  return missing;
}

/** Reads the NetworkDB of one node, or of all swarm nodes if `only` is empty. */
export async function readNetworkDbs({ lab }: EngineClient, only = ''): Promise<NodeDatabase[]> {
  const chosen = (await lab.nodes())
    .filter(({ Hostname, ID }) => (only === '' ? ID !== undefined : Hostname === only))
    .sort((a, b) => byName(a.Hostname, b.Hostname));

  return Promise.all(
    chosen.map(async ({ Hostname: node, power }) =>
      power === 'off' ? { node, entries: [], failed: [], off: true } : ((await lab.networkdb(node)) as NodeDatabase),
    ),
  );
}

/** Gossip has no events, so a view reads the nodes again after this many milliseconds. A large swarm gets more. */
export const pauseAfterRead = (milliseconds: number): number => Math.max(2_000, 10 * milliseconds);
