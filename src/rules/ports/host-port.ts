import type { Cause } from '../cause';

export const hostPortInUse: Cause = {
  code: 'host-port',
  level: 'doubt',
  page: {
    title: 'A host port may be in use',
    what: 'The service publishes a port in host mode. Docker’s API doesn’t show whether another process on a node already uses that port.',
    fix: 'Run `ss -lntu` on the nodes that the message names, and check that the port is free.',
  },
};
