import type { ClusterModel } from '../model/cluster-model';
import { containerRow } from '../model/rows/container-rows';
import { NetworkRows } from '../model/rows/network-rows';
import { NodeRows } from '../model/rows/node-rows';
import type { Row } from '../model/rows/rows';
import { serviceRow } from '../model/rows/service-rows';
import { taskRow } from '../model/rows/task-rows';
import type { Keys } from './model/keys';

/** Returns the tree row of an object in the diagram, so that both share menus and commands. */
export function treeRowForKey(model: ClusterModel, keys: Keys, key: number): Row | undefined {
  const thing = keys.objectOf(key);
  switch (thing?.type) {
    case 'node':
      return new NodeRows(model).row(thing.id);
    case 'network':
      return new NetworkRows(model).row(thing.id);
    case 'service': {
      const service = model.objects.services.get(thing.id);
      return service && serviceRow(model, service);
    }
    case 'task': {
      const task = model.objects.tasks.get(thing.id);
      return task && taskRow(model, task, { under: 'topology' });
    }
    case 'container': {
      const container = model.objects.containers.get(thing.id);
      return container && containerRow('topology', container, model.nodeName);
    }
    default:
      return undefined;
  }
}
