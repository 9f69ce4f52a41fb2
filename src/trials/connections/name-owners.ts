// Judges a name that leads to several services or containers.
import type { Service } from '../../api';
import { stackOf } from '../../observation/observation';
import { bareName } from '../../stack/checks/discovery/names';
import type { Outcome } from './connection';
import type { CopyView } from './copy-view';
import { failsBy } from './outcomes';

/** Compose puts these labels on its containers, and so their stand-ins have them. */
export const composeProjectLabel = 'com.docker.compose.project';
export const composeServiceLabel = 'com.docker.compose.service';

/** Returns a key for the stack or Compose project of a service. One that has neither is an application by itself. */
function findApplication(service: Service): string {
  const stack = stackOf(service);
  if (stack !== undefined) return `stack ${stack}`;

  const { Name, Labels } = service.Spec;
  const project = Labels?.[composeProjectLabel];
  return project === undefined ? `service ${Name}` : `project ${project}`;
}

export const areOneApplication = (services: readonly Service[]): boolean =>
  new Set(services.map(findApplication)).size === 1;

/** True if a stack or Compose gave a service this name by itself, as its key in the file. */
function hasAsShortName(service: Service, name: string): boolean {
  const { Name, Labels } = service.Spec;
  return stackOf(service) === undefined ? Labels?.[composeServiceLabel] === name : Name.endsWith(`_${name}`);
}

/** A short name that two applications share is usually an accident, unlike an alias that balances the requests. */
export const isSharedByAccident = (owners: readonly Service[], host: string): boolean =>
  !areOneApplication(owners) && owners.some((owner) => hasAsShortName(owner, bareName(host)));

/** Returns the failure of a client whose name leads to several owners. The fix names the client's own one, if any. */
export function failsBySharedName(copy: CopyView, client: Service, host: string, leadsTo: readonly string[]): Outcome {
  const owners = leadsTo.map((name) => copy.service(name));
  const theirs = owners.slice(0, 1).flatMap((owner) => copy.networksOf(owner));
  const network = copy.networksOf(client).find((one) => theirs.includes(one))?.Spec.Name ?? '';

  const name = bareName(host);
  const failsAmong = (services: readonly string[]) =>
    failsBy({ kind: 'ambiguous-name', name, network, services }, { service: leadsTo[0], name });
  const own = owners.filter((owner) => areOneApplication([client, owner])).map(({ Spec }) => Spec.Name);
  return { ...failsAmong(leadsTo), fix: failsAmong([...own, ...leadsTo]).fix };
}
