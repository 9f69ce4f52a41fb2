import type { EventMessage, LabChanges } from '../../api';
import type { ClusterState } from './cluster-state';

type StaleIds = Set<string> | 'all';

/** The objects that may have changed since they were listed, according to events or callers. */
export class StaleSet {
  nodes = false;
  networks = false;
  services: StaleIds = new Set();
  /** The IDs of the services whose tasks may have changed. */
  tasks: StaleIds = new Set();
  /** The IDs of the services whose tasks are polled. Such a service is listed again only if its tasks have changed. */
  readonly watched = new Set<string>();
  /** The nodes that had events, whose tasks may have changed. */
  readonly #changedNodes = new Set<string>();

  static everything(): StaleSet {
    const stale = new StaleSet();
    stale.nodes = true;
    stale.networks = true;
    stale.services = 'all';
    stale.tasks = 'all';
    return stale;
  }

  get isEmpty(): boolean {
    return !this.nodes && !this.networks && !hasStaleIds(this.services) && !hasStaleIds(this.tasks);
  }

  addService(id: string): void {
    if (this.services !== 'all') this.services.add(id);
    this.addTasksOf(id);
  }

  addTasksOf(serviceID: string): void {
    if (this.tasks !== 'all') this.tasks.add(serviceID);
  }

  /** Marks the changes that a simulation reported. Returns true if there are any. */
  addLabChanges({ nodes, services }: LabChanges): boolean {
    this.nodes ||= nodes;
    for (const id of services) this.addService(id);
    return nodes || services.length > 0;
  }

  /** Marks the object of an event (API-71, API-72). Returns false if no view shows it. */
  addEvent({ Type, Action, Actor }: EventMessage): boolean {
    if (Type === 'service') this.addService(Actor.ID);
    else if (Type === 'node') {
      this.nodes = true;
      this.#changedNodes.add(Actor.ID);
    } else if (Type === 'network') this.networks = true;
    else if (Type === 'container') {
      const service = Actor.Attributes['com.docker.swarm.service.id'];
      if (service && !Action.startsWith('exec')) this.addService(service);
      else if (!service && /^(create|start|die|destroy|rename|pause|unpause)/.test(Action)) this.networks = true;
      else return false;
    } else return false;
    return true;
  }

  /** Marks the services with tasks on changed nodes, and all global services. */
  addAffectedServices(objects: ClusterState): void {
    if (this.#changedNodes.size === 0 || this.tasks === 'all') return;
    for (const node of this.#changedNodes)
      for (const { ServiceID } of objects.tasksOfNode(node)) if (ServiceID) this.addTasksOf(ServiceID);
    for (const { ID, Spec } of objects.services.values())
      if (Spec.Mode?.Global || Spec.Mode?.GlobalJob) this.addTasksOf(ID);
  }
}

export function hasStaleIds(set: ReadonlySet<string> | 'all'): boolean {
  return set === 'all' || set.size > 0;
}
