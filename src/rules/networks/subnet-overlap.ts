import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const subnetOverlap: Cause = {
  code: 'subnet-overlap',
  errorTexts: [/Pool overlaps with other one/i],
  stopsTasks: {},
  whileRunning: 'settled',
  page: {
    title: 'The subnets of two networks overlap',
    what: 'The engine creates the network, but can’t assign any addresses in it. Tasks on this network stay in the state "new", without an error message.',
    rule: 'Subnets of a swarm must not overlap. The first network, `ingress`, has 10.0.0.0/24 unless `docker swarm init` sets another pool. Networks without a subnet get the next free subnets of the pool.',
    details: [
      'If the subnet overlaps a local network of one node, that node rejects the tasks with the error "Pool overlaps". Create one of the two networks again with another subnet.',
    ],
    sample:
      'The node node-2 rejects tasks of shop_web: the subnet of shop_default overlaps its local network docker_gwbridge.',
    fix: 'Leave the subnet out, or choose one outside 10.0.0.0/8.',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
  onTrace: {
    explain: ({ node, service, network, bridge }: TroubleOf<'subnet-overlap'>) =>
      say(
        'The node {0} rejects tasks of {1}: the subnet of {2} overlaps its local network {3}.',
        node,
        service,
        network,
        bridge,
      ),
    fix: ({ network, bridge }: TroubleOf<'subnet-overlap'>) =>
      say('Recreate the network {0} or {1} with a different subnet.', network, bridge),
  },
};
