// Decides which Traefik a service's labels are meant for, and who has to change if the two share no network.
import type { Service } from '../../api';
import { say } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import { memoizeByObject } from '../../simulation/runtime/once';
import { stackLabel } from '../../stack/convert/namespace';
import { nearName } from '../../stack/project/proxy-networks';
import { assumedProxyLabel } from '../complete/fitting/assumption';
import type { Outcome } from './connection';
import type { CopyView, ListedRoute } from './copy-view';
import { hasUnknownSetup } from './ports';
import { hasRouteLabels, mayBeTraefik } from './roles';

export const listTraefiks = memoizeByObject((copy: CopyView) => copy.names.services.filter(mayBeTraefik));

export const findTraefiksNear = (copy: CopyView, service: Service): Service[] =>
  listTraefiks(copy).filter((proxy) => copy.sharesNetwork(proxy, service));

export const isAssumedProxy = ({ Spec }: Service): boolean => Spec.Labels?.[assumedProxyLabel] !== undefined;

export const isConstrained = ({ route }: ListedRoute): boolean => route.dropped?.reason === 'constraints';

/** Returns the service's network that a proxy is told to use, or that it was on before the change. */
function findExpectedNetwork(copy: CopyView, proxy: Service, service: Service): string | undefined {
  const named = copy.labelReadingOf(proxy.Spec.Name)?.network;
  const left = copy.networksLeftBy(proxy);
  return copy.networksOf(service).find((network) => network.Spec.Name === named || left.includes(network))?.Spec.Name;
}

/** Returns true if a proxy is on no network that is meant for other stacks. */
const isOnPrivateNetworks = (copy: CopyView, proxy: Service): boolean =>
  copy.networksOf(proxy).every(({ Spec }) => Spec.Name.startsWith(`${stackOf(proxy)}_`) && !Spec.Attachable);

const reachesRoutedService = (copy: CopyView, proxy: Service): boolean =>
  copy.names.services.some((other) => other !== proxy && hasRouteLabels(other) && copy.sharesNetwork(proxy, other));

/** Returns true if a service's labels must be meant for a proxy, although the two share no network. */
export function isMeantFromAfar(copy: CopyView, proxy: Service, service: Service): boolean {
  if (findTraefiksNear(copy, service).length > 0) return false;

  // A standalone container on an attachable network may be a proxy too.
  const networks = copy.networksOf(service);
  if (!networks.some(({ Spec }) => Spec.Attachable) || findExpectedNetwork(copy, proxy, service)) return true;
  if (!copy.isFromFiles) return false;

  const ofProxy = copy.networksOf(proxy).map(({ Spec }) => Spec.Name);
  if (networks.some(({ Spec }) => nearName(Spec.Name, ofProxy))) return true;

  // A project's only Traefik outweighs such a container, unless it is a private part of one application.
  return listTraefiks(copy).length === 1 && !(isOnPrivateNetworks(copy, proxy) && reachesRoutedService(copy, proxy));
}

/** Returns true if a route that fails on a proxy may be meant for another, which the copy can't ask. */
export function mayBeForOtherProxy(copy: CopyView, listed: ListedRoute, service: Service): boolean {
  const proxy = copy.service(listed.proxy.service);
  if (isAssumedProxy(proxy)) return false;

  // The files don't say what runs on an external network that this proxy isn't on.
  const hasUnseenNetwork = copy
    .networksOf(service)
    .some((network) => !network.Spec.Labels?.[stackLabel] && !copy.networksOf(proxy).includes(network));
  if (isConstrained(listed) && copy.isFromFiles && hasUnseenNetwork) return true;

  if (!copy.sharesNetwork(proxy, service) && stackOf(proxy) !== stackOf(service))
    return !isMeantFromAfar(copy, proxy, service);
  if (!listed.route.dropped) return false;

  const known = copy.routesOwnedBy(service.Spec.Name).filter((other) => !hasUnknownSetup(other.proxy.container));
  const asked = new Set(known.map((other) => other.proxy.service));
  return findTraefiksNear(copy, service).some((other) => other !== proxy && !asked.has(other.Spec.Name));
}

/** Says whether the proxy, the service or its whole stack lacks the network that a route needs. */
export function blameMissingNetwork(copy: CopyView, proxy: Service, service: Service): Partial<Outcome> {
  if (copy.sharesNetwork(proxy, service)) return {};

  const { Name } = proxy.Spec;
  const external = copy.networksOf(service).find(({ Spec }) => !Spec.Labels?.[stackLabel]);
  const isCutOff = external && isOnPrivateNetworks(copy, proxy) && !reachesRoutedService(copy, proxy);
  const network = findExpectedNetwork(copy, proxy, service) ?? (isCutOff ? external.Spec.Name : undefined);
  if (network) {
    return {
      cause: say('The proxy {0} isn’t on the network {1}, so it can’t reach the services there.', Name, network),
      fix: say('Add the network {0} to {1}.', network, Name),
      fault: { kind: 'networks', service: Name },
      subject: { service: Name, name: network },
    };
  }

  const stack = stackOf(service);
  const isNear = (other: Service) => stackOf(other) === stack && copy.sharesNetwork(proxy, other);
  const isOfStack = stack !== undefined && !copy.names.services.some(isNear);
  const own = { service: service.Spec.Name };
  return { fault: { kind: 'networks', ...own }, subject: isOfStack ? { stack, name: Name } : own };
}
