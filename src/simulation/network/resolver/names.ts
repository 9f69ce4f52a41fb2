import type { DnsHop } from '../../../api';
import type { AddressRecord } from '../records/service-records';
import { ofFamily } from '../records/service-records';
import type { Outcome, Query, QueryHandler, ResolverNetwork } from './query';
import { localOutcome, localTtl } from './query';

interface Candidate {
  readonly host: string;
  /** The only network to search, or undefined for all. */
  readonly network: string | undefined;
}

type Found = { readonly addresses: readonly AddressRecord[] } | 'other family' | 'nothing';

/** Splits `a.b.c` into candidates: itself on any network, `a.b` on network `c`, and `a` on network `b.c` (DISC-35). */
function candidatesOf(name: string): Candidate[] {
  const labels = name.split('.');
  const candidates: Candidate[] = [{ host: name, network: undefined }];
  for (let cut = labels.length - 1; cut > 0; cut--) {
    candidates.push({ host: labels.slice(0, cut).join('.'), network: labels.slice(cut).join('.') });
  }
  return candidates;
}

/** The container's link aliases are searched before the networks' names (DISC-36). */
const passes = [aliasPass, namePass];

/** Answers A, AAAA and MX queries for names on the container's networks (DISC-12 … DISC-14, DISC-35 … DISC-40). */
export const answerLocalName: QueryHandler = (query) => {
  if (query.type !== 'A' && query.type !== 'AAAA' && query.type !== 'MX') return undefined;
  for (const candidate of candidatesOf(query.name)) {
    const networks = query.context.networks.filter(
      (network) => candidate.network === undefined || network.name === candidate.network,
    );
    if (networks.length === 0) continue;
    query.trace?.note(() => ({
      hop: 'candidate',
      host: candidate.host,
      ...(candidate.network !== undefined && { network: candidate.network }),
    }));
    for (const pass of passes) {
      const found = pass(query, candidate.host, networks);
      if (found === 'nothing') continue;
      if (found === 'other family') return localOutcome([]);
      return answer(query, found.addresses);
    }
  }
  return undefined;
};

function aliasPass(query: Query, host: string, networks: readonly ResolverNetwork[]): Found {
  const linked = networks.filter((network) => Object.hasOwn(network.links, host));
  return search(query, linked, (network) => network.links[host]!, true);
}

function namePass(query: Query, host: string, networks: readonly ResolverNetwork[]): Found {
  const others = networks.filter((network) => !Object.hasOwn(network.links, host));
  return search(query, others, () => host, false);
}

/**
 * Searches the networks in order. The first with an address of the family wins, and results are never merged (DISC-37,
 * DISC-40). Engine 28 stops at the first network that has the name at all (DISC-13).
 */
function search(
  query: Query,
  networks: readonly ResolverNetwork[],
  nameIn: (network: ResolverNetwork) => string,
  linked: boolean,
): Found {
  let missed = false;
  for (const network of networks) {
    const name = nameIn(network).toLowerCase();
    if (!network.records) {
      query.trace?.note(() => ({
        hop: 'network',
        network: network.name,
        name,
        hit: false,
        why: 'ingress answers no names',
      }));
      continue;
    }
    const all = network.records.lookup(name);
    const wanted = query.type === 'MX' ? all : ofFamily(all, query.type === 'A' ? 'A' : 'AAAA');
    if (wanted.length > 0) {
      query.trace?.note(() => ({ hop: 'network', network: network.name, name, hit: true }));
      query.trace?.note(() => recordHops(query, network.name, name, wanted, linked));
      return { addresses: wanted };
    }
    const empty = all.length > 0 && isAnsweredEmpty(query, network);
    missed ||= empty;
    query.trace?.note(() => ({
      hop: 'network',
      network: network.name,
      name,
      hit: false,
      why: missReason(all.length, empty),
    }));
    if (empty && query.context.profile.emptyForMissingFamily === 'always') break;
  }
  return missed ? 'other family' : 'nothing';
}

function missReason(known: number, empty: boolean): string {
  if (known === 0) return 'no such name';
  return empty ? 'the name has no address of this family' : 'no address of this family: forwarded on an IPv6 network';
}

/** Returns true if the resolver answers empty for a name that has addresses only in the other IP family (DISC-13). */
function isAnsweredEmpty(query: Query, network: ResolverNetwork): boolean {
  if (query.context.profile.emptyForMissingFamily === 'always') return true;
  return query.type === 'AAAA' && !network.ipv6;
}

/** Builds one trace hop for each kind of record that a name has on a network. */
function recordHops(
  { context }: Query,
  network: string,
  name: string,
  found: readonly AddressRecord[],
  linked: boolean,
): readonly DnsHop[] {
  const kinds = new Set(found.map((record) => record.kind));
  return [...kinds].map((kind) => ({
    hop: 'record',
    network,
    name,
    kind: linked ? 'link' : kind,
    records: found
      .filter((record) => record.kind === kind)
      .map((record) => ({
        address: record.address,
        owner: record.owner,
        learnedFrom: context.nodeName(record.learnedFrom),
        since: context.timestamp(record.since),
      })),
  }));
}

function answer(query: Query, found: readonly AddressRecord[]): Outcome {
  if (query.type === 'MX') return localOutcome([]);
  const addresses = found.map((record) => record.address);
  const ordered = addresses.length > 1 ? query.context.shuffle(addresses) : addresses;
  query.trace?.note(() => ({
    hop: 'order',
    how: addresses.length > 1 ? 'shuffled' : 'single',
    addresses: ordered,
    why: addresses.length > 1 ? 'the resolver shuffles them for every answer' : 'there is one address',
  }));
  return localOutcome(ordered.map((data) => ({ name: query.question, type: query.type, ttl: localTtl, data })));
}
