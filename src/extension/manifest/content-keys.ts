import type { ClusterModel } from '../../views/model/cluster-model';
import { dataTypes } from '../../views/model/data-listing';
import type { DataType } from '../../views/model/rows/rows';
import { isOwnNetwork } from '../commands/what-fits';

/** Returns the context keys that say what the swarm has, so that the palette offers only the commands that fit. */
export function contentKeys({ objects, faults, data, simulated }: ClusterModel): Record<string, boolean> {
  const nodes = objects.nodes.values();
  const hasServices = objects.services.size > 0;
  const hasOwnNetworks = objects.networks.values().some(isOwnNetwork);

  const isListed = (type: DataType) => data.named(type).length > 0;
  const isInUse = !simulated || hasServices || hasOwnNetworks || dataTypes.some(isListed);
  // The palette is no reason to list a swarm's data. The command's picker does that, and says if there is nothing.
  const mayHave = (type: DataType) => (data.isRead ? isListed(type) : isInUse);

  return {
    'swarmscope.isInUse': isInUse,
    'swarmscope.hasServices': hasServices,
    'swarmscope.hasOwnNetworks': hasOwnNetworks,
    'swarmscope.hasSecrets': mayHave('secret'),
    'swarmscope.hasConfigs': mayHave('config'),
    'swarmscope.hasVolumes': mayHave('volume'),
    'swarmscope.hasInactiveNodes': nodes.some(({ Spec }) => Spec.Availability !== 'active'),
    'swarmscope.hasSeveralManagers': nodes.filter(({ Spec }) => Spec.Role === 'manager').length > 1,
    'swarmscope.hasNodesOff': faults.isAnyOff,
  };
}
