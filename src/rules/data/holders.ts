// Finds the nodes that have a service's data.
import type { Service, Task, TaskSpec } from '../../api';
import { hasWrittenData } from '../../observation/data/writers';
import { isRunning, nodeNameOf } from '../../observation/observation';
import { nodeMeetsConstraints } from '../../observation/slots';
import { hostnameOf } from '../../observation/swarm-problem';
import type { ClusterView } from '../../stack/checks';

/** A node on which a task with `spec` has written. It is known by its name, because a node that rejoins keeps its disk. */
export interface Holder {
  readonly spec: TaskSpec;
  readonly node: string;
  /** True if the swarm has forgotten the task, so that the data may be on any node that the spec allowed. */
  readonly isForgotten?: boolean;
}

export const holdersOf = (tasks: readonly Task[], cluster: ClusterView): Holder[] =>
  tasks.map((task) => ({ spec: task.Spec, node: nodeNameOf(cluster, task) }));

export const isScaledToZero = ({ Spec }: Service): boolean => Spec.Mode?.Replicated?.Replicas === 0;

/** The managers create a service's first tasks within this many milliseconds. */
const firstTaskDelay = 1_000;

/** Returns the nodes on which a service has written last. `tasks` are all of its tasks that the swarm remembers. */
export function lastHoldersOf(service: Service, tasks: readonly Task[], cluster: ClusterView): Holder[] {
  const lastWriters = lastTaskOfEachSlot(tasks.filter((task) => isRunning(task) || hasWrittenData(task)));
  if (lastWriters.length > 0) return holdersOf(lastWriters, cluster);

  // Scaling to 0 deletes all tasks, and a failing spec pushes those of the previous spec out of the history.
  const created = Date.parse(service.CreatedAt);
  const isHistoryWhole = tasks.some(({ CreatedAt }) => Date.parse(CreatedAt) - created < firstTaskDelay);
  const spec = (tasks.length === 0 ? service.Spec : service.PreviousSpec)?.TaskTemplate;
  if (!spec || isHistoryWhole) return [];

  return (cluster.nodes ?? [])
    .filter((node) => nodeMeetsConstraints(spec.Placement?.Constraints, node))
    .map((node) => ({ spec, node: hostnameOf(node), isForgotten: true }));
}

export function lastTaskOfEachSlot(tasks: readonly Task[]): Task[] {
  const byAge = tasks.toSorted((a, b) => Date.parse(a.CreatedAt) - Date.parse(b.CreatedAt));
  return [...Map.groupBy(byAge, ({ Slot, NodeID }) => Slot || NodeID).values()].flatMap((slot) => slot.slice(-1));
}
