import type { Cause } from '../cause';
import { wrongNetwork } from '../routes/wrong-network';

export const noSharedNetwork: Cause = {
  code: 'no-shared-network',
  connectionResult: 'fails',
  leadsTo: wrongNetwork,
  mayExplainFailure: true,
  page: {
    title: 'Two services share no network',
    what: 'The service looks for another service that is on none of its networks. The connection fails with "no such host".',
    rule: 'Names belong to networks: only services on the same network find each other. A service without `networks` is on the default network of the stack. A service with `networks` is only on the networks that it lists. The network of published ports, `ingress`, has no DNS names.',
    details: [
      'A bare value such as `DB=db` may not be a host name at all, so that connection is "not checked" instead.',
    ],
    fix: 'Add both services to the same network.',
    example: 'services:\n  app:\n    networks: [front, back]\n  db:\n    networks: [back]',
  },
};
