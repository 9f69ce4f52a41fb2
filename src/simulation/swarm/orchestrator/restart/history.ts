import type { Micros } from '../../../runtime';
import { parseTimestamp } from '../../../runtime';
import type { StoredTask } from '../../objects';
import { slotKey } from '../../store';
import { statusTime } from '../slot';
import { restartPolicyOf } from './policy';

interface InstanceHistory {
  readonly specVersion: number | undefined;
  restarts: number;
  /** The creation times of replacements, oldest first. Kept only for policies with a window. */
  readonly created: Micros[];
}

/**
 * Counts the restarts of each service instance under its current spec version, for tasks with `MaxAttempts`. Kept in
 * memory: a new leader rebuilds it from the remaining tasks (ORCH-53, ORCH-59).
 */
export class RestartHistory {
  readonly #services = new Map<string, Map<string, InstanceHistory>>();

  /** Records a restart that created `replacement`. A new spec version resets the count (ORCH-53). */
  record(replacement: StoredTask): void {
    const { maxAttempts, window } = restartPolicyOf(replacement.Spec);
    if (maxAttempts === 0 || !replacement.ServiceID) return;
    let instances = this.#services.get(replacement.ServiceID);
    if (!instances) {
      instances = new Map();
      this.#services.set(replacement.ServiceID, instances);
    }
    const key = slotKey(replacement.ServiceID, replacement.Slot, replacement.NodeID);
    const specVersion = replacement.SpecVersion?.Index;
    let instance = instances.get(key);
    if (!instance || instance.specVersion !== specVersion) {
      instance = { specVersion, restarts: 0, created: [] };
      instances.set(key, instance);
    }
    instance.restarts++;
    if (window > 0) instance.created.push(parseTimestamp(replacement.CreatedAt));
  }

  /**
   * Returns true if a task has restart attempts left (ORCH-53, ORCH-54). `nodeID` identifies the instance of a task
   * without a slot. Jobs don't pass it, so MaxAttempts doesn't limit global jobs (ORCH-43).
   */
  allows(task: StoredTask, nodeID: string | undefined): boolean {
    const { maxAttempts, window } = restartPolicyOf(task.Spec);
    if (maxAttempts === 0 || !task.ServiceID) return true;
    const instance = this.#services.get(task.ServiceID)?.get(slotKey(task.ServiceID, task.Slot, nodeID));
    if (!instance || instance.specVersion !== task.SpecVersion?.Index) return true;
    if (window === 0) return instance.restarts < maxAttempts;
    const until = parseTimestamp(statusTime(task));
    const since = until - window;
    // Drop the restarts that are older than the restart window, since they can never count again.
    while (instance.created.length > 0 && instance.created[0]! <= since) instance.created.shift();
    let counted = instance.created.length;
    while (counted > 0 && instance.created[counted - 1]! >= until) counted--;
    return counted < maxAttempts;
  }

  /** Forgets a service that was deleted (ORCH-27). */
  forget(serviceID: string): void {
    this.#services.delete(serviceID);
  }

  clear(): void {
    this.#services.clear();
  }
}
