import type { StoredNode, StoredService, StoredTask } from '../../objects';
import type { Change, Transaction } from '../../store';
import { setDesired } from '../desired';
import { isInvalidNode, meetsConstraints } from '../node-validity';
import { checkTasks } from '../restart/taskinit';
import { isGlobal } from '../service-mode';
import { ServiceOrchestrator } from '../service-orchestrator';
import { isLive, isPastState } from '../slot';
import { reconcileGlobal, reconcileNode } from './reconcile';

/** Keeps one task of each global service on each eligible node (ORCH-30 to ORCH-36). */
export class GlobalOrchestrator extends ServiceOrchestrator {
  /** The IDs of the global services, so that a node's change needn't scan all services. */
  readonly #services = new Set<string>();

  protected isOwn(service: StoredService | undefined): service is StoredService {
    return isGlobal(service);
  }

  override stop(): void {
    super.stop();
    this.#services.clear();
  }

  protected override serviceChanged(service: StoredService): void {
    this.#services.add(service.ID);
    super.serviceChanged(service);
  }

  protected override serviceRemoved(service: StoredService): void {
    super.serviceRemoved(service);
    this.#services.delete(service.ID);
  }

  protected taskChanged({ action, object: task }: Change & { readonly kind: 'task' }): void {
    if (action !== 'update' || !task.ServiceID || !this.#services.has(task.ServiceID)) return;
    if (isLive(task) && isPastState(task, 'running')) this.toRestart.add(task.ID);
  }

  protected nodeChanged(changed: StoredNode, removed: boolean): void {
    const { store } = this.context;
    if (removed) {
      // Delete the node's tasks, unless the node has already rejoined.
      if (!store.get('node', changed.ID)) this.#forEachTaskOn(changed.ID, (tx, task) => tx.remove('task', task.ID));
      return;
    }
    const node = store.get('node', changed.ID);
    if (!node || this.#services.size === 0) return;
    if (isInvalidNode(node)) {
      this.#forEachTaskOn(node.ID, (tx, task) => setDesired(store, tx, task.ID, 'shutdown'));
    } else if (node.Spec.Availability !== 'pause') {
      reconcileNode(this.context, this.restarts, this.#present(), node);
    }
  }

  #present(): StoredService[] {
    return [...this.#services].flatMap((id) => this.context.store.get('service', id) ?? []);
  }

  #forEachTaskOn(nodeID: string, act: (tx: Transaction, task: StoredTask) => void): void {
    const { store } = this.context;
    const tasks = [...store.tasksOnNode(nodeID).values()].filter(
      (task) => task.ServiceID && this.#services.has(task.ServiceID),
    );
    if (tasks.length === 0) return;
    store.update((tx) => {
      for (const task of tasks) act(tx, task);
    });
  }

  /** At a leader's start, shuts down tasks on invalid nodes and restarts ended tasks (ORCH-59). */
  protected checkTasks(): void {
    const { store } = this.context;
    const misplaced: StoredTask[] = [];
    for (const task of checkTasks(this.context, this.restarts, isGlobal, true)) {
      if (!isLive(task)) continue;
      if (!task.NodeID || isInvalidNode(store.get('node', task.NodeID))) misplaced.push(task);
      else if (isPastState(task, 'running')) this.toRestart.add(task.ID);
    }
    if (misplaced.length === 0) return;
    store.update((tx) => {
      for (const task of misplaced) setDesired(store, tx, task.ID, 'shutdown');
    });
  }

  protected restart(tx: Transaction, service: StoredService, task: StoredTask): void {
    const { store } = this.context;
    const node = task.NodeID ? store.get('node', task.NodeID) : undefined;
    // If the node is missing, DOWN or drained, the handler of the node's change shuts the task down.
    if (isInvalidNode(node)) return;
    if (node && (node.Spec.Availability === 'pause' || !meetsConstraints(service.Spec, node))) {
      // The task may not run on this node now, so it isn't replaced (ORCH-33).
      setDesired(store, tx, task.ID, 'shutdown');
    } else {
      this.restarts.restart(tx, service, task);
    }
  }

  protected reconcile(service: StoredService): void {
    const { slots } = reconcileGlobal(this.context, this.restarts, service);
    if (slots.length > 0) this.updates.update(service, slots, 'random');
  }
}
