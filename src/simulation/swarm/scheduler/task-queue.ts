import { compareTaskStates } from '../../../api';
import type { StoredTask } from '../objects';
import type { Group } from './group-scheduler';
import type { NodeSet } from './node-set';
import type { Requirements } from './requirements';
import { requirementsOf } from './requirements';
import type { ServiceLoad } from './service-load';
import type { TaskEntry } from './task-entry';

/** Returns the key of a task's group. A task without a spec version forms its own group. */
export function groupKeyOf(task: StoredTask): string {
  return task.SpecVersion ? `${task.ServiceID}@${task.SpecVersion.Index}` : task.ID;
}

/** Tasks of one service and spec version that wait for a node (SCHED-3). */
export class WaitingGroup implements Group {
  readonly load: ServiceLoad;
  /** The spec version of the group's tasks. Undefined for a task without one, which forms a group of its own. */
  readonly specIndex: number | undefined;
  readonly requirements: Requirements;
  /**
   * The node set's change counter at the last time that no node suited this task group, or -1. While it is unchanged, a
   * retry is pointless.
   */
  failedAt = -1;
  /** The group's neighbours in the queue, and the next group of the same service. */
  before: WaitingGroup | undefined = undefined;
  after: WaitingGroup | undefined = undefined;
  sibling: WaitingGroup | undefined = undefined;
  /** The group's first task, stored inline because most groups have only one and need no set. */
  #first: TaskEntry | undefined;
  #others: Set<TaskEntry> | undefined = undefined;

  constructor(entry: TaskEntry, task: StoredTask, load: ServiceLoad) {
    this.load = load;
    this.specIndex = task.SpecVersion?.Index;
    this.requirements = requirementsOf(task);
    this.#first = entry;
  }

  get key(): string {
    return this.specIndex === undefined ? this.#first!.id : `${this.load.id}@${this.specIndex}`;
  }

  get isEmpty(): boolean {
    return !this.#first && !this.#others;
  }

  get isWaiting(): boolean {
    return this.entries().some(({ group }) => group === this);
  }

  get only(): TaskEntry | undefined {
    return this.#others ? undefined : this.#first;
  }

  /** Returns the group's tasks in order of arrival. */
  entries(): TaskEntry[] {
    const first = this.#first ? [this.#first] : [];
    return this.#others ? [...first, ...this.#others] : first;
  }

  add(entry: TaskEntry): void {
    this.#others ??= new Set();
    this.#others.add(entry);
  }

  remove(entry: TaskEntry): void {
    if (this.#first === entry) this.#first = undefined;
    else if (this.#others?.delete(entry) && this.#others.size === 0) this.#others = undefined;
  }
}

/** The unassigned tasks by group, with groups in order of arrival. */
export class TaskQueue {
  readonly #set: NodeSet;
  #first: WaitingGroup | undefined;
  #last: WaitingGroup | undefined;

  constructor(set: NodeSet) {
    this.#set = set;
  }

  /** The first group in the queue. Each group's `after` links to the next. */
  get first(): WaitingGroup | undefined {
    return this.#first;
  }

  /** Queues a task, unless it is already queued. */
  add(entry: TaskEntry, task: StoredTask): void {
    if (entry.group) {
      // If a task is no longer meant to run, recheck its group even if no node changed, so that it is shut down
      // (SCHED-28).
      if (compareTaskStates(task.DesiredState, 'complete') > 0) entry.group.failedAt = -1;
      return;
    }
    const load = this.#set.serviceFor(task.ServiceID ?? '');
    let group = task.SpecVersion ? load.waiting : undefined;
    while (group && group.specIndex !== task.SpecVersion!.Index) group = group.sibling;
    if (group) {
      group.add(entry);
      group.failedAt = -1;
    } else {
      group = new WaitingGroup(entry, task, load);
      this.#append(group);
    }
    entry.group = group;
  }

  /** Lets the next run look at a changed service's groups again, since their spec may now be an older one (SCHED-28). */
  recheck(serviceID: string): void {
    for (let group = this.#set.service(serviceID)?.waiting; group; group = group.sibling) group.failedAt = -1;
  }

  /** Removes a task from the queue. Returns false if it wasn't queued. */
  remove(entry: TaskEntry): boolean {
    const { group } = entry;
    if (!group) return false;
    entry.group = undefined;
    group.remove(entry);
    if (group.isEmpty) this.#unlink(group);
    return true;
  }

  /** Removes a task group from the queue when its only task no longer waits for a node. */
  end(group: WaitingGroup, only: TaskEntry): void {
    only.group = undefined;
    this.#unlink(group);
  }

  #append(group: WaitingGroup): void {
    group.before = this.#last;
    if (this.#last) this.#last.after = group;
    else this.#first = group;
    this.#last = group;
    const { load } = group;
    load.groups++;
    if (group.specIndex === undefined) return;
    group.sibling = load.waiting;
    load.waiting = group;
  }

  #unlink(group: WaitingGroup): void {
    const { before, after } = group;
    if (before) before.after = after;
    else this.#first = after;
    if (after) after.before = before;
    else this.#last = before;
    const { load } = group;
    load.groups--;
    if (load.waiting === group) {
      load.waiting = group.sibling;
    } else if (group.specIndex !== undefined) {
      let other = load.waiting!;
      while (other.sibling !== group) other = other.sibling!;
      other.sibling = group.sibling;
    }
    this.#set.forgetIdle(load);
  }
}
