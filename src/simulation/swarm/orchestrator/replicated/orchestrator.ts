import type { StoredNode, StoredService, StoredTask } from '../../objects';
import type { Change, Transaction } from '../../store';
import { isInvalidNode } from '../node-validity';
import { checkTasks } from '../restart/taskinit';
import { isReplicated } from '../service-mode';
import { ServiceOrchestrator } from '../service-orchestrator';
import { isLive, isPastState } from '../slot';
import { reconcileReplicated } from './reconcile';

/**
 * Keeps replicated services at their number of replicas (ORCH-20 to ORCH-29). Changes of services reconcile the whole
 * service; changes of tasks and nodes only restart the tasks concerned.
 */
export class ReplicatedOrchestrator extends ServiceOrchestrator {
  protected isOwn(service: StoredService | undefined): service is StoredService {
    return isReplicated(service);
  }

  protected checkTasks(): void {
    for (const task of checkTasks(this.context, this.restarts, isReplicated, false)) this.#examine(task);
  }

  protected taskChanged(change: Change & { readonly kind: 'task' }): void {
    const task = change.object;
    if (!isLive(task) || !task.ServiceID) return;
    if (change.action !== 'remove') this.#examine(task);
    else if (isReplicated(this.context.store.get('service', task.ServiceID))) this.toReconcile.add(task.ServiceID);
  }

  /** Restarts the tasks of a removed or invalid node. Tasks on valid nodes stay where they are (ORCH-29). */
  protected nodeChanged(node: StoredNode, removed: boolean): void {
    if (!removed && !isInvalidNode(node)) return;
    for (const task of this.context.store.tasksOnNode(node.ID).values()) this.#examine(task, removed);
  }

  /** Queues a task for restart if it ended or its node is invalid (ORCH-28). */
  #examine(task: StoredTask, nodeGone = false): void {
    const { store } = this.context;
    if (!isLive(task)) return;
    const { ID, NodeID } = task;
    if (
      isPastState(task, 'running') ||
      (NodeID !== undefined && (nodeGone || isInvalidNode(store.get('node', NodeID))))
    )
      this.toRestart.add(ID);
  }

  protected restart(tx: Transaction, service: StoredService, task: StoredTask): void {
    this.restarts.restart(tx, service, task);
  }

  protected reconcile(service: StoredService): void {
    reconcileReplicated(this.context, { restarts: this.restarts, updates: this.updates }, service);
  }
}
