import type { ControlContext, ControlLoop } from '../control-loop';
import type { StoredNode, StoredService, StoredTask } from '../objects';
import type { Change, Transaction, Watch } from '../store';
import { removeTasksOfService } from './desired';
import { RestartSupervisor } from './restart/supervisor';
import { isLive } from './slot';
import { UpdateSupervisor } from './update/supervisor';

/**
 * The base loop of the replicated and global orchestrators. For each batch of changes, it restarts tasks, notifies the
 * updater, and then reconciles services.
 */
export abstract class ServiceOrchestrator implements ControlLoop {
  protected readonly context: ControlContext;
  protected readonly restarts: RestartSupervisor;
  protected readonly updates: UpdateSupervisor;
  /** IDs of services to reconcile and of tasks to restart at the end of this batch of changes. */
  protected readonly toReconcile = new Set<string>();
  protected readonly toRestart = new Set<string>();
  #watch: Watch | undefined;

  constructor(context: ControlContext) {
    this.context = context;
    this.restarts = new RestartSupervisor(context);
    this.updates = new UpdateSupervisor(context, this.restarts);
  }

  protected abstract isOwn(service: StoredService | undefined): service is StoredService;
  /** Checks the existing tasks when a new leader starts (ORCH-59). */
  protected abstract checkTasks(): void;
  protected abstract taskChanged(change: Change & { readonly kind: 'task' }): void;
  protected abstract nodeChanged(node: StoredNode, removed: boolean): void;
  protected abstract restart(tx: Transaction, service: StoredService, task: StoredTask): void;
  protected abstract reconcile(service: StoredService): void;

  start(): void {
    const { store } = this.context;
    this.#watch = store.watch(['service', 'task', 'node'], (changes) => this.#react(changes));
    for (const service of store.all('service')) if (this.isOwn(service)) this.serviceChanged(service);
    this.checkTasks();
    this.#restartTasks();
    this.#reconcileServices();
  }

  stop(): void {
    this.#watch?.stop();
    this.#watch = undefined;
    this.updates.clear();
    this.restarts.clear();
    this.toReconcile.clear();
    this.toRestart.clear();
  }

  protected serviceChanged({ ID }: StoredService): void {
    this.toReconcile.add(ID);
  }

  protected serviceRemoved({ ID }: StoredService): void {
    removeTasksOfService(this.context.store, ID);
    this.restarts.history.forget(ID);
    this.toReconcile.delete(ID);
  }

  #react(changes: readonly Change[]): void {
    for (const change of changes) {
      this.restarts.observe(change);
      if (change.kind === 'task') this.taskChanged(change);
      else if (change.kind === 'node') this.nodeChanged(change.object, change.action === 'remove');
      else if (change.kind === 'service' && this.isOwn(change.object)) {
        if (change.action === 'remove') this.serviceRemoved(change.object);
        else this.serviceChanged(change.object);
      }
    }
    // Restart tasks before notifying the updater, as real engines do. A task that fails an update is thus first
    // replaced with the failing spec, and replaced again by the rollback.
    this.#restartTasks();
    for (const change of changes) this.updates.observe(change);
    this.#reconcileServices();
  }

  #restartTasks(): void {
    if (this.toRestart.size === 0) return;
    const { store } = this.context;
    store.update((tx) => {
      for (const id of this.toRestart) {
        const task = store.get('task', id);
        const service = task?.ServiceID ? store.get('service', task.ServiceID) : undefined;
        if (task && isLive(task) && this.isOwn(service)) this.restart(tx, service, task);
      }
    });
    this.toRestart.clear();
  }

  #reconcileServices(): void {
    if (this.toReconcile.size === 0) return;
    const services = [...this.toReconcile];
    this.toReconcile.clear();
    for (const id of services) {
      const service = this.context.store.get('service', id);
      if (service) this.reconcile(service);
    }
  }
}
