import type { Objects, Project, Service } from '../../../stack/compose-files/model/project';
import { settleAll } from '../engine/requests';

/**
 * Runs an action for each service once it has finished for the service's dependencies, or with `reverse` for its
 * dependents. Skips the services that wait for a failed one. Waits for all, then rejects with the first failure.
 */
export async function inDependencyOrder(
  services: Objects<Service>,
  act: (name: string, service: Service) => Promise<void>,
  reverse = false,
): Promise<void> {
  const names = Object.keys(services);
  const needs = (name: string) => Object.keys(services[name]!.depends_on ?? {}).filter((one) => one in services);
  const before = (name: string) => (reverse ? names.filter((one) => needs(one).includes(name)) : needs(name));
  const begun = new Map<string, Promise<void>>();
  const begin = (name: string): Promise<void> => {
    const known = begun.get(name);
    if (known) return known;
    const doing = Promise.all(before(name).map(begin)).then(() => act(name, services[name]!));
    begun.set(name, doing);
    return doing;
  };
  await settleAll(names.map(begin));
}

/** Returns the services' names in dependency order, with dependencies first. */
export function dependencyOrder({ services }: Project): string[] {
  const done: string[] = [];
  const visit = (name: string): void => {
    if (done.includes(name) || !(name in services)) return;
    Object.keys(services[name]!.depends_on ?? {})
      .sort()
      .forEach(visit);
    done.push(name);
  };
  Object.keys(services).forEach(visit);
  return done;
}
