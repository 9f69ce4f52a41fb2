import type { ControlContext, ControlLoop } from '../../control-loop';
import type { StoredService, StoredTask } from '../../objects';
import type { Change, Watch } from '../../store';
import { removeTasksOfService, setDesired } from '../desired';
import { isInvalidNode } from '../node-validity';
import { RestartSupervisor } from '../restart/supervisor';
import { checkTasks } from '../restart/taskinit';
import { isJob, modeOf } from '../service-mode';
import { isLiveInJob, isPastState } from '../slot';
import { reconcileGlobalJob } from './global';
import { reconcileReplicatedJob } from './replicated';

function isReplicatedJob(service: StoredService): boolean {
  return modeOf(service.Spec) === 'replicated-job';
}

function isGlobalJob(service: StoredService): boolean {
  return modeOf(service.Spec) === 'global-job';
}

/**
 * Runs replicated and global jobs (ORCH-40 to ORCH-45). A change to a job starts a new iteration instead of an update.
 * As in real engines, node changes are ignored: a new node gets its global job's task only at the job's next event.
 */
export class JobsOrchestrator implements ControlLoop {
  readonly #context: ControlContext;
  readonly #restarts: RestartSupervisor;
  #watch: Watch | undefined;
  readonly #toReconcile = new Set<string>();

  constructor(context: ControlContext) {
    this.#context = context;
    this.#restarts = new RestartSupervisor(context);
  }

  start(): void {
    const { store } = this.#context;
    this.#watch = store.watch(['service', 'task'], (changes) => this.#react(changes));
    checkTasks(this.#context, this.#restarts, isReplicatedJob, false);
    this.#fixGlobal(checkTasks(this.#context, this.#restarts, isGlobalJob, true));
    for (const service of store.all('service')) if (isJob(service)) this.#toReconcile.add(service.ID);
    this.#tick();
  }

  stop(): void {
    this.#watch?.stop();
    this.#watch = undefined;
    this.#restarts.clear();
    this.#toReconcile.clear();
  }

  #react(changes: readonly Change[]): void {
    for (const change of changes) {
      this.#restarts.observe(change);
      if (change.kind === 'service' && isJob(change.object)) {
        if (change.action === 'remove') this.#forget(change.object.ID);
        else this.#toReconcile.add(change.object.ID);
      } else if (change.kind === 'task' && change.action === 'update') {
        this.#taskChanged(change.object);
      }
    }
    this.#tick();
  }

  #forget(serviceID: string): void {
    if (!this.#context.profile.jobsOutliveServices) removeTasksOfService(this.#context.store, serviceID);
    this.#restarts.history.forget(serviceID);
    this.#toReconcile.delete(serviceID);
  }

  /** Reconciles a job on all nodes when one of its tasks completes or fails, to restart that task or start the next. */
  #taskChanged(task: StoredTask): void {
    if (!task.ServiceID || !isPastState(task, 'running') || !isLiveInJob(task)) return;
    const service = this.#context.store.get('service', task.ServiceID);
    if (!service || !isJob(service)) return;
    // Reconcile a global job once per failure, since one pass may shut a failed task down and the next create a new one
    // on its node.
    if (isGlobalJob(service) && isPastState(task, 'complete') && this.#toReconcile.has(service.ID)) this.#tick();
    this.#toReconcile.add(service.ID);
  }

  /** Shuts down the tasks that a new leader finds on invalid nodes (ORCH-59). */
  #fixGlobal(tasks: readonly StoredTask[]): void {
    const { store } = this.#context;
    const misplaced = tasks.filter(
      (task) => isLiveInJob(task) && isInvalidNode(task.NodeID ? store.get('node', task.NodeID) : undefined),
    );
    if (misplaced.length === 0) return;
    store.update((tx) => {
      for (const task of misplaced) setDesired(store, tx, task.ID, 'shutdown');
    });
  }

  #tick(): void {
    if (this.#toReconcile.size === 0) return;
    const { store } = this.#context;
    const services = [...this.#toReconcile].flatMap((id) => store.get('service', id) ?? []);
    this.#toReconcile.clear();
    for (const service of services) {
      if (isReplicatedJob(service)) reconcileReplicatedJob(this.#context, this.#restarts, service);
      else reconcileGlobalJob(this.#context, this.#restarts, service);
    }
  }
}
