// Keeps the facts of a swarm that decide its connections, and tells a change of them from a task's mere restart.
import type { Service, Task } from '../../api';
import { isJob, isRunning } from '../../observation/observation';
import type { ClusterModel } from '../model/cluster-model';

export interface ServiceFacts {
  readonly service: Service;
  /** Some of the tasks that run on ready nodes. A service whose tasks all crash in a loop has none. */
  readonly tasks: readonly Task[];
  /** True while the service starts or updates. */
  readonly isChanging: boolean;
}

/** A copy only needs to know whether a service runs, and on which kind of node. */
const maxTasksPerService = 10;
/** The longest slice of work, in milliseconds. */
const sliceTime = 2;

export class SwarmFacts {
  /** The facts by service ID. Facts with the same mark give the same results. */
  readonly #services = new Map<string, ServiceFacts & { readonly mark: string }>();
  readonly #due = new Set<string>();
  #surroundings = '';

  constructor(private readonly model: ClusterModel) {}

  get services(): ServiceFacts[] {
    return [...this.#services.values()];
  }

  /** Returns true if `update` has read all touched services. */
  get isComplete(): boolean {
    return this.#due.size === 0;
  }

  touch(services: Iterable<string>): void {
    for (const id of services) this.#due.add(id);
  }

  reset(): void {
    this.#services.clear();
    this.touch(this.model.objects.services.values().map(({ ID }) => ID));
  }

  /** Reads the touched services for one slice of time. Returns true if a connection's result may have changed. */
  update(): boolean {
    const end = performance.now() + sliceTime;
    let hasChanged = this.#updateSurroundings();

    for (const id of this.#due) {
      const before = this.#services.get(id)?.mark;
      this.#due.delete(id);
      this.#read(id);
      hasChanged ||= this.#services.get(id)?.mark !== before;
      if (performance.now() > end) break;
    }

    return hasChanged;
  }

  #updateSurroundings(): boolean {
    const { nodes, networks } = this.model.objects;
    const before = this.#surroundings;
    this.#surroundings = [
      ...nodes.values().map(({ ID, Spec, Status }) => `${ID} ${Spec.Role} ${Status.State}`),
      ...networks.values().flatMap(({ Id, Scope }) => (Scope === 'swarm' ? Id : [])),
    ].join();
    return this.#surroundings !== before;
  }

  #read(id: string): void {
    const { objects, health } = this.model;
    const service = objects.services.get(id);
    const state = health.stateOf(id);
    if (!service || !state) {
      this.#services.delete(id);
      return;
    }

    const all = objects.tasksOfService(id);
    const runs = (task: Task) => isRunning(task) && objects.nodes.get(task.NodeID ?? '')?.Status.State === 'ready';
    const isFailing = state.kind === 'sick';
    const isLooping = isFailing && state.running === state.looping;
    const tasks = isLooping ? [] : all.filter(runs).slice(0, maxTasksPerService);

    // Between two runs, a periodic service keeps the facts of its last run.
    const isPeriodic = !isFailing && completesRepeatedly(all);
    const version = service.Version.Index;
    if (isPeriodic && tasks.length === 0 && this.#services.get(id)?.service.Version.Index === version) return;

    const isChanging = state.kind === 'changing' && !isPeriodic && !isJob(service);
    const isSettled = state.kind === 'well' && !isPeriodic;
    const running = isSettled ? tasks.map(({ ID }) => ID) : tasks.length > 0;
    this.#services.set(id, { service, tasks, isChanging, mark: `${version} ${isChanging} ${running}` });
  }
}

const completesRepeatedly = (tasks: readonly Task[]): boolean =>
  tasks.filter(({ Status }) => Status.State === 'complete').length > 1;
