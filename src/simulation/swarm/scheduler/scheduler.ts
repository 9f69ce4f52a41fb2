import type { GenericResource, TaskExplanation } from '../../../api';
import { compareTaskStates, isTerminal } from '../../../api';
import type { Micros, Timer } from '../../runtime';
import { millisecond, second } from '../../runtime';
import type { ControlContext, ControlLoop } from '../control-loop';
import type { StoredTask } from '../objects';
import type { Change, Committed, Watch, Writable } from '../store';
import { copyOfTask, newStatus } from '../store';
import type { Ruling, SchedulerRun } from './decision';
import { explainDecision, explainUndecided } from './explain';
import { filters } from './filters';
import { explainNoNode, scheduleGroup, scheduleOne } from './group-scheduler';
import type { NodeInfo } from './node-info';
import { NodeSet } from './node-set';
import { explainFailures, firstFailure } from './pipeline';
import type { Requirements } from './requirements';
import { requirementsOf } from './requirements';
import type { ServiceLoad } from './service-load';
import { TaskEntry } from './task-entry';
import type { WaitingGroup } from './task-queue';
import { groupKeyOf, TaskQueue } from './task-queue';

/** The scheduler runs this long after the last commit (SCHED-2). */
const commitDebounceGap = 50 * millisecond;
/** The longest time that the scheduler postpones its run after a commit while further commits keep coming. */
const maxLatency = second;
/** The maximum number of changes per transaction (CTRL-10). */
const maxChanges = 200;

/**
 * After this many tasks, a run continues in another event at the same virtual time, so that no event blocks the host
 * for long.
 */
const tasksAtOnce = 10_000;

const assignedMessage = 'scheduler assigned task to node';
const confirmedMessage = 'scheduler confirmed task can run on preassigned node';

/** A global service's task that waits until its node can take it (SCHED-29). */
interface Preassigned {
  task: StoredTask;
  entry: TaskEntry;
  requirements: Requirements;
  failedAt: number;
}

/**
 * The leader's scheduler, which assigns nodes to tasks and validates preassigned nodes (SCHED-1 to SCHED-54). A
 * decision can be explained as long as its task exists, even after a change of leader.
 */
export class Scheduler implements ControlLoop {
  readonly #context: ControlContext;
  readonly #historyLimit: number | undefined;
  readonly #tasksAtOnce: number;
  /** The scheduler's entry for each task, by the task's row number in the store. */
  #entries: (TaskEntry | undefined)[] = [];
  #set: NodeSet;
  #queue: TaskQueue;
  #preassigned = new Map<string, Preassigned>();
  /** Cached explanations of why no node suits, by `fateKey`. Valid until the node set changes. */
  #noNode = new Map<string, string>();
  #noNodeAt = -1;
  #watch: Watch | undefined;
  #nodeWatch: Watch | undefined;
  /** The current run's time as an API timestamp. */
  #timestamp = '';
  readonly #changedNodes = new Set<string>();
  #writes: StoredTask[] = [];
  #places: number[] = [];
  /**
   * The tasks that the scheduler assigned, in order, so that it can skip its own changes when the watch reports them.
   */
  #written: StoredTask[] = [];
  #returned = 0;
  /** True if only the current scheduler run has changed the store, so the cached tasks are current. */
  #upToDate = false;
  #thisRun: SchedulerRun;
  #assigned: Ruling;
  #confirmed: Ruling;
  #timer: Timer | undefined;
  #firstCommit: Micros = 0;
  #lastCommit: Micros = 0;
  #tickRequired = false;
  /** The group of tasks at which an interrupted run continues. */
  #next: WaitingGroup | undefined;

  /**
   * `historyLimit` is the number of steps kept for explanations. `tasksAtOnce` is the number of tasks per event, and
   * doesn't affect decisions.
   */
  constructor(
    context: ControlContext,
    options: { readonly historyLimit?: number; readonly tasksAtOnce?: number } = {},
  ) {
    this.#tasksAtOnce = options.tasksAtOnce ?? tasksAtOnce;
    this.#context = context;
    this.#historyLimit = options.historyLimit;
    this.#set = new NodeSet(this.#historyLimit);
    this.#queue = new TaskQueue(this.#set);
    this.#thisRun = { at: context.sim.now, set: this.#set };
    this.#assigned = { run: this.#thisRun, outcome: 'assigned', message: assignedMessage };
    this.#confirmed = { run: this.#thisRun, outcome: 'confirmed', message: confirmedMessage };
  }

  start(): void {
    if (this.#watch) return;
    const { store } = this.#context;
    this.#set = new NodeSet(this.#historyLimit);
    this.#queue = new TaskQueue(this.#set);
    this.#entries = this.#entries.map((entry) => {
      if (!entry || store.at('task', entry.place)?.ID !== entry.id) return undefined;
      entry.reset();
      return entry;
    });
    for (const node of store.all('node')) this.#set.put(node);
    for (const volume of store.all('volume')) this.#set.volumes.put(volume);
    for (const task of store.all('task')) {
      const abandoned = task.Status.State === 'pending' && compareTaskStates(task.DesiredState, 'complete') > 0;
      if (!abandoned) this.#consider(task, store.placeOf('task', task.ID));
    }
    // Watch all kinds, since every commit extends the debounce, even of objects that the scheduler ignores (SCHED-2).
    this.#watch = store.watch(
      ['task', 'node', 'service', 'network', 'secret', 'config', 'cluster', 'volume'],
      (changes) => this.#react(changes),
    );
    this.#nodeWatch = store.observe(['node'], (changes) => {
      for (const change of changes) this.#changedNodes.add(change.object.ID);
    });
    this.#tickRequired = true;
    this.#timer = store.after(0, () => this.#run());
  }

  stop(): void {
    this.#watch?.stop();
    this.#watch = undefined;
    this.#nodeWatch?.stop();
    this.#changedNodes.clear();
    this.#writes = [];
    this.#places = [];
    this.#written = [];
    this.#returned = 0;
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#queue = new TaskQueue(this.#set);
    this.#preassigned = new Map();
    this.#noNode = new Map();
    this.#noNodeAt = -1;
    this.#tickRequired = false;
    this.#next = undefined;
  }

  /**
   * Explains a task's placement, or why it has none: each filter's result for each node at the time of the decision,
   * the ranking, and remedies. Returns undefined for an unknown task.
   */
  explain(taskID: string): TaskExplanation | undefined {
    const { store } = this.#context;
    const place = store.placeOf('task', taskID);
    if (place < 0) return undefined;
    const task = store.at('task', place)!;
    const entry = this.#entries[place];
    const decision = entry?.id === taskID ? entry.decision : undefined;
    return decision ? explainDecision(task, decision) : explainUndecided(task, this.#context.sim.timestamp);
  }

  #react(changes: readonly Committed[]): void {
    for (const change of changes) {
      if (change.kind === 'task') {
        if (change.object !== this.#written[this.#returned]) this.#taskChanged(change);
        else if (++this.#returned === this.#written.length) {
          this.#written = [];
          this.#returned = 0;
        }
      }
      if (change.kind === 'node') this.#nodeChanged(change.object.ID);
      else if (change.kind === 'volume') this.#volumeChanged(change);
      else if (change.kind === 'service') this.#queue.recheck(change.object.ID);
    }
    const { sim } = this.#context;
    this.#lastCommit = sim.now;
    if (this.#timer) return;
    this.#firstCommit = sim.now;
    this.#debounce();
  }

  #debounce(): void {
    const due = Math.min(this.#lastCommit + commitDebounceGap, this.#firstCommit + maxLatency);
    const { sim, store } = this.#context;
    this.#timer = store.after(due - sim.now, () => {
      const later = Math.min(this.#lastCommit + commitDebounceGap, this.#firstCommit + maxLatency);
      if (later > sim.now) this.#debounce();
      else this.#run();
    });
  }

  #nodeChanged(nodeID: string): void {
    const node = this.#context.store.get('node', nodeID);
    if (node) {
      if (this.#set.put(node)) this.#tickRequired = true;
    } else {
      this.#set.remove(nodeID);
    }
  }

  #volumeChanged({ action, object }: Extract<Change, { kind: 'volume' }>): void {
    if (action === 'remove') this.#set.volumes.remove(object.ID);
    else this.#set.volumes.put(object);
    this.#set.volumesChanged();
    this.#tickRequired = true;
  }

  #taskChanged(change: Extract<Committed, { kind: 'task' }>): void {
    const { object, place } = change;
    const entry = this.#entries[place];
    if (change.action === 'update' && entry) this.#noteFailure(entry, object, change.previous);
    // Use the task's newest state, since other loops may have changed it before the watch reports the scheduler's own
    // write.
    const task = this.#context.store.at('task', place);
    if (task?.ID === object.ID) {
      if (entry?.seen !== task || !entry.info) this.#consider(task, place, entry);
    } else if (entry) {
      this.#drop(entry);
      this.#entries[place] = undefined;
    }
  }

  /** Records a task's failure, which lowers its node's rank for a while (SCHED-41). */
  #noteFailure(entry: TaskEntry, task: StoredTask, previous: StoredTask): void {
    const state = task.Status.State;
    if ((state !== 'failed' && state !== 'rejected') || previous.Status.State === state) return;
    if (this.#preassigned.has(task.ID) || !entry.info) return;
    const info = this.#set.find(task.NodeID ?? '');
    if (!info) return;
    const groupKey = groupKeyOf(task);
    const at = this.#context.sim.now;
    this.#set.failures.record(groupKey, info.index, at);
    this.#set.history.failed(info.index, { groupKey, at });
  }

  /** Adds a task to the queue, the preassigned tasks or its node, depending on its state (SCHED-1). */
  #consider(task: StoredTask, place: number, known = this.#entries[place]): void {
    const { State } = task.Status;
    if (State !== 'pending') {
      if (compareTaskStates(State, 'pending') < 0) return;
      if (isTerminal(State)) {
        if (known) this.#drop(known);
        return;
      }
      if (!task.NodeID) return;
    }
    let entry = known;
    if (!entry) {
      entry = new TaskEntry(place, task);
      // Pad the array with undefined, because V8 turns an array with large holes into a slow dictionary.
      while (this.#entries.length < place) this.#entries.push(undefined);
      this.#entries[place] = entry;
    }
    entry.seen = task;
    if (!task.NodeID) {
      this.#queue.add(entry, task);
      this.#tickRequired = true;
    } else if (State === 'pending') {
      const waiting = this.#preassigned.get(task.ID);
      if (waiting?.task === task) return;
      this.#preassigned.set(task.ID, { task, entry, requirements: requirementsOf(task), failedAt: -1 });
    } else {
      this.#queue.remove(entry);
      if (this.#preassigned.size > 0) this.#preassigned.delete(task.ID);
      this.#set.hold(entry, task);
      if (task.Volumes) this.#set.volumes.reserve(task);
    }
  }

  #drop(entry: TaskEntry): void {
    const held = this.#set.release(entry);
    if (entry.seen.Volumes) {
      this.#set.volumes.release(entry.seen);
      this.#set.volumesChanged();
    }
    const queued = this.#queue.remove(entry);
    const preassigned = this.#preassigned.delete(entry.id);
    if (held || queued || preassigned) this.#tickRequired = true;
  }

  #run(): void {
    this.#timer = undefined;
    this.#upToDate = !this.#watch?.behind;
    // Refresh the nodes whose changes the watch hasn't delivered yet, so that no decision uses a stale node (SCHED-5).
    for (const nodeID of this.#changedNodes) this.#nodeChanged(nodeID);
    if (this.#changedNodes.size > 0) this.#changedNodes.clear();
    this.#timestamp = this.#context.sim.timestamp;
    this.#thisRun = { at: this.#context.sim.now, set: this.#set };
    this.#assigned = { run: this.#thisRun, outcome: 'assigned', message: assignedMessage };
    this.#confirmed = { run: this.#thisRun, outcome: 'confirmed', message: confirmedMessage };
    if (this.#preassigned.size > 0) this.#confirmPreassigned();
    // Restart from the first task group after a change, which may affect groups that were already processed.
    const first = this.#tickRequired || !this.#next?.isWaiting ? this.#queue.first : this.#next;
    if (this.#tickRequired || this.#next) {
      this.#tickRequired = false;
      this.#assignQueued(first);
    }
    this.#flush();
  }

  #confirmPreassigned(): void {
    for (const waiting of this.#preassigned.values()) {
      const task = this.#context.store.get('task', waiting.task.ID);
      if (task !== waiting.task) continue; // the watch will report the task's change, so handle it then
      const { requirements } = waiting;
      const info = this.#set.find(task.NodeID ?? '');
      if (!info || waiting.failedAt === this.#set.generation) continue;
      const failed = firstFailure(requirements, info, this.#set.serviceTasks(task.ServiceID ?? '', info));
      if (failed < 0) {
        this.#preassigned.delete(task.ID);
        const load = this.#set.serviceFor(task.ServiceID ?? '');
        this.#place(waiting.entry, task, load, info, requirements, this.#confirmed);
      } else {
        const text = explainFailures(filters.map((_, place) => (place === failed ? 1 : 0)));
        waiting.failedAt = this.#set.generation;
        const ruling: Ruling = { run: this.#thisRun, outcome: 'pending', message: text };
        waiting.entry.decide(ruling, requirements, this.#set.history.position, info.index);
        if (task.Status.Err !== text) this.#write(waiting.entry, withoutNode(task, 'pending', text, this.#timestamp));
      }
    }
  }

  #assignQueued(first: WaitingGroup | undefined): void {
    let left = this.#tasksAtOnce;
    let next = first;
    while (next && left > 0) {
      const group = next;
      next = group.after;
      if (group.failedAt === this.#set.generation) continue;
      const { only } = group;
      if (only && group.requirements.preferences.length === 0) {
        this.#assignOne(group, only);
        left--;
      } else {
        left -= this.#assignGroup(group);
      }
    }
    this.#next = next;
    if (next) this.#continueRun();
  }

  /** Continues the run once the watch has delivered all changes, so that the entries are current. */
  #continueRun(): void {
    this.#timer = this.#context.store.after(0, () => {
      if (this.#watch?.behind) this.#continueRun();
      else this.#run();
    });
  }

  /** Returns a queued task's newest state, or undefined if it no longer waits for a node. */
  #waiting(entry: TaskEntry): StoredTask | undefined {
    const task = this.#upToDate ? entry.seen : this.#context.store.at('task', entry.place);
    return task && !task.NodeID && task.Status.State === 'pending' && task.ID === entry.id ? task : undefined;
  }

  /** Draws the index of the node that wins ties (SCHED-40). */
  #firstNode(): number {
    return this.#context.random.startOfRange(this.#set.nodes.length);
  }

  /** In a replay, returns the task's recorded node if it still passes the filters. */
  #recordedNode(task: StoredTask, { requirements }: WaitingGroup): NodeInfo | undefined {
    const { given } = this.#context.random;
    const info = given.replays ? this.#set.find(given.recorded(`node ${task.ID}`) ?? '') : undefined;
    const fits = info && firstFailure(requirements, info, this.#set.serviceTasks(task.ServiceID ?? '', info)) < 0;
    return fits ? info : undefined;
  }

  /** Schedules a group with a single task, the most common case. */
  #assignOne(group: WaitingGroup, entry: TaskEntry): void {
    const task = this.#waiting(entry);
    const info =
      task && (this.#recordedNode(task, group) ?? scheduleOne(this.#set, group, this.#thisRun.at, this.#firstNode()));
    if (info) this.#place(entry, task, group.load, info, group.requirements, this.#assigned);
    if (info || !task) this.#queue.end(group, entry);
    else this.#noSuitableNode(group, [entry], [task]);
  }

  /** Schedules a group's waiting tasks, and returns how many it processed. */
  #assignGroup(group: WaitingGroup): number {
    const entries: TaskEntry[] = [];
    const tasks: StoredTask[] = [];
    for (const entry of group.entries()) {
      const task = this.#waiting(entry);
      const info = task && this.#recordedNode(task, group);
      if (info) this.#place(entry, task!, group.load, info, group.requirements, this.#assigned);
      if (task && !info) {
        entries.push(entry);
        tasks.push(task);
      } else {
        this.#queue.remove(entry);
      }
    }
    if (tasks.length === 0) return 0;
    const first = this.#firstNode();
    const placed = scheduleGroup(this.#set, group, tasks.length, this.#thisRun.at, first, (place, info) => {
      const entry = entries[place]!;
      this.#place(entry, tasks[place]!, group.load, info, group.requirements, this.#assigned);
      this.#queue.remove(entry);
    });
    if (placed < tasks.length) this.#noSuitableNode(group, entries.slice(placed), tasks.slice(placed));
    return tasks.length;
  }

  #place(
    entry: TaskEntry,
    task: StoredTask,
    load: ServiceLoad,
    info: NodeInfo,
    requirements: Requirements,
    ruling: Ruling,
  ): void {
    const { footprint } = requirements;
    if (ruling === this.#assigned) this.#context.random.given.listener?.(`node ${task.ID}`, info.node.ID);
    const resources = footprint.generic.length > 0 ? this.#set.claim(info, footprint) : undefined;
    entry.decide(ruling, requirements, this.#set.history.position, info.index);
    this.#set.place(entry, task, load, info, footprint, resources);
    const placed = assigned(task, info.node.ID, resources, ruling.message, this.#timestamp);
    if (requirements.volumes.length > 0) {
      placed.Volumes = this.#set.volumes.choose(requirements.volumes, info.node) ?? [];
      this.#set.volumes.reserve(placed);
    }
    entry.seen = placed;
    this.#write(entry, placed);
  }

  /** Records why tasks stay pending, and shuts down those of an older spec (SCHED-25, SCHED-28). */
  #noSuitableNode(group: WaitingGroup, entries: readonly TaskEntry[], tasks: readonly StoredTask[]): void {
    const { store } = this.#context;
    const position = this.#set.history.position;
    const parts = this.#whyNoNode(group);
    const text = parts ? `no suitable node (${parts})` : 'no suitable node';
    const ruling: Ruling = { run: this.#thisRun, outcome: 'pending', message: text };
    group.failedAt = this.#set.generation;
    tasks.forEach((task, place) => {
      const entry = entries[place]!;
      const service = store.get('service', task.ServiceID ?? '');
      if (!service) {
        this.#queue.remove(entry);
        return;
      }
      entry.decide(ruling, group.requirements, position, -1);
      if (task.SpecVersion && service.SpecVersion.Index > task.SpecVersion.Index) {
        this.#queue.remove(entry);
        if (compareTaskStates(task.DesiredState, 'shutdown') < 0) return;
        this.#write(entry, withoutNode(task, 'shutdown', '', this.#timestamp));
      } else if (task.Status.Err !== text) {
        // An unchanged status isn't written again (SCHED-5).
        this.#write(entry, withoutNode(task, 'pending', text, this.#timestamp));
      }
    });
  }

  #whyNoNode({ requirements, load }: WaitingGroup): string {
    const key = requirements.fateKey;
    if (key === undefined) return explainNoNode(this.#set, requirements, load);
    if (this.#noNodeAt !== this.#set.generation) {
      this.#noNode.clear();
      this.#noNodeAt = this.#set.generation;
    }
    let text = this.#noNode.get(key);
    if (text === undefined) {
      text = explainNoNode(this.#set, requirements, load);
      this.#noNode.set(key, text);
    }
    return text;
  }

  /** Queues a task's write, and flushes whenever a transaction reaches raft's size limit (CTRL-10). */
  #write({ place }: TaskEntry, task: StoredTask): void {
    this.#writes.push(task);
    this.#places.push(place);
    if (this.#writes.length >= maxChanges) this.#flush();
  }

  #flush(): void {
    const writes = this.#writes;
    const places = this.#places;
    if (writes.length === 0) return;
    this.#writes = [];
    this.#places = [];
    this.#context.store.update((tx) => {
      for (let index = 0; index < writes.length; index++) tx.replace('task', writes[index]!, places[index]);
    });
    for (const task of writes) if (task.Status.State === 'assigned') this.#written.push(task);
  }
}

/** Returns a copy of the task, assigned to a node (SCHED-4). */
function assigned(
  task: StoredTask,
  NodeID: string,
  GenericResources: readonly GenericResource[] | undefined,
  Message: string,
  Timestamp: string,
): Writable<StoredTask> {
  const placed = copyOfTask(task);
  placed.NodeID = NodeID;
  placed.Status = newStatus(Timestamp, 'assigned', Message);
  if (GenericResources) placed.GenericResources = GenericResources;
  return placed;
}

/** Returns a copy of a task that no node accepts, with its new state and error (SCHED-25, SCHED-28). */
function withoutNode(task: StoredTask, State: 'pending' | 'shutdown', Err: string, Timestamp: string): StoredTask {
  return copyOfTask({ ...task, Status: { ...task.Status, Timestamp, State, Err } });
}
