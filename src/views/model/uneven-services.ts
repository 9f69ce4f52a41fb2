// Finds the services that a restart would spread over more nodes.
import { sum } from 'es-toolkit/math';
import type { Node, Service } from '../../api';
import { isUpdating } from '../../observation/observation';
import { nodeMeetsConstraints } from '../../observation/slots';
import { storedDataOf } from '../../stack/data/stored-data';
import type { ClusterState } from './cluster-state';
import { isEndedOrStopping } from './rows/task-group';

/** The number of tasks on each node, by the node's ID. */
type Counts = Map<string, number>;

/**
 * Lists the replicated services of which one suitable node has at least two tasks more than another, and then as many
 * others as it takes to even out the nodes' totals. The nodes in `activated` count as active, because the lists may not
 * show that yet.
 */
export function listUnevenServices(objects: ClusterState, activated: readonly string[] = []): Service[] {
  const isUsable = ({ ID, Spec, Status }: Node) =>
    Status.State === 'ready' && (Spec.Availability === 'active' || activated.includes(ID));
  const nodes = objects.nodes.values().filter(isUsable);

  const totals: Counts = new Map();
  const movable: { service: Service; counts: Counts }[] = [];
  for (const service of objects.services.values()) {
    const counts = countTasks(objects, service, nodes);
    for (const [node, count] of counts) add(totals, node, count);
    if (isMovable(service) && !keepsData(service)) movable.push({ service, counts });
  }

  const chosen = new Set<Service>();
  const restart = ({ service, counts }: (typeof movable)[number]) => {
    for (const [node, count] of placeAgain(counts, totals)) add(totals, node, count - (counts.get(node) ?? 0));
    chosen.add(service);
  };
  for (const one of movable) if (isUneven(one.counts)) restart(one);

  const others = isUneven(totals) ? movable.filter(({ service }) => !chosen.has(service)) : [];
  for (const one of others) if (crowdsNode(one.counts, totals)) restart(one);
  return [...chosen];
}

/** A preference spreads the tasks over groups of nodes, which may differ in size. An update is moving them already. */
const isMovable = (service: Service): boolean =>
  service.Spec.Mode?.Replicated !== undefined &&
  !service.Spec.TaskTemplate.Placement?.Preferences?.length &&
  !isUpdating(service);

/** A task that moves leaves its data behind, which is too high a price for an even spread. */
const keepsData = ({ Spec }: Service): boolean =>
  storedDataOf(Spec.TaskTemplate.ContainerSpec).some(({ place }) => place !== 'shared');

const add = (counts: Counts, node: string, count: number) => counts.set(node, (counts.get(node) ?? 0) + count);

/** Counts a service's tasks on each node that suits it. */
function countTasks(objects: ClusterState, { ID, Spec }: Service, nodes: readonly Node[]): Counts {
  const suitable = nodes.filter((node) => nodeMeetsConstraints(Spec.TaskTemplate.Placement?.Constraints, node));
  const counts: Counts = new Map(suitable.map((node) => [node.ID, 0]));

  for (const task of objects.tasksOfService(ID))
    if (task.NodeID && counts.has(task.NodeID) && !isEndedOrStopping(task)) add(counts, task.NodeID, 1);
  return counts;
}

const isUneven = (counts: Counts): boolean => Math.max(...counts.values()) - Math.min(...counts.values()) > 1;

/** Returns the counts after a restart. The scheduler spreads a service evenly, and prefers the emptier nodes. */
function placeAgain(counts: Counts, totals: Counts): Counts {
  const others = (node: string) => (totals.get(node) ?? 0) - (counts.get(node) ?? 0);
  const nodes = [...counts.keys()].sort((a, b) => others(a) - others(b));
  const tasks = sum([...counts.values()]);

  return new Map(nodes.map((node, index) => [node, Math.ceil((tasks - index) / nodes.length)]));
}

/** True if one of the service's tasks would leave a node for one that has at least two tasks fewer. */
function crowdsNode(counts: Counts, totals: Counts): boolean {
  const most = Math.max(...counts.values());
  const totalsWhere = (hasMost: boolean) =>
    [...counts].flatMap(([node, count]) => ((count === most) === hasMost ? (totals.get(node) ?? 0) : []));

  return Math.max(...totalsWhere(true)) - Math.min(...totalsWhere(false)) > 1;
}
