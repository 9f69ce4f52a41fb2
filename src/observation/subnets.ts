import type { NetworkResource, Service } from '../api';
import { isTerminal } from '../api';
import { stripPrefixLength } from '../simulation/network/address';
import { parsePrefix } from '../simulation/network/ipam/prefix';
import { memoizeByObject } from '../simulation/runtime/once';
import type { Observation } from './observation';
import { attachmentsOf } from './observation';

/** The use of an overlay network's IPv4 addresses. */
export interface SubnetUse {
  readonly network: NetworkResource;
  /** The number of assignable addresses. */
  readonly size: number;
  readonly used: number;
  readonly tasks: number;
  readonly virtualIPs: number;
  /** Each node with a task on the network takes an address for its load balancer (ALLOC-42). */
  readonly nodes: number;
}

export const subnetsOf = ({ IPAM }: NetworkResource): string[] =>
  (IPAM?.Config ?? []).flatMap(({ Subnet }) => Subnet || []);

export const isNearlyFull = ({ size, used }: Pick<SubnetUse, 'size' | 'used'>): boolean => used >= 0.8 * size;

/** Returns the address use of each overlay network, by network ID. */
export const subnetUses = memoizeByObject(({ networks = [], services = [], tasks = [], nodes = [] }: Observation) => {
  const overlays = networks.filter((network) => network.Driver === 'overlay' && sizeOf(network) > 0);
  const counts = new Map(
    overlays.map((network) => [network.Id, { network, tasks: 0, virtualIPs: 0, nodes: new Set<string>() }]),
  );
  for (const { NetworkID, Addr } of services.flatMap(({ Endpoint }) => Endpoint?.VirtualIPs ?? [])) {
    const count = counts.get(NetworkID);
    if (count && Addr) count.virtualIPs++;
  }
  for (const { Status, NetworksAttachments, NodeID } of tasks) {
    if (isTerminal(Status.State)) continue;
    for (const { Network, Addresses } of NetworksAttachments ?? []) {
      const count = counts.get(Network.ID);
      if (!count || !Addresses?.length) continue;
      count.tasks++;
      if (NodeID) count.nodes.add(NodeID);
    }
  }
  return new Map(
    [...counts].map(([id, count]): [string, SubnetUse] => {
      const { network } = count;
      const balancers = network.Ingress ? nodes.length : count.nodes.size;
      // Count the standalone containers from the gossip records. Older engines list the load balancers among them.
      const containers = (network.Services?.['']?.Tasks ?? []).filter(
        ({ Name }) => Name !== `${network.Name}-endpoint`,
      );
      const used =
        count.tasks +
        count.virtualIPs +
        balancers +
        new Set(containers.map(({ EndpointIP }) => stripPrefixLength(EndpointIP))).size;
      return [id, { ...count, nodes: balancers, size: sizeOf(network), used }];
    }),
  );
});

function sizeOf({ IPAM }: NetworkResource): number {
  let size = 0;
  for (const { Subnet = '', IPRange, Gateway } of IPAM?.Config ?? []) {
    const [subnet, range] = [parsePrefix(Subnet), parsePrefix(IPRange || Subnet)];
    if (subnet?.family !== 4 || !range) continue;
    const gateway = parsePrefix(`${Gateway}/32`)?.first ?? range.first;
    const reserved = [subnet.first, subnet.last, gateway].filter(
      (address) => address >= range.first && address <= range.last,
    );
    size += Number(range.last - range.first) + 1 - reserved.length;
  }
  return size;
}

function isOn(network: NetworkResource, service: Service): boolean {
  if (network.Ingress)
    return (service.Spec.EndpointSpec?.Ports ?? []).some(({ PublishMode }) => PublishMode !== 'host');
  return attachmentsOf(service).some(({ Target }) => Target === network.Id);
}

/** Returns the service's network with the fewest free addresses, if that network is full or nearly full. */
export function fullNetworkOf(service: Service, swarm: Observation): NetworkResource | undefined {
  const full = [...subnetUses(swarm).values()].filter((use) => isNearlyFull(use) && isOn(use.network, service));
  return full.sort((a, b) => a.size - a.used - (b.size - b.used))[0]?.network;
}

export const servicesOn = (network: NetworkResource, { services = [] }: Observation): string[] =>
  services.filter((service) => isOn(network, service)).map(({ ID }) => ID);
