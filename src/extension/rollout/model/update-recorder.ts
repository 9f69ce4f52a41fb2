import type { Service, Task, UpdateStatus } from '../../../api';
import { compareTaskStates } from '../../../api';
import { stateSince } from '../../../observation/observation';
import { parseTimestamp } from '../../../simulation/runtime';
import type { TaskHistory, UpdateHistory } from './rollout-chart';

type RecordedTask = { -readonly [K in keyof TaskHistory]: TaskHistory[K] } & {
  states: TaskHistory['states'][number][];
};

/**
 * Records one update from polls of the Engine API, on any swarm, with the engine's timestamps. States missed between
 * polls are recorded as `unseen`.
 */
export class UpdateRecorder {
  readonly #begin: number;
  readonly #tasks = new Map<string, RecordedTask>();
  readonly #updates: UpdateHistory['updates'][number][] = [];
  /**
   * The spec of the first task that the update has created. So the tasks of a user's rollback count as new, and those
   * that an automatic rollback brings back as old.
   */
  #appliedSpec: string | undefined;

  /** `started` is the service's `UpdateStatus.StartedAt`, which identifies the update. */
  constructor(readonly started: string) {
    this.#begin = parseTimestamp(started) / 1_000;
  }

  /** Records the current state of the service and its tasks. `nodeName` returns a node's host name. */
  record(service: Service, tasks: readonly Task[], nodeName: (id: string) => string): void {
    const status = service.UpdateStatus;
    if (status && this.#updates.at(-1)?.state !== status.State) this.#recordStatus(status);
    const end = status?.CompletedAt ? this.#at(status.CompletedAt) : Number.POSITIVE_INFINITY;
    for (const task of tasks.toSorted((a, b) => this.#at(a.CreatedAt) - this.#at(b.CreatedAt))) {
      const created = this.#at(task.CreatedAt);
      if (created <= end || this.#tasks.has(task.ID)) this.#recordTask(task, created, nodeName);
    }
  }

  /** Returns the update's history up to `now`, or up to shortly after its end. */
  history(now: string): UpdateHistory {
    const last = this.#updates.at(-1);
    const live = last === undefined || last.state === 'updating' || last.state === 'rollback_started';
    const tasks = [...this.#tasks.values()].filter(({ states }) => states.length > 0);
    const end = live ? this.#at(now) : Math.max(last.at, ...tasks.flatMap(({ states }) => states.at(-1)!.at));
    return { tasks, updates: this.#updates, end: Math.max(1, end), live };
  }

  #at(time: string): number {
    return parseTimestamp(time) / 1_000 - this.#begin;
  }

  #recordStatus({ State, Message, CompletedAt }: UpdateStatus): void {
    if (this.#updates.length === 0 && State !== 'updating') {
      this.#updates.push({ at: 0, state: 'updating', message: '' });
    }
    const at = State === 'updating' ? 0 : CompletedAt ? this.#at(CompletedAt) : (this.#latest ?? 0);
    this.#updates.push({ at, state: State, message: Message });
  }

  /** The latest time of any task's state change. */
  get #latest(): number | undefined {
    const times = [...this.#tasks.values()].flatMap(({ states }) => states.at(-1)?.at ?? []);
    return times.length > 0 ? Math.max(...times) : undefined;
  }

  #recordTask(task: Task, created: number, nodeName: (id: string) => string): void {
    const { State, Err } = task.Status;
    const since = stateSince(task);
    const at = Math.max(0, since ? this.#at(since) : created);
    let recorded = this.#tasks.get(task.ID);
    if (!recorded) {
      // Skip tasks that ended before the update began.
      const over = compareTaskStates(State, 'running') > 0;
      if (created < 0 && over && since && this.#at(since) <= 0) return;
      if (created >= 0) this.#appliedSpec ??= JSON.stringify(task.Spec);
      recorded = {
        id: task.ID,
        slot: task.Slot || (task.NodeID ? nodeName(task.NodeID) : task.ID),
        image: task.Spec.ContainerSpec?.Image?.replace(/@.*/, '') ?? '',
        fresh: created >= 0 && JSON.stringify(task.Spec) === this.#appliedSpec,
        states: [],
      };
      this.#tasks.set(task.ID, recorded);
      if (created < 0) recorded.states.push({ at: 0, state: over ? 'running' : State });
      else recorded.states.push({ at: created, state: over ? 'unseen' : 'new' });
    }
    if (task.NodeID) recorded.node = nodeName(task.NodeID);
    if (Err) recorded.error = Err;
    if (recorded.states.at(-1)!.state !== State)
      recorded.states.push({ at: Math.max(at, recorded.states.at(-1)!.at), state: State });
    if (recorded.stopAt === undefined && State === 'running' && compareTaskStates(task.DesiredState, 'running') > 0) {
      recorded.stopAt = Math.max(0, this.#at(task.UpdatedAt));
    }
  }
}
