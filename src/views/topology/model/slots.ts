import type { Task } from '../../../api';
import { isTerminal } from '../../../api';

/** A task, with all tasks of its slot. */
export interface SlotMember {
  task: Task;
  /** True if the task is in the webview's diagram. */
  isDrawn: boolean;
  slot: readonly SlotMember[];
}

type ServiceSlots = Map<string | number, readonly SlotMember[]>;

const none: readonly SlotMember[] = [];

/** Sets the list of tasks in a task's slot. */
function fill(slots: ServiceSlots, task: Task, members: readonly SlotMember[]): void {
  for (const member of members) member.slot = members;
  if (members.length > 0) slots.set(nameOf(task), members);
  else slots.delete(nameOf(task));
}

/** Indexes tasks by slot. */
export class Slots {
  /** The tasks by service, then by slot. For a global service, the node is the slot. */
  readonly #services = new Map<string, ServiceSlots>();
  readonly #members = new Map<string, SlotMember>();

  /** Adds or updates a task. Returns the tasks of its slot whose display may have changed. */
  update(task: Task): readonly SlotMember[] {
    const known = this.#members.get(task.ID);
    if (known && nameOf(known.task) === nameOf(task)) {
      const same = isTerminal(task.Status.State) === isTerminal(known.task.Status.State);
      known.task = task;
      return same ? [known] : known.slot;
    }
    // Remove the task from its old slot first: a job's task without a slot number changes slots when it gets a node.
    const left = known ? this.#leave(known) : none;
    const member = known ?? { task, isDrawn: false, slot: none };
    member.task = task;
    this.#members.set(task.ID, member);
    const slots = this.#slotsOf(task);
    fill(slots, task, (slots.get(nameOf(task)) ?? none).concat(member));
    return known ? [...left, ...member.slot] : member.slot;
  }

  /** Removes a task, and returns its entry, whose `slot` then lists the remaining tasks. */
  remove(id: string): SlotMember | undefined {
    const member = this.#members.get(id);
    if (member) member.slot = this.#leave(member);
    this.#members.delete(id);
    return member;
  }

  /** Removes a task from its slot, and returns the slot's other tasks. */
  #leave(member: SlotMember): readonly SlotMember[] {
    const { task, slot } = member;
    const slots = this.#slotsOf(task);
    const others = slot.filter((other) => other !== member);
    fill(slots, task, others);
    if (slots.size === 0) this.#services.delete(task.ServiceID ?? '');
    return others;
  }

  #slotsOf({ ServiceID = '' }: Task): ServiceSlots {
    let slots = this.#services.get(ServiceID);
    if (!slots) {
      slots = new Map();
      this.#services.set(ServiceID, slots);
    }
    return slots;
  }
}

/**
 * Decides whether the diagram shows a task. Live tasks are shown. A slot without a live task shows its last task, if
 * that failed or completed. `failures` counts the slot's earlier failed tasks.
 */
export function visibilityOf({ task: own, slot }: SlotMember): { readonly shown: boolean; readonly failures: number } {
  let failures = 0;
  let isLast = true;
  for (const { task } of slot) {
    if (task === own) continue;
    const isEarlier = task.CreatedAt < own.CreatedAt;
    if (isEarlier && hasFailed(task)) failures++;
    if (!isEarlier || !isTerminal(task.Status.State)) isLast = false;
  }
  return { shown: !isTerminal(own.Status.State) || (isLast && isShownAfterEnd(own)), failures };
}

function nameOf({ Slot, NodeID = '' }: Task): string | number {
  return Slot || NodeID;
}

function hasFailed({ Status }: Task): boolean {
  return Status.State === 'failed' || Status.State === 'rejected';
}

/** Returns true if an ended task is still worth showing. */
function isShownAfterEnd(task: Task): boolean {
  const { State } = task.Status;
  return task.DesiredState !== 'remove' && (hasFailed(task) || State === 'complete' || State === 'orphaned');
}
