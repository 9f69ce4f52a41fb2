import type { Cause } from '../cause';

export const heldPort: Cause = {
  code: 'held-port',
  isRemark: true,
  page: {
    title: 'A container holds a port that a service publishes',
    what: 'A standalone container on the manager already uses the port that the service publishes.',
    fix: 'Stop the container, or publish another port.',
  },
};
