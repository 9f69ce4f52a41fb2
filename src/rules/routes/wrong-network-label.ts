import type { Cause } from '../cause';
import { wrongNetwork } from './wrong-network';

export const wrongNetworkLabel: Cause = {
  code: 'wrong-network-label',
  isCaseOf: wrongNetwork,
  page: {
    title: 'The Traefik label names a network that this service is not on',
    what: 'Traefik does not find the address of the service, and answers "Gateway Timeout".',
    rule: 'Traefik needs the network’s full name, which starts with the name of the stack: `STACK_NETWORK`.',
    fix: 'Use the full name of the network, or give the network a fixed name.',
    example: 'networks:\n  web:\n    name: web',
  },
};
