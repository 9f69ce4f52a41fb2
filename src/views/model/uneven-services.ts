import type { Node, Service } from '../../api';
import { nodeMeetsConstraints } from '../../observation/slots';
import type { ClusterState } from './cluster-state';
import { isEndedOrStopping } from './rows/task-group';

/**
 * Lists the replicated services of which one suitable node has at least two tasks more than another. The nodes in
 * `activated` count as active, because the lists may not show that yet.
 */
export function listUnevenServices(objects: ClusterState, activated: readonly string[] = []): Service[] {
  const isUsable = ({ ID, Spec, Status }: Node) =>
    Status.State === 'ready' && (Spec.Availability === 'active' || activated.includes(ID));
  const nodes = objects.nodes.values().filter(isUsable);

  return objects.services.values().filter(({ ID, Spec }) => {
    const { Constraints, Preferences = [] } = Spec.TaskTemplate.Placement ?? {};
    // A preference spreads the tasks over groups of nodes, which may differ in size.
    if ((Spec.Mode?.Replicated?.Replicas ?? 0) < 2 || Preferences.length > 0) return false;

    const counts = new Map(nodes.filter((node) => nodeMeetsConstraints(Constraints, node)).map(({ ID }) => [ID, 0]));
    for (const task of objects.tasksOfService(ID)) {
      const { NodeID = '' } = task;
      const count = counts.get(NodeID);
      if (count !== undefined && !isEndedOrStopping(task)) counts.set(NodeID, count + 1);
    }
    return Math.max(...counts.values()) - Math.min(...counts.values()) > 1;
  });
}
