// The measured part of a task's or a node's hover.
import { nodeLabel } from '../../client/engines/node-engines';
import { t } from './l10n';
import { escapeMarkdown, factsMarkdown } from './markdown';
import type { Row } from './rows/rows';
import type { NodeUsage, UsageSource } from './usage';
import { describeNodeUsage, describeTaskUsage, estimateNote, isMeasurable, measureTasks } from './usage';

/** The milliseconds for which a hover waits for a node. */
const patience = 2_000;

/** Returns Markdown, which is empty if the row stands for nothing that runs. */
export async function readUsageHover(source: UsageSource, { kind, object }: Row): Promise<string> {
  const { model } = source;
  if (!object || (kind !== 'task' && kind !== 'node') || model.connection.outage) return '';

  const task = kind === 'task' ? model.objects.tasks.get(object.id) : undefined;
  const node = model.objects.nodes.get(task?.NodeID ?? object.id);
  const tasks = (task ? [task] : model.objects.tasksOfNode(object.id)).filter((one) => isMeasurable(model, one));
  if (!node || tasks.length === 0) return '';

  const signal = AbortSignal.timeout(patience);
  const note = t('The node {0} hasn’t reported its use of CPU and memory yet.', nodeLabel(node));
  const late = new Promise<NodeUsage>((resolve) =>
    signal.addEventListener('abort', () => resolve({ tasks: new Map(), note })),
  );
  const usage = await Promise.race([late, measureTasks(source, node, tasks, signal)]);
  if (usage.note) return escapeMarkdown(usage.note);

  const [first] = usage.tasks.values();
  if (!first) return '';

  const { cpus, memory } = task ? describeTaskUsage(task, first) : describeNodeUsage(node, usage);
  const facts = [
    [t('CPUs'), cpus],
    [t('Memory'), memory],
  ] as const;
  return factsMarkdown(task ? t('In use') : t('In use by its tasks'), facts, estimateNote(model));
}
