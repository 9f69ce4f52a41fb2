// Finds the services of other stacks whose names or routes a stack may have taken.
import type { Service } from '../../api';
import { attachmentsOf } from '../../observation/observation';
import { connectionsInSpec } from '../connections/collect';
import { SwarmNames } from '../connections/names';
import { hasRouteLabels, labelsOf } from '../connections/roles';

/** Returns the clients of a name that both `own` and another service have, and the services with a host of `own`. */
export function findRivals(own: readonly Service[], all: readonly Service[]): Set<Service> {
  const isOwn = new Set(own);
  const networks = new Set(own.flatMap(attachmentsOf).map(({ Target }) => Target));
  const hosts = new Set(own.flatMap(listRoutedHosts));
  const names = new SwarmNames(all);

  const usesSharedName = (client: Service) =>
    attachmentsOf(client).some(({ Target }) => networks.has(Target)) &&
    connectionsInSpec(client, names).some(({ kind, host }) => {
      const owners = kind === 'reference' ? names.near(client, host) : [];
      return owners.some((owner) => isOwn.has(owner)) && owners.some((owner) => !isOwn.has(owner));
    });
  const sharesHost = (service: Service) => listRoutedHosts(service).some((host) => hosts.has(host));

  return new Set(all.filter((service) => !isOwn.has(service) && (sharesHost(service) || usesSharedName(service))));
}

const hostName = /[\w-]+(?:\.[\w-]+)+|(?<=`)[\w-]+(?=`)/g;

/** Returns the words in a service's labels that may be hosts of its routes. One too many only costs a trial. */
const listRoutedHosts = (service: Service): string[] =>
  hasRouteLabels(service) ? (Object.values(labelsOf(service)).join(' ').toLowerCase().match(hostName) ?? []) : [];
