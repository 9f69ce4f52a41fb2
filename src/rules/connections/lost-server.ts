import type { Cause } from '../cause';

export const lostServer: Cause = {
  code: 'lost-server',
  level: 'harm',
  clause: 'a connection loses its server',
  page: {
    title: 'A connection loses its server',
    what: 'A connection worked before the change and is still declared. Afterwards no service has its host name, its proxy is gone, or its labels are on the containers, where the proxy doesn’t look.',
    fix: 'Correct the host name, or keep the service that the connection needs. Keep a route’s labels in `deploy.labels`.',
  },
};
