import { hashText } from '../../../runtime/hash';
import type { Listener } from '../../outside';
import type { Process } from '../../process';
import type { Run } from '../../run-command';
import { nameServerOf } from '../dns/dns-client';
import { httpRequest } from '../http/http';

/** Common server ports, which are probed to find those that a container listens on. */
const usualPorts = [
  80, 443, 1_936, 2_375, 3_000, 3_306, 4_000, 5_000, 5_001, 5_201, 5_432, 6_379, 8_000, 8_080, 8_081, 8_086, 8_300,
  8_301, 8_302, 8_400, 8_443, 8_500, 8_600, 8_888, 9_000, 9_042, 9_090, 9_200, 9_999, 27_017,
];

/** The PID of dockerd on a machine. */
export const enginePid = 812;

/** Returns true if a socket accepts IPv6 connections. */
export const isIPv6Listener = ({ address }: Listener): boolean => address === '*' || address === '::';

/** Returns the listening sockets of a machine or container. */
export function* listenersOf(process: Process): Run<readonly Listener[]> {
  return process.outside ? yield* process.outside.listeners(process) : inContainer(process);
}

/** Returns the port of Docker's embedded DNS resolver, which differs for each container on a user-defined network. */
export const resolverPort = ({ hostname }: Pick<Process, 'hostname'>, protocol: Listener['protocol']): number =>
  32_768 + ((hashText(hostname) >>> (protocol === 'udp' ? 8 : 0)) % 28_232);

function inContainer(process: Process): readonly Listener[] {
  const isOpen = (port: number) =>
    process.http('127.0.0.1', port, httpRequest('/', { isProbe: true, isSurvey: true })).kind !== 'refused';
  const pid = process.commandPid ?? 1;
  const by = { pid, name: process.processes.get(pid)?.argv[0] ?? '' };
  const servers = usualPorts
    .filter(isOpen)
    .map((port): Listener => ({ protocol: 'tcp', address: '0.0.0.0', port, by }));
  if (nameServerOf(process) !== '127.0.0.11') return servers;
  // Only a process of the machine can see that dockerd owns the socket.
  const resolver = { address: '127.0.0.11', ...(process.isOfMachine && { by: { pid: enginePid, name: 'dockerd' } }) };
  return [
    ...servers,
    { ...resolver, protocol: 'tcp', port: resolverPort(process, 'tcp') },
    { ...resolver, protocol: 'udp', port: resolverPort(process, 'udp') },
  ];
}
