// The section of a service's page that has its tasks' measured CPU and memory.
import type { Task } from '../../api';
import { maxConnections } from '../../client/engines/connection-pool';
import type { ClusterModel } from '../model/cluster-model';
import { t } from '../model/l10n';
import { nodeName, sortTasks, taskRow } from '../model/rows/task-rows';
import type { NodeUsage, UsageSource } from '../model/usage';
import { describeTaskUsage, estimateNote, isMeasurable, measureTasks } from '../model/usage';
import type { Section } from './protocol';

const limits = { tasks: 12, notes: 3 };

/** The last answer of each node, by its ID. */
export type UsageByNode = ReadonlyMap<string, NodeUsage>;

/** Chooses the first tasks. With more nodes than may be connected at a time, each reading would have to log in again. */
function chooseTasks(model: ClusterModel, service: string): { shown: Task[]; total: number } {
  const running = model.objects.tasksOfService(service).filter((task) => isMeasurable(model, task));
  const first = sortTasks(model, running).slice(0, limits.tasks);
  const nodes = [...new Set(first.map(({ NodeID }) => NodeID))].slice(0, maxConnections);
  return { shown: first.filter(({ NodeID }) => nodes.includes(NodeID)), total: running.length };
}

/** Reads one service's usage. Each node answers in its own time, and isn't asked again before it has. */
export class ServiceUsage {
  readonly #answers = new Map<string, NodeUsage>();
  readonly #pending = new Set<string>();

  constructor(
    readonly service: string,
    private readonly changed: () => void,
  ) {}

  get answers(): UsageByNode {
    return this.#answers;
  }

  async read(source: UsageSource): Promise<void> {
    const { model } = source;
    const { shown } = chooseTasks(model, this.service);

    const readNode = async (id = '') => {
      const node = model.objects.nodes.get(id);
      if (!node) return;
      if (this.#pending.has(id)) {
        // Its last figures are old by now.
        this.#answers.delete(id);
        return this.changed();
      }

      const tasks = shown.filter(({ NodeID }) => NodeID === id);
      this.#pending.add(id);
      this.#answers.set(id, await measureTasks(source, node, tasks));
      this.#pending.delete(id);
      this.changed();
    };
    await Promise.all([...new Set(shown.map(({ NodeID }) => NodeID))].map(readNode));
  }
}

/** Returns undefined if no task runs. */
export function listUsage(model: ClusterModel, service: string, answers: UsageByNode): Section | undefined {
  const { shown, total } = chooseTasks(model, service);
  if (total === 0) return undefined;

  const answerFor = ({ NodeID = '' }: Task) => answers.get(NodeID);
  const rows = shown.map((task) => {
    const answer = answerFor(task);
    const usage = answer?.tasks.get(task.ID);
    const missing = answer?.note || model.connection.outage ? t('not measured') : t('measuring…');
    const { cpus, memory } = usage ? describeTaskUsage(task, usage) : { cpus: missing, memory: missing };
    const { label } = taskRow(model, task, { under: '', parent: 'service' });
    return { cells: [label, nodeName(model, task.NodeID), cpus, memory] };
  });

  const reasons = [...new Set(shown.flatMap((task) => answerFor(task)?.note ?? []))].slice(0, limits.notes);
  const more = total > shown.length && t('Hover over another task in the Services view to see its figures.');
  const note = [...reasons, more, estimateNote(model)].filter(Boolean).join('\n');
  const columns = [t('Task'), t('Node'), t('CPUs'), t('Memory')];
  return { id: 'usage', title: t('CPU and memory in use'), columns, rows, note };
}
