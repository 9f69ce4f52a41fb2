import type { UpdateState } from '../../api';
import { compareTaskStates } from '../../api';
import { runsNow } from '../../observation/observation';
import type { Rollout, RolloutTask } from '../../observation/rollout';
import type { StoredNode, StoredTask } from '../../simulation/swarm/objects';
import type { TrialCluster } from './trial-cluster';

/** The signs that a service's rollout leads nowhere. */
export interface Progress {
  /** The largest number of tasks that one slot has had. */
  readonly mostTasks: number;
  /** True if some slots had many rejected tasks, and every other slot has a running or pending task. */
  readonly isRejected: boolean;
  readonly isPending: boolean;
  /** The time at which a task last changed its state. */
  readonly changedAt: number;
}

type Writable<T> = { -readonly [K in keyof T]: T[K] };

/** After this many rejected tasks in one slot, the next task is expected to be rejected too. */
const stuckAfterRejections = 6;

interface Record {
  name: string;
  readonly tasks: Map<string, Writable<RolloutTask> & { states: RolloutTask['states'][number][] }>;
  readonly capacity: Rollout['capacity'][number][];
  readonly updates: Rollout['updates'][number][];
  readonly running: Set<string>;
}

export class RolloutRecorder {
  readonly #services = new Map<string, Record>();
  readonly #hostnames = new Map<string, string>();
  /** Tasks that the store shows as running, although their machine has lost power. */
  readonly #lost = new Set<string>();
  #begin: number;

  constructor(private readonly trial: TrialCluster) {
    this.#begin = trial.now;
    for (const node of trial.all('node')) this.#recordNode(node);
    for (const { ID, Spec, UpdateStatus } of trial.all('service')) this.#recordService(ID, Spec.Name, UpdateStatus);
    this.recount();
    trial.observe(['node', 'service', 'task'], (changes) => {
      for (const { kind, action, object } of changes) {
        if (kind === 'node') this.#recordNode(object);
        else if (kind === 'service') this.#recordService(object.ID, object.Spec.Name, object.UpdateStatus);
        else if (kind === 'task') this.#recordTask(object, action === 'remove');
      }
    });
  }

  /** Recounts the running tasks. Call it after a machine loses power, which the store doesn't show. */
  recount(): void {
    const swarm = { now: this.trial.clock, poweredOff: this.trial.poweredOff };
    for (const task of this.trial.all('task')) {
      if (task.Status.State === 'running' && !runsNow(task, swarm)) this.#lost.add(task.ID);
      this.#recordTask(task, false);
    }
  }

  /** Restarts the recording, keeping only the running tasks as the baseline. */
  begin(): void {
    this.#begin = this.trial.now;
    for (const record of this.#services.values()) {
      for (const [id, task] of record.tasks) {
        if (!record.running.has(id)) record.tasks.delete(id);
        else task.states = [{ ...task.states.at(-1)!, at: 0 }];
      }
      record.updates.length = 0;
      record.capacity.splice(0, record.capacity.length, { at: 0, running: record.running.size });
    }
  }

  progressOf(serviceID: string): Progress {
    const tasks = [...this.#recordOf(serviceID).tasks.values()];
    const slots = [...Map.groupBy(tasks, ({ slot }) => slot).values()].map((own) =>
      own.map(({ states }) => states.at(-1)?.state),
    );
    const restless = slots.filter((states) => !states.includes('running') && !states.includes('pending'));
    const rejections = restless.map((states) => states.filter((state) => state === 'rejected').length);

    return {
      mostTasks: slots.reduce((most, { length }) => Math.max(most, length), 0),
      isRejected: rejections.length > 0 && rejections.every((count) => count >= stuckAfterRejections),
      isPending: slots.some((states) => states.includes('pending')),
      changedAt: tasks.reduce((last, { states }) => Math.max(last, states.at(-1)?.at ?? 0), 0),
    };
  }

  /** The rollouts of all recorded services, sorted by name. */
  get rollouts(): Rollout[] {
    return [...this.#services.values()]
      .map(
        ({ name, tasks, capacity, updates }): Rollout => ({
          service: name,
          tasks: [...tasks.values()].sort((a, b) => bySlot(a.slot, b.slot) || a.states[0]!.at - b.states[0]!.at),
          capacity,
          updates,
        }),
      )
      .sort((a, b) => (a.service < b.service ? -1 : 1));
  }

  #recordOf(id: string): Record {
    let record = this.#services.get(id);
    if (!record) {
      const capacity = [{ at: 0, running: 0 }];
      record = { name: id, tasks: new Map(), capacity, updates: [], running: new Set() };
      this.#services.set(id, record);
    }
    return record;
  }

  #recordNode({ ID, Description }: StoredNode): void {
    this.#hostnames.set(ID, Description?.Hostname ?? ID);
  }

  #recordService(id: string, name: string, status?: { readonly State: UpdateState; readonly Message: string }): void {
    const record = this.#recordOf(id);
    record.name = name;
    if (!status || record.updates.at(-1)?.state === status.State) return;
    record.updates.push({ at: this.#now, state: status.State, message: status.Message });
  }

  #recordTask(task: StoredTask, removed: boolean): void {
    if (!task.ServiceID) return;
    const record = this.#recordOf(task.ServiceID);
    const { State, Message = '', Err } = task.Status;
    const node = task.NodeID && (this.#hostnames.get(task.NodeID) ?? task.NodeID);
    let course = record.tasks.get(task.ID);
    if (!course) {
      if (removed) return;
      const image = task.Spec.ContainerSpec?.Image?.replace(/@.*/, '') ?? '';
      // The slots of a replicated job count from 0.
      const isNumbered =
        task.JobIteration && this.trial.swarm.store.get('service', task.ServiceID)?.Spec.Mode?.ReplicatedJob;
      const version = task.SpecVersion?.Index;
      course = {
        id: task.ID,
        slot: task.Slot || (isNumbered ? 0 : node || task.ID),
        image,
        states: [],
        ...(version === undefined ? {} : { version }),
      };
      record.tasks.set(task.ID, course);
    }
    if (node) course.node = node;
    if (Err) course.error = Err;
    else delete course.error;
    if (course.states.at(-1)?.state !== State) course.states.push({ at: this.#now, state: State, message: Message });
    if (course.stopAt === undefined && compareTaskStates(task.DesiredState, 'complete') > 0) course.stopAt = this.#now;
    if (this.#lost.has(task.ID)) course.lostAt ??= this.#now;
    const runs = State === 'running' && !removed && !this.#lost.has(task.ID);
    if (runs === record.running.has(task.ID)) return;
    if (runs) record.running.add(task.ID);
    else record.running.delete(task.ID);
    // Merge points at the same time, but keep the first point, which is the baseline.
    if (record.capacity.length > 1 && record.capacity.at(-1)!.at === this.#now) record.capacity.pop();
    record.capacity.push({ at: this.#now, running: record.running.size });
  }

  get began(): number {
    return this.#begin;
  }

  get #now(): number {
    return this.trial.now - this.#begin;
  }
}

function bySlot(a: number | string, b: number | string): number {
  return typeof a === 'number' && typeof b === 'number' ? a - b : String(a) < String(b) ? -1 : a === b ? 0 : 1;
}

/** Returns the minimum number of running tasks since `from`. */
export function lowestCapacity({ capacity }: Rollout, from = 0): number {
  const at = capacity.findLastIndex((point) => point.at <= from);
  return capacity.slice(Math.max(0, at)).reduce((least, { running }) => Math.min(least, running), Infinity);
}
