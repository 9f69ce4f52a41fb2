import type { ServiceSpec } from '../../../api';
import type { Store } from '../store';
import { invalidArgumentStatus } from './names';

/**
 * The limit on the tasks of all services together: more than the largest real swarms have, but within typical memory.
 */
export const maxSwarmTasks = 200_000;

/** Services with at most this many tasks skip the task limit check, since thousands of them are needed to reach it. */
const few = 100;

/** Refuses more tasks than the simulation can hold. A real engine would accept them and run out of memory later. */
export function checkTaskLimit(store: Store, spec: ServiceSpec, serviceID?: string): void {
  const nodes = store.count('node');
  const wanted = tasksOf(spec, nodes);
  if (wanted <= few) return;
  let others = 0;
  for (const { ID, Spec } of store.all('service')) if (ID !== serviceID) others += tasksOf(Spec, nodes);
  if (others + wanted <= maxSwarmTasks) return;
  const together = others === 0 ? '' : `, and the other services ask for ${others}`;
  throw invalidArgumentStatus(
    `the simulation holds at most ${maxSwarmTasks} tasks in a swarm: service ${spec.Name} asks for ${wanted}${together}; use fewer replicas`,
  );
}

function tasksOf({ Mode }: ServiceSpec, nodes: number): number {
  if (Mode?.Global || Mode?.GlobalJob) return nodes;
  if (Mode?.ReplicatedJob) return Mode.ReplicatedJob.TotalCompletions ?? Mode.ReplicatedJob.MaxConcurrent ?? 1;
  return Mode?.Replicated?.Replicas ?? 1;
}
