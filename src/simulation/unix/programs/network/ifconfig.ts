import { stripPrefixLength } from '../../../network/address';
import { isGnu } from '../../gnu';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import type { Run } from '../../run-command';
import type { Interface } from './interfaces';
import { interfacesOf, routesOf, subnetOf } from './interfaces';
import { neighbourMac } from './ip';
import { isIPv6Listener, listenersOf } from './listeners';

function counters(queue: number): string {
  const line = (way: string, last: string) => `          ${way} packets:0 errors:0 dropped:0 overruns:0 ${last}:0\n`;
  return `${line('RX', 'frame')}${line('TX', 'carrier')}          collisions:0 txqueuelen:${queue} \n          RX bytes:0 (0.0 B)  TX bytes:0 (0.0 B)\n\n`;
}

const loopback =
  'lo        Link encap:Local Loopback  \n          inet addr:127.0.0.1  Mask:255.0.0.0\n' +
  `          UP LOOPBACK RUNNING  MTU:65536  Metric:1\n${counters(1_000)}`;

function addressLines({ address, address6 }: Interface): string {
  const { broadcast, mask } = subnetOf(address);
  const four = `          inet addr:${stripPrefixLength(address)}  Bcast:${broadcast}  Mask:${mask}\n`;
  return `${address === '' ? '' : four}${address6 === '' ? '' : `          inet6 addr: ${address6} Scope:Global\n`}`;
}

function interfaceText(shown: Interface): string {
  const { name, mac, mtu } = shown;
  return (
    `${name.padEnd(9)} Link encap:Ethernet  HWaddr ${mac.toUpperCase()}  \n` +
    addressLines(shown) +
    `          ${shown.isDown ? 'BROADCAST' : `UP BROADCAST${shown.isIdle ? '' : ' RUNNING'}`} MULTICAST  MTU:${mtu}  Metric:1\n${counters(0)}`
  );
}

/**
 * Formats an interface as `ifconfig` from net-tools 2 does on GNU systems. Without an argument, formats the loopback
 * interface.
 */
function newText(shown?: Interface): string {
  const { name = 'lo', mtu = 65_536, address = '127.0.0.1/8', address6 = '', mac } = shown ?? {};
  const { broadcast, mask } = subnetOf(address);
  const up = shown?.isIdle ? '4099<UP,BROADCAST,MULTICAST>' : '4163<UP,BROADCAST,RUNNING,MULTICAST>';
  const flags = shown?.isDown ? '4098<BROADCAST,MULTICAST>' : up;
  const line = (text: string): string => `        ${text}\n`;
  return (
    `${name}: flags=${shown ? flags : '73<UP,LOOPBACK,RUNNING>'}  mtu ${mtu}\n` +
    (address === ''
      ? ''
      : line(`inet ${stripPrefixLength(address)}  netmask ${mask}${shown ? `  broadcast ${broadcast}` : ''}`)) +
    (address6 === '' ? '' : line(`inet6 ${address6.replace('/', '  prefixlen ')}  scopeid 0x0<global>`)) +
    line(shown ? `ether ${mac}  txqueuelen 0  (Ethernet)` : 'loop  txqueuelen 1000  (Local Loopback)') +
    line('RX packets 0  bytes 0 (0.0 B)') +
    line('RX errors 0  dropped 0  overruns 0  frame 0') +
    line('TX packets 0  bytes 0 (0.0 B)') +
    `${line('TX errors 0  dropped 0 overruns 0  carrier 0  collisions 0')}\n`
  );
}

/** `ifconfig [-a] [INTERFACE]` prints network interfaces. */
export const ifconfig: Program = (process) => {
  const [name, ...changes] = process.argv.slice(1).filter((word) => word !== '-a');
  // Root on a machine may change interfaces, so the command succeeds, but the simulation changes nothing.
  if (changes.length > 0 && process.outside) return 0;
  if (changes.length > 0) {
    process.stderr('ifconfig: SIOCSIFFLAGS: Operation not permitted\n');
    return 1;
  }
  const all = [...interfacesOf(process)].sort((a, b) => (a.name < b.name ? -1 : 1));
  // Machines created by docker-machine, where the login user is "docker", have older tools.
  const isOld = process.outside && (process.user === 'docker' || process.outside.hasOldTools);
  const text = isGnu(process) && !isOld ? newText : interfaceText;
  const texts = new Map(all.map((one) => [one.name, text(one)]));
  texts.set('lo', text === newText ? newText() : loopback);
  if (name === undefined) process.stdout([...texts.values()].join(''));
  else if (texts.has(name)) process.stdout(texts.get(name)!);
  else {
    process.stderr(`ifconfig: ${name}: error fetching interface information: Device not found\n`);
    return 1;
  }
  return 0;
};

/** `route [-n]` prints the routing table. */
export const route: Program = (process) => {
  const verb = process.argv.find((word) => /^(?:add|del|delete)$/.test(word));
  // Root on a machine may change routes, so the command succeeds, but the simulation changes nothing.
  if (verb && process.outside) return 0;
  const options = readOptions(process.argv.slice(1, verb ? process.argv.indexOf(verb) + 1 : undefined), {
    flags: 'ne',
    values: 'A',
  });
  if (options.wrong !== undefined)
    return usage(process, 'route [-ne] [-A inet[6]] [{add|del} [-net|-host] TARGET ...]', options.wrong);
  if (options.operands.length > 0) {
    process.stderr(`route: SIOC${verb?.startsWith('del') ? 'DEL' : 'ADD'}RT: Operation not permitted\n`);
    return 1;
  }
  process.stdout(routeText(process, options.has('n'), false));
  return 0;
};

/** Formats the routing table with the columns of `route`, or those of `netstat -r` if `windows` is set. */
function routeText(process: Process, numeric: boolean, windows: boolean): string {
  const columns = windows ? 'Flags   MSS Window  irtt' : 'Flags Metric Ref    Use';
  const values = windows ? '     0 0          0' : ' 0      0        0';
  let text = `Kernel IP routing table\nDestination     Gateway         Genmask         ${columns} Iface\n`;
  for (const { network, gateway, mask, device } of routesOf(process)) {
    const target = gateway !== undefined && !numeric ? 'default' : network;
    const way = gateway ?? (numeric ? '0.0.0.0' : '*');
    text += `${target.padEnd(15)} ${way.padEnd(15)} ${mask.padEnd(15)} ${(gateway === undefined ? 'U' : 'UG').padEnd(5)}${values} ${device}\n`;
  }
  return text;
}

/** `arp [-n]` prints the ARP table, which holds only the default gateway. */
export const arp: Program = (process) => {
  for (const { gateway, name } of interfacesOf(process)) {
    if (gateway !== '' && process.sandbox?.defaultRoute?.interfaceName === name)
      process.stdout(`? (${gateway}) at ${neighbourMac(gateway)} [ether]  on ${name}\n`);
  }
  return 0;
};

/** `netstat [-tulnaep]` lists the listening sockets. */
export const netstat: Program = function* (process): Run {
  const options = readOptions(process.argv.slice(1), { flags: 'ralntuwxeWpo' });
  if (options.wrong !== undefined) return usage(process, 'netstat [-ral] [-tuwx] [-enWp]', options.wrong);
  if (options.has('r')) {
    process.stdout(routeText(process, options.has('n'), true));
    return 0;
  }
  const kind = options.has('l') ? 'only servers' : options.has('a') ? 'servers and established' : 'w/o servers';
  const owner = options.has('p') ? 'PID/Program name    ' : '';
  const timer = options.has('o') ? `${owner && ' '}Timer` : '';
  process.stdout(
    `Active Internet connections (${kind})\nProto Recv-Q Send-Q Local Address           Foreign Address         State       ${owner}${timer}\n`,
  );
  const wanted = (letter: string) => options.has(letter) || !['t', 'u', 'x', 'w'].some((one) => options.has(one));
  const listeners = options.has('l') || options.has('a') ? yield* listenersOf(process) : [];
  for (const listener of listeners) {
    const { protocol, address, port, by } = listener;
    if (!wanted(protocol[0]!)) continue;
    const six = isIPv6Listener(listener);
    const [here, others] = six ? [`:::${port}`, ':::*'] : [`${address}:${port}`, '0.0.0.0:*'];
    const state = protocol === 'tcp' ? 'LISTEN' : '';
    const program = options.has('p') ? (by ? `${by.pid}/${by.name}` : '-') : '';
    process.stdout(
      `${(six ? `${protocol}6` : protocol).padEnd(5)}      0      0 ${here.padEnd(23)} ${others.padEnd(23)} ${state.padEnd(11)} ${timer ? `${program.padEnd(owner.length)} off (0.00/0/0)`.trimStart() : program}\n`,
    );
  }
  if (wanted('x'))
    process.stdout(
      `Active UNIX domain sockets (${kind})\nProto RefCnt Flags       Type       State         I-Node Path\n`,
    );
  return 0;
};
