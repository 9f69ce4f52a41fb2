// The addresses that nodes advertise, to which the other nodes send their gossip and their overlay packets.
import ipaddr from 'ipaddr.js';
import type { Node } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { memoizeByObject } from '../simulation/runtime/once';
import type { Observation } from './observation';
import { addressesOf } from './observation';
import { hostnameOf } from './swarm-problem';

/** The advertised addresses, by the IDs of their nodes. */
export type AdvertisedAddresses = ReadonlyMap<string, string>;

/**
 * A worker's object has only the address from which it calls the managers. The peers of the ingress network have the
 * advertised ones, but no node IDs, so only a single unknown peer can be matched with its node.
 */
export const findAdvertisedAddresses = memoizeByObject(
  ({ nodes = [], networks = [] }: Observation): AdvertisedAddresses => {
    const peers = new Set(networks.find(({ Ingress }) => Ingress)?.Peers?.map(({ IP }) => IP));
    const known = new Set(nodes.flatMap(addressesOf));
    const strays = [...peers].filter((peer) => !known.has(peer));
    const unlisted = nodes.filter(
      (node) => node.Status.State === 'ready' && !addressesOf(node).some((address) => peers.has(address)),
    );

    const matched = strays.length === 1 && unlisted.length === 1 ? unlisted[0] : undefined;
    return new Map(
      nodes.flatMap((node) => {
        const [address] = node === matched ? strays : addressesOf(node);
        return address && ipaddr.isValid(address) ? [[node.ID, address] as const] : [];
      }),
    );
  },
);

const defaultBridge = '172.17.';

/** Returns where an address is valid, in words. Addresses with the same `scope` usually reach each other. */
function locateAddress(address: string): { readonly scope: string; readonly words: Message } {
  const parsed = ipaddr.parse(address);
  if (address.startsWith(defaultBridge))
    return { scope: 'docker0', words: say('{0}, which is in the range of docker0', address) };

  switch (parsed.range()) {
    case 'loopback':
      return { scope: 'loopback', words: say('the loopback address {0}', address) };
    case 'carrierGradeNat':
      return { scope: 'vpn', words: say('{0}, which is in the range of VPNs such as Tailscale', address) };
    case 'private':
    case 'uniqueLocal':
    case 'linkLocal':
      return { scope: `private ${parsed.toByteArray()[0]}`, words: say('the private address {0}', address) };
    default:
      return { scope: `public ${parsed.kind()}`, words: say('the public address {0}', address) };
  }
}

/** Describes the addresses of two nodes, if they belong to different kinds of network. */
export function findAddressClash(addresses: AdvertisedAddresses, one: Node, other: Node): Message | undefined {
  const [first, second] = [one, other].flatMap(({ ID }) => addresses.get(ID) ?? []).map(locateAddress);
  if (!first || !second || first.scope === second.scope) return undefined;

  return say('{0} advertises {1}, but {2} advertises {3}.', hostnameOf(one), [first.words], hostnameOf(other), [
    second.words,
  ]);
}

/** A router may translate a public address, and the Engine API doesn't show that. */
export function advertisesPublicAddress(addresses: AdvertisedAddresses, { ID }: Node): boolean {
  const address = addresses.get(ID);
  return address !== undefined && locateAddress(address).scope.startsWith('public');
}
