import { stripPrefixLength } from '../../simulation/network/address';
import type { Sandbox } from '../../simulation/network/libnetwork';
import { hashText } from '../../simulation/runtime/hash';
import type { Balancer, Bridge, Overlay } from '../../simulation/unix/outside';
import { neighbourMac } from '../../simulation/unix/programs/network/ip';

/** Derives a stable MAC address from a string, in place of the kernel's random one. */
const chosenMac = (text: string): string =>
  [0, 1, 2, 3, 4, 5]
    .map((at) =>
      (((hashText(`${at} ${text}`) >>> 8) & (at ? 0xff : 0xfc)) | (at ? 0 : 2)).toString(16).padStart(2, '0'),
    )
    .join(':');

/**
 * Returns the interfaces in an overlay network's namespace: the bridge, the VXLAN tunnel and each endpoint's veth peer.
 */
export function overlayInterfaces({ name, gateway, number, mtu, indexes }: Overlay) {
  const link = (interfaceName: string, interfaceIndex: number) => ({
    interfaceName,
    interfaceIndex,
    address: '',
    macAddress: chosenMac(`${interfaceName} ${name} ${interfaceIndex}`),
    gateway: '',
    mtu,
  });
  const tunnel = (indexes[0] ?? 4) - 1;
  const details = `vxlan id ${number} srcport 0 0 dstport 4789 proxy l2miss l3miss ttl auto ageing 300`;
  return [
    { ...link('br0', 2), address: gateway },
    { ...link('vxlan0', tunnel), pair: { index: tunnel, bridge: 'br0', details } },
    ...indexes.map((index, at) => ({
      ...link(`veth${at}`, index + 1),
      pair: { index, bridge: 'br0', details: 'veth' },
    })),
  ];
}

/** Returns the host ends of the veth pairs that connect the engine's bridges to containers. */
export function bridgeVethInterfaces(bridges: readonly Bridge[]) {
  const plugged = bridges.flatMap(({ name, endpoints }) => endpoints.map((one) => ({ ...one, bridge: name })));
  return plugged.map(({ id, index, bridge }) => ({
    interfaceName: `veth${id.slice(0, 7)}`,
    interfaceIndex: index + 1,
    address: '',
    macAddress: chosenMac(id),
    gateway: '',
    mtu: 1_500,
    pair: { index, bridge, details: 'veth' },
  }));
}

function ofBalancer({ links, services }: Balancer) {
  return links.map(({ address, index, mtu }, at) => ({
    interfaceName: `eth${at}`,
    interfaceIndex: index,
    address,
    macAddress: neighbourMac(stripPrefixLength(address)),
    gateway: at === 0 ? '' : stripPrefixLength(address).replace(/\d+$/, '1'),
    mtu,
    moreAddresses: at === 0 ? services.map(({ virtualIP }) => `${virtualIP}/32`) : [],
    pair: { index: index + 1, details: 'veth' },
  }));
}

/**
 * Returns a partial Sandbox for a namespace without a container, with just enough for programs that list interfaces.
 */
export function sandboxOf(namespace: Balancer | Overlay): Sandbox {
  const endpoints = namespace.kind === 'overlay' ? overlayInterfaces(namespace) : ofBalancer(namespace);
  return { endpoints, defaultRoute: endpoints.find(({ gateway }) => gateway !== '') } as unknown as Sandbox;
}
