import type { Cause } from '../cause';

export const updateOutage: Cause = {
  code: 'update-outage',
  isRemark: true,
  page: {
    title: 'Requests fail during an update',
    what: 'The service has a published port or a route. Its old task stops before the application in the new one listens.',
    fix: 'Update with `order: start-first`, and give the service a health check.',
  },
};
