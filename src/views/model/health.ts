import type { Service, Task } from '../../api';
import type { Observation, ServiceFinding } from '../../diagnosis';
import { diagnoseService } from '../../diagnosis';
import type { ClusterState } from './cluster-state';
import { isSettling } from './settling';

/** Some findings come and go with time alone: how often they are looked at, and for how long at once; wall milliseconds. */
const pace = { again: 3_000, slice: 8 };
/** A service with more tasks is judged by some of its slots that have trouble. */
const mostTasks = 2_000;

/** The model's objects as the diagnosis reads them. */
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

/** The worst finding that makes a service sick. With `isPart`, it has more tasks than these. */
export function sicknessOf(
  service: Service,
  tasks: readonly Task[],
  swarm: Observation,
  isPart = false,
): ServiceFinding | undefined {
  if (service.Spec.TaskTemplate.PluginSpec) return undefined;
  const judged = tasks.length > mostTasks ? troubled(tasks) : tasks;
  return diagnoseService(service, judged, swarm).find(
    ({ severity, code }) => severity !== 'note' && !(code === 'tasks-missing' && (isPart || judged !== tasks)),
  );
}

function troubled(tasks: readonly Task[]): Task[] {
  const slotOf = ({ Slot, NodeID }: Task) => Slot || NodeID;
  const waiting = tasks.filter(({ Status, DesiredState }) => Status.State !== 'running' && DesiredState !== 'shutdown');
  const slots = new Set(
    [waiting, tasks.filter(({ Status }) => Status.Err)].flatMap((some) => some.slice(-100).map(slotOf)),
  );
  return tasks.filter((task) => slots.has(slotOf(task)));
}

/** The sick services of the current cluster. Only services that changed, or that aren't at rest, are diagnosed again. */
export class Health {
  readonly #findings = new Map<string, ServiceFinding>();
  readonly #due = new Set<string>();
  readonly #restless = new Set<string>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly model: { readonly objects: ClusterState; now(): string },
    private readonly changed: (services: Set<string>) => void,
  ) {}

  of(service: string): ServiceFinding | undefined {
    return this.#findings.get(service);
  }

  get sick(): number {
    return this.#findings.size;
  }

  /** These services have changed. */
  touch(services: Iterable<string>): void {
    for (const id of services) this.#due.add(id);
  }

  /** Diagnoses them, once their tasks are listed too. */
  look(): void {
    this.touch(this.#restless);
    this.#work();
  }

  clear(): void {
    clearTimeout(this.#timer);
    for (const kept of [this.#findings, this.#due, this.#restless]) kept.clear();
  }

  #work(swarm = observationOf(this.model.objects, Date.parse(this.model.now()))): void {
    clearTimeout(this.#timer);
    const end = performance.now() + pace.slice;
    const changed = new Set<string>();
    for (const id of this.#due) {
      const summary = () => JSON.stringify([this.of(id)?.reason, this.of(id)?.severity]);
      const before = summary();
      this.#judge(id, swarm);
      if (summary() !== before) changed.add(id);
      if (performance.now() > end) break;
    }
    if (this.#due.size > 0) this.#timer = setTimeout(() => this.#work(swarm));
    else if (this.#restless.size > 0) this.#timer = setTimeout(() => this.look(), pace.again);
    if (changed.size > 0) this.changed(changed);
  }

  #judge(id: string, swarm: Observation): void {
    const { objects } = this.model;
    for (const kept of [this.#findings, this.#due, this.#restless]) kept.delete(id);
    const service = objects.services.get(id);
    if (!service) return;
    const { all, live } = objects.countOfService(id);
    const isMoving = isSettling(service, objects);
    if (!isMoving && all > 0 && all === live && !service.UpdateStatus?.State.endsWith('paused')) return;
    const finding = sicknessOf(service, objects.tasksOfService(id), swarm);
    if (finding) this.#findings.set(id, finding);
    if (finding || isMoving) this.#restless.add(id);
  }
}
