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

/** `outages` has the sentences that belong into a service's line. Services with the same change share a line. */
export function serviceLines(plans: readonly Plan[], outages: ReadonlyMap<string, string>): Entry[] {
  const describe = ({ service, change, fields, reason }: ServicePlan) => {
    const what =
      wholeChanges[change] ?? ([listChanges(fields), reason].filter(Boolean).join(', ') || 'its tasks are replaced');
    const outage = outages.get(service);
    return outage ? `${what}. ${outage}` : what;
  };

  const changed = plans.flatMap(({ services = [] }) => services).filter(({ change }) => change !== 'none');
  return [...Map.groupBy(changed, describe)].map(([what, same]) => ({
    message: `${[...new Set(same.map(({ service }) => service))].join(', ')}: ${what}`,
  }));
}
