import type { Cause } from '../cause';
import { findMutualWaits } from './mutual-wait.in-swarm';

export const mutualWait: Cause = {
  code: 'mutual-wait',
  codeIn: { check: 'health-check-cycle' },
  stopsTasks: { keys: [] },
  mayExplainFailure: true,
  isTaskFailure: true,
  page: {
    title: 'Services wait for each other',
    what: 'No task becomes ready. If health checks wait for each other, Docker kills each task after its retries, and starts it again.',
    rule: 'A service’s name resolves only after one of its tasks is healthy. So a health check that uses the name of its own service never passes. The same is true for two services whose health checks call each other.',
    details: [
      'Services can also wait for each other in their start commands. Change one of them so that it starts and passes its health check without the others.',
    ],
    sample: 'These services wait for each other, and none becomes ready: shop_api, shop_web.',
    fix: 'Let a health check test only its own container, at `127.0.0.1`.',
    example: 'healthcheck:\n  test: curl -f http://localhost/ || exit 1',
    manual: 'doctor.md#findings',
  },
  inReport: findMutualWaits,
};
