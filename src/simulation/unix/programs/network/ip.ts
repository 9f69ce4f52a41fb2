import { stripPrefixLength } from '../../../network/address';
import { cidrsOverlap } from '../../../network/ipam';
import { formatPrefix, parsePrefix } from '../../../network/ipam/prefix';
import { reportGap } from '../../gap';
import { isOfPackage } from '../../gnu';
import { refuse, usage } from '../../options';
import type { Process, Program } from '../../process';
import type { Interface } from './interfaces';
import { interfacesOf, routeFor, routesOf, subnetOf } from './interfaces';

const usageText =
  'ip [OPTIONS] address|route|link|tunnel|neigh|rule [ARGS]\n\nOPTIONS := -f[amily] inet|inet6|link | -o[neline]\n\n' +
  'ip addr add|del IFADDR dev IFACE | show|flush [dev IFACE] [to PREFIX]\nip route list|flush|add|del|change|append|replace|test ROUTE\n' +
  'ip link set IFACE [up|down] [arp on|off] [multicast on|off]\n\t[promisc on|off] [mtu NUM] [name NAME] [qlen NUM] [address MAC]\n' +
  '\t[master IFACE | nomaster] [netns PID]\nip tunnel add|change|del|show [NAME]\n\t[mode ipip|gre|sit] [remote ADDR] [local ADDR] [ttl TTL]\n' +
  'ip neigh show|flush [to PREFIX] [dev DEV] [nud STATE]\nip rule [list] | add|del SELECTOR ACTION';

type Family = 'all' | 'inet' | 'inet6' | 'link';
type Form = 'full' | 'detailed' | 'line' | 'brief';

const loopback: Interface = {
  name: 'lo',
  index: 1,
  address: '127.0.0.1/8',
  address6: '',
  mac: '',
  gateway: '',
  mtu: 65_536,
};
const forEver = 'valid_lft forever preferred_lft forever';

/** Returns true if `ip` comes from iproute2 rather than BusyBox. */
const isFull = (process: Process): boolean => isOfPackage(process, 'iproute2');

/**
 * Returns the interface index of a veth pair's other end. For a container's interface, that end is outside the
 * container.
 */
export const vethPeerIndex = ({ index, pair }: Interface, { outside, machine }: Process): number | undefined =>
  pair?.index ?? (outside || machine?.links || index === 1 ? undefined : index + 1);

/**
 * Returns the ID of the network namespace that holds an interface's other end. Each overlay has its own namespace, and
 * all bridges are in the machine's.
 */
function namespaceNumber(shown: Interface, process: Process): number {
  const isOfSwarm = (name: string) =>
    process.sandbox?.endpoints.some(
      ({ interfaceName, networkID }) => interfaceName === name && networkID?.length === 25,
    );
  const placeOf = ({ name, pair }: Interface) => (pair || isOfSwarm(name) ? name : '');
  const paired = interfacesOf(process).filter((one) => vethPeerIndex(one, process));
  return [...new Set(paired.map(placeOf))].indexOf(placeOf(shown));
}

const stateOf = ({ name, index, isDown, isIdle }: Interface, other: number | undefined): string =>
  isDown || isIdle ? 'DOWN' : name === 'lo' || other === index ? 'UNKNOWN' : 'UP';

const flagsOf = ({ isDown, isIdle }: Interface): string =>
  isIdle ? 'NO-CARRIER,BROADCAST,MULTICAST,UP' : `BROADCAST,MULTICAST${isDown ? '' : ',UP,LOWER_UP'}`;

function linkLines(shown: Interface, process: Process, isDetailed: boolean): readonly string[] {
  const { name, index, mac, mtu, pair } = shown;
  const group = isFull(process) ? 'group default ' : '';
  if (name === 'lo') {
    return [
      `1: lo: <LOOPBACK,UP,LOWER_UP> mtu ${mtu} qdisc noqueue state UNKNOWN ${group}qlen 1000`,
      '    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00',
    ];
  }
  const other = vethPeerIndex(shown, process);
  const flags = `<${flagsOf(shown)}${other && !group ? ',M-DOWN' : ''}>`;
  const state = `${pair?.bridge ? `master ${pair.bridge} ` : ''}state ${stateOf(shown, other)}`;
  const details = isDetailed && other ? `\n    ${pair?.details ?? 'veth'} ` : '';
  return [
    `${index}: ${name}${other ? `@if${other}` : ''}: ${flags} mtu ${mtu} qdisc noqueue ${state} ${group}`,
    `    link/ether ${mac} brd ff:ff:ff:ff:ff:ff${other && group ? ` link-netnsid ${namespaceNumber(shown, process)}` : ''}${details}`,
  ];
}

/** Returns the `ip addr` lines for an interface's addresses of one family. */
function addressTexts(
  { name, address, address6, moreAddresses = [], mac }: Interface,
  family: Family,
): readonly string[] {
  const texts: string[] = [];
  if (name === 'lo')
    texts.push(`inet ${address} scope host lo`, ...(address6 === '' ? [] : [`inet6 ${address6} scope host `]));
  else if (address !== '') texts.push(`inet ${address} brd ${subnetOf(address).broadcast} scope global ${name}`);
  texts.push(...moreAddresses.map((more) => `inet ${more} scope global ${name}`));
  if (address6 !== '' && name !== 'lo')
    texts.push(`inet6 ${address6} scope global flags 02 `, `inet6 ${linkLocal(mac)}/64 scope link `);
  return texts.filter((text) => family === 'all' || text.startsWith(`${family} `));
}

/** Returns the device named in the arguments of `ip`, after `dev` or on its own. Undefined means all devices. */
function deviceOf(words: readonly string[]): string | undefined {
  const at = words.indexOf('dev');
  if (at >= 0) return words[at + 1];
  return words.find(
    (word, index) =>
      !/^(?:show|list|ls|up|scope|to|type)$/.test(word) && !/^(?:scope|to|type)$/.test(words[index - 1] ?? ''),
  );
}

/** Formats one line of `ip -br`: the name, the state, and the IP addresses or MAC address. */
function briefLine(shown: Interface, other: number | undefined, link: boolean, family: Family): string {
  const isLoopback = shown.name === 'lo';
  const flags = isLoopback ? '<LOOPBACK,UP,LOWER_UP>' : `<${flagsOf(shown)}>`;
  const facts = link
    ? [isLoopback ? '00:00:00:00:00:00' : shown.mac, flags]
    : addressTexts(shown, family).map((text) => text.split(' ')[1]);
  const name = other ? `${shown.name}@if${other}` : shown.name;
  return `${name.padEnd(16)} ${stateOf(shown, other).padEnd(14)} ${facts.join(' ')} \n`;
}

/** Returns true if an interface matches filters such as `scope global`, `type vxlan` or `to PREFIX`. */
function isAsked({ name, address, pair }: Interface, words: readonly string[]): boolean {
  const after = (word: string) => (words.includes(word) ? words[words.indexOf(word) + 1] : undefined);
  const [scope, prefix, type] = ['scope', 'to', 'type'].map(after);
  const kind = pair?.details.split(' ')[0] ?? (/^(?:br|docker)/.test(name) ? 'bridge' : '');
  if (type !== undefined && type !== kind) return false;
  if (scope !== undefined && (scope === 'host') !== (name === 'lo')) return false;
  return prefix === undefined || (address !== '' && cidrsOverlap(prefix, `${stripPrefixLength(address)}/32`));
}

/**
 * Returns an interface as `ip -j` prints it. Without `family`, returns the form of `ip link`, which has no addresses.
 */
function factsOf(shown: Interface, process: Process, family: Family | undefined, isBrief: boolean) {
  const other = vethPeerIndex(shown, process);
  const { name: ifname, index, mac, mtu, pair } = shown;
  const isLoopback = ifname === 'lo';
  const flags = (isLoopback ? 'LOOPBACK,UP,LOWER_UP' : flagsOf(shown)).split(',');
  const [operstate, address] = [stateOf(shown, other), isLoopback ? '00:00:00:00:00:00' : mac];
  const addresses = (family ? addressTexts(shown, family) : []).map((text) => {
    const [, kind, local, bits, broadcast, scope] = /^(\w+) (\S+)\/(\d+)(?: brd (\S+))? scope (\w+)/.exec(text) ?? [];
    if (isBrief) return { local, prefixlen: Number(bits) };
    const [label, life] = [kind === 'inet' ? ifname : undefined, 2 ** 32 - 1];
    return {
      family: kind,
      local,
      prefixlen: Number(bits),
      broadcast,
      scope,
      label,
      valid_life_time: life,
      preferred_life_time: life,
    };
  });
  if (family?.startsWith('inet') && addresses.length === 0) return [];
  if (isBrief)
    return { link_index: other, ifname, operstate, ...(family ? { addr_info: addresses } : { address, flags }) };
  return {
    ...{ ifindex: index, link_index: other, ifname, flags, mtu, qdisc: 'noqueue', master: pair?.bridge, operstate },
    ...{ linkmode: family ? undefined : 'DEFAULT', group: 'default', txqlen: isLoopback ? 1_000 : undefined },
    ...(!family?.startsWith('inet') && {
      link_type: isLoopback ? 'loopback' : 'ether',
      address,
      broadcast: isLoopback ? address : 'ff:ff:ff:ff:ff:ff',
    }),
    link_netnsid: other && namespaceNumber(shown, process),
    addr_info: family && addresses,
  };
}

/** Prints a list as JSON, and returns the exit code. */
type Json = (list: readonly unknown[]) => number;

function showInterfaces(
  process: Process,
  words: readonly string[],
  link: boolean,
  family: Family,
  form: Form,
  json?: Json,
): number {
  const device = deviceOf(words)?.replace(/@.*/, '');
  const all = [{ ...loopback, address6: process.machine?.loopback6 ? '::1/128' : '' }, ...interfacesOf(process)];
  const shown = device === undefined ? all : all.filter(({ name }) => name === device);
  if (shown.length === 0) {
    process.stderr(`ip: can't find device '${device}'\n`);
    return 1;
  }
  const asked = shown.filter((one) => isAsked(one, words));
  if (json) return json(asked.flatMap((one) => factsOf(one, process, link ? undefined : family, form === 'brief')));
  for (const one of asked) {
    if (form === 'brief') {
      process.stdout(briefLine(one, vethPeerIndex(one, process), link, family));
      continue;
    }
    const [first = '', hardware = ''] = linkLines(one, process, form === 'detailed');
    const head = link ? first.replace('group default', 'mode DEFAULT $&') : first;
    const addresses = link ? [] : addressTexts(one, family);
    if (form === 'line') {
      if (link || family === 'link') process.stdout(`${head}\\${hardware}\n`);
      else for (const text of addresses) process.stdout(`${one.index}: ${one.name}    ${text}\\       ${forEver}\n`);
      continue;
    }
    if (!link && family === 'inet6' && addresses.length === 0) continue;
    process.stdout(`${head}\n${link || !family.startsWith('inet') ? `${hardware}\n` : ''}`);
    for (const text of addresses) process.stdout(`    ${text}\n       ${forEver}\n`);
  }
  return 0;
}

/** Derives the IPv6 link-local address from a MAC address. */
function linkLocal(mac: string): string {
  const [first = 0, ...others] = mac.split(':').map((part) => Number.parseInt(part, 16));
  const [a = 0, b = 0, c = 0, d = 0, e = 0] = others;
  const groups = [(first ^ 2) * 256 + a, b * 256 + 0xff, 0xfe00 + c, d * 256 + e];
  return `fe80::${groups.map((group) => group.toString(16)).join(':')}`;
}

/** Prints the IPv6 routes in the kernel's order. */
function showRoutes6(process: Process): number {
  const devices = interfacesOf(process).filter(({ address6 }) => address6 !== '');
  const networks = devices.flatMap(({ address6, name }) => {
    const prefix = parsePrefix(address6);
    return prefix ? [`${formatPrefix(prefix)} dev ${name}  metric 256 `] : [];
  });
  const way = process.sandbox?.defaultRoute;
  const gateway = way && (way.address.includes(':') ? way.gateway : way.gateway6);
  const lines = [
    ...networks.sort(),
    ...devices.map(({ name }) => `fe80::/64 dev ${name}  metric 256 `),
    ...(gateway ? [`default via ${gateway} dev ${way.interfaceName}  metric 1024 `] : []),
    ...devices.map(({ name }) => `multicast ff00::/8 dev ${name}  metric 256 `),
  ];
  for (const line of lines) process.stdout(`${line}\n`);
  return 0;
}

function showRoutes(process: Process, words: readonly string[], json?: Json): number {
  const at = words.indexOf('get');
  if (at >= 0) return routeTo(process, words[at + 1] ?? '', json);
  const device = words.includes('dev') ? words[words.indexOf('dev') + 1] : undefined;
  const [maker, gap] = isFull(process) ? ['proto kernel ', ''] : ['', ' '];
  const routes = routesOf(process).filter(
    (route) => (device ?? route.device) === route.device && (!words.includes('default') || route.gateway !== undefined),
  );
  if (json)
    return json(
      routes.map(({ network, bits, gateway, device: dev, source }) =>
        gateway === undefined
          ? { dst: `${network}/${bits}`, dev, protocol: 'kernel', scope: 'link', prefsrc: source, flags: [] }
          : { dst: 'default', gateway, dev, flags: [] },
      ),
    );
  for (const route of routes) {
    process.stdout(
      route.gateway === undefined
        ? `${route.network}/${route.bits} dev ${route.device} ${maker}scope link ${gap}src ${route.source} \n`
        : `default via ${route.gateway} dev ${route.device} \n`,
    );
  }
  return 0;
}

function routeTo(process: Process, given: string, json?: Json): number {
  const isNew = isFull(process);
  // `ip route get 1` means the address 1.0.0.0.
  const address = isNew && /^\d+(?:\.\d+){0,2}$/.test(given) ? `${given}.0.0.0`.split('.', 4).join('.') : given;
  if (!/^\d+\.\d+\.\d+\.\d+$/.test(address)) {
    process.stderr(`ip: invalid argument '${address}' to 'ip'\n`);
    return 1;
  }
  const route = routeFor(process, address);
  if (!route) {
    process.stderr('ip: RTNETLINK answers: Network unreachable\n');
    return 2;
  }
  if (json)
    return json([
      { dst: address, gateway: route.gateway, dev: route.device, prefsrc: route.source, flags: [], uid: 0, cache: [] },
    ]);
  const via = route.gateway === undefined ? '' : ` via ${route.gateway}`;
  process.stdout(
    `${address}${via} dev ${route.device} ${isNew ? '' : ' '}src ${route.source} ${isNew ? 'uid 0 \n    cache ' : ''}\n`,
  );
  return 0;
}

/** Returns a gateway's MAC address, derived from its IP address as on Docker's bridges. */
export function neighbourMac(address: string): string {
  const parts = address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'));
  return `02:42:${parts.join(':')}`;
}

function showNeighbours(process: Process): number {
  for (const { gateway, name } of interfacesOf(process)) {
    if (gateway !== '' && process.sandbox?.defaultRoute?.interfaceName === name)
      process.stdout(`${gateway} dev ${name} lladdr ${neighbourMac(gateway)} ref 1 used 0/0/0 probes 1 REACHABLE\n`);
  }
  return 0;
}

/**
 * `ip` (BusyBox's or iproute2's) shows addresses, links, routes, neighbours and rules. A container isn't permitted to
 * change them.
 */
export const ip: Program = (process) => {
  const words = process.argv.slice(1);
  let family: Family = 'all';
  let form: Form = 'full';
  let [isJson, isPretty] = [false, false];
  while (words[0]?.startsWith('-')) {
    const word = words.shift()!;
    if (/^--?o(neline)?$/.test(word)) form = 'line';
    else if (/^--?br(ief)?$/.test(word) && isFull(process)) form = 'brief';
    else if (/^--?d(etails)?$/.test(word) && isFull(process)) form = form === 'full' ? 'detailed' : form;
    else if (/^--?(?:c|colou?r)$/.test(word) && isFull(process)) continue;
    else if (word === '-4') family = 'inet';
    else if (word === '-6') family = 'inet6';
    else if (word === '-0') family = 'link';
    else if (/^--?f(amily)?$/.test(word)) family = (words.shift() as Family | undefined) ?? 'all';
    else if (/^--?j(son)?$/.test(word) && isFull(process)) isJson = true;
    else if (/^--?p(retty)?$/.test(word) && isFull(process)) isPretty = true;
    else return usage(process, usageText);
  }
  const [object = '', ...given] = words;
  // Subcommands may be abbreviated. `s` means `set` for links, and `show` otherwise.
  const shows = given.length > 0 && ['show', 'list', 'lst'].some((verb) => verb.startsWith(given[0]!));
  const sets = 'link'.startsWith(object) && /^se?$/.test(given[0] ?? '');
  const rest = sets ? ['set', ...given.slice(1)] : given.slice(Number(shows));
  if (/^(add|del|delete|set|flush|change|append|replace|a|d)$/.test(rest[0] ?? '')) {
    if (object === 'netns' && process.outside && /^a/.test(rest[0]!)) {
      reportGap(process, "ip netns add: namespaces other than Docker's aren't simulated\n");
      return 1;
    }
    // Root on a machine may change the network, so the command succeeds, but the simulation changes nothing.
    if (process.outside) return 0;
    process.stderr('ip: RTNETLINK answers: Operation not permitted\n');
    return 2;
  }
  const is = (name: string) => object !== '' && name.startsWith(object);
  const print: Json = (list) => {
    process.stdout(`${JSON.stringify(list, undefined, isPretty ? 4 : 0)}\n`);
    return 0;
  };
  const json = isJson ? print : undefined;
  if (json && form === 'detailed') return refuse(process, '-j with -d');
  if (is('address')) return showInterfaces(process, rest, false, family, form, json);
  if (is('link')) return showInterfaces(process, rest, true, family, form, json);
  if (is('route') && family !== 'inet6') return showRoutes(process, rest, json);
  if (json) return refuse(process, `-j with ${object}`);
  if (is('route')) return showRoutes6(process);
  if (is('neighbour') || is('neighbor')) return showNeighbours(process);
  if (is('rule')) {
    process.stdout('0:\tfrom all lookup local \n32766:\tfrom all lookup main \n32767:\tfrom all lookup default \n');
    return 0;
  }
  if (is('tunnel')) return 0;
  if (is('xfrm') && isFull(process)) return refuse(process, 'xfrm');
  if (object === 'netns' && isFull(process)) {
    // A container has no named network namespaces.
    if (rest[0] !== 'exec') return 0;
    process.stderr(`Cannot open network namespace "${rest[1] ?? ''}": No such file or directory\n`);
    return 255;
  }
  return usage(process, usageText);
};
