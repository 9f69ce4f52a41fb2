import { taskStateOrder } from '../../../api';
import type { Constraint } from '../../constraint';
import { nodeMatches } from '../../constraint';
import type { ControlContext, ControlLoop } from '../../control-loop';
import type { StoredNode, StoredService, StoredTask } from '../../objects';
import type { Change, Watch } from '../../store';
import { constraintsOf } from '../node-validity';
import { isPast } from '../slot';
import { Available } from './available';

/** Rejects tasks whose node no longer has what they need (ORCH-75 to ORCH-77). Replacing them is up to others. */
export class ConstraintEnforcer implements ControlLoop {
  readonly #context: ControlContext;
  #watch: Watch | undefined;
  #observation: Watch | undefined;
  /** Nodes whose tasks all comply, as long as neither the node changes nor a task or service that asks for something. */
  readonly #settled = new Set<string>();
  /** Services that have placement constraints now. */
  readonly #choosy = new Set<string>();

  constructor(context: ControlContext) {
    this.#context = context;
  }

  start(): void {
    this.watch();
    for (const node of [...this.#context.store.all('node')]) this.#enforce(node);
  }

  /** Starts without the first look that a new leader takes. */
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
      // Nodes change with each network that comes to them or goes: their tasks are not looked at again for that.
      for (const id of nodes) if (!this.#settled.has(id)) this.#enforce(store.get('node', id));
    });
  }

  stop(): void {
    this.#watch?.stop();
    this.#watch = undefined;
    this.#observation?.stop();
    this.#observation = undefined;
    this.#settled.clear();
    this.#choosy.clear();
  }

  #note({ ID, Spec }: StoredService): void {
    if (Spec.TaskTemplate.Placement?.Constraints?.length) this.#choosy.add(ID);
    else this.#choosy.delete(ID);
  }

  #unsettle(changes: readonly Change[]): void {
    for (const change of changes) {
      if (change.kind === 'task') {
        const { NodeID } = change.object;
        if (NodeID && this.#asks(change.object)) this.#settled.delete(NodeID);
      } else if (change.kind === 'service' && change.object.Spec !== change.previous?.Spec) {
        if (change.action === 'remove') this.#choosy.delete(change.object.ID);
        else this.#note(change.object);
        // A new one has no tasks yet.
        if (change.action !== 'create') this.#settled.clear();
      }
    }
  }

  /** Whether a task could ever be rejected, or take something from others. */
  #asks({ Spec, GenericResources, ServiceID }: StoredTask): boolean {
    if (Spec.Resources?.Reservations || GenericResources?.length || Spec.Placement?.Constraints?.length) return true;
    return this.#choosy.size > 0 && ServiceID !== undefined && this.#choosy.has(ServiceID);
  }

  #enforce(node: StoredNode | undefined): void {
    // Drained nodes are the orchestrators' business, tasks on paused ones are left alone (ORCH-75).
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
    const available = new Available(node.Description.Resources);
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
      // The engine of the older profile asks the wrong way round (ORCH-76).
      if (held.some((resource) => available.has(resource) === profile.enforcerInvertsGenericTest)) {
        rejected.push(task);
        break;
      }
      available.claim(held);
    }
    // What ended badly already is on its way to be replaced.
    return rejected.filter((task) => !isPast(task, 'complete'));
  }

  #isConcerned(task: StoredTask): boolean {
    const desired = taskStateOrder[task.DesiredState];
    if (desired < taskStateOrder.assigned || desired > taskStateOrder.complete) return false;
    const finished = taskStateOrder[task.Status.State] >= taskStateOrder.complete;
    return !(finished && this.#context.profile.enforcerSkipsFinished);
  }

  /** The present service's constraints, since a task may outlive a change of placement (ORCH-75). */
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

/** Whether two versions of a node are the same to its tasks. Unchanged parts are the same objects. */
function isAlike(a: StoredNode, b: StoredNode): boolean {
  return a.Spec === b.Spec && a.Role === b.Role && a.Description === b.Description && a.Status === b.Status;
}
