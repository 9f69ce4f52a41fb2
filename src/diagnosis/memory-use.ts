// Measures the memory of the tasks that have a limit.

import type { Service, Task } from '../api';
import type { EngineClient } from '../client/engine-client';
import { refusalOf } from '../client/transport';
import { groupBy } from '../formats/collections';
import type { NodeReader } from '../observation/node-reader';
import type { Observation } from '../observation/observation';
import { isRunning, runsNow, tasksByService } from '../observation/observation';
import { forEachConcurrently } from '../observation/requests';

const mostTasksOfService = 10;

interface MemoryStats {
  readonly usage?: number;
  readonly stats?: Readonly<Record<string, number>>;
}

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

  const byNode = groupBy(tasks, ({ NodeID }) => NodeID);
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
async function measure({ transport }: EngineClient, { Status }: Task, signal: AbortSignal) {
  const id = encodeURIComponent(Status.ContainerStatus?.ContainerID ?? '');
  const request = { method: 'GET', path: `/containers/${id}/stats?stream=false&one-shot=true`, signal } as const;
  const { status, body } = await transport.request(request);
  if (status === 404) return undefined;
  if (status >= 400) throw refusalOf(request, status, body);

  const { usage, stats = {} } = (body as { readonly memory_stats?: MemoryStats } | undefined)?.memory_stats ?? {};
  // The totals are those of cgroup v1.
  const countOf = (name: string) => stats[`total_${name}`] ?? stats[name] ?? 0;
  return usage === undefined ? undefined : usage - countOf('inactive_file') - countOf('active_file');
}
