import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';
import { findRoutedUpdates } from './next-step';

export const updateOutage: Cause = {
  code: 'update-outage',
  isRemark: true,
  decidedBy: ['healthcheck.test', 'mode', 'ports', 'replicas', 'update_config'],
  page: {
    title: 'Requests fail during an update',
    what: 'The service has a published port or a route. Its old task stops before the application in the new one listens.',
    fix: 'Update with `order: start-first`, and give the service a health check.',
  },
  onCopy: findAvoidableOutages,
};

function* findAvoidableOutages(facts: ChangeFacts): Generator<Problem> {
  for (const { service, proxy, step } of findRoutedUpdates(facts))
    if (step && !proxy) yield effectOf(updateOutage, [service.name], step);
}
