import type { Profile } from '../../../api';

export interface HostResolvConf {
  readonly nameservers: readonly string[];
  readonly search: readonly string[];
  readonly options: readonly string[];
}

export interface ExternalServer {
  readonly address: string;
  /**
   * True if the server is queried from the node's network, not the container's. Newer engines do that for all of the
   * node's own servers (DISC-4, DISC-30).
   */
  readonly hostLoopback: boolean;
}

/** A container's resolv.conf, as text and as the settings that the embedded resolver uses. */
export interface ResolvConf {
  readonly text: string;
  readonly nameservers: readonly string[];
  readonly search: readonly string[];
  readonly options: readonly string[];
  readonly servers: readonly ExternalServer[];
  /** True if the host or the user set an ndots option (DISC-5). */
  readonly ndotsSet: boolean;
}

export interface ResolvConfRequest {
  readonly profile: Profile;
  readonly host: HostResolvConf;
  readonly dns: readonly string[];
  readonly dnsSearch: readonly string[];
  readonly dnsOptions: readonly string[];
  readonly ipv6: boolean;
}

/** The embedded resolver's address (DISC-1). */
export const embeddedServer = '127.0.0.11';
const defaultServers = ['8.8.8.8', '8.8.4.4'];
const defaultServers6 = ['2001:4860:4860::8888', '2001:4860:4860::8844'];

/** Builds resolv.conf for a container with the embedded resolver (DISC-2, DISC-3, DISC-4). */
export function internalResolvConf(request: ResolvConfRequest): ResolvConf {
  const { profile, host } = request;
  const search = searchOf(request);
  const given = request.dnsOptions.length > 0 ? request.dnsOptions : host.options;
  const valid = given.filter((option) => !option.startsWith('ndots:') || isNdots(option));
  const ndotsSet = valid.some(isNdots);
  const options = ndotsSet ? valid : [...valid, 'ndots:0'];
  const servers = externalServers(request);
  // Engine 20.10 leaves IPv6 servers in the file, as its embedded resolver can't query them (DISC-3).
  const given6 = (request.dns.length > 0 ? request.dns : host.nameservers).filter(isIPv6);
  const kept = profile.resolvConfComments ? [] : given6;
  const nameservers = [embeddedServer, ...kept];
  if (!profile.resolvConfComments) {
    return { text: oldLayout(nameservers, search, options), nameservers, search, options, servers, ndotsSet };
  }
  const usedDefaults = request.dns.length === 0 && host.nameservers.length === 0;
  const comments = ["# Based on host file: '/etc/resolv.conf' (internal resolver)"];
  if (usedDefaults) comments.push('# Used default nameservers.');
  const shown = servers.map((server) => (server.hostLoopback ? `host(${server.address})` : server.address));
  if (shown.length > 0) comments.push(`# ExtServers: [${shown.join(' ')}]`);
  comments.push(`# Overrides: [${overrides(request).join(' ')}]`);
  comments.push(`# Option ndots from: ${ndotsOrigin(request, ndotsSet)}`);
  const text = newLayout(nameservers, search, options, comments);
  return { text, nameservers, search, options, servers, ndotsSet };
}

/**
 * Builds resolv.conf for a container without the embedded resolver: the node's file, with overrides. Servers that a
 * container can't reach are omitted, unless it is on the host network (`onHost`).
 */
export function hostResolvConf(request: ResolvConfRequest, onHost = false): ResolvConf {
  const { profile, host } = request;
  const given = request.dns.length > 0 ? request.dns : host.nameservers;
  const reachable = onHost || keepsServers(request) ? given : given.filter((address) => isReachable(address, request));
  const usedDefaults = reachable.length === 0 && !onHost;
  const nameservers = usedDefaults ? defaultsFor(request) : reachable;
  const servers = nameservers.map((address) => ({ address, hostLoopback: onHost && !isReachable(address, request) }));
  const search = searchOf(request);
  const options = request.dnsOptions.length > 0 ? request.dnsOptions : host.options;
  const ndotsSet = options.some(isNdots);
  if (!profile.resolvConfComments) {
    return { text: oldLayout(nameservers, search, options), nameservers, search, options, servers, ndotsSet };
  }
  const comments = [`# Based on host file: '/etc/resolv.conf'${onHost ? '' : ' (legacy)'}`];
  if (usedDefaults) comments.push('# Used default nameservers.');
  comments.push(`# Overrides: [${overrides(request).join(' ')}]`);
  if (ndotsSet) comments.push(`# Option ndots from: ${ndotsOrigin(request, ndotsSet)}`);
  const text = newLayout(nameservers, search, options, comments);
  return { text, nameservers, search, options, servers, ndotsSet };
}

/**
 * True if resolv.conf keeps name servers that the container can't reach. Engine 20.10 removes the node's unreachable
 * servers only for a container without any DNS settings.
 */
function keepsServers({ profile, dns, dnsSearch, dnsOptions }: ResolvConfRequest): boolean {
  return dns.length > 0 || (!profile.resolvConfComments && dnsSearch.length + dnsOptions.length > 0);
}

function isReachable(address: string, { ipv6 }: ResolvConfRequest): boolean {
  return !address.startsWith('127.') && address !== '::1' && (ipv6 || !isIPv6(address));
}

function defaultsFor({ ipv6 }: ResolvConfRequest): readonly string[] {
  return ipv6 ? [...defaultServers, ...defaultServers6] : defaultServers;
}

function externalServers(request: ResolvConfRequest): ExternalServer[] {
  const { dns, host, ipv6, profile } = request;
  if (dns.length > 0) return dns.map((address) => ({ address, hostLoopback: false }));
  const addresses = host.nameservers.length > 0 ? host.nameservers : defaultsFor(request);
  return addresses.map((address) => ({
    address,
    hostLoopback:
      profile.resolvConfComments ||
      address.startsWith('127.') ||
      address === '::1' ||
      address.includes('%') ||
      (isIPv6(address) && !ipv6),
  }));
}

function searchOf({ dnsSearch, host }: ResolvConfRequest): readonly string[] {
  if (dnsSearch.length === 0) return host.search;
  return dnsSearch.filter((domain) => domain !== '.');
}

function overrides({ dns, dnsSearch, dnsOptions }: ResolvConfRequest): string[] {
  const names: string[] = [];
  if (dns.length > 0) names.push('nameservers');
  if (dnsSearch.length > 0) names.push('search');
  if (dnsOptions.length > 0) names.push('options');
  return names;
}

function ndotsOrigin({ dnsOptions }: ResolvConfRequest, ndotsSet: boolean): string {
  if (!ndotsSet) return 'internal';
  return dnsOptions.length > 0 ? 'override' : 'host';
}

/**
 * True if engine 20.10 disables the embedded resolver, because the first ndots option has no number or a negative one
 * (DISC-2). As on the real engine, the container then gets the node's resolv.conf with its own options.
 */
export function breaksResolver(profile: Profile, dnsOptions: readonly string[]): boolean {
  const ndots = dnsOptions.find((option) => option.includes('ndots'));
  return !profile.resolvConfComments && ndots !== undefined && !/^[^:]*:\+?\d+$/.test(ndots);
}

function isNdots(option: string): boolean {
  return /^ndots:\d+$/.test(option);
}

function isIPv6(address: string): boolean {
  return address.includes(':');
}

/** Formats resolv.conf as engine 20.10 does, with the search line first. */
function oldLayout(nameservers: readonly string[], search: readonly string[], options: readonly string[]): string {
  const lines = search.length > 0 ? [`search ${search.join(' ')}`] : [];
  lines.push(...nameservers.map((address) => `nameserver ${address}`));
  if (options.length > 0) lines.push(`options ${options.join(' ')}`);
  return `${lines.join('\n')}\n`;
}

const header = [
  '# Generated by Docker Engine.',
  '# This file can be edited; Docker Engine will not make further changes once it',
  '# has been modified.',
];

/** Formats resolv.conf as later engines do, with comments before and after (DISC-3). */
function newLayout(
  nameservers: readonly string[],
  search: readonly string[],
  options: readonly string[],
  comments: readonly string[],
): string {
  const lines = nameservers.map((address) => `nameserver ${address}`);
  if (search.length > 0) lines.push(`search ${search.join(' ')}`);
  if (options.length > 0) lines.push(`options ${options.join(' ')}`);
  return `${[...header, '', ...lines, '', ...comments].join('\n')}\n`;
}
