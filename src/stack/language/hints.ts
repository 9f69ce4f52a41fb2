import type { Message } from '../checks/diagnostic';
import { say } from '../checks/diagnostic';
import type { Path } from '../yaml/values';
import type { LiveCluster } from './facts';
import { addressUse, capacityOf, deployedService, taskCountsByNode } from './facts';
import type { StackSymbols } from './symbols';

export interface Hint {
  readonly offset: number;
  readonly text: Message;
}

/** Returns inlay hints for the addresses that networks need, and for the nodes on which replicas run or fit. */
export function hints({ view }: StackSymbols, cluster?: LiveCluster): Hint[] {
  const found: Hint[] = [];
  const add = (path: Path, text: Message) => {
    const { end } = view.has(path) ? endOf(path) : { end: undefined };
    if (end !== undefined) found.push({ offset: end, text });
  };
  const endOf = (path: Path) => {
    const { key, value } = view.sourceOf(path).document.locate(path);
    // Place the hint after the key of a mapping, or after the value of a scalar.
    return typeof view.at(path) === 'object' && key ? { end: key.end + 1 } : value;
  };
  for (const name of Object.keys(view.config.networks)) {
    const use = view.config.networks[name]?.external ? undefined : addressUse(view, name, cluster);
    if (use && use.needs > 0) add(['networks', name], say('needs {0} of {1} addresses', use.needs, use.has));
  }
  for (const [name, service] of view.services) {
    const path = ['services', name, 'deploy', 'replicas'];
    if (!view.has(path)) continue;
    const live = deployedService(view, name, cluster);
    const places = live && cluster ? taskCountsByNode(cluster.tasksOf(live.ID), cluster) : [];
    if (places.length > 0 && places.length <= 4) {
      add(path, say('on {0}', places.map(([node, count]) => (count > 1 ? `${node} (${count})` : node)).join(', ')));
    } else if (places.length > 0) add(path, say('on {0} nodes', places.length));
    else {
      const room = capacityOf(service, cluster);
      const fitting = room?.filter(({ tasks }) => tasks > 0).length;
      if (room) add(path, say('fits on {0} of {1} nodes', fitting ?? 0, room.length));
    }
  }
  return found.sort((a, b) => a.offset - b.offset);
}
