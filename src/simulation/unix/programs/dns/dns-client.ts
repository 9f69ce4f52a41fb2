import type { DnsHop, DnsReply, Trouble } from '../../../../api';
import type { QueryOptions } from '../../../network/libnetwork';
import type { Micros } from '../../../runtime';
import { millisecond, second } from '../../../runtime';
import { isCaptured, tell } from '../../capture';
import { isGnu } from '../../gnu';
import type { Process } from '../../process';
import { sleep } from '../../process';
import type { Run } from '../../run-command';

/** Types of records that the tools of containers ask for by name. */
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

/** Whether a text is an IPv4 address. */
export function isAddress(text: string): boolean {
  const match = addressPattern.exec(text);
  return match?.slice(1).every((part) => Number(part) <= 255) ?? false;
}

/** Name of the question for who has an address; of another text as dig would make it. */
export function reverseName(address: string): string {
  const groups = expandIpv6(address);
  if (groups) return `${[...groups.join('')].reverse().join('.')}.ip6.arpa`;
  return `${address.split('.').reverse().join('.')}.in-addr.arpa`;
}

/** The eight groups of an IPv6 address, four digits each; undefined when it is none. */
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

/** The first server of /etc/resolv.conf. */
export function serverOf(process: Process): string {
  if (process.outside) return process.outside.server(process);
  const text = process.fs.read('/etc/resolv.conf') ?? '';
  return /^nameserver\s+(\S+)/m.exec(text)?.[1] ?? '127.0.0.1';
}

/** Says so where a command in a container names another server than the one that it gets. */
export function noteOtherServer(process: Process, named: string | undefined): void {
  if (named === undefined || process.outside || named === serverOf(process) || named === '127.0.0.11') return;
  process.stderr(`# The simulation asks the container's own name server, not ${named}\n`);
}

/** What came of a question. */
export interface Found {
  readonly reply: DnsReply;
  /** An upstream answered. */
  readonly forwarded: boolean;
  /** How long the resolver takes until it answers. */
  readonly took: Micros;
}

/** A server of the internet or on loopback that a user wrote in place of the embedded one. It knows no container. */
function otherServerOf({ argv, fs, sandbox }: Process): string | undefined {
  const text = fs.read('/etc/resolv.conf') ?? '';
  if (text.includes('127.0.0.11') || argv.some((word) => word.endsWith('127.0.0.11'))) return undefined;
  const server = /^nameserver\s+((?!10\.|172\.)\S+)/m.exec(text)?.[1];
  return server && sandbox?.resolvConf().includes('127.0.0.11') ? server : undefined;
}

/** Asks the container's resolver once; undefined without a network. The answer is there after the time that it took. */
export function lookup(process: Process, name: string, type: string, options: QueryOptions = {}): Found | undefined {
  // The machine's own resolver isn't in the container's network.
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

/** Tells a capture about a question. The resolver may forward it from the container's own network (DISC-30). */
function tellQuestion(process: Process, { reply, took }: Found, trace: readonly DnsHop[], hasEdns: boolean): void {
  const question = { kind: 'question', reply, took, hasEdns } as const;
  const peer = serverOf(process);
  tell(process.sandbox, { ...question, peer });
  const attempts = trace.flatMap((hop) => (hop.hop === 'forward' && peer === '127.0.0.11' ? (hop.attempts ?? []) : []));
  for (const { server, from, outcome } of attempts)
    if (from === 'container' && outcome === reply.rcode) tell(process.sandbox, { ...question, peer: server });
}

/** As `lookup`, from wherever the process is. */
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

/** The domains that a C library tries: with `ndots`, then as it is (DISC-3). */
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

/** Whether the process has Alpine's C library. */
export const hasMusl = (process: Process): boolean => !isGnu(process) && process.fs.exists('/etc/alpine-release');

/** The names that getaddrinfo tries. musl tries no search domain for a name with `ndots` dots or more (DISC-8). */
export function candidatesOf(process: Process, name: string): string[] {
  const all = searchList(process, name);
  return all.length > 1 && hasMusl(process) && hasEnoughDots(process, name) ? [name] : all;
}

/** Explains a name that glibc would find in a search domain, and musl doesn't. */
export function skippedSearch(process: Process, name: string): Trouble[] {
  const fullName = searchList(process, name)
    .slice(candidatesOf(process, name).length)
    .find((one) => process.sandbox?.lookup(one.replace(/\.?$/, '.'), 'A').answers.length);
  return fullName ? [{ kind: 'search-skipped', name, fullName, ndots: ndotsOf(process) }] : [];
}

/** Asks and waits until the answer is there; undefined when none came in time. */
export function* asked(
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

/** What needs no question: addresses themselves, `localhost`, names in /etc/hosts with all that stands on their line. */
export function known(process: Process, name: string): HostEntry | undefined {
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

/** What a C library finds for a host name. */
export interface HostEntry {
  /** The official name first: of /etc/hosts, or one of the search list's. */
  readonly names: readonly string[];
  /** Empty when there are none. */
  readonly addresses: readonly string[];
  /** No server answered. */
  readonly unanswered?: boolean;
}

/** Addresses of a host name as getaddrinfo finds them: /etc/hosts first, then DNS. Empty when there are none. */
export function hostAddresses(process: Process, name: string): string[] {
  const listed = known(process, name);
  if (listed) return [...listed.addresses];
  for (const candidate of candidatesOf(process, name)) {
    const addresses = whole(process, candidate)?.reply.answers.filter((record) => record.type === 'A') ?? [];
    if (addresses.length > 0) return addresses.map((record) => record.data);
  }
  return [];
}

/** The addresses of a name: asked for by TCP where they do not fit into a packet. */
function whole(process: Process, name: string): Found | undefined {
  const found = lookup(process, name, 'A');
  return found?.reply.flags.tc ? lookup(process, name, 'A', { transport: 'tcp' }) : found;
}

/**
 * What a client waits for an answer before it asks again, and how often it asks: options of /etc/resolv.conf, else what a C
 * library does.
 */
export function patienceOf(
  process: Process,
  usualAttempts = 2,
): { readonly timeout: Micros; readonly attempts: number } {
  const text = process.fs.read('/etc/resolv.conf') ?? '';
  const option = (name: string, usual: number) =>
    Number(new RegExp(`^options.*\\b${name}:(\\d+)`, 'm').exec(text)?.[1] ?? usual);
  const attempts = Math.min(5, option('attempts', usualAttempts));
  return { timeout: Math.min(30, option('timeout', 5)) * second, attempts };
}

/** As `hostAddresses`, with the waiting that the questions bring. */
export function* addressesOf(process: Process, name: string): Run<readonly string[]> {
  return (yield* hostOf(process, name)).addresses;
}

/** The addresses of a host name, and the names under which they were found. */
export function* hostOf(process: Process, name: string): Run<HostEntry> {
  // C libraries read it as a number: `curl 0:8080`.
  const listed = known(process, name === '0' ? '0.0.0.0' : name);
  if (listed) return listed;
  const none = { names: [name], addresses: [] };
  if (!process.sandbox && !process.outside) return { ...none, unanswered: true };
  const candidates = candidatesOf(process, name);
  const { timeout, attempts } = patienceOf(process);
  let unanswered = false;
  for (let candidate = candidates.shift(); candidate !== undefined; candidate = candidates.shift()) {
    let found: Found | undefined;
    for (let attempt = 0; attempt < attempts && !found; attempt++)
      found = yield* asked(process, candidate, 'A', timeout);
    if (found?.reply.flags.tc) {
      found = yield* asked(process, candidate, 'A', timeout, { transport: 'tcp' });
    }
    unanswered = !found;
    // Where nobody answers, the other domains are left out; the name as it is gets its turn (recorded).
    if (!found) {
      candidates.splice(0, candidates.length, ...candidates.filter((one) => one === name));
      continue;
    }
    const addresses = found.reply.answers.filter((record) => record.type === 'A');
    if (addresses.length > 0) return { names: [candidate], addresses: addresses.map((record) => record.data) };
  }
  return { ...none, unanswered };
}

/** The name of an address. */
export function* nameOf(process: Process, address: string): Run<string | undefined> {
  const found = yield* query(process, reverseName(address), 'PTR');
  return found?.reply.answers.find(({ type }) => type === 'PTR')?.data.replace(/\.$/, '');
}
