// Parses and validates the addresses of `swarm init` and `swarm join` (CTRL-41).
import ipaddr from 'ipaddr.js';
import type { InitRequest, JoinRequest } from '../../../api';
import { cardName } from '../../../api';
import { splitHostPort } from '../../../formats/host-port';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { managerPort } from './swarm';

export const isInterfaceName = (name: string): boolean => cardName.test(name) || name === 'docker0';

/**
 * Splits an address into host and port, and shortens an IPv6 host. In the input, an IPv6 host has brackets only if a
 * port follows.
 */
export function parseHostPort(text: string): readonly [host: string, port?: string] {
  const [host, port] = splitHostPort(text);
  const six = !host.includes('%') && ipaddr.IPv6.isValid(host) ? ipaddr.IPv6.parse(host) : undefined;
  const short = six?.isIPv4MappedAddress() ? six.toIPv4Address().toString() : six?.toRFC5952String();
  return port === undefined ? [short ?? host] : [short ?? host, port];
}

export const listensEverywhere = ({ ListenAddr = '' }: InitRequest): boolean =>
  ['', '0.0.0.0', '::'].includes(parseHostPort(ListenAddr)[0]);

/**
 * Throws if a manager with several addresses advertises an IPv6 address that isn't its own. Any IPv4 address passes,
 * since a tutorial may use the address of its author's machine.
 */
export function checkOwnAddress(request: InitRequest, { machine }: NodeEngine): void {
  const [host] = parseHostPort(request.AdvertiseAddr ?? '');
  if (machine.hasNat && host.includes(':') && !/^(?:::1$|fe80:)/.test(host) && listensEverywhere(request))
    throw new EngineError(
      400,
      "must specify a listening address because the address to advertise is not recognized as a system address, and a system's IP address to use could not be uniquely identified",
    );
}

/** Returns true for an interface or an address other than 0.0.0.0 and ::, with an optional port. */
export function isAdvertisable(text: string): boolean {
  const [host] = parseHostPort(text);
  if (host.includes(':')) return host !== '::' && !host.includes('%') && ipaddr.IPv6.isValid(host);
  const isAddress = /^\d{1,3}(\.\d{1,3}){3}$/.test(host) && host.split('.').every((part) => Number(part) <= 255);
  return isAddress ? host !== '0.0.0.0' : isInterfaceName(host);
}

const cannotListen = 'manager stopped: failed to listen on remote API address: listen tcp';

export function checkListenPort({ ListenAddr = '' }: InitRequest & JoinRequest): void {
  const [, port] = /:(\d+)$/.exec(ListenAddr) ?? [];
  if (Number(port) > 65_535) throw new EngineError(500, `${cannotListen}: address ${port}: invalid port`);
}

/** Throws if a container already publishes the port that a new manager would listen on. */
export function checkFreePort({ ListenAddr = '' }: InitRequest & JoinRequest, { daemon }: NodeEngine): void {
  const [, port = managerPort] = /:(\d+)$/.exec(ListenAddr) ?? [];
  if (/^(?:0\.0\.0\.0)?(?::|$)/.test(ListenAddr) && daemon.containers.ports.find('tcp', Number(port)))
    throw new EngineError(500, `${cannotListen} 0.0.0.0:${port}: bind: address already in use`);
}

/**
 * Validates the data path address. Any interface name passes, since a tutorial may use one from its author's machine.
 */
export function checkDataPathAddress({ DataPathAddr = '' }: InitRequest & JoinRequest): void {
  if (DataPathAddr === '0.0.0.0' || /^[^:]*:\d+$/.test(DataPathAddr))
    throw new EngineError(
      400,
      'data path address must be a non-zero IP address or network interface (without a port number)',
    );
}

/** Normalizes a manager's address to `HOST:PORT`. Throws if the engine couldn't dial it. */
export function normalizeManagerAddress(given: string): string {
  const text = given.replace(/^tcp:\/\//, '');
  if (text.startsWith('[')) return text.endsWith(']') ? `${text}:${managerPort}` : text;
  const [host = '', port = '', ...more] = text.split(':');
  if (more.length === 0 && /^\d*$/.test(port)) return `${host}:${port || managerPort}`;
  const why =
    more.length === 0
      ? `lookup udp/${port}: unknown port`
      : /^[^/]*:\d+$/.test(text)
        ? `lookup ${text.replace(/:\d+$/, '')}: no such host`
        : `address ${text}: too many colons in address`;
  throw new EngineError(500, `could not find local IP address: dial udp: ${why}`);
}
