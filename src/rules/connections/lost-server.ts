import type { Cause } from '../cause';

export const lostServer: Cause = {
  code: 'lost-server',
  level: 'harm',
  provenBy: 'files',
  clause: 'a connection loses its server',
  page: {
    title: 'A connection loses its server',
    what: 'A connection had a server before the change, and is still declared. Afterwards no service on the client’s networks has its host name. Or a route’s proxy is gone, reads no labels, or no longer shares a network with the service. Or the labels are on the containers, where the proxy doesn’t look.',
    fix: 'Correct the host name, or keep the service that the connection needs. Keep a route’s labels in `deploy.labels`.',
  },
};
