// Finds the services of other stacks whose names or routes a stack may have taken, or that it may have cut off.
import type { Service } from '../../api';
import { attachmentsOf } from '../../observation/observation';
import { connectionsInSpec } from '../connections/collect';
import { SwarmNames } from '../connections/names';
import { hasRouteLabels, labelsOf } from '../connections/roles';

/**
 * Returns the clients of a name that both `own` and another service have, the clients that mean one of `own` without
 * sharing a network with it, and the services with a host of `own`.
 */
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
  const left = new Set(
    own.flatMap(({ PreviousSpec }) => PreviousSpec?.TaskTemplate.Networks ?? []).map(({ Target }) => Target),
  );
  const isCutOff = (client: Service) =>
    connectionsInSpec(client, names).some(({ kind, host }) => {
      if (kind !== 'reference' || names.near(client, host).length > 0) return false;

      // A short name means a service of another stack only on a network that the two have shared.
      const wasNear = attachmentsOf(client).some(({ Target }) => left.has(Target));
      return [...names.meant(client, host), ...(wasNear ? names.elsewhere(client, host) : [])].some((owner) =>
        isOwn.has(owner),
      );
    });
  const sharesHost = (service: Service) => listRoutedHosts(service).some((host) => hosts.has(host));

  return new Set(
    all.filter(
      (service) => !isOwn.has(service) && (sharesHost(service) || usesSharedName(service) || isCutOff(service)),
    ),
  );
}

const hostName = /[\w-]+(?:\.[\w-]+)+|(?<=`)[\w-]+(?=`)/g;

/** Returns the words in a service's labels that may be hosts of its routes. One too many only costs a trial. */
const listRoutedHosts = (service: Service): string[] =>
  hasRouteLabels(service) ? (Object.values(labelsOf(service)).join(' ').toLowerCase().match(hostName) ?? []) : [];
