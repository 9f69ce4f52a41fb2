import ipaddr from 'ipaddr.js';
import type { PortConfig } from '../api';
import { attempt } from '../api/errors';
import { csvFields } from './csv';
import { parseGoUint } from './go-numbers';

export interface PortMapping {
  /** The container's port and protocol, such as `80/tcp`. */
  readonly port: string;
  readonly hostIP: string;
  /** The host's port, or a range such as `8000-8010` to choose from. Empty if the engine may choose any port. */
  readonly hostPort: string;
}

const protocols: readonly string[] = ['tcp', 'udp', 'sctp'];

function portRange(text: string): readonly [number, number] {
  const [first = '', last = first] = text.split('-');
  const range = [parseGoUint(first, 16, true), parseGoUint(last, 16, true)] as const;
  if (range[1] < range[0]) throw new Error(`invalid range specified for port: ${text}`);
  return range;
}

function rangeOr(text: string, message: string): readonly [number, number] {
  try {
    return portRange(text);
  } catch {
    throw new Error(message);
  }
}

/** Parses `[IP:][PUBLIC:]PRIVATE[/PROTOCOL]`, with ranges. Throws Docker's error messages. */
export function parsePorts(text: string): PortMapping[] {
  const parts = text.split(':');
  const [inside = '', word = ''] = parts.at(-1)!.split('/');
  const hostPort = parts.at(-2) ?? '';
  const place = parts.slice(0, -2).join(':');
  const hostIP = place.replace(/^\[(.*)\]$/, '$1');
  if (hostIP !== '' && !ipaddr.IPv4.isValidFourPartDecimal(hostIP) && !ipaddr.IPv6.isValid(hostIP)) {
    throw new Error(`invalid IP address: ${hostIP}`);
  }
  if (inside === '') throw new Error(`no port specified: ${text}<empty>`);
  const [first, last] = rangeOr(inside, `invalid containerPort: ${inside}`);
  const [hostFirst, hostLast] = hostPort === '' ? [0, 0] : rangeOr(hostPort, `invalid hostPort: ${hostPort}`);
  if (hostPort !== '' && last - first !== hostLast - hostFirst && last !== first) {
    throw new Error(`invalid ranges specified for container and host Ports: ${inside} and ${hostPort}`);
  }
  const protocol = word === '' ? 'tcp' : word.toLowerCase();
  if (!protocols.includes(protocol)) throw new Error(`invalid proto: ${word}`);
  return new Array(last - first + 1).fill(0).map((_, place) => {
    const single = String(hostFirst + place);
    const among = first === last && hostFirst !== hostLast ? `${single}-${hostLast}` : single;
    return { port: `${first + place}/${protocol}`, hostIP, hostPort: hostPort === '' ? '' : among };
  });
}

/** Converts a mapping to a service's ports. A single target with a published range gets every port of the range. */
function published({ port, hostPort }: PortMapping): PortConfig[] {
  const [number, protocol] = port.split('/') as [string, 'tcp'];
  const [first, last] = hostPort === '' ? [0, 0] : portRange(hostPort);
  return Array.from({ length: last - first + 1 }, (_, place) => ({
    Protocol: protocol,
    TargetPort: Number(number),
    ...(first + place > 0 && { PublishedPort: first + place }),
    PublishMode: 'ingress' as const,
  }));
}

/** Parses a service's `--publish` in its short or long form. Throws Docker's error messages. */
export function parseServicePorts(text: string): PortConfig[] {
  if (/\w+=\w+/.test(text)) return [longForm(text)];
  const mappings = parsePorts(text);
  if (mappings.some(({ hostIP }) => hostIP !== '')) throw new Error('hostip is not supported');
  return mappings.flatMap(published);
}

function longForm(text: string): PortConfig {
  const config: { -readonly [Key in keyof PortConfig]: PortConfig[Key] } = {};
  for (const field of csvFields(text)) {
    const [, key, value] = /^([^=]+)=(.*)$/s.exec(field.toLowerCase()) ?? [];
    if (key === undefined || value === undefined) throw new Error(`invalid field: ${field}`);
    if (key === 'protocol') {
      if (!protocols.includes(value)) throw new Error(`invalid protocol value '${value}'`);
      config.Protocol = value as 'tcp';
    } else if (key === 'mode') {
      if (value !== 'ingress' && value !== 'host') {
        throw new Error(`invalid publish mode value (${value}): must be either 'ingress' or 'host'`);
      }
      config.PublishMode = value;
    } else if (key === 'target') config.TargetPort = onePort(value, 'target');
    else if (key === 'published') config.PublishedPort = onePort(value, 'published');
    else throw new Error(`invalid field key: ${key}`);
  }
  if (!config.TargetPort) throw new Error("missing mandatory field 'target'");
  const { Protocol = 'tcp', TargetPort, PublishedPort, PublishMode = 'ingress' } = config;
  return { Protocol, TargetPort, ...(PublishedPort && { PublishedPort }), PublishMode };
}

function onePort(value: string, what: string): number {
  try {
    return parseGoUint(value, 16, true);
  } catch (error) {
    const why = (error as Error).message.split(': ').at(-1);
    throw new Error(`invalid ${what} port (${value}): value must be an integer: ${why}`);
  }
}

/** The result of parsing a stack file's port, such as `8080:80/udp`. */
export interface StackPorts {
  readonly ports: readonly {
    readonly mode: 'ingress';
    readonly target: number;
    /** The published port. Absent if the swarm chooses it. */
    readonly published?: number;
    readonly protocol: 'tcp' | 'udp' | 'sctp';
  }[];
  /** The warning that the port's listening address is ignored, if it had one. */
  readonly warning?: string;
}

/** Parses the short form of a port in a stack file. Throws if the docker command would refuse it. */
export function parseStackPorts(text: string): StackPorts {
  const mappings = parsePorts(text);
  const ports = mappings.flatMap(published).map(({ TargetPort = 0, PublishedPort, Protocol = 'tcp' }) => ({
    mode: 'ingress' as const,
    target: TargetPort,
    ...(PublishedPort !== undefined && { published: PublishedPort }),
    protocol: Protocol,
  }));
  // The docker command sorts target ports as strings.
  ports.sort((a, b) => (String(a.target) < String(b.target) ? -1 : a.target === b.target ? 0 : 1));
  const ip = mappings[0]?.hostIP ?? '';
  if (ip === '' || ip === '0.0.0.0' || ip === '::') return { ports };
  const [inside = '', host = ''] = text.split(':').reverse();
  const place = `${ip.includes(':') ? `[${ip}]` : ip}:${host}:${inside.split('/')[0]}/${ports[0]?.protocol}`;
  return { ports, warning: `ignoring IP-address (${place}) service will listen on '0.0.0.0'` };
}

/** Returns the docker command's warning about a port that it accepts but changes. */
export function portWarning(text: string): string | undefined {
  // Only a port with an IP address causes a warning, and such a port has two colons.
  if (text.indexOf(':') === text.lastIndexOf(':')) return undefined;
  // An invalid port has no warning.
  return attempt(() => parseStackPorts(text))?.warning;
}

export function isPorts(text: string): boolean {
  return attempt(() => parsePorts(text)) !== undefined;
}
