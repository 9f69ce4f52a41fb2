import { joinHostPort } from '../../../formats/host-port';
import type { Micros, Timer } from '../../runtime';
import { second } from '../../runtime';
import type { ControlContext, ControlLoop } from '../control-loop';
import type { StoredNode } from '../objects';
import { StatusError } from '../status-error';
import type { Watch } from '../store';
import { StoreError } from '../store';
import type { Raft } from './raft';

/** The delay before retrying a role change that failed (CTRL-20). */
const retryInterval = 5 * second;
const promotionDuration: readonly [Micros, Micros] = [second, 3 * second];
const demotionDuration: readonly [Micros, Micros] = [second / 200, second / 30];
/**
 * The time from a promoted node's new certificate to its raft membership. The node refuses requests meanwhile
 * (CTRL-62).
 */
const managerStartDuration: Micros = second / 5;
/**
 * The number of extra writes that a real engine makes to a node after a role change, as the node requests a
 * certificate, receives it and registers with it.
 */
const laterWrites = { manager: 4, worker: 1 } as const;
const writeGap: Micros = second / 50;
/** The port on which managers listen (CTRL-43). */
const managerPort = 2377;

/**
 * Reconciles each node's actual role with its desired role; no other loop changes the actual role (CTRL-20 to 22). A
 * promotion takes 1 to 3 s, for the certificate and the manager's start. A demotion finishes before the next command. A
 * promoted node becomes a raft member only after its manager has started.
 */
export class RoleManager implements ControlLoop {
  readonly #context: ControlContext;
  readonly #raft: Raft;
  readonly #pending = new Map<string, Timer>();
  #watch: Watch | undefined;

  constructor(context: ControlContext, raft: Raft) {
    this.#context = context;
    this.#raft = raft;
  }

  start(): void {
    if (this.#watch) return;
    const { store } = this.#context;
    for (const node of store.all('node')) this.#checkNode(node);
    this.#watch = store.watch(['node'], (changes) => {
      for (const { action, object } of changes) {
        const node = action === 'remove' ? undefined : store.get('node', object.ID);
        if (node) this.#checkNode(node);
        else this.#forget(object.ID);
      }
    });
  }

  stop(): void {
    this.#watch?.stop();
    this.#watch = undefined;
    for (const timer of this.#pending.values()) timer.cancel();
    this.#pending.clear();
  }

  #checkNode(node: StoredNode): void {
    if (this.#isSettled(node)) this.#forget(node.ID);
    else if (!this.#pending.has(node.ID)) {
      const [least, most] = node.Spec.Role === 'manager' ? promotionDuration : demotionDuration;
      this.#reconcileLater(node.ID, this.#context.random.integer(least, most));
    }
  }

  #isSettled(node: StoredNode): boolean {
    if (node.Role !== node.Spec.Role) return false;
    return node.Role !== 'manager' || this.#raft.isMember(node.ID) || this.#raft.isLost(node.ID);
  }

  #forget(nodeID: string): void {
    this.#pending.get(nodeID)?.cancel();
    this.#pending.delete(nodeID);
  }

  #reconcileLater(nodeID: string, delay: Micros): void {
    const timer = this.#context.sim.after(delay, () => {
      this.#pending.delete(nodeID);
      const node = this.#context.store.get('node', nodeID);
      if (!node || this.#isSettled(node)) return;
      const again = this.#reconcile(node);
      if (again !== undefined && this.#watch) this.#reconcileLater(nodeID, again);
    });
    this.#pending.set(nodeID, timer);
  }

  /** Takes the next step of a role change. Returns the delay until the following step, or undefined if done. */
  #reconcile(node: StoredNode): Micros | undefined {
    try {
      return node.Spec.Role === 'manager' ? this.#promote(node) : this.#demote(node);
    } catch (error) {
      if (error instanceof StatusError || error instanceof StoreError) return retryInterval;
      throw error;
    }
  }

  /** Promotes a node. An unreachable node can neither renew its certificate nor join, so it is retried. */
  #promote(node: StoredNode): Micros | undefined {
    if (node.Status.State !== 'ready') return retryInterval;
    if (node.Role === 'worker') {
      this.#setRole(node);
      return managerStartDuration;
    }
    this.#raft.addMember(node.ID, joinHostPort(node.Status.Addr ?? '', managerPort));
    return undefined;
  }

  #demote(node: StoredNode): Micros | undefined {
    if (this.#raft.isMember(node.ID)) {
      if (!this.#raft.canRemoveMember(node.ID)) return retryInterval;
      if (this.#raft.leader === node.ID) {
        // Transfer leadership first; the next leader finishes the demotion (CTRL-22).
        return this.#raft.transferLeadership() ? undefined : retryInterval;
      }
      this.#raft.removeMember(node.ID);
    }
    this.#setRole(node);
    return undefined;
  }

  #setRole(node: StoredNode): void {
    const { sim, store } = this.#context;
    store.update((tx) => tx.update('node', { ...node, Role: node.Spec.Role }));
    for (let turn = 1; turn <= laterWrites[node.Spec.Role]; turn++) {
      sim.after(turn * writeGap, () => {
        const now = this.#watch && store.get('node', node.ID);
        if (now) store.update((tx) => tx.update('node', { ...now }));
      });
    }
  }
}
