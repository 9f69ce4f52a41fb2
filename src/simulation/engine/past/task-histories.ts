import type { LabCause, LabTaskPast, LabTaskStep, TaskState } from '../../../api';
import { isTerminal } from '../../../api';
import type { Micros } from '../../runtime';
import { timestamp } from '../../runtime';
import type { StoredTask } from '../../swarm/objects';
import type { Store } from '../../swarm/store';
import { slotKey } from '../../swarm/store';

/**
 * The maximum number of ended tasks that are kept; the oldest are dropped. Tasks that haven't ended are always kept.
 */
const mostEnded = 20_000;

/** A state that a task reached, as recorded in its history. */
export interface Step {
  readonly t: Micros;
  /** The name of the task state. */
  readonly action: string;
  readonly text: string | undefined;
}

/** The recorded history of one task. */
export interface TaskHistory {
  readonly id: string;
  readonly service: string;
  /** The service's name when the task was created. */
  readonly serviceName: string;
  readonly key: string;
  readonly slot: number;
  readonly image: string;
  readonly version: number;
  readonly cause: LabCause | undefined;
  node: string | undefined;
  readonly states: Step[];
  readonly desired: Step[];
}

/** Records the histories of tasks: their states with times, and why each was created and stopped. */
export class TaskHistories {
  readonly #lives = new Map<string, TaskHistory>();
  /** The newest task of each slot. */
  readonly #latest = new Map<string, TaskHistory>();
  /** The ended tasks, in the order in which they ended. */
  readonly #ended = new Set<TaskHistory>();

  get(id: string): TaskHistory | undefined {
    return this.#lives.get(id);
  }

  /**
   * Drops the recorded task states for which `kept` returns false, so that another history can continue after the
   * remaining ones.
   */
  cut(kept: (step: Step) => boolean): void {
    this.#latest.clear();
    this.#ended.clear();
    for (const life of this.#lives.values()) {
      for (const steps of [life.states, life.desired]) while (steps.length > 0 && !kept(steps.at(-1)!)) steps.pop();
      const last = life.states.at(-1)?.action;
      if (last === undefined) this.#lives.delete(life.id);
      else {
        // A task that is new or pending again has no node yet.
        if (last === 'new' || last === 'pending') life.node = undefined;
        this.#latest.set(life.key, life);
        if (isTerminal(last as TaskState)) this.#ended.add(life);
      }
    }
  }

  /** Marks a task as ended because it left the store. */
  gone(id: string): void {
    const life = this.#lives.get(id);
    if (life) this.#end(life);
  }

  /**
   * Records a task's current state. In the result, `reached` is true if the state is new, and the caller must then add
   * it to `states`. `stops` is the cause if the task must now stop.
   */
  note(
    now: Micros,
    task: StoredTask,
    store: Store,
  ): { readonly life: TaskHistory; readonly reached: boolean; readonly stops: LabCause | undefined } {
    const life = this.#lives.get(task.ID) ?? this.#begin(now, task, store);
    if (task.NodeID && life.node === undefined)
      life.node = store.get('node', task.NodeID)?.Description.Hostname ?? task.NodeID;
    const { State } = task.Status;
    const ended = isTerminal(State);
    if (ended) this.#end(life);
    let stops: LabCause | undefined;
    if (life.desired.at(-1)!.action !== task.DesiredState) {
      life.desired.push({ t: now, action: task.DesiredState, text: undefined });
      if (isTerminal(task.DesiredState) && !ended) stops = whyStopped(task, store);
    }
    return { life, reached: life.states.at(-1)?.action !== State, stops };
  }

  ofService(id: string): LabTaskPast[] {
    const found: LabTaskPast[] = [];
    for (const life of this.#lives.values()) if (life.service === id) found.push(show(life));
    return found;
  }

  #begin(now: Micros, task: StoredTask, store: Store): TaskHistory {
    const key = slotKey(task.ServiceID ?? '', task.Slot, task.NodeID);
    const life: TaskHistory = {
      id: task.ID,
      service: task.ServiceID ?? '',
      serviceName: task.ServiceAnnotations.Name,
      key,
      slot: task.Slot ?? 0,
      image: task.Spec.ContainerSpec?.Image ?? '',
      version: task.SpecVersion?.Index ?? 0,
      cause: whyMade(task, this.#latest.get(key), store),
      node: undefined,
      states: [],
      desired: [{ t: now, action: task.DesiredState, text: undefined }],
    };
    this.#lives.set(task.ID, life);
    this.#latest.set(key, life);
    return life;
  }

  #end(life: TaskHistory): void {
    this.#ended.add(life);
    if (this.#ended.size <= mostEnded) return;
    for (const first of this.#ended) {
      if (this.#ended.size <= mostEnded * 0.9) break;
      this.#ended.delete(first);
      this.#lives.delete(first.id);
      if (this.#latest.get(first.key) === first) this.#latest.delete(first.key);
    }
  }
}

function nodeTrouble(nodeID: string | undefined, store: Store): LabCause | undefined {
  const node = nodeID ? store.get('node', nodeID) : undefined;
  if (nodeID && (!node || node.Status.State === 'down')) return 'node down';
  return node?.Spec.Availability === 'drain' ? 'node drained' : undefined;
}

function whyMade(task: StoredTask, before: TaskHistory | undefined, store: Store): LabCause | undefined {
  const service = task.ServiceID ? store.get('service', task.ServiceID) : undefined;
  if (!service) return undefined;
  const first = service.PreviousSpecVersion === undefined;
  if (!before) return first ? 'created' : 'scaled';
  const predecessor = store.get('task', before.id);
  const trouble = predecessor && nodeTrouble(predecessor.NodeID, store);
  if (trouble) return trouble;
  if (before.version !== task.SpecVersion?.Index) {
    return service.UpdateStatus?.State.startsWith('rollback') ? 'rolled back' : 'updated';
  }
  return 'restarted';
}

/** Returns the reason why a task that hasn't ended must stop. */
function whyStopped(task: StoredTask, store: Store): LabCause | undefined {
  const service = task.ServiceID ? store.get('service', task.ServiceID) : undefined;
  if (!service) return 'removed';
  const trouble = nodeTrouble(task.NodeID, store);
  if (trouble) return trouble;
  const replicas = service.Spec.Mode?.Replicated?.Replicas;
  if (replicas !== undefined && task.DesiredState === 'remove') return 'scaled';
  if (task.SpecVersion?.Index !== service.SpecVersion.Index) {
    return service.UpdateStatus?.State.startsWith('rollback') ? 'rolled back' : 'updated';
  }
  return 'restarted';
}

function steps(all: readonly Step[]): LabTaskStep[] {
  return all.map(({ t, action, text }) => ({ at: timestamp(t), state: action as TaskState, ...(text && { text }) }));
}

function show(life: TaskHistory): LabTaskPast {
  const { id, slot, node, image, version, cause } = life;
  return {
    id,
    slot,
    ...(node !== undefined && { node }),
    image,
    version,
    ...(cause && { cause }),
    states: steps(life.states),
    desired: steps(life.desired),
  };
}
