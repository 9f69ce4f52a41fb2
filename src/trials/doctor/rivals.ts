// Finds the services of other stacks whose names or routes a stack may have taken, that it may have cut off, or that may route to it.
import type { Service } from '../../api';
import { attachmentsOf, stackOf } from '../../observation/observation';
import type { ClusterView } from '../../stack/checks';
import { isRouteLabel } from '../../stack/fixes/labels';
import { connectionsInSpec } from '../connections/collect';
import { SwarmNames } from '../connections/names';
import { Relations } from '../connections/relations';
import { isFileProxy, labelsOf } from '../connections/roles';

/**
 * Returns the clients of a name that both `own` and another service have, the clients that mean one of `own` without
 * sharing a network with it, and the services with a host of `own`.
 */
export function findRivals(own: readonly Service[], all: readonly Service[]): Set<Service> {
  const isOwn = new Set(own);
  const hosts = new Set(own.flatMap(listRoutedHosts));
  const names = new SwarmNames(all);
  const left = new Set(
    own.flatMap(({ PreviousSpec }) => PreviousSpec?.TaskTemplate.Networks ?? []).map(({ Target }) => Target),
  );

  function mayMeanOwn(client: Service, host: string): boolean {
    const near = names.near(client, host);
    if (near.length > 0) return near.some((owner) => isOwn.has(owner)) && near.some((owner) => !isOwn.has(owner));

    // A short name means a service of another stack only on a network that the two have shared.
    const wasNear = attachmentsOf(client).some(({ Target }) => left.has(Target));
    const meant = [...names.meant(client, host), ...(wasNear ? names.elsewhere(client, host) : [])];
    return meant.some((owner) => isOwn.has(owner));
  }

  const isRival = (service: Service) =>
    listRoutedHosts(service).some((host) => hosts.has(host)) ||
    connectionsInSpec(service, names).some(({ kind, host }) => kind === 'reference' && mayMeanOwn(service, host));

  return new Set(all.filter((service) => !isOwn.has(service) && isRival(service)));
}

/** Returns the proxies whose files may have a route to one of a stack's services. */
export function findFileProxies(stack: string, { services = [], configs }: ClusterView): Set<Service> {
  const proxies = services.filter(isFileProxy);
  if (proxies.length === 0) return new Set();

  const forms = services
    .filter((service) => stackOf(service) === stack)
    .flatMap((service) => [service, { ...service, Spec: service.PreviousSpec ?? service.Spec }]);
  const names = new SwarmNames(forms);
  const relations = new Relations(services, configs);
  return new Set(proxies.filter((proxy) => relations.mayCall(proxy, stack, names)));
}

const hostName = /[\w-]+(?:\.[\w-]+)+|(?<=`)[\w-]+(?=`)/g;

/** Returns the words in a service's labels for a proxy that may be hosts. One too many only costs a trial. */
const listRoutedHosts = (service: Service): string[] =>
  Object.entries(labelsOf(service)).flatMap(([key, value]) =>
    isRouteLabel(key) ? (value.toLowerCase().match(hostName) ?? []) : [],
  );
