import type { DnsHop, DnsRecord, DnsReply } from '../../../api';
import { hostsFilePath } from '../../../api';
import { timestamp } from '../../runtime';
import type { LocalNetwork } from '../libnetwork';
import type { NeighbourLine } from './hosts-lines';
import { findHostsLine } from './hosts-lines';
import type { LegacyDiscovery } from './legacy-discovery';

/** A container's /etc/hosts: its full text, and the lines that the engine wrote for other containers. */
export interface HostsView {
  readonly text: string;
  readonly neighbours: readonly NeighbourLine[];
}

/** The context of a name lookup that begins in the hosts file. */
export interface LegacyQueryContext {
  /** Undefined in swarm mode. */
  readonly old: LegacyDiscovery | undefined;
  readonly file: HostsView;
  /** The container's multi-host networks. */
  readonly networks: readonly LocalNetwork[];
  readonly container: string;
  /** The number of the querying node. */
  readonly node: number;
  readonly nodeName: (node: number) => string;
}

type TracedReply = { readonly reply: DnsReply; readonly trace: readonly DnsHop[] };

/**
 * Returns the record for a name from the first matching line of /etc/hosts, if the address family fits the query type.
 */
export function hostsRecord(file: HostsView, name: string, type: string): DnsRecord | undefined {
  const line = findHostsLine(file.text, name);
  const data = line?.text.trim().split(/\s+/)[0] ?? '';
  if (!line || type !== (data.includes(':') ? 'AAAA' : 'A')) return undefined;
  return { name: name.endsWith('.') ? name : `${name}.`, type, ttl: 0, data };
}

/**
 * Resolves a name as the C library does: first in the hosts file, then through DNS by calling `usual`. The trace shows
 * which line answered, whether it is stale (TALK-3), and the key-value store's state (TALK-4).
 */
export function resolveHostsFirst(
  from: LegacyQueryContext,
  name: string,
  type: string,
  usual: () => TracedReply,
): TracedReply {
  const node = from.nodeName(from.node);
  const record = hostsRecord(from.file, name, type);
  const hosts = hostsHop(from, name, record !== undefined);
  if (record) {
    const network = neighbour(from.file, name)?.network;
    const networks = from.networks.filter((candidate) => candidate === network);
    const trace: DnsHop[] = [
      { hop: 'ask', container: from.container, node, name, type },
      hosts,
      ...networks.flatMap((matching) => storeHops(from, node, matching, name)),
      { hop: 'answer', rcode: 'NOERROR', addresses: [record.data] },
    ];
    return { reply: fileReply(record), trace };
  }
  const { reply, trace } = usual();
  if (!from.old) return { reply, trace };

  const [asked, ...others] = trace;
  // In Docker 1.9 the DNS trace has no steps for networks, so the steps for the key-value store come first. In 1.10,
  // each comes after the step for its network.
  const first = from.old.era === '1.9' ? from.networks.flatMap((network) => storeHops(from, node, network, name)) : [];
  return { reply, trace: [asked!, hosts, ...first, ...others.flatMap((hop) => withStore(from, node, hop))] };
}

function withStore(from: LegacyQueryContext, node: string, hop: DnsHop): DnsHop[] {
  const network = hop.hop === 'network' ? from.networks.find((candidate) => candidate.name === hop.network) : undefined;
  return network && hop.hop === 'network' ? [hop, ...storeHops(from, node, network, hop.name)] : [hop];
}

/** Wraps a hosts-file record in a DNS reply, so that all answers have the same shape. */
function fileReply(record: DnsRecord): DnsReply {
  return {
    id: 0,
    silent: false,
    rcode: 'NOERROR',
    flags: { qr: true, aa: false, tc: false, rd: true, ra: false },
    question: { name: record.name, type: record.type },
    answers: [record],
    authority: [],
    size: 0,
    server: hostsFilePath,
  };
}

function neighbour(file: HostsView, name: string): NeighbourLine | undefined {
  const line = findHostsLine(file.text, name);
  return line && file.neighbours.find(({ text }) => text === line.text);
}

function hostsHop(from: LegacyQueryContext, name: string, hit: boolean): DnsHop {
  const { old, file, nodeName } = from;
  const line = findHostsLine(file.text, name);
  const base = { hop: 'hosts-file', name, hit, stale: false, era: old?.era ?? '1.12' } as const;
  if (!line) {
    const why =
      old?.era === '1.9'
        ? 'no line has the name: the engine writes one for each container on the networks of this one, and there is no embedded DNS to ask instead'
        : 'no line has the name: since 1.10 the file holds only own names and links of the default bridge';
    return { ...base, why };
  }
  const shown = { ...base, line: line.text, lineNumber: line.number };
  if (!hit) return { ...shown, why: 'the line has an address of the other family' };
  const about = neighbour(file, name);
  if (!about) return { ...shown, why: 'a line of the container itself: its own name, a link, or --add-host' };
  const learnedFrom = nodeName(about.entry.owner);
  const since = timestamp(about.entry.head.at);
  const stale = old?.stale(about.entry.key);
  if (!stale) {
    const why = `written when ${nameOf(about)} joined ${about.network.name} on ${learnedFrom}`;
    return { ...shown, since, learnedFrom, container: nameOf(about), network: about.network.name, why };
  }
  return {
    ...shown,
    since,
    learnedFrom,
    container: stale.containerName,
    network: stale.network.name,
    stale: true,
    ended: timestamp(stale.since),
    why: `stale: the engine of ${learnedFrom} ended at ${timestamp(stale.since)} without taking ${stale.containerName} out of ${stale.network.name}, and no other program does; cleaned when the container starts again, or by docker network disconnect -f ${stale.network.name} ${stale.containerName}`,
  };
}

/** Returns the name of the container that a hosts line was written for. */
function nameOf({ entry }: NeighbourLine): string {
  return entry.head.record?.name ?? '';
}

function storeHops(from: LegacyQueryContext, node: string, network: LocalNetwork, name: string): DnsHop[] {
  if (!from.old) return [];

  const { store } = from.old;
  const host = nameIn(network, name);
  const status = store.status(network.id, host);
  const reachable = store.connected(from.node);
  const { running } = store;
  const since = timestamp(store.since);
  const waiting =
    status.found || !status.waiting
      ? undefined
      : { node: from.nodeName(status.waiting.node), since: timestamp(status.waiting.since) };
  const base = {
    hop: 'key-value store',
    store: store.url,
    network: network.name,
    name: host,
    running,
    since,
    reachable,
    stored: status.found,
  } as const;
  return [{ ...base, ...(waiting && { waiting }), why: explainStoreState(base, waiting, node) }];
}

function explainStoreState(
  hop: { readonly running: boolean; readonly since: string; readonly reachable: boolean; readonly stored: boolean },
  waiting: { readonly node: string; readonly since: string } | undefined,
  node: string,
): string {
  const down = hop.running
    ? hop.reachable
      ? ''
      : `; ${node} does not reach it, and knows what it read before`
    : `; it is stopped since ${hop.since}, and nodes know what they read before`;
  if (hop.stored) return `the name is in the store${down}`;
  if (!waiting) return `the name is not in the store${down}`;
  const { since } = waiting;
  if (waiting.node === node) return `${node} has the name since ${since} and could not write it into the store${down}`;
  return `${waiting.node} has the name since ${since}, but could not write it into the store, so ${node} was never told${down}`;
}

/** Strips the network suffix: `web.net` is `web` on the network `net`. */
function nameIn(network: LocalNetwork, name: string): string {
  const plain = name.replace(/\.$/, '');
  const suffix = `.${network.name}`;
  return plain.endsWith(suffix) ? plain.slice(0, -suffix.length) : plain;
}
