import type { Config, Secret } from '../../../api';
import { compareTaskStates } from '../../../api';
import type { StoredTask } from '../objects';
import type { Store } from '../store';
import type { Assignments } from './ports';

/** The task fields whose changes aren't sent to the agent: it reports them itself, or they change with every write. */
const own: ReadonlySet<string> = new Set(['Status', 'Version', 'UpdatedAt']);

/**
 * Returns true if two versions of a task are equivalent for its agent. Compares by reference, because versions share
 * their unchanged parts.
 */
export function sameForAgent(a: StoredTask, b: StoredTask): boolean {
  return differsNowhere(a, b) && differsNowhere(b, a);
}

function differsNowhere(a: StoredTask, b: StoredTask): boolean {
  for (const key in a) {
    if (a[key as keyof StoredTask] !== b[key as keyof StoredTask] && !own.has(key)) return false;
  }
  return true;
}

/**
 * Returns true if a task's state is ASSIGNED or later. That includes finished tasks, whose containers the agent keeps
 * until they are removed.
 */
export function concernsAgent(task: StoredTask): boolean {
  return compareTaskStates(task.Status.State, 'assigned') >= 0;
}

/** Returns the complete set of tasks that a node must run, keep or stop (ORCH-106). */
export function completeAssignments(store: Store, nodeID: string): Assignments {
  const update = [...store.tasksOnNode(nodeID).values()].filter(concernsAgent);
  return { type: 'complete', update, remove: [], ...references(store, update) };
}

export function incrementalAssignments(
  store: Store,
  update: readonly StoredTask[],
  remove: readonly string[],
): Assignments {
  return { type: 'incremental', update, remove, ...references(store, update) };
}

const noReferences = { secrets: [], configs: [] };

function references(store: Store, tasks: readonly StoredTask[]): Pick<Assignments, 'secrets' | 'configs'> {
  if (store.count('secret') + store.count('config') === 0) return noReferences;
  const secrets = new Map<string, Secret>();
  const configs = new Map<string, Config>();
  for (const task of tasks) {
    for (const { SecretID } of task.Spec.ContainerSpec?.Secrets ?? []) {
      const secret = store.get('secret', SecretID);
      if (secret) secrets.set(SecretID, secret);
    }
    for (const { ConfigID } of task.Spec.ContainerSpec?.Configs ?? []) {
      const config = store.get('config', ConfigID);
      if (config) configs.set(ConfigID, config);
    }
  }
  return { secrets: [...secrets.values()], configs: [...configs.values()] };
}
