// Many swarms have a single node, where no task can move away from its data.
import type { ClusterView } from '../checks/cluster/cluster-view';
import type { ComposeConfig, ComposeService } from '../compose/types';

/** Every single node is a manager, and most run Linux, so people write these constraints without a second node. */
const holdsOnOneNode = /^\s*node\.(?:role\s*==\s*manager|platform\.os\s*==\s*linux)\s*$/i;

function isPlaced({ deploy }: ComposeService): boolean {
  const { constraints = [], preferences = [], max_replicas_per_node } = deploy?.placement ?? {};
  return (
    preferences.length > 0 || Boolean(max_replicas_per_node) || constraints.some((text) => !holdsOnOneNode.test(text))
  );
}

/** The known swarm decides, and then the project. Otherwise only a placement or shared storage shows a second node. */
export function hasOneNode(configs: readonly ComposeConfig[], cluster?: ClusterView, ofProject?: boolean): boolean {
  if (cluster?.nodes) return cluster.nodes.length === 1;
  if (ofProject !== undefined) return ofProject;

  return configs.every((config) => {
    const hasSharedStorage = Object.values(config.volumes).some(
      ({ driver = 'local', driver_opts }) => driver !== 'local' || networkTypes.test(String(driver_opts?.type)),
    );
    return !hasSharedStorage && !Object.values(config.services).some(isPlaced);
  });
}

const networkTypes = /^(?:nfs|cifs|smb|ceph|glusterfs)/i;
