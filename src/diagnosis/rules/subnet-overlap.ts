import { say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { aboutNetwork, hostnameOf, shortList } from '../../observation/finding';
import type { Observation } from '../../observation/observation';
import { addressesOf } from '../../observation/observation';
import { servicesOn, subnetsOf } from '../../observation/subnets';
import { networkReplacementFix } from '../../rules/networks/replacement';
import { fixSubnetHidesAddress } from '../../rules/networks/subnet-hides-address';
import { containsAddress, parseAddress, parsePrefix } from '../../simulation/network/ipam/prefix';

/**
 * Finds overlay subnets that contain a node's address. Skips other drivers, such as macvlan, which do that on purpose.
 */
export function subnetOverlap(swarm: Observation): Finding[] {
  const addresses = (swarm.nodes ?? []).flatMap((node) =>
    addressesOf(node).map((text) => ({ label: `${hostnameOf(node)} ${text}`, address: parseAddress(text) })),
  );
  return (swarm.networks ?? [])
    .filter(({ Driver }) => Driver === 'overlay')
    .flatMap((network) =>
      subnetsOf(network).flatMap((subnet): Finding[] => {
        const prefix = parsePrefix(subnet);
        const covered = addresses.filter(({ address }) => prefix && containsAddress(prefix, address));
        if (covered.length === 0) return [];
        return [
          {
            code: 'subnet-overlap',
            severity: 'warning',
            subject: aboutNetwork(network),
            message: say(
              "The subnet {0} of {1} overlaps the nodes' LAN, so tasks in this subnet can't reach the machines on the LAN.",
              subnet,
              network.Name,
            ),
            evidence: [
              say('The subnet contains these addresses: {0}.', shortList(covered.map(({ label }) => label).sort(), 3)),
            ],
            ...networkReplacementFix(network, fixSubnetHidesAddress),
            services: servicesOn(network, swarm),
          },
        ];
      }),
    );
}
