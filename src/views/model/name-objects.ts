import type { ClusterModel } from './cluster-model';
import { hostname } from './rows/node-rows';
import { taskName } from './rows/task-rows';

/** An ID of the swarm, with the parentheses in which Docker adds it to a name. */
const swarmID = /( \()([a-z0-9]{25})\)|\b([a-z0-9]{25})\b/g;

/** Replaces the IDs in one of Docker's messages by the names that the trees show. An unknown ID stays. */
export function nameObjects(model: ClusterModel, text: string): string {
  return text.replace(swarmID, (whole, afterName?: string, added?: string, alone?: string) => {
    const name = findName(model, added ?? alone ?? '');
    if (name === undefined) return whole;
    if (!afterName) return name;
    return text.includes(name) ? '' : ` (${name})`;
  });
}

function findName(model: ClusterModel, id: string): string | undefined {
  const { services, nodes, networks, tasks } = model.objects;
  const node = nodes.get(id);
  const task = tasks.get(id);
  if (node) return hostname(node);
  if (task) return taskName(model, task);
  return services.get(id)?.Spec.Name ?? networks.get(id)?.Name;
}
