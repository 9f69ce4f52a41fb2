import type { DnsHop, DnsReply, Trouble } from '../../../../api';
import type { QueryOptions } from '../../../network/libnetwork';
import type { Micros } from '../../../runtime';
import { millisecond, second } from '../../../runtime';
import { isCaptured, reportExchange } from '../../capture';
import { isGnu } from '../../gnu';
import type { Process } from '../../process';
import { sleep } from '../../process';
import type { Run } from '../../run-command';

/** The DNS record types that the tools in containers accept by name. */
export const recordTypes = new Set([
  'A',
  'AAAA',
  'ANY',
  'CAA',
  'CNAME',
  'HTTPS',
  'MX',
  'NS',
  'PTR',
  'SOA',
  'SRV',
  'SVCB',
  'TXT',
]);

const addressPattern = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})$/;

/** Returns true if a string is an IPv4 address. */
export function isAddress(text: string): boolean {
  const match = addressPattern.exec(text);
  return match?.slice(1).every((part) => Number(part) <= 255) ?? false;
}

/** Returns the name for a reverse (PTR) lookup of an address. Like dig, treats any other text as an IPv4 address. */
export function reverseName(address: string): string {
  const groups = expandIpv6(address);
  if (groups) return `${[...groups.join('')].reverse().join('.')}.ip6.arpa`;
  return `${address.split('.').reverse().join('.')}.in-addr.arpa`;
}

/** Expands an IPv6 address into eight groups of four digits. Returns undefined for an invalid address. */
function expandIpv6(address: string): string[] | undefined {
  if (!/^[0-9a-fA-F:]+$/.test(address) || !address.includes(':')) return undefined;
  const [left = '', right, ...rest] = address.toLowerCase().split('::');
  if (rest.length > 0) return undefined;
  const groups = (text: string) => (text === '' ? [] : text.split(':'));
  const [first, last] = [groups(left), groups(right ?? '')];
  const missing = 8 - first.length - last.length;
  if (right === undefined ? missing !== 0 : missing < 1) return undefined;
  const all = [...first, ...Array<string>(missing).fill('0'), ...last];
  return all.every((group) => /^[0-9a-f]{1,4}$/.test(group)) ? all.map((group) => group.padStart(4, '0')) : undefined;
}

/** Returns the first name server in /etc/resolv.conf. */
export function nameServerOf(process: Process): string {
  if (process.outside) return process.outside.server(process);
  const text = process.fs.read('/etc/resolv.conf') ?? '';
  return /^nameserver\s+(\S+)/m.exec(text)?.[1] ?? '127.0.0.1';
}

/**
 * Prints a notice if a command in a container names a different DNS server than the one that the simulation queries.
 */
export function noteOtherServer(process: Process, named: string | undefined): void {
  if (named === undefined || process.outside || named === nameServerOf(process) || named === '127.0.0.11') return;
  process.stderr(`# The simulation asks the container's own name server, not ${named}\n`);
}

/** The result of a DNS query. */
export interface Found {
  readonly reply: DnsReply;
  /** True if an upstream DNS server answered. */
  readonly forwarded: boolean;
  /** The time that the resolver takes to answer. */
  readonly took: Micros;
}

/**
 * Returns the public or loopback name server that a user put in /etc/resolv.conf instead of Docker's embedded one. Such
 * a server knows no container names.
 */
function otherServerOf({ argv, fs, sandbox }: Process): string | undefined {
  const text = fs.read('/etc/resolv.conf') ?? '';
  if (text.includes('127.0.0.11') || argv.some((word) => word.endsWith('127.0.0.11'))) return undefined;
  const server = /^nameserver\s+((?!10\.|172\.)\S+)/m.exec(text)?.[1];
  return server && sandbox?.resolvConf().includes('127.0.0.11') ? server : undefined;
}

/**
 * Queries the container's resolver once, without waiting: the result says how long the answer takes. Returns undefined
 * without a network.
 */
export function lookup(process: Process, name: string, type: string, options: QueryOptions = {}): Found | undefined {
  // A program of the host machine uses the machine's resolver, not the container's, unless it names 127.0.0.11.
  if (!process.sandbox || (process.isOfMachine && !process.argv.some((word) => word.endsWith('127.0.0.11'))))
    return undefined;
  const other = otherServerOf(process);
  if (other?.startsWith('127.')) return undefined;
  const { reply, trace } = process.sandbox.resolve(name, type, { recursionDesired: true, ...options });
  const forwarded = trace.some(
    (hop) => hop.hop === 'forward' && hop.outcome !== 'silence' && hop.outcome !== 'skipped',
  );
  const isUnknown = other !== undefined && !forwarded && reply.answers.length > 0;
  const found: Found = {
    reply: isUnknown ? { ...reply, rcode: 'NXDOMAIN', answers: [] } : reply,
    forwarded,
    took: trace.reduce((sum, hop) => sum + (hop.hop === 'forward' ? (hop.tookMilliseconds ?? 0) * millisecond : 0), 0),
  };
  if (isCaptured(process.sandbox) && options.transport !== 'tcp')
    tellQuestion(process, found, trace, options.ednsSize !== undefined);
  return found;
}

/**
 * Reports a DNS query to running packet captures, including any that the resolver forwards from the container's own
 * network (DISC-30).
 */
function tellQuestion(process: Process, { reply, took }: Found, trace: readonly DnsHop[], hasEdns: boolean): void {
  const question = { kind: 'question', reply, took, hasEdns } as const;
  const peer = nameServerOf(process);
  reportExchange(process.sandbox, { ...question, peer });
  const attempts = trace.flatMap((hop) => (hop.hop === 'forward' && peer === '127.0.0.11' ? (hop.attempts ?? []) : []));
  for (const { server, from, outcome } of attempts)
    if (from === 'container' && outcome === reply.rcode) reportExchange(process.sandbox, { ...question, peer: server });
}

/** Queries DNS once, like `lookup`, but also works for a process outside a container. */
export function* query(
  process: Process,
  name: string,
  type: string,
  options: QueryOptions = {},
): Run<Found | undefined> {
  return process.outside
    ? yield* process.outside.resolve(process, name, type, options)
    : lookup(process, name, type, options);
}

/**
 * Returns the names that a C library tries, in order: with each search domain and as written. `ndots` decides which
 * comes first (DISC-3).
 */
export function searchList(process: Process, name: string): string[] {
  if (name.endsWith('.')) return [name];
  const text = process.fs.read('/etc/resolv.conf') ?? '';
  const search = /^search\s+(.+)$/m.exec(text)?.[1]?.trim().split(/\s+/) ?? [];
  const searched = search.map((domain) => `${name}.${domain}`);
  return hasEnoughDots(process, name) ? [name, ...searched] : [...searched, name];
}

const ndotsOf = ({ fs }: Process): number =>
  Number(/^options.*ndots:(\d+)/m.exec(fs.read('/etc/resolv.conf') ?? '')?.[1] ?? 1);
const hasEnoughDots = (process: Process, name: string): boolean => name.split('.').length > ndotsOf(process);

/** Returns true if the process uses musl, Alpine's C library. */
export const hasMusl = (process: Process): boolean => !isGnu(process) && process.fs.exists('/etc/alpine-release');

/**
 * Returns the names that getaddrinfo tries. musl skips the search domains for a name with `ndots` dots or more
 * (DISC-8).
 */
export function getaddrinfoCandidates(process: Process, name: string): string[] {
  const all = searchList(process, name);
  return all.length > 1 && hasMusl(process) && hasEnoughDots(process, name) ? [name] : all;
}

/** Returns a diagnosis for a name that glibc would find in a search domain, but that musl doesn't find. */
export function skippedSearch(process: Process, name: string): Trouble[] {
  const fullName = searchList(process, name)
    .slice(getaddrinfoCandidates(process, name).length)
    .find((one) => process.sandbox?.lookup(one.replace(/\.?$/, '.'), 'A').answers.length);
  return fullName ? [{ kind: 'search-skipped', name, fullName, ndots: ndotsOf(process) }] : [];
}

/** Sends a DNS query and waits for the answer. Returns undefined on a timeout. */
export function* queryWithTimeout(
  process: Process,
  name: string,
  type: string,
  timeout: Micros,
  options: QueryOptions = {},
): Run<Found | undefined> {
  const found = yield* query(process, name, type, options);
  const inTime = found !== undefined && !found.reply.silent && found.took <= timeout;
  const wait = inTime ? found.took : timeout;
  if (wait > 0) yield sleep(process.sim, wait);
  return inTime ? found : undefined;
}

/**
 * Resolves a name without DNS: an IP address, `localhost`, or an entry of /etc/hosts with all the names on its line.
 */
export function resolveWithoutDns(process: Process, name: string): HostEntry | undefined {
  if (isAddress(name)) return { names: [name], addresses: [name] };
  if (name === 'localhost') return { names: [name], addresses: ['127.0.0.1'] };
  const wanted = name.toLowerCase();
  for (const line of (process.fs.read('/etc/hosts') ?? '').split('\n')) {
    const [address, ...names] = line.trim().split(/\s+/);
    if (address && isAddress(address) && names.some((one) => one.toLowerCase() === wanted))
      return { names, addresses: [address] };
  }
  return undefined;
}

/** The result of a C library's lookup of a host name. */
export interface HostEntry {
  /** The host's names, canonical name first. They come from /etc/hosts or from the search list. */
  readonly names: readonly string[];
  /** The host's addresses. Empty if none were found. */
  readonly addresses: readonly string[];
  /** True if no DNS server answered. */
  readonly unanswered?: boolean;
}

/**
 * Resolves a host name as getaddrinfo does: /etc/hosts first, then DNS. Returns an empty array if there are no
 * addresses.
 */
export function hostAddresses(process: Process, name: string): string[] {
  const listed = resolveWithoutDns(process, name);
  if (listed) return [...listed.addresses];
  for (const candidate of getaddrinfoCandidates(process, name)) {
    const addresses = whole(process, candidate)?.reply.answers.filter((record) => record.type === 'A') ?? [];
    if (addresses.length > 0) return addresses.map((record) => record.data);
  }
  return [];
}

/** Looks up a name's A records, and retries over TCP if the answer is truncated. */
function whole(process: Process, name: string): Found | undefined {
  const found = lookup(process, name, 'A');
  return found?.reply.flags.tc ? lookup(process, name, 'A', { transport: 'tcp' }) : found;
}

/**
 * Returns a DNS client's timeout and number of attempts: the options in /etc/resolv.conf, or else the C library's
 * defaults.
 */
export function resolverRetryOptions(
  process: Process,
  usualAttempts = 2,
): { readonly timeout: Micros; readonly attempts: number } {
  const text = process.fs.read('/etc/resolv.conf') ?? '';
  const option = (name: string, usual: number) =>
    Number(new RegExp(`^options.*\\b${name}:(\\d+)`, 'm').exec(text)?.[1] ?? usual);
  const attempts = Math.min(5, option('attempts', usualAttempts));
  return { timeout: Math.min(30, option('timeout', 5)) * second, attempts };
}

/** Resolves a host name like `hostAddresses`, but waits as long as the DNS queries take. */
export function* resolveHostAddresses(process: Process, name: string): Run<readonly string[]> {
  return (yield* resolveHostEntry(process, name)).addresses;
}

/** Resolves a host name. Returns its addresses and the names under which they were found. */
export function* resolveHostEntry(process: Process, name: string): Run<HostEntry> {
  // C libraries parse the host `0` as the address 0.0.0.0, as in `curl 0:8080`.
  const listed = resolveWithoutDns(process, name === '0' ? '0.0.0.0' : name);
  if (listed) return listed;
  const none = { names: [name], addresses: [] };
  if (!process.sandbox && !process.outside) return { ...none, unanswered: true };
  const candidates = getaddrinfoCandidates(process, name);
  const { timeout, attempts } = resolverRetryOptions(process);
  let unanswered = false;
  for (let candidate = candidates.shift(); candidate !== undefined; candidate = candidates.shift()) {
    let found: Found | undefined;
    for (let attempt = 0; attempt < attempts && !found; attempt++)
      found = yield* queryWithTimeout(process, candidate, 'A', timeout);
    if (found?.reply.flags.tc) {
      found = yield* queryWithTimeout(process, candidate, 'A', timeout, { transport: 'tcp' });
    }
    unanswered = !found;
    // If no server answers, the remaining search domains are skipped, but the name as written is still tried (as
    // recorded).
    if (!found) {
      candidates.splice(0, candidates.length, ...candidates.filter((one) => one === name));
      continue;
    }
    const addresses = found.reply.answers.filter((record) => record.type === 'A');
    if (addresses.length > 0) return { names: [candidate], addresses: addresses.map((record) => record.data) };
  }
  return { ...none, unanswered };
}

/** Looks up the host name of an IP address with a PTR query. */
export function* reverseLookupName(process: Process, address: string): Run<string | undefined> {
  const found = yield* query(process, reverseName(address), 'PTR');
  return found?.reply.answers.find(({ type }) => type === 'PTR')?.data.replace(/\.$/, '');
}
