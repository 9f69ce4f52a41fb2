import { isTerminal } from '../../../api';
import type { NodeLoadBalancer, StoredNode, StoredTask } from '../objects';
import type { HeldAddress, NetworkAllocations } from './networks';

/**
 * Returns the networks on which a task's node needs a load balancer for it; none until the task is allocated
 * (ALLOC-42).
 */
function usedNetworks(task: StoredTask | undefined): readonly string[] {
  if (!task?.NodeID || task.Status.State === 'new' || isTerminal(task.Status.State)) return [];
  return (task.NetworksAttachments ?? []).map(({ Network }) => Network.ID);
}

/**
 * Returns true if two versions of a task use the same networks on the same node. Compares by reference, because
 * versions share their unchanged parts.
 */
function usesAlike(a: StoredTask, b: StoredTask): boolean {
  return (
    a.NodeID === b.NodeID &&
    a.NetworksAttachments === b.NetworksAttachments &&
    (a.Status.State === 'new') === (b.Status.State === 'new') &&
    isTerminal(a.Status.State) === isTerminal(b.Status.State)
  );
}

/** The networks that a node started or stopped using since its last allocation. */
interface UsageChange {
  readonly begun: Set<string>;
  readonly ceased: Set<string>;
}

/** An allocated address and its entry in the node's `Attachments`. */
interface HeldAttachment {
  readonly held: HeldAddress;
  readonly told: NodeLoadBalancer;
}

const none: readonly NodeLoadBalancer[] = [];

/**
 * Tracks the addresses of nodes' load balancers: one on ingress, and one on each network that the node's tasks use
 * (ALLOC-42).
 */
export class LoadBalancerAllocations {
  readonly #networks: NetworkAllocations;
  /** The number of tasks that use a network, by node ID, then network ID. */
  readonly #uses = new Map<string, Map<string, number>>();
  readonly #held = new Map<string, Map<string, HeldAttachment>>();
  /** Each node's `Attachments` list, replaced on every change. */
  readonly #attachments = new Map<string, readonly NodeLoadBalancer[]>();
  /** The networks on which each node needs an address but has none. */
  readonly #missing = new Map<string, readonly string[]>();
  /** The networks that each node started or stopped using, and whose addresses aren't updated yet. */
  readonly #usageChanges = new Map<string, UsageChange>();
  /**
   * The nodes whose load balancer addresses are allocated, apart from pending changes. Each maps to the ID of the
   * ingress network at the time of that allocation.
   */
  readonly #upToDate = new Map<string, string | undefined>();

  constructor(networks: NetworkAllocations) {
    this.#networks = networks;
  }

  /**
   * Updates the use counts for a changed task, or a removed one if `task` is undefined. Returns true if a node may now
   * need other addresses.
   */
  count(task: StoredTask | undefined, previous: StoredTask | undefined): boolean {
    if (task && previous && usesAlike(task, previous)) return false;
    let changed = false;
    for (const id of usedNetworks(previous)) if (this.#add(previous!.NodeID!, id, -1)) changed = true;
    for (const id of usedNetworks(task)) if (this.#add(task!.NodeID!, id, 1)) changed = true;
    return changed;
  }

  /** Returns true if the node lacks a load balancer address on a network that isn't known to be full. */
  lacks(nodeID: string): boolean {
    const missing = this.#missing.get(nodeID);
    if (missing) for (const id of missing) if (!this.#networks.isFull(id)) return true;
    return false;
  }

  /** Reclaims the addresses of a stored node (ALLOC-5). */
  restore(node: StoredNode): void {
    for (const { NetworkID, Address } of node.Attachments ?? []) this.#take(node.ID, NetworkID, Address);
  }

  /**
   * Claims and releases a node's addresses to match its tasks. A failed claim is retried only on the next event of the
   * node or its tasks. Returns true if any address was released.
   */
  allocate(node: StoredNode, ingressID: string | undefined): boolean {
    const turn = this.#usageChanges.get(node.ID);
    this.#usageChanges.delete(node.ID);
    const inLine = this.#upToDate.has(node.ID) && this.#upToDate.get(node.ID) === ingressID;
    if (!inLine || this.lacks(node.ID)) return this.#allocateAll(node, ingressID);
    // Process only the networks that the node started or stopped using, since it may be on many. Those on which it
    // lacks an address are still full.
    if (!turn) return false;
    const held = this.#held.get(node.ID);
    const still = (id: string) => !turn.begun.has(id) && (id === ingressID || !turn.ceased.has(id));
    const missing = (this.#missing.get(node.ID) ?? []).filter(still);
    for (const id of turn.begun) if (!held?.has(id) && !this.#take(node.ID, id)) missing.push(id);
    this.#setMissing(node.ID, missing);
    let given = false;
    for (const id of turn.ceased) {
      if (id === ingressID || !held?.has(id)) continue;
      this.#releaseAddress(node.ID, id);
      given = true;
    }
    return given;
  }

  #setMissing(nodeID: string, missing: readonly string[]): void {
    if (missing.length > 0) this.#missing.set(nodeID, missing);
    else this.#missing.delete(nodeID);
  }

  #allocateAll(node: StoredNode, ingressID: string | undefined): boolean {
    this.#upToDate.set(node.ID, ingressID);
    const uses = this.#uses.get(node.ID);
    const held = this.#held.get(node.ID);
    const unwanted: string[] = [];
    for (const id of held?.keys() ?? []) if (id !== ingressID && !uses?.has(id)) unwanted.push(id);
    const missing: string[] = [];
    const want = (id: string) => {
      if (!held?.has(id) && !this.#take(node.ID, id)) missing.push(id);
    };
    if (ingressID !== undefined) want(ingressID);
    for (const id of uses?.keys() ?? []) want(id);
    this.#setMissing(node.ID, missing);
    for (const id of unwanted) this.#releaseAddress(node.ID, id);
    return unwanted.length > 0;
  }

  /** Returns a node's attachments, ingress first. The list stays the same object until it changes. */
  attachments(nodeID: string, ingressID: string | undefined): readonly NodeLoadBalancer[] {
    const told = this.#attachments.get(nodeID) ?? none;
    const ingress = ingressID === undefined ? undefined : this.#held.get(nodeID)?.get(ingressID)?.told;
    if (!ingress || told[0] === ingress) return told;
    const ordered = [ingress, ...told.filter((attachment) => attachment !== ingress)];
    this.#attachments.set(nodeID, ordered);
    return ordered;
  }

  /** Releases all addresses on a removed network, and returns the IDs of the nodes that had one. */
  forget(networkID: string): string[] {
    const nodes = [...this.#held].filter(([, held]) => held.has(networkID)).map(([nodeID]) => nodeID);
    for (const nodeID of nodes) {
      this.#releaseAddress(nodeID, networkID);
      this.#upToDate.delete(nodeID);
    }
    return nodes;
  }

  /** Releases a removed node's addresses. Returns true if it had any. */
  release(nodeID: string): boolean {
    const held = [...(this.#held.get(nodeID)?.keys() ?? [])];
    for (const id of held) this.#releaseAddress(nodeID, id);
    this.#missing.delete(nodeID);
    this.#held.delete(nodeID);
    this.#attachments.delete(nodeID);
    this.#upToDate.delete(nodeID);
    this.#usageChanges.delete(nodeID);
    return held.length > 0;
  }

  /** Claims an address for a node on a network. Returns false if none is available. */
  #take(nodeID: string, networkID: string, wanted?: string): boolean {
    if (wanted === undefined && this.#networks.isFull(networkID)) return false;
    try {
      const networks = this.#networks;
      const address = wanted ? networks.takeAddress(networkID, wanted) : networks.newAddress(networkID, nodeID);
      if (!address) return true;
      const entry: HeldAttachment = { held: address, told: { NetworkID: networkID, Address: address.address } };
      const held = this.#held.get(nodeID);
      if (held) held.set(networkID, entry);
      else this.#held.set(nodeID, new Map([[networkID, entry]]));
      // Use `concat`, which leaves no spare capacity, because the history keeps every version of this array.
      this.#attachments.set(nodeID, (this.#attachments.get(nodeID) ?? none).concat(entry.told));
      return true;
    } catch {
      // The failed address request is retried only on the node's next event (ALLOC-42).
      return false;
    }
  }

  #releaseAddress(nodeID: string, networkID: string): void {
    const held = this.#held.get(nodeID);
    const entry = held?.get(networkID);
    if (!entry) return;
    held!.delete(networkID);
    this.#attachments.set(
      nodeID,
      this.#attachments.get(nodeID)!.filter((other) => other !== entry.told),
    );
    this.#networks.releaseAddress(entry.held);
  }

  #noteUsageChange(nodeID: string, networkID: string, began: boolean): void {
    // Don't track changes for a node that isn't up to date, since all its addresses will be recomputed anyway.
    if (!this.#upToDate.has(nodeID)) return;
    let turn = this.#usageChanges.get(nodeID);
    if (!turn) {
      turn = { begun: new Set(), ceased: new Set() };
      this.#usageChanges.set(nodeID, turn);
    }
    (began ? turn.begun : turn.ceased).add(networkID);
    (began ? turn.ceased : turn.begun).delete(networkID);
  }

  /** Adjusts a node's use count of a network. Returns true if the node started or stopped using it. */
  #add(nodeID: string, networkID: string, change: 1 | -1): boolean {
    const uses = this.#uses.get(nodeID) ?? new Map<string, number>();
    const count = (uses.get(networkID) ?? 0) + change;
    if (count > 0) uses.set(networkID, count);
    else uses.delete(networkID);
    if (uses.size > 0) this.#uses.set(nodeID, uses);
    else this.#uses.delete(nodeID);
    if (count !== (change === 1 ? 1 : 0)) return false;
    this.#noteUsageChange(nodeID, networkID, count === 1);
    return true;
  }
}
