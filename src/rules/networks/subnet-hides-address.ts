import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';
import { findHidingSubnets } from './subnet-hides-address.in-swarm';

export const subnetHidesAddress: Cause = {
  code: 'subnet-hides-address',
  codeIn: { check: 'hidden-address', doctor: 'subnet-overlap' },
  mayExplainFailure: true,
  page: {
    title: 'The network’s subnet makes machines on your LAN unreachable',
    what: 'Tasks reach each other, but a connection to a machine of the LAN fails with "No route to host".',
    rule: 'A container sends all traffic for an overlay network’s subnet to that network, never to the LAN. Networks without a subnet get 10.0.1.0/24, 10.0.2.0/24 and so on.',
    details: [
      '`doctor` reports this when a subnet includes the address of a node. An existing network has to be created again.',
    ],
    sample:
      'The address 10.0.1.7 is in the subnet 10.0.1.0/24 of the network shop_default, but no container has this address. Packets to this address never leave that network.',
    fix: 'Give the network a subnet that your LAN doesn’t use, or create the swarm with `--default-addr-pool`.',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
  onTrace: {
    explain: ({ address, subnet, network }: TroubleOf<'subnet-hides-address'>) =>
      say(
        'The address {0} is in the subnet {1} of the network {2}, but no container has this address. Packets to this address never leave that network.',
        address,
        subnet,
        network,
      ),
    fix: fixSubnetHidesAddress,
  },
  layer: 'networks',
  inSwarm: (swarm) => findHidingSubnets(swarm, fixSubnetHidesAddress),
};

export function fixSubnetHidesAddress({ network }: { network: string }): Message {
  return say(
    'To reach a machine in that subnet, recreate the network {0} with a subnet that your LAN doesn’t use.',
    network,
  );
}
