import type { Service, Task } from '../../../api';
import { countTasks } from '../../../client/convergence';
import { CliError } from '../errors';
import type { ProgressMessage } from '../messages';

/** Prints the progress of a service's tasks. */
export interface Follower {
  /** Prints the current state of the tasks. Returns true if they have all reached their desired state. */
  update(service: Service, tasks: readonly Task[], activeNodes: ReadonlySet<string>, rollback: boolean): boolean;
}

type Show = (message: ProgressMessage) => void;

const order = [
  'new',
  'allocated',
  'pending',
  'assigned',
  'accepted',
  'preparing',
  'ready',
  'starting',
  'running',
  'complete',
  'shutdown',
  'failed',
  'rejected',
];
const running = order.indexOf('running') + 1;
const longest = Math.max(...order.slice(0, running + 1).map((state) => state.length));
/** The maximum number of tasks for which a line per task is printed. */
const mostLines = 20;
const longestError = 75;

/** Returns a state's position in the task lifecycle, counted from 1, or 0 for a state that isn't tracked. */
const place = (state: string) => order.indexOf(state) + 1;
const isOver = (state: string) => place(state) > running;

/** Returns the progress printer for a service's mode. Throws if the mode is unknown. */
export function followerOf(service: Service, show: Show): Follower {
  const { Replicated, Global, ReplicatedJob, GlobalJob } = service.Spec.Mode ?? {};
  if (Replicated?.Replicas !== undefined) return new ReplicatedFollower(show);
  if (Global) return new GlobalFollower(show);
  if (ReplicatedJob) return new ReplicatedJobFollower(service, show);
  if (GlobalJob) return new GlobalJobFollower(show);
  throw new CliError('unrecognized service mode');
}

function overall(show: Show, done: number, all: number, rollback: boolean): void {
  const status = `${rollback ? 'rolling back update: ' : ''}${done} out of ${all} tasks`;
  show({ id: 'overall progress', status, progressDetail: {} });
}

function taskLine(show: Show, id: string, task: Task, total: number): void {
  const { State, Err = '' } = task.Status;
  if (Err !== '') {
    const line = Err.replaceAll('\n', ' ');
    const status = line.length > longestError ? `${line.slice(0, longestError - 1)}…` : line;
    show({ id, status, progressDetail: {} });
    return;
  }
  const progressDetail = { current: place(State), total, hidecounts: true };
  show({ id, status: State.padEnd(longest), progressDetail });
}

class ReplicatedFollower implements Follower {
  readonly #lines = new Map<number, number>();
  #begun = false;
  #done = false;

  constructor(private readonly show: Show) {}

  update(service: Service, tasks: readonly Task[], activeNodes: ReadonlySet<string>, rollback: boolean): boolean {
    const replicas = service.Spec.Mode?.Replicated?.Replicas;
    if (replicas === undefined) throw new CliError('no replica count');
    if (!this.#begun) this.#begin(replicas, rollback);
    const { tasks: bySlot, done: count } = countTasks(service, tasks, activeNodes);
    if ([...bySlot.values()].some((task) => task.Status.State !== 'running')) this.#done = false;
    for (const task of bySlot.values()) {
      const slot = task.Slot ?? 0;
      const line = this.#lines.get(slot) ?? this.#lines.size + 1;
      this.#lines.set(slot, line);
      if (this.#done || replicas > mostLines || line > replicas) continue;
      if (task.Status.Err || (!isOver(task.DesiredState) && !isOver(task.Status.State))) {
        taskLine(this.show, `${line}/${replicas}`, task, running);
      }
    }
    if (!this.#done) overall(this.show, count, replicas, rollback);
    if (count === replicas) this.#done = true;
    return count === replicas;
  }

  #begin(replicas: number, rollback: boolean): void {
    this.#begun = true;
    overall(this.show, 0, replicas, rollback);
    if (replicas > mostLines) return;
    for (let line = 1; line <= replicas; line++) {
      this.show({ id: `${line}/${replicas}`, status: ' ', progressDetail: {} });
    }
  }
}

class GlobalFollower implements Follower {
  #begun = false;
  #done = false;

  constructor(private readonly show: Show) {}

  update(service: Service, tasks: readonly Task[], activeNodes: ReadonlySet<string>, rollback: boolean): boolean {
    const { tasks: byNode, done: count, wanted } = countTasks(service, tasks, activeNodes);
    if (!this.#begun && wanted === 0) {
      this.show({ id: 'overall progress', status: 'waiting for new tasks', progressDetail: {} });
      return false;
    }
    if (!this.#begun) overall(this.show, 0, wanted, rollback);
    this.#begun = true;
    if ([...byNode.values()].some((task) => task.Status.State !== 'running')) this.#done = false;
    for (const task of byNode.values()) {
      if (this.#done || wanted > mostLines) continue;
      if (task.Status.Err || (!isOver(task.DesiredState) && !isOver(task.Status.State))) {
        taskLine(this.show, task.NodeID!.slice(0, 12), task, running);
      }
    }
    if (!this.#done) overall(this.show, count, wanted, rollback);
    if (count === wanted) this.#done = true;
    return count === wanted;
  }
}

function jobProgress(show: Show, complete: number, total: number): void {
  const status = `${String(complete).padStart(String(total).length)} out of ${total} complete`;
  show({ id: 'job progress', status, progressDetail: { current: complete, total, hidecounts: true } });
}

class ReplicatedJobFollower implements Follower {
  readonly #concurrent: number;
  readonly #total: number;
  #begun = false;

  constructor(
    service: Service,
    private readonly show: Show,
  ) {
    const { MaxConcurrent = 0, TotalCompletions = 0 } = service.Spec.Mode?.ReplicatedJob ?? {};
    this.#concurrent = MaxConcurrent;
    this.#total = TotalCompletions;
  }

  update(service: Service, tasks: readonly Task[], activeNodes: ReadonlySet<string>): boolean {
    if (!this.#begun) this.#begin();
    const { tasks: bySlot, done: complete } = countTasks(service, tasks, activeNodes);
    const slots = [...bySlot.values()].sort((one, other) => (one.Slot ?? 0) - (other.Slot ?? 0));
    for (const task of slots) {
      if (this.#total <= mostLines) taskLine(this.show, `${(task.Slot ?? 0) + 1}/${this.#total}`, task, running + 1);
    }
    const active = slots.filter((task) => place(task.Status.State) <= running).length;
    this.#overall(active, complete);
    return complete === this.#total;
  }

  #begin(): void {
    this.#begun = true;
    this.#overall(0, 0);
    if (this.#total > mostLines) return;
    for (let line = 1; line <= this.#total; line++) {
      this.show({ id: `${line}/${this.#total}`, status: ' ', progressDetail: {} });
    }
  }

  #overall(active: number, complete: number): void {
    jobProgress(this.show, complete, this.#total);
    const wide = String(this.#concurrent).length;
    const wanted = Math.min(this.#concurrent, this.#total - complete);
    const status = `${String(active).padStart(wide)} out of ${String(wanted).padStart(wide)} tasks`;
    this.show({ id: 'active tasks', status, progressDetail: {} });
  }
}

class GlobalJobFollower implements Follower {
  /** The nodes on which the job started. The command doesn't wait for nodes that join later. */
  #nodes: ReadonlySet<string> | undefined;

  constructor(private readonly show: Show) {}

  update(service: Service, tasks: readonly Task[], activeNodes: ReadonlySet<string>): boolean {
    if (!this.#nodes && tasks.length === 0 && activeNodes.size > 0) {
      this.show({ id: 'job progress', status: 'waiting for tasks', progressDetail: {} });
      return false;
    }
    const first = this.#nodes;
    const of = first ? tasks.filter(({ NodeID = '' }) => first.has(NodeID)) : tasks;
    const { tasks: byNode, done: complete } = countTasks(service, of, activeNodes);
    if (!first) jobProgress(this.show, 0, byNode.size);
    const nodes = first ?? new Set([...byNode.values()].map(({ NodeID = '' }) => NodeID));
    this.#nodes = nodes;
    for (const task of byNode.values()) {
      if (nodes.size <= mostLines) taskLine(this.show, task.NodeID ?? '', task, running + 1);
    }
    jobProgress(this.show, complete, nodes.size);
    return complete === nodes.size;
  }
}
