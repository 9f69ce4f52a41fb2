import type { LabNode } from '../../api';
import { readCard } from '../../api';
import { stripPrefixLength } from '../../simulation/network/address';
import type { Sandbox } from '../../simulation/network/libnetwork';
import type { Process, Program } from '../../simulation/unix';
import { optionValue } from '../../simulation/unix/option-value';
import { neighbourMac } from '../../simulation/unix/programs/network/ip';
import { machineLinks } from '../../simulation/unix/programs/network/machine-links';
import type { Run } from '../../simulation/unix/run-command';
import { derive, finish } from '../../simulation/unix/run-command';
import { bridgeVethInterfaces, overlayInterfaces } from '../shell-tools/namespace-links';
import { enteredNamespace, namespaceOf } from '../shell-tools/namespaces';
import { cutsBy, ownMachine, setCard, setLink } from '../shell-tools/own-machine';

/** Common names of a machine's network interface on different systems. */
const usual = /^(?:eth\d|en(?:[ps]|o)\w+)$/;

/** Matches commands that take an interface down or up. */
const switching =
  /^(?:ip (?:-\S+ )*l\w* se?t? (?:dev )?|ifconfig )(\S+) (?:.* )?(down|up)(?: |$)|^if(down|up) (?:-\S+ )*(\S+)/;

/**
 * Matches other commands that would disconnect a real machine from its swarm. Deleting its address or an engine bridge
 * is checked separately.
 */
const parting =
  /^ip (?:-\S+ )*(?:a\w* flush|r\w* (?:flush (?!cache)|del\w* default|\w+ (?:blackhole|prohibit|unreachable)))/;

/**
 * Runs a command that changes the machine's network in a way that affects its swarm. Returns undefined for other
 * commands.
 */
function* changed(process: Process, own: LabNode): Run<number | undefined> {
  const line = process.argv.join(' ');
  const [, first, state, way = state, name = first ?? ''] = switching.exec(line) ?? [];
  const isOwn = (card: string) => !enteredNamespace(process) && (own.hasNat ? card === 'eth1' : usual.test(card));
  const [, mtu] = /^(?:ip (?:-\S+ )*l\w* se?t?|ifconfig) (?:.* )?mtu (\d+)/.exec(line) ?? [];
  const [, offloads] =
    /^ethtool (?:-K|--offload|--features) .* tx(?:-checksum-ip-generic|-checksumming)? (on|off)\b/.exec(line) ?? [];
  if ((mtu ?? offloads) && process.argv.some(isOwn)) {
    yield* setCard(process, mtu ? 'mtu' : 'offloads', (mtu ?? offloads)!);
    if (!way) return 0;
  }
  if (isOwn(name)) return yield* setLink(process, way === 'up');
  const isDockers = own.power === 'on' && / (?:docker0|docker_gwbridge|br-[0-9a-f]{12})(?: |$)/.test(line);
  const isNeeded =
    isDockers || usual.test(name) || enteredNamespace(process) || line.split(/[ /]/).includes(own.Address);
  if (parting.test(line) || (isNeeded && (way === 'down' || /^ip (?:-\S+ )*[al]\w* del/.test(line))))
    throw new Error(
      `this change isn't simulated. To cut a machine off, use: ip link set eth${own.hasNat ? 1 : 0} down`,
    );
  return undefined;
}

/**
 * Wraps a program that shows or changes network interfaces, for a simulated machine. The first interface is `eth0` (or
 * the name that the script uses) with the machine's address; the engine's bridges follow.
 */
export function withMachineInterfaces(program: Program): Program {
  return function* (process) {
    const { argv } = process;
    const own = argv.length > 1 || /^(?:ifconfig|route)$/.test(argv[0] ?? '') ? yield* ownMachine(process) : undefined;
    const status = own && (yield* changed(process, own));
    if (status !== undefined) return status;
    if (!own || enteredNamespace(process)) return yield* finish(program, process);
    const { Address, hasNat = false, moreAddresses = [], power } = own;
    const name = argv.find((word) => usual.test(word) && !(hasNat && word === 'eth0'));
    const isDown = (yield* cutsBy(process, 'ip')).length > 0;
    const bridges = power === 'on' ? yield* process.outside!.bridges(process) : [];
    const cards = moreAddresses.map((address, at) => ({ name: `extra${at}`, address }));
    const endpoints = machineLinks(Address, [...cards, ...bridges], hasNat, name).map((link) => ({
      ...link,
      mtu: (stripPrefixLength(link.address) === Address && readCard(process.fs).mtu) || link.mtu,
      isDown: isDown && stripPrefixLength(link.address) === Address,
      isIdle: bridges.find((one) => one.name === link.interfaceName)?.endpoints.length === 0,
    }));
    const sandbox = {
      endpoints: [...endpoints, ...bridgeVethInterfaces(bridges)],
      gatewayEndpoint: undefined,
      defaultRoute: endpoints[0],
    };
    return yield* finish(program, derive(process, { sandbox: sandbox as unknown as Sandbox }));
  };
}

/** Makes `ip neigh` in an overlay's namespace show the engine's entries for endpoints on other nodes. */
export const withPeers = (ip: Program): Program =>
  function* (process) {
    const namespace = /^n(?:e\w*)?$/.test(process.argv[1] ?? '') ? yield* namespaceOf(process) : undefined;
    if (namespace?.kind !== 'overlay') return yield* finish(ip, process);
    for (const { address } of namespace.peers)
      process.stdout(`${address} dev vxlan0 lladdr ${neighbourMac(address)} PERMANENT \n`);
    return 0;
  };

/**
 * Imitates `bridge link` on a machine (the ports of the engine's bridges) and `bridge fdb` in an overlay's namespace
 * (the node of each MAC address).
 */
export const bridge: Program = function* (process) {
  const namespace = yield* namespaceOf(process);
  if (!namespace && /^link(?: show)?$/.test(process.argv.slice(1).join(' '))) {
    for (const { interfaceName, interfaceIndex, pair } of bridgeVethInterfaces(
      yield* process.outside!.bridges(process),
    ))
      process.stdout(
        `${interfaceIndex}: ${interfaceName}@if${pair.index}: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 master ${pair.bridge} state forwarding priority 32 cost 2 \n`,
      );
    return 0;
  }
  if (namespace?.kind !== 'overlay' || process.argv[1] !== 'fdb') {
    process.stderr(
      'bridge: the simulation has only "bridge link" on a machine, and "bridge fdb" in the namespace of an overlay, /var/run/docker/netns/1-*\n',
    );
    return 1;
  }
  const only = optionValue(process.argv, 'dev', 'brport');
  const entry = (mac: string, device: string, text: string): void => {
    if ((only ?? device) === device) process.stdout(`${mac} ${only ? '' : `dev ${device} `}${text} permanent\n`);
  };
  for (const { macAddress, interfaceName } of overlayInterfaces(namespace).slice(1)) {
    entry(macAddress, interfaceName, 'master br0');
    for (const { address, node } of interfaceName === 'vxlan0' ? namespace.peers : [])
      entry(neighbourMac(address), 'vxlan0', `dst ${node} link-netnsid 0 self`);
  }
  return 0;
};

/** Imitates `brctl show`, which lists the engine's bridges and their interfaces. */
export const brctl: Program = function* (process) {
  if (process.argv[1] !== 'show') {
    process.stderr('Usage: brctl show\n');
    return 1;
  }
  process.stdout('bridge name\tbridge id\t\tSTP enabled\tinterfaces\n');
  const namespace = yield* namespaceOf(process);
  if (namespace?.kind === 'overlay') {
    const [own, ...ports] = overlayInterfaces(namespace);
    const plugged = ports.map(({ interfaceName }) => interfaceName).sort();
    process.stdout(`br0\t\t8000.${own!.macAddress.replaceAll(':', '')}\tno\t\t${plugged.join('\n\t\t\t\t\t\t\t')}\n`);
  }
  for (const { name, address, endpoints } of namespace ? [] : yield* process.outside!.bridges(process)) {
    if (name !== (process.argv[2] ?? name)) continue;
    const id = `8000.${neighbourMac(stripPrefixLength(address)).replaceAll(':', '')}`;
    const plugged = endpoints.map((endpoint) => `veth${endpoint.id.slice(0, 7)}`).join('\n\t\t\t\t\t\t\t');
    process.stdout(`${name}${name.length < 8 ? '\t' : ''}\t${id}\tno\t\t${plugged}\n`);
  }
  return 0;
};
