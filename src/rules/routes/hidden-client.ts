import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const hiddenClient: Cause = {
  code: 'hidden-client',
  whileRunning: 'harms-requests',
  page: {
    title: 'The allow list doesn’t see the client’s address',
    what: 'The allow list treats all clients alike. Either it refuses them all or, if it allows private addresses, it lets the whole internet in.',
    rule: 'The routing mesh replaces the address of each client with an address from the `ingress` network.',
    details: ['Logs show the wrong address too.'],
    sample: 'The routing mesh hides the client’s address: the task sees 10.0.0.2.',
    fix: 'Publish the ports of the proxy with `mode: host`, and run the proxy on each node that gets requests.',
    manual: 'network-troubles.md#virtual-ips-and-the-routing-mesh',
  },
  onTrace: {
    explain: ({ address }: TroubleOf<'hidden-client'>) =>
      say('The routing mesh hides the client’s address: the task sees {0}.', address),
    fix: () => say('If logs or allow lists need the client’s address, publish the port with mode: host.'),
  },
};
