import { say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { aboutNetwork } from '../../observation/finding';
import type { Observation } from '../../observation/observation';
import { isNearlyFull, servicesOn, subnetsOf, subnetUses } from '../../observation/subnets';
import { networkReplacementFix } from '../../rules/networks/replacement';
import { fixSubnetFull } from '../../rules/networks/subnet-full';

/** Finds full or nearly full subnets. The warning becomes an error when a task waits for an address. */
export function subnetFull(swarm: Observation): Finding[] {
  return [...subnetUses(swarm).values()]
    .filter(isNearlyFull)
    .map(({ network, size, used, tasks, virtualIPs, nodes }) => {
      const subnets = subnetsOf(network).join(', ');
      return {
        code: used >= size ? 'subnet-full' : 'subnet-nearly-full',
        severity: 'warning',
        subject: aboutNetwork(network),
        message:
          used >= size
            ? say('The subnet {0} of {1} is full.', subnets, network.Name)
            : say('The subnet {0} of {1} is nearly full.', subnets, network.Name),
        evidence: [
          say(
            '{0} of {1} addresses are taken (tasks: {2}, virtual IPs: {3}, nodes: {4}).',
            Math.min(used, size),
            size,
            tasks,
            virtualIPs,
            nodes,
          ),
        ],
        ...networkReplacementFix(network, fixSubnetFull),
        services: servicesOn(network, swarm),
        cause: network.Id,
      };
    });
}
