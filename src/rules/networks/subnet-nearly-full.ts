import { say } from '../../formats/message';
import type { Observation } from '../../observation/observation';
import { isNearlyFull, subnetsOf, subnetUses } from '../../observation/subnets';
import type { Cause } from '../cause';
import type { Sign } from '../in-swarm';
import { describeSubnetUse, subnetFull } from './subnet-full';

export const subnetNearlyFull: Cause = {
  code: 'subnet-nearly-full',
  isCaseOf: subnetFull,
  page: {
    title: 'A network has few free addresses',
    what: 'Most addresses of a network are in use. Scaling or updating a service may use up the rest, and further tasks then won’t start.',
    fix: 'Create the network again with a larger subnet, because Docker can’t enlarge an existing one. Or run fewer tasks on it.',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
  layer: 'networks',
  inSwarm: findNearlyFullSubnets,
};

function findNearlyFullSubnets(swarm: Observation): Sign[] {
  return [...subnetUses(swarm).values()]
    .filter((use) => isNearlyFull(use) && use.used < use.size)
    .map((use) => ({
      ...describeSubnetUse(use, swarm),
      message: say('The subnet {0} of {1} is nearly full.', subnetsOf(use.network).join(', '), use.network.Name),
    }));
}
