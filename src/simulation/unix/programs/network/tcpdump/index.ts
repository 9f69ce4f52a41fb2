import type { Micros } from '../../../../runtime';
import { timestamp } from '../../../../runtime';
import type { Options } from '../../../options';
import { readOptions } from '../../../options';
import type { Process, Program } from '../../../process';
import { hostAddresses, reverseName } from '../../dns/dns-client';
import { interfacesOf } from '../interfaces';
import { portNames } from '../port-names';
import type { Filter } from './filter';
import { FilterError, readFilter } from './filter';
import { capturePackets, hasPackets, noPacketsHint, overlayDevices } from './listen';
import type { End, Packet } from './packets';

/** Returns the host name of an address. The lookup has no side effects on the simulation. */
function nameOf({ fs, sandbox }: Process, address: string): string {
  const lines = (fs.read('/etc/hosts') ?? '').split('\n').map((line) => line.split(/\s+/));
  const listed = lines.find(([first]) => first === address)?.[1];
  return listed ?? sandbox?.lookup(`${reverseName(address)}.`, 'PTR').answers[0]?.data.replace(/\.$/, '') ?? address;
}

function lineOf(process: Process, packet: Packet, time: Micros, options: Options): string {
  const { protocol, length, inner, data = inner?.data ?? '' } = packet;
  const shown = ({ address, port }: End) =>
    (options.has('n') ? [address, port] : [nameOf(process, address), portNames[port ?? 0] ?? port])
      .filter((part) => part !== undefined)
      .join('.');
  const when = options.has('t') ? '' : `${timestamp(time).slice(11, 19)}.${String(time % 1e6).padStart(6, '0')} `;
  const where = options.value('i') === 'any' ? `${packet.device.padEnd(5)} ${packet.isIn ? 'In ' : 'Out'} ` : '';
  const brief = { tcp: `tcp ${length}`, udp: `UDP, length ${length}`, icmp: packet.text, esp: packet.text }[protocol];
  const bytes = options.has('A') && data !== '' ? `${data.replaceAll('\r\n', '\n').replace(/[^\n\t -~]/g, '.')}\n` : '';
  const line = ({ from, to }: Packet, text: string) => `IP ${shown(from)} > ${shown(to)}: ${text}\n`;
  const lines = options.has('q')
    ? line(packet, brief)
    : line(packet, packet.text) + (inner ? line(inner, inner.text) : '');
  return when + where + lines + bytes;
}

/**
 * `tcpdump` prints the packets of a container's pings, DNS queries and connections, or those of a node's overlay
 * networks.
 */
export const tcpdump: Program = function* (process) {
  const { stderr, nodeTap, isInOverlay } = process;
  const fail = (text: string): number => {
    stderr(`tcpdump: ${text}\n`);
    return 1;
  };
  if (!nodeTap && !hasPackets(process, 'any')) return fail(noPacketsHint);
  const long = { interface: 'i', 'list-interfaces': 'D', 'snapshot-length': 's' };
  const options = readOptions(process.argv.slice(1), { long, flags: 'ADlnNpqtUv', values: 'cisZ' });
  if (options.wrong !== undefined)
    return fail(`${options.wrong}. The simulation has -A, -c, -D, -i, -l, -n, -q, -s, -t and -v`);
  const names = isInOverlay ? [...overlayDevices] : nodeTap ? ['eth0'] : interfacesOf(process).map(({ name }) => name);
  const devices = [...names.sort(), 'any', 'lo'];
  if (options.has('D')) {
    const about: Record<string, string> = {
      any: '(Pseudo-device that captures on all interfaces) [Up, Running]',
      lo: '[Up, Running, Loopback]',
    };
    for (const [at, name] of devices.entries())
      process.stdout(`${at + 1}.${name} ${about[name] ?? '[Up, Running, Connected]'}\n`);
    return 0;
  }
  const [count, wanted = '1'] = [options.value('c'), options.value('i')];
  if (count !== undefined && !/^[1-9]\d*$/.test(count)) return fail(`invalid packet count ${count}`);
  const device = devices[Number(wanted) - 1] ?? wanted;
  if (!process.outside && !/^(?:root|0|)(?::|$)/.test(process.user))
    return fail(
      `${device}: You don't have permission to perform this capture on that device\n(socket: Operation not permitted)`,
    );
  if (!hasPackets(process, device)) return fail(noPacketsHint);
  if (!nodeTap && !devices.includes(device)) return fail(`${device}: No such device exists\n(No such device exists)`);
  let filter: Filter;
  try {
    filter = readFilter(options.operands.join(' '), (name) => hostAddresses(process, name));
  } catch (error) {
    if (error instanceof FilterError) return fail(error.message);
    throw error;
  }
  if (device === 'any') stderr('tcpdump: data link type LINUX_SLL2\n');
  if (options.has('v')) stderr('# The simulation has no headers to show, so -v adds nothing\ntcpdump: ');
  else stderr('tcpdump: verbose output suppressed, use -v[v]... for full protocol decode\n');
  const link = device === 'any' ? 'LINUX_SLL2 (Linux cooked v2)' : 'EN10MB (Ethernet)';
  stderr(`listening on ${device}, link-type ${link}, snapshot length ${Number(options.value('s')) || 262_144} bytes\n`);
  const most = Number(count ?? Number.POSITIVE_INFINITY);
  const shown = yield* capturePackets(process, device, most, (packet, time) => {
    const isWanted = filter(packet);
    if (isWanted) process.stdout(lineOf(process, packet, time, options));
    return isWanted;
  });
  if (shown < most) process.stdout('\n');
  const packets = `${shown} packet${shown === 1 ? '' : 's'}`;
  stderr(`${packets} captured\n${packets} received by filter\n0 packets dropped by kernel\n`);
  return 0;
};
