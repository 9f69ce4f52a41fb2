import type { Cause } from '../cause';

export const ownLocalhost: Cause = {
  code: 'own-localhost',
  connectionResult: 'fails',
  mayExplainFailure: true,
  page: {
    title: 'localhost is the container itself',
    what: 'The service connects to localhost, which is its own container, but the server that it needs doesn’t run in that container.',
    rule: 'Each container has its own `localhost`. To reach another service, use its name.',
    details: ['The same holds for a proxy that forwards requests to `localhost`.'],
    fix: 'Use the name of the service.',
    example: 'environment:\n  REDIS_URL: redis://redis:6379',
  },
};
