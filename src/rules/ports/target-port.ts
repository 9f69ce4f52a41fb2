import type { Cause } from '../cause';

export const newTargetPort: Cause = {
  code: 'target-port',
  level: 'doubt',
  page: {
    title: 'A published port gets a new target port',
    what: 'A published port now leads to a different port of the container. None of the service’s other settings mention that port.',
    fix: 'Make sure that the application listens on the new target port.',
  },
};
