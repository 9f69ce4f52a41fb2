// Measures the memory of the tasks that have a limit.

import type { Service, Task } from '../api';
import type { EngineClient } from '../client/engine-client';
import type { NodeReader } from '../observation/node-reader';
import type { Observation } from '../observation/observation';
import { isRunning, runsNow, tasksByService } from '../observation/observation';
import { forEachConcurrently, unlessGone } from '../observation/requests';

const mostTasksOfService = 10;

/** Returns the bytes that each task needs, by its ID. Of a large service, it measures the oldest tasks. */
export async function readMemoryUse(
  reader: NodeReader,
  services: readonly Service[],
  swarm: Observation,
): Promise<ReadonlyMap<string, number>> {
  const tasks = services.flatMap(({ ID }) =>
    (tasksByService(swarm).get(ID) ?? [])
      .filter((task) => task.Spec.Resources?.Limits?.MemoryBytes && isRunning(task) && runsNow(task, swarm))
      .sort((a, b) => Date.parse(a.CreatedAt) - Date.parse(b.CreatedAt))
      .slice(0, mostTasksOfService),
  );

  const used = new Map<string, number>();
  const measureAll = (own: readonly Task[]) => (engine: EngineClient, signal: AbortSignal) =>
    forEachConcurrently(own, async (task) => {
      signal.throwIfAborted();
      const bytes = await measure(engine, task, signal);
      if (bytes !== undefined) used.set(task.ID, bytes);
    });

  const byNode = Map.groupBy(tasks, ({ NodeID }) => NodeID);
  await Promise.all(
    [...byNode].map(([nodeID, own]) =>
      reader.ask(
        nodeID,
        { topic: 'memory', serviceIDs: own.flatMap(({ ServiceID }) => ServiceID ?? []) },
        measureAll(own),
      ),
    ),
  );
  return used;
}

/** Leaves out the cache of files, which the kernel frees before it kills a process. */
async function measure({ containers }: EngineClient, { Status }: Task, signal: AbortSignal) {
  const id = Status.ContainerStatus?.ContainerID ?? '';
  const sample = await unlessGone(containers.stats(id, { isOneShot: true, signal }));

  const { usage, stats = {} } = sample?.memory_stats ?? {};
  // The totals are those of cgroup v1.
  const countOf = (name: string) => stats[`total_${name}`] ?? stats[name] ?? 0;
  return usage === undefined ? undefined : usage - countOf('inactive_file') - countOf('active_file');
}
