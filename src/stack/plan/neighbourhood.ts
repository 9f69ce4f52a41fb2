import type { Service } from '../../api';
import type { ClusterView } from '../checks';
import type { ComposeConfig } from '../compose/types';
import { scopedName, stackLabel } from '../convert/namespace';
import { joinedNetworks, networkName } from '../convert/objects';

/** A swarm with up to this many services is copied whole, so that tasks get the same nodes as in the original. */
const fewServices = 100;

/**
 * Speeds up plans for large swarms by dropping the services that can't affect the stack: they share no network with it,
 * publish no port and reserve nothing.
 */
export function neighbourhood(cluster: ClusterView, config: ComposeConfig, stack: string): ClusterView {
  const { services = [], networks = [] } = cluster;
  if (services.length <= fewServices) return cluster;
  const joined = new Set(joinedNetworks(config).map((key) => networkName(stack, key, config.networks[key])));
  const near = new Set([...joined, ...networks.flatMap(({ Id, Name }) => (joined.has(Name) ? [Id] : []))]);
  const matters = ({ Spec, Endpoint }: Service): boolean => {
    const { Networks = [], Resources, Placement } = Spec.TaskTemplate;
    return (
      Spec.Labels?.[stackLabel] === stack ||
      // A service with the stack's prefix may cause a name conflict.
      Spec.Name.startsWith(scopedName(stack, '')) ||
      [...(Endpoint?.Ports ?? []), ...(Spec.EndpointSpec?.Ports ?? [])].length > 0 ||
      Object.values(Resources?.Reservations ?? {}).some(Boolean) ||
      (Placement?.MaxReplicas ?? 0) > 0 ||
      Networks.some(({ Target = '' }) => near.has(Target))
    );
  };
  return { ...cluster, services: services.filter(matters) };
}
