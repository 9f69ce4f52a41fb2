// The proxy variables, with the meaning that they have for Docker.
import ipaddr from 'ipaddr.js';

export type Variables = Readonly<Record<string, string | undefined>>;

const withoutBrackets = (host: string): string => host.replace(/^\[(.*)\]$/, '$1');

export function isLoopbackUrl({ hostname }: URL): boolean {
  const host = withoutBrackets(hostname);
  return host === 'localhost' || (ipaddr.isValid(host) && ipaddr.process(host).range() === 'loopback');
}

/** Returns the proxy for an address, if there is one. Throws if its variable is invalid. */
export function proxyFor(url: URL, env: Variables): URL | undefined {
  const read = (name: string) => env[name] || env[name.toLowerCase()] || '';
  const name = url.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY';
  const value = read(name);
  const exceptions = read('NO_PROXY').toLowerCase().split(',');
  if (!value || isLoopbackUrl(url) || exceptions.some((entry) => covers(entry.trim(), url))) return undefined;

  // The message doesn't quote the value, which may have a password.
  const address = value.includes('://') ? value : `http://${value}`;
  if (!/^https?:/i.test(address) || !URL.canParse(address))
    throw new Error(`${name} must be the address of a proxy that starts with http:// or https://`);
  return new URL(address);
}

const hostAndPort = /^(\[.*\]|[^:]*):(\d+)$/;

/** True if an entry of NO_PROXY covers an address. A domain covers its subdomains, and `.domain` only those. */
function covers(entry: string, url: URL): boolean {
  const host = withoutBrackets(url.hostname);
  if (entry === '*') return true;
  if (ipaddr.isValidCIDR(entry)) {
    const [network, bits] = ipaddr.parseCIDR(entry);
    const address = ipaddr.isValid(host) ? ipaddr.parse(host) : undefined;
    return address?.kind() === network.kind() && address.match(network, bits);
  }

  const [, named = entry, port] = hostAndPort.exec(entry) ?? [];
  const usualPort = url.protocol === 'https:' ? '443' : '80';
  if (!named || (port !== undefined && port !== (url.port || usualPort))) return false;

  const domain = withoutBrackets(named).replace(/^\*\./, '.');
  return domain.startsWith('.') ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`);
}
