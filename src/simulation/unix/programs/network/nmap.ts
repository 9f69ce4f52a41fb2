import { readOptions } from '../../options';
import type { Process, Program } from '../../process';
import type { Run } from '../../run-command';
import { resolveHostAddresses, reverseLookupName } from '../dns/dns-client';
import { connect } from './connection';
import { portNames } from './port-names';

/** nmap's service names for ports, some of which differ from /etc/services. */
const names: Readonly<Record<number, string>> = {
  ...portNames,
  2377: 'swarm',
  8080: 'http-proxy',
  9000: 'cslistener',
  27017: 'mongod',
};

/** Prints the addresses that answer a ping, for one host or a subnet of up to 4,096 addresses. */
function* discover(process: Process, target: string): Run {
  const [host = '', bits = '32'] = target.split('/');
  const count = 2 ** (32 - Number(bits));
  const [address] = yield* resolveHostAddresses(process, host);
  if (address === undefined || !(count >= 1 && count <= 4_096)) {
    process.stderr(`nmap: name a host, or a subnet of up to 4,096 addresses: nmap -sn 10.0.1.0/24\n`);
    return 1;
  }
  const number = address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
  let found = 0;
  for (let at = 0; at < count; at++) {
    const own = number - (number % count) + at;
    const one = [24, 16, 8, 0].map((shift) => (own >>> shift) & 255).join('.');
    if (typeof process.echo(one) !== 'number') continue;
    const name = yield* reverseLookupName(process, one);
    process.stdout(`Nmap scan report for ${name ? `${name} (${one})` : one}\nHost is up (0.00010s latency).\n`);
    found++;
  }
  const [all, up] = [count === 1 ? 'address' : 'addresses', found === 1 ? 'host' : 'hosts'];
  process.stdout(`Nmap done: ${count} IP ${all} (${found} ${up} up) scanned in 0.02 seconds\n`);
  return 0;
}

/** `nmap -p PORTS HOST` lists which TCP ports of a host are open. `nmap -sn SUBNET` lists which hosts are up. */
export const nmap: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), { flags: 'sTSPnvAFd', values: 'p' });
  const [host] = options.operands;
  const given = options.value('p');
  const time = process.sim.timestamp;
  const start = `Starting Nmap 7.95 ( https://nmap.org ) at ${time.slice(0, 10)} ${time.slice(11, 16)} UTC\n`;
  if (host !== undefined && !process.outside && process.argv.some((word) => /^-s[nP]$/.test(word))) {
    process.stdout(start);
    return yield* discover(process, host);
  }
  if (host === undefined || given === undefined) {
    process.stderr('nmap: name a host and its ports: nmap -p 80,8000-8100 HOST\n');
    return 1;
  }
  const ports = given.split(',').flatMap((part) => {
    const [first = 0, last = first] = part.split('-').map(Number);
    return Array.from({ length: Math.min(65_536, last - first + 1) || 0 }, (_, at) => first + at);
  });
  process.stdout(start);
  const [address] = yield* resolveHostAddresses(process, host);
  if (address === undefined) {
    process.stdout(`Failed to resolve "${host}".\nWARNING: No targets were specified, so 0 hosts scanned.\n`);
    return 0;
  }
  const rows: (readonly [string, string, string])[] = [];
  for (const port of ports) {
    const { kind } = yield* connect(process, address, port, 1_000);
    const state = kind === 'open' ? 'open' : kind === 'refused' ? 'closed' : 'filtered';
    rows.push([`${port}/tcp`, state, names[port] ?? 'unknown']);
  }
  const isMany = rows.length > 25;
  const shown = isMany ? rows.filter(([, state]) => state === 'open') : rows;
  const place = address === host ? host : `${host} (${address})`;
  process.stdout(`Nmap scan report for ${place}\nHost is up (0.00010s latency).\n`);
  if (isMany) process.stdout(`Not shown: ${rows.length - shown.length} closed tcp ports (reset)\n`);
  const width = Math.max(4, ...shown.map(([port]) => port.length));
  const wide = Math.max(5, ...shown.map(([, state]) => state.length));
  for (const [port, state, name] of [['PORT', 'STATE', 'SERVICE'] as const, ...shown])
    process.stdout(`${port.padEnd(width)} ${state.padEnd(wide)} ${name}\n`);
  process.stdout(`\nNmap done: 1 IP address (1 host up) scanned in 0.${10 + (rows.length % 90)} seconds\n`);
  return 0;
};
