import type { NetworkAttacher } from '../../daemon';
import { StatusError } from '../../swarm/status-error';
import type { Swarm } from './swarm';

/** Attaches a node's plain containers to attachable swarm networks, given by name, ID or ID prefix (ALLOC-45). */
export function attacher(swarm: Swarm, nodeID: string): NetworkAttacher {
  const { store, control } = swarm;
  return {
    attach: ({ target, containerID, addresses }) => {
      const network = store.get('network', target) ?? store.named('network', target) ?? byPrefix(swarm, target);
      if (!network || network.Predefined) throw new StatusError('NotFound', `network ${target} not found`);
      const task = control.attachNetwork({ nodeID, networkID: network.ID, containerID, addresses });
      return { taskID: task.ID, networkID: network.ID };
    },
    detach: (taskID) => {
      if (store.get('task', taskID)) control.detachNetwork(taskID);
    },
  };
}

function byPrefix({ store }: Swarm, prefix: string) {
  const found = [...store.all('network')].filter((network) => network.ID.startsWith(prefix));
  return prefix !== '' && found.length === 1 ? found[0] : undefined;
}
