import type { ControlContext } from '../control-loop';
import type { ObjectKind, StoredObjects } from '../objects';
import { StatusError } from '../status-error';
import type { Transaction } from '../store';
import { StoreError } from '../store';
import type { TaskCounts } from './service-statuses';

/** The control API's interface to raft. */
interface Membership {
  isMember(nodeID: string): boolean;
  /** Returns true if a quorum stays reachable without this node (CTRL-21). */
  canRemoveMember(nodeID: string): boolean;
}

export interface ControlAPIContext extends ControlContext {
  readonly membership: Membership;
  /**
   * Task counts, maintained for a live swarm because views poll constantly. If absent, tasks are counted per request.
   */
  readonly counts?: TaskCounts;
}

/**
 * Returns the object with this full ID, or throws NotFound. The engine resolves names and prefixes beforehand (API-24).
 */
export function requireObject<K extends ObjectKind>({ store }: ControlContext, kind: K, id: string): StoredObjects[K] {
  const object = store.get(kind, id);
  if (!object) throw new StatusError('NotFound', `${kind} ${id} not found`);
  return object;
}

/**
 * Returns the object version to use for a client's update. If the client's version was current when the request was
 * recorded, it counts as current in a replay too, although version numbers may differ there.
 */
export function versionForUpdate({ random }: ControlContext, { Version }: StoredObjects[ObjectKind], Index: number) {
  const known = random.given.give('version', Index === Version.Index ? 'present' : 'other');
  return known === 'present' ? Version : { Index: Index === Version.Index ? -1 : Index };
}

/**
 * Runs a transaction and converts the store's conflicts to gRPC statuses (CTRL-16, CTRL-17). `named` is the object's
 * name for a name conflict. The store's error for a missing leader passes through.
 */
export function writeTransaction<T>({ store }: ControlContext, named: string, action: (tx: Transaction) => T): T {
  try {
    return store.update(action);
  } catch (error) {
    if (!(error instanceof StoreError)) throw error;
    if (error.reason === 'sequence conflict') throw new StatusError('Unknown', 'update out of sequence');
    if (error.reason === 'name conflict') throw new StatusError('AlreadyExists', nameConflict(error.kind, named));
    throw error;
  }
}

function nameConflict(kind: ObjectKind | undefined, name: string): string {
  const text = `${kind} ${name} already exists`;
  return kind === 'service' ? `name conflicts with an existing object: ${text}` : text;
}
