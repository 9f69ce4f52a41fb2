// Finds the subnets of a running swarm that hide a node's address.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { aboutNetwork, hostnameOf, shortList } from '../../observation/finding';
import type { Observation } from '../../observation/observation';
import { addressesOf } from '../../observation/observation';
import { servicesOn, subnetsOf } from '../../observation/subnets';
import { containsAddress, parseAddress, parsePrefix } from '../../simulation/network/ipam/prefix';
import type { Sign } from '../in-swarm';
import { networkReplacementFix } from './replacement';

/**
 * Finds overlay subnets that contain a node's address. Skips other drivers, such as macvlan, which do that on purpose.
 */
export function findHidingSubnets(swarm: Observation, fix: (facts: { network: string }) => Message): Sign[] {
  const addresses = (swarm.nodes ?? []).flatMap((node) =>
    addressesOf(node).map((text) => ({ label: `${hostnameOf(node)} ${text}`, address: parseAddress(text) })),
  );
  return (swarm.networks ?? [])
    .filter(({ Driver }) => Driver === 'overlay')
    .flatMap((network) =>
      subnetsOf(network).flatMap((subnet): Sign[] => {
        const prefix = parsePrefix(subnet);
        const covered = addresses.filter(({ address }) => prefix && containsAddress(prefix, address));
        if (covered.length === 0) return [];
        return [
          {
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
            ...networkReplacementFix(network, fix),
            serviceIDs: servicesOn(network, swarm),
          },
        ];
      }),
    );
}
