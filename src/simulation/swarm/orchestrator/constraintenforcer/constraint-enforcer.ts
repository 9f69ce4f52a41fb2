import { taskStateOrder } from '../../../../api';
import type { Constraint } from '../../constraint';
import { nodeMatches } from '../../constraint';
import type { ControlContext, ControlLoop } from '../../control-loop';
import type { StoredNode, StoredService, StoredTask } from '../../objects';
import type { Change, Watch } from '../../store';
import { constraintsOf } from '../node-validity';
import { isPastState } from '../slot';
import { AvailableResources } from './available-resources';

/** Rejects tasks whose node no longer meets their requirements (ORCH-75 to ORCH-77). The orchestrators replace them. */
export class ConstraintEnforcer implements ControlLoop {
  readonly #context: ControlContext;
  #watch: Watch | undefined;
  #observation: Watch | undefined;
  /**
   * The nodes whose tasks all meet their constraints and reservations. A node is dropped when it changes, or when a
   * task or service with constraints or reservations changes.
   */
  readonly #settled = new Set<string>();
  readonly #constrainedServices = new Set<string>();

  constructor(context: ControlContext) {
    this.#context = context;
  }

  start(): void {
    this.watch();
    for (const node of [...this.#context.store.all('node')]) this.#enforce(node);
  }

  /** Starts watching the store, without a new leader's initial check of all nodes. */
  watch(): void {
    const { store } = this.#context;
    for (const service of store.all('service')) this.#note(service);
    this.#observation = store.observe(['service', 'task'], (changes) => this.#unsettle(changes));
    this.#watch = store.watch(['node'], (changes) => {
      const nodes = new Set<string>();
      for (const change of changes) {
        if (change.kind !== 'node' || change.action !== 'update') continue;
        const { object, previous } = change;
        if (!isAlike(object, previous)) this.#settled.delete(object.ID);
        nodes.add(object.ID);
      }
      // Skip nodes whose tasks are known to comply: joining or leaving a network changes a node, but doesn't affect its
      // tasks.
      for (const id of nodes) if (!this.#settled.has(id)) this.#enforce(store.get('node', id));
    });
  }

  stop(): void {
    this.#watch?.stop();
    this.#watch = undefined;
    this.#observation?.stop();
    this.#observation = undefined;
    this.#settled.clear();
    this.#constrainedServices.clear();
  }

  #note({ ID, Spec }: StoredService): void {
    if (Spec.TaskTemplate.Placement?.Constraints?.length) this.#constrainedServices.add(ID);
    else this.#constrainedServices.delete(ID);
  }

  #unsettle(changes: readonly Change[]): void {
    for (const change of changes) {
      if (change.kind === 'task') {
        const { NodeID } = change.object;
        if (NodeID && this.#hasRequirements(change.object)) this.#settled.delete(NodeID);
      } else if (change.kind === 'service' && change.object.Spec !== change.previous?.Spec) {
        if (change.action === 'remove') this.#constrainedServices.delete(change.object.ID);
        else this.#note(change.object);
        // A new service has no tasks yet, so no node needs to be checked again.
        if (change.action !== 'create') this.#settled.clear();
      }
    }
  }

  /** Returns true if a task has constraints or reservations, so it could be rejected or displace others. */
  #hasRequirements({ Spec, GenericResources, ServiceID }: StoredTask): boolean {
    if (Spec.Resources?.Reservations || GenericResources?.length || Spec.Placement?.Constraints?.length) return true;
    return this.#constrainedServices.size > 0 && ServiceID !== undefined && this.#constrainedServices.has(ServiceID);
  }

  #enforce(node: StoredNode | undefined): void {
    // Orchestrators handle drained nodes, and tasks on paused nodes are left alone (ORCH-75).
    if (node?.Spec.Availability !== 'active') return;
    const rejected = this.#noncompliant(node);
    if (rejected.length === 0) {
      this.#settled.add(node.ID);
      return;
    }
    const { store, sim } = this.#context;
    store.update((tx) => {
      for (const task of rejected) {
        tx.update('task', {
          ...task,
          Status: {
            ...task.Status,
            Timestamp: sim.timestamp,
            State: 'rejected',
            Message: 'task rejected by constraint enforcer',
            Err: 'assigned node no longer meets constraints',
          },
        });
      }
    });
  }

  #noncompliant(node: StoredNode): StoredTask[] {
    const { store, profile } = this.#context;
    const available = new AvailableResources(node.Description.Resources);
    const constraints = new Map<string, Constraint[]>();
    const rejected: StoredTask[] = [];
    for (const task of store.tasksOnNode(node.ID).values()) {
      if (!this.#isConcerned(task)) continue;
      if (!nodeMatches(this.#constraintsFor(task, constraints), node)) {
        rejected.push(task);
        continue;
      }
      const reservations = task.Spec.Resources?.Reservations;
      if (reservations && !available.reserve(reservations)) {
        rejected.push(task);
        continue;
      }
      const held = task.GenericResources ?? [];
      // Older engines have this check backwards: they reject a task if its generic resource is available (ORCH-76).
      if (held.some((resource) => available.has(resource) === profile.enforcerInvertsGenericTest)) {
        rejected.push(task);
        break;
      }
      available.claim(held);
    }
    // Don't reject tasks that already failed, since they are being replaced anyway.
    return rejected.filter((task) => !isPastState(task, 'complete'));
  }

  #isConcerned(task: StoredTask): boolean {
    const desired = taskStateOrder[task.DesiredState];
    if (desired < taskStateOrder.assigned || desired > taskStateOrder.complete) return false;
    const finished = taskStateOrder[task.Status.State] >= taskStateOrder.complete;
    return !(finished && this.#context.profile.enforcerSkipsFinished);
  }

  /** Returns the service's current constraints, since a task may outlive a change of placement (ORCH-75). */
  #constraintsFor(task: StoredTask, known: Map<string, Constraint[]>): Constraint[] {
    const service = task.ServiceID ? this.#context.store.get('service', task.ServiceID) : undefined;
    if (!service) return constraintsOf(task.Spec.Placement?.Constraints);
    let constraints = known.get(service.ID);
    if (!constraints) {
      constraints = constraintsOf(service.Spec.TaskTemplate.Placement?.Constraints);
      known.set(service.ID, constraints);
    }
    return constraints;
  }
}

/**
 * Returns true if two versions of a node are equivalent for its tasks. Compares by reference, because versions share
 * their unchanged parts.
 */
function isAlike(a: StoredNode, b: StoredNode): boolean {
  return a.Spec === b.Spec && a.Role === b.Role && a.Description === b.Description && a.Status === b.Status;
}
