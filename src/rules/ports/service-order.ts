import type { Cause } from '../cause';

export const serviceOrder: Cause = {
  code: 'service-order',
  level: 'doubt',
  page: {
    title: 'A port moves between services',
    what: 'Docker deploys services in random order, and refuses the new owner of a port while the old owner still publishes it. The plan therefore also counts the deployment as refused.',
    fix: 'Deploy twice: first remove the port from the old service, and then add it to the new one.',
  },
};
