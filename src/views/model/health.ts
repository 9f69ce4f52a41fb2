import type { Service, Task } from '../../api';
import type { Observation, ServiceProblem, ServiceState } from '../../diagnosis';
import { stateOf } from '../../diagnosis';
import { say } from '../../formats/message';
import { runsNow } from '../../observation/observation';
import { shortfallOf } from '../../observation/room';
import { isLive, slotsOf } from '../../observation/slots';
import type { TriedConnection } from '../../trials/connections/connection';
import type { ClusterState } from './cluster-state';
import type { Connection } from './connection';
import { shortfallText } from './resources';
import { findWorstProblem } from './state-words';

/** The interval for rechecking problems that depend on time, and the longest slice of work, in wall milliseconds. */
const pace = { again: 3_000, slice: 3 };
/** A service with more tasks than this is diagnosed from a sample of the slots that have problems. */
const maxTasks = 2_000;

/** Converts the model's objects to the input of the diagnosis. */
export function observationOf({ nodes, services, networks, tasks }: ClusterState, now: number): Observation {
  let all: Task[] | undefined;
  return {
    now,
    nodes: nodes.values(),
    services: services.values(),
    networks: networks.values().filter(({ Scope }) => Scope === 'swarm'),
    get tasks() {
      all ??= tasks.values();
      return all;
    },
  };
}

/** Diagnoses a service. For a very large service it samples the slots, so that the editor doesn't stall. */
export function quickStateOf(
  service: Service,
  tasks: readonly Task[] | undefined,
  swarm: Observation,
  minUptime?: number,
): ServiceState {
  const wanted = service.Spec.Mode?.Replicated?.Replicas;
  if (!tasks || tasks.length <= maxTasks || wanted === undefined) return stateOf(service, tasks, swarm, minUptime);
  const sample = tasksOfTroubledSlots(tasks).filter(({ DesiredState }) => DesiredState !== 'remove');
  const Replicas = new Set(sample.filter(isLive).map(({ Slot }) => Slot)).size;
  const sampled = { ...service, Spec: { ...service.Spec, Mode: { Replicated: { Replicas } } } };
  const state = stateOf(sampled, sample, swarm, minUptime);
  let running = 0;
  for (const task of tasks) if (task.DesiredState === 'running' && runsNow(task, swarm)) running++;
  const isShort = state.kind === 'well' && running + state.completed < wanted;
  return { ...state, running, wanted, ...(isShort && { kind: 'changing', reason: say('starting') }) };
}

type SlotKey = number | string | undefined;
const slotOf = ({ Slot, NodeID }: Task): SlotKey => Slot || NodeID;

/** Returns the last failure of each slot that has failed repeatedly, and that the swarm restarts. */
function findLoops(service: Service, tasks: readonly Task[], swarm: Observation): Map<SlotKey, Task> {
  const slots = slotsOf(service, tasks.length > maxTasks ? tasksOfTroubledSlots(tasks) : tasks, swarm);
  return new Map(
    slots.flatMap(({ current, failures: [last, before] }) => (last && before ? [[slotOf(current), last]] : [])),
  );
}

function tasksOfTroubledSlots(tasks: readonly Task[]): Task[] {
  const waiting = tasks.filter(({ Status, DesiredState }) => Status.State !== 'running' && DesiredState !== 'shutdown');
  const slots = new Set(
    [waiting, tasks.filter(({ Status }) => Status.Err)].flatMap((some) => some.slice(-100).map(slotOf)),
  );
  return tasks.filter((task) => slots.has(slotOf(task)));
}

/** The results of the last trial of the connections. */
export interface ConnectionResults {
  readonly tried: readonly TriedConnection[];
  /** Returns false if a service on the connection's way has changed since the trial. */
  isCurrent(connection: TriedConnection): boolean;
}

/** Caches the states of the cluster's services. Only changed or unsettled services are diagnosed again. */
export class Health {
  readonly #states = new Map<string, ServiceState>();
  /** For each service in a crash loop, the last failed task of each slot that keeps failing. */
  readonly #loops = new Map<string, ReadonlyMap<SlotKey, Task>>();
  readonly #due = new Set<string>();
  readonly #unsettled = new Set<string>();
  #results: ConnectionResults | undefined;
  #connections: ReadonlyMap<string, readonly TriedConnection[]> = new Map();
  #timer: ReturnType<typeof setTimeout> | undefined;
  /**
   * A cache of the resources that pending tasks lack, by service, node and reservation. Any change in the cluster
   * clears it.
   */
  #room: { readonly swarm: Observation; readonly texts: Map<string, string | undefined> } | undefined;

  constructor(
    private readonly model: { readonly objects: ClusterState; readonly connection: Connection; now(): string },
    private readonly changed: (services: Set<string>) => void,
  ) {}

  /** Returns a service's state, or undefined if the service doesn't exist. */
  stateOf(id: string): ServiceState | undefined {
    const { objects } = this.model;
    const service = objects.services.get(id);
    return service && (this.#states.get(id) ?? quickStateOf(service, objects.tasksOfService(id), this.#observe()));
  }

  /** Returns the worst error or warning of a service. */
  of(id: string): ServiceProblem | undefined {
    const state = this.#states.get(id);
    return state && findWorstProblem(state);
  }

  /** Returns the last failure in a task's slot, if that slot keeps failing. */
  loopOf(task: Task): Task | undefined {
    return this.#loops.get(task.ServiceID ?? '')?.get(slotOf(task));
  }

  /** Returns the connections that a service declares. Their results may be outdated. */
  connectionsOf({ Spec }: Service): readonly TriedConnection[] {
    return this.#connections.get(Spec.Name) ?? [];
  }

  isCurrent(connection: TriedConnection): boolean {
    return this.#results?.isCurrent(connection) ?? false;
  }

  /** Returns the broken connections that a service declares, without those whose result is outdated. */
  brokenConnectionsOf(service: Service): readonly TriedConnection[] {
    return this.connectionsOf(service).filter((one) => one.result === 'fails' && this.isCurrent(one));
  }

  /** Stores the results of a trial, or forgets them. Returns true if a row may have changed. */
  setConnections(results: ConnectionResults | undefined): boolean {
    const before = this.#results?.tried;
    this.#results = results;
    if (results?.tried === before) return false;

    const hadConnections = this.#connections.size > 0;
    this.#connections = Map.groupBy(results?.tried ?? [], ({ service }) => service);
    return hadConnections || this.#connections.size > 0;
  }

  get sick(): number {
    return [...this.#states.keys()].filter((id) => this.of(id)).length;
  }

  /** Describes the resources that a pending task lacks on its best node, if resources are the only obstacle. */
  shortfallOf(task: Task): string | undefined {
    const { objects } = this.model;
    const service = objects.services.get(task.ServiceID ?? '');
    const reserved = task.Spec.Resources?.Reservations;
    if (!service || !reserved || task.Status.State !== 'pending' || !task.Status.Err || !isLive(task)) return undefined;
    this.#room ??= { swarm: this.#observe(), texts: new Map() };
    const { swarm, texts } = this.#room;
    const key = JSON.stringify([service.ID, task.NodeID, reserved]);
    if (!texts.has(key)) {
      const shortfall = shortfallOf(task, { service, slots: [{ tasks: objects.tasksOfService(service.ID) }], swarm });
      texts.set(key, shortfall && shortfallText(shortfall));
    }
    return texts.get(key);
  }

  /** Describes the lacking resources of a service's first task that is pending for that reason. */
  shortfallOfService(id: string): string | undefined {
    const waiting = this.model.objects.tasksOfService(id).find((task) => this.shortfallOf(task));
    return waiting && this.shortfallOf(waiting);
  }

  touch(services: Iterable<string>): void {
    this.#room = undefined;
    for (const id of services) this.#due.add(id);
  }

  /** Diagnoses the changed and unsettled services. Call it after their tasks are listed. */
  diagnose(): void {
    // Skip the diagnosis during an outage: old data doesn't show how long a task has stayed in its state.
    if (this.model.connection.outage) return;
    this.touch(this.#unsettled);
    this.#diagnoseDue();
  }

  clear(): void {
    clearTimeout(this.#timer);
    this.#room = undefined;
    for (const kept of [this.#states, this.#loops, this.#due, this.#unsettled]) kept.clear();
  }

  #diagnoseDue(swarm = this.#observe()): void {
    clearTimeout(this.#timer);
    const end = performance.now() + pace.slice;
    const changed = new Set<string>();
    for (const id of this.#due) {
      const summary = () =>
        JSON.stringify([{ ...this.#states.get(id), problems: this.of(id)?.reason }, this.of(id)?.level]);
      const before = this.#states.has(id) ? summary() : undefined;
      const loops = this.#loops.get(id)?.size;
      this.#judge(id, swarm);
      if (before === undefined ? this.of(id) : summary() !== before) changed.add(id);
      if (this.#loops.get(id)?.size !== loops) changed.add(id);
      if (performance.now() > end) break;
    }
    if (this.#due.size > 0) this.#timer = setTimeout(() => this.#diagnoseDue(swarm));
    else if (this.#unsettled.size > 0) this.#timer = setTimeout(() => this.diagnose(), pace.again);
    if (changed.size > 0) this.changed(changed);
  }

  #judge(id: string, swarm: Observation): void {
    const { objects } = this.model;
    for (const kept of [this.#states, this.#loops, this.#due, this.#unsettled]) kept.delete(id);
    const service = objects.services.get(id);
    if (!service) return;
    const tasks = objects.tasksOfService(id);
    const state = quickStateOf(service, tasks, swarm);
    this.#states.set(id, state);
    if (state.kind === 'sick') this.#loops.set(id, findLoops(service, tasks, swarm));
    if (state.kind === 'changing' || state.kind === 'sick') this.#unsettled.add(id);
  }

  #observe(): Observation {
    return observationOf(this.model.objects, Date.parse(this.model.now()));
  }
}
