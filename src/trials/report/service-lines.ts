// Says in one line for each service what a change does to it. The fields already hide their credentials.
import { listChanges } from '../../stack/change/change-line';
import type { Plan } from '../plan/plan';
import type { ServicePlan } from '../plan/services';
import type { Entry } from './report';

const wholeChanges: Readonly<Partial<Record<ServicePlan['change'], string>>> = {
  create: 'new',
  remove: 'removed',
  leave: 'removed from the files, but it goes on running without --prune',
};

/** `outages` has the sentences that belong into a service's line. */
export function serviceLines({ services = [] }: Plan, outages: ReadonlyMap<string, string>): Entry[] {
  return services
    .filter(({ change }) => change !== 'none')
    .map(({ service, change, fields, reason }) => {
      const what =
        wholeChanges[change] ?? ([listChanges(fields), reason].filter(Boolean).join(', ') || 'its tasks are replaced');
      const outage = outages.get(service);
      return { message: outage ? `${service}: ${what}. ${outage}` : `${service}: ${what}` };
    });
}
