import type { Cast, TaskChange } from './cast';
import type { TaskLook } from './look';
import { standingOf } from './look';

/** A change of a task that is announced to the user. */
export interface Happening {
  readonly kind: 'starts' | 'moves' | 'replaced' | 'failed' | 'stops';
  readonly task: TaskLook;
  /** The node of the slot's previous task. */
  readonly from?: number;
  /** The key of the slot's previous task. */
  readonly before?: number;
}

/** Remembers each slot's last task, to distinguish a new task from a replacement. */
export class Story {
  readonly #slots = new Map<string, TaskLook>();

  /** Derives events from task changes. A swarm task never moves: its slot gets a new task. */
  tell(changes: readonly TaskChange[]): Happening[] {
    const happenings: Happening[] = [];
    for (const { before, after } of changes) {
      if (!after) continue;
      if (standingOf(after) === 'failed' && (!before || standingOf(before) !== 'failed'))
        happenings.push({ kind: 'failed', task: after });
      const placed = after.node !== 0 && (!before || before.node === 0);
      if (!placed || standingOf(after) === 'going') continue;
      const slot = slotOf(after);
      const last = this.#slots.get(slot);
      this.#slots.set(slot, after);
      if (!last || last.key === after.key) happenings.push({ kind: 'starts', task: after });
      else {
        const kind = last.node === after.node ? 'replaced' : 'moves';
        happenings.push({ kind, task: after, from: last.node, before: last.key });
      }
    }
    for (const { before, after } of changes) {
      // If a replacement took the slot, its event already covers the old task's end.
      if (after || !before || this.#slots.get(slotOf(before))?.key !== before.key) continue;
      this.#slots.delete(slotOf(before));
      if (standingOf(before) !== 'failed') happenings.push({ kind: 'stops', task: before });
    }
    return happenings;
  }

  /** Takes the current tasks as the baseline, so that only later changes are announced. */
  begin(tasks: Iterable<TaskLook>): void {
    this.#slots.clear();
    for (const task of tasks) if (task.node !== 0 && standingOf(task) !== 'going') this.#slots.set(slotOf(task), task);
  }
}

function slotOf({ service, slot, node }: TaskLook): string {
  return slot > 0 ? `${service}/${slot}` : `${service}@${node}`;
}

type Say = (name: string, ...values: (string | number)[]) => string;

/** Describes events in a few sentences, with one sentence for events of the same kind and service. */
export function sentences(cast: Cast, happenings: readonly Happening[], say: Say): string[] {
  const groups = new Map<string, Happening[]>();
  for (const happening of happenings) {
    const key = `${happening.kind}/${happening.task.service}/${happening.kind === 'moves' ? happening.from : ''}`;
    const group = groups.get(key);
    if (group) group.push(happening);
    else groups.set(key, [happening]);
  }
  const node = (key: number | undefined): string => cast.nodes.get(key ?? 0)?.name ?? '?';
  return [...groups.values()].map((group) => {
    const [{ kind, task, from }] = group as [Happening];
    if (group.length === 1) return say(`${kind}One`, cast.taskName(task), node(task.node), node(from));
    return say(`${kind}Many`, cast.serviceName(task.service), group.length, node(from));
  });
}
