import type { Cause } from '../cause';
import { subnetFull } from './subnet-full';

export const subnetNearlyFull: Cause = {
  code: 'subnet-nearly-full',
  isCaseOf: subnetFull,
  page: {
    title: 'A network has few free addresses',
    what: 'Most addresses of a network are in use. Scaling or updating a service may use up the rest, and further tasks then won’t start.',
    fix: 'Create the network again with a larger subnet, because Docker can’t enlarge an existing one. Or run fewer tasks on it.',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
};
