import type { TaskItem } from './items';
import { phaseOf } from './items';
import type { TaskChange, TopologyGraph } from './topology-graph';

/** A change of a task that is announced to the user. */
export interface TaskEvent {
  readonly kind: 'starts' | 'moves' | 'replaced' | 'failed' | 'stops';
  readonly task: TaskItem;
  /** The node of the slot's previous task. */
  readonly from?: number;
  /** The key of the slot's previous task. */
  readonly before?: number;
}

/** Remembers each slot's last task, to distinguish a new task from a replacement. */
export class TaskEventTracker {
  readonly #slots = new Map<string, TaskItem>();

  /** Derives events from task changes. A swarm task never moves: its slot gets a new task. */
  track(changes: readonly TaskChange[]): TaskEvent[] {
    const events: TaskEvent[] = [];
    for (const { before, after } of changes) {
      if (!after) continue;
      if (phaseOf(after) === 'failed' && (!before || phaseOf(before) !== 'failed'))
        events.push({ kind: 'failed', task: after });
      const placed = after.node !== 0 && (!before || before.node === 0);
      if (!placed || phaseOf(after) === 'going') continue;
      const slot = slotOf(after);
      const last = this.#slots.get(slot);
      this.#slots.set(slot, after);
      if (!last || last.key === after.key) events.push({ kind: 'starts', task: after });
      else {
        const kind = last.node === after.node ? 'replaced' : 'moves';
        events.push({ kind, task: after, from: last.node, before: last.key });
      }
    }
    for (const { before, after } of changes) {
      // If a replacement took the slot, its event already covers the old task's end.
      if (after || !before || this.#slots.get(slotOf(before))?.key !== before.key) continue;
      this.#slots.delete(slotOf(before));
      if (phaseOf(before) !== 'failed') events.push({ kind: 'stops', task: before });
    }
    return events;
  }

  /** Takes the current tasks as the baseline, so that only later changes are announced. */
  begin(tasks: Iterable<TaskItem>): void {
    this.#slots.clear();
    for (const task of tasks) if (task.node !== 0 && phaseOf(task) !== 'going') this.#slots.set(slotOf(task), task);
  }
}

function slotOf({ service, slot, node }: TaskItem): string {
  return slot > 0 ? `${service}/${slot}` : `${service}@${node}`;
}

type Say = (name: string, ...values: (string | number)[]) => string;

/** Describes events in a few sentences, with one sentence for events of the same kind and service. */
export function describeEvents(graph: TopologyGraph, events: readonly TaskEvent[], say: Say): string[] {
  const groups = new Map<string, TaskEvent[]>();
  for (const event of events) {
    const key = `${event.kind}/${event.task.service}/${event.kind === 'moves' ? event.from : ''}`;
    const group = groups.get(key);
    if (group) group.push(event);
    else groups.set(key, [event]);
  }
  const node = (key: number | undefined): string => graph.nodes.get(key ?? 0)?.name ?? '?';
  return [...groups.values()].map((group) => {
    const [{ kind, task, from }] = group as [TaskEvent];
    if (group.length === 1) return say(`${kind}One`, graph.taskName(task), node(task.node), node(from));
    return say(`${kind}Many`, graph.serviceName(task.service), group.length, node(from));
  });
}
