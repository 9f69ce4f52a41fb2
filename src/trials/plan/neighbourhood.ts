import type { Service } from '../../api';
import type { ClusterView } from '../../stack/checks';
import type { ComposeConfig } from '../../stack/compose/types';
import { scopedName, stackLabel } from '../../stack/convert/namespace';
import { joinedNetworks, networkName } from '../../stack/convert/objects';

/** A swarm with up to this many services is copied whole, so that tasks get the same nodes as in the original. */
const fewServices = 100;

/** Drops the services of a large swarm that can't affect a stack, on its present networks or its future ones. */
export function neighbourhood(cluster: ClusterView, config: ComposeConfig, stack: string): ClusterView {
  // Also keep any service with the stack's prefix, because it may cause a name conflict.
  const isOwn = ({ Spec }: Service) =>
    Spec.Labels?.[stackLabel] === stack || Spec.Name.startsWith(scopedName(stack, ''));
  const present = cluster.services?.filter(isOwn).flatMap(({ Spec }) => Spec.TaskTemplate.Networks ?? []) ?? [];
  return servicesNear(cluster, isOwn, [
    ...present.map(({ Target = '' }) => Target),
    ...joinedNetworks(config).map((key) => networkName(stack, key, config.networks[key])),
  ]);
}

/**
 * Speeds up trials on large swarms by dropping the other services that are on none of the `shared` networks (names or
 * IDs), publish no port, reserve nothing and define no middleware for Traefik.
 */
export function servicesNear(
  cluster: ClusterView,
  isOwn: (service: Service) => boolean,
  shared: readonly string[],
): ClusterView {
  const { services = [], networks = [] } = cluster;
  if (services.length <= fewServices) return cluster;
  const joined = new Set(shared);
  const near = new Set([...joined, ...networks.flatMap(({ Id, Name }) => (joined.has(Name) ? [Id] : []))]);
  const matters = (service: Service): boolean => {
    const { Spec, Endpoint } = service;
    const { Networks = [], Resources, Placement } = Spec.TaskTemplate;
    return (
      isOwn(service) ||
      [...(Endpoint?.Ports ?? []), ...(Spec.EndpointSpec?.Ports ?? [])].length > 0 ||
      Object.values(Resources?.Reservations ?? {}).some(Boolean) ||
      (Placement?.MaxReplicas ?? 0) > 0 ||
      Object.keys(Spec.Labels ?? {}).some((label) => /^traefik\.\w+\.middlewares\./i.test(label)) ||
      Networks.some(({ Target = '' }) => near.has(Target))
    );
  };
  return { ...cluster, services: services.filter(matters) };
}
