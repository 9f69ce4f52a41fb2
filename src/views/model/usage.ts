// Measures the CPU and memory of tasks on their own nodes, for a service's page and the hovers.
import type { Node, Task } from '../../api';
import { cpusUsed, memoryUsed } from '../../api';
import { messageOf } from '../../api/errors';
import type { EngineClient } from '../../client/engine-client';
import type { NodeEngines } from '../../client/engines/node-engines';
import { nodeLabel } from '../../client/engines/node-engines';
import { isRefusal } from '../../client/transport';
import { formatCpus, formatSize } from '../../formats/size';
import type { ClusterModel } from './cluster-model';
import { editorText } from './editor-text';
import { t } from './l10n';

export interface Usage {
  readonly cpus: number;
  /** In bytes, without the cache that the kernel can reclaim, as `docker stats` counts it. */
  readonly memory: number;
}

/** What one node has said about its tasks. */
export interface NodeUsage {
  /** By the task's ID. A task whose container has just ended is missing. */
  readonly tasks: ReadonlyMap<string, Usage>;
  /** Says why there are no figures. */
  readonly note?: string;
}

export interface UsageSource {
  readonly model: ClusterModel;
  readonly engines: NodeEngines;
}

/** The milliseconds between the two samples from which a real container's CPU use follows. */
const sampleInterval = 500;

const containerOf = ({ Status }: Task): string | undefined =>
  Status.State === 'running' ? Status.ContainerStatus?.ContainerID : undefined;

/** The last state of a task on a node that is down may still be "running". */
export const isMeasurable = (model: ClusterModel, task: Task): boolean =>
  Boolean(containerOf(task)) && model.objects.nodes.get(task.NodeID ?? '')?.Status.State === 'ready';

/** Measures tasks of one node. Never rejects. */
export async function measureTasks(
  { model, engines }: UsageSource,
  node: Node,
  tasks: readonly Task[],
  signal?: AbortSignal,
): Promise<NodeUsage> {
  const { client, reason } = await engines.engineOf(node, { isBackground: true });
  if (!client) return { tasks: new Map(), note: editorText(reason) };

  return measureOnEngine(client, tasks, model.simulated, signal).catch((error: unknown) =>
    describeSilence(node, error),
  );
}

/** Measures tasks with the client of their own node. */
export async function measureOnEngine(
  client: EngineClient,
  tasks: readonly Task[],
  isSimulated: boolean,
  signal?: AbortSignal,
): Promise<NodeUsage> {
  const measured = new Map<string, Usage>();
  const measure = async (task: Task) => {
    const usage = await measureContainer(client, containerOf(task) ?? '', isSimulated, signal).catch(ignoreIfGone);
    if (usage) measured.set(task.ID, usage);
  };
  await Promise.all(tasks.map(measure));
  return { tasks: measured };
}

export const describeSilence = (node: Node, error: unknown): NodeUsage => ({
  tasks: new Map(),
  note: t('The node {0} doesn’t answer ({1}).', nodeLabel(node), messageOf(error)),
});

function ignoreIfGone(error: unknown): undefined {
  if (isRefusal(error) && error.status === 404) return undefined;
  throw error;
}

/** A simulation knows the last second at once. A real engine would hold a connection for that long, so we wait instead. */
async function measureContainer(
  client: EngineClient,
  container: string,
  isSimulated: boolean,
  signal: AbortSignal | undefined,
): Promise<Usage | undefined> {
  const sample = () => client.containers.stats(container, { isOneShot: !isSimulated, signal });
  let stats = await sample();
  if (!isSimulated) {
    await new Promise((resolve) => setTimeout(resolve, sampleInterval));
    stats = { ...(await sample()), precpu_stats: stats.cpu_stats };
  }

  return stats.memory_stats?.usage === undefined ? undefined : { cpus: cpusUsed(stats), memory: memoryUsed(stats) };
}

const formatUsedCpus = (cpus: number): string => cpus.toFixed(2);

/** Returns a task's CPU and memory, each beside its limit. */
export function describeTaskUsage(task: Task, { cpus, memory }: Usage): { cpus: string; memory: string } {
  const { NanoCPUs, MemoryBytes } = task.Spec.Resources?.Limits ?? {};
  const beside = (used: string, limit: string | undefined) =>
    limit ? t('{0} (limit {1})', used, limit) : t('{0} (no limit)', used);

  return {
    cpus: beside(formatUsedCpus(cpus), NanoCPUs ? formatCpus(NanoCPUs) : undefined),
    memory: beside(formatSize(memory), MemoryBytes ? formatSize(MemoryBytes) : undefined),
  };
}

/** Returns the sum of a node's tasks, beside what the node has. */
export function describeNodeUsage({ Description }: Node, { tasks }: NodeUsage): { cpus: string; memory: string } {
  const { NanoCPUs = 0, MemoryBytes = 0 } = Description.Resources ?? {};
  const sum = (key: keyof Usage) => [...tasks.values()].reduce((total, usage) => total + usage[key], 0);

  return {
    cpus: t('{0} (the node has {1})', formatUsedCpus(sum('cpus')), formatCpus(NanoCPUs)),
    memory: t('{0} (the node has {1})', formatSize(sum('memory')), formatSize(MemoryBytes)),
  };
}

export const estimateNote = (model: ClusterModel): string | undefined =>
  model.simulated ? t('The simulation estimates these figures.') : undefined;
