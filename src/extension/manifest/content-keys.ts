import type { ClusterModel } from '../../views/model/cluster-model';

/** Returns the context keys that say what the swarm has, so that the palette offers only the commands that fit. */
export function contentKeys({ objects, faults }: ClusterModel): Record<string, boolean> {
  const services = objects.services.values();

  return {
    'swarmscope.hasServices': services.length > 0,
    'swarmscope.usesSecrets': services.some(({ Spec }) => Spec.TaskTemplate.ContainerSpec?.Secrets?.length),
    'swarmscope.hasInactiveNodes': objects.nodes.values().some(({ Spec }) => Spec.Availability !== 'active'),
    'swarmscope.hasNodesOff': faults.isAnyOff,
  };
}
