import type { NetworkAttachment, SwarmNetwork } from '../../../api';
import type { StoredService, StoredTask } from '../objects';
import type { Store } from '../store';
import { needsIngress } from './endpoints';
import type { HeldAddress, NetworkAllocations } from './networks';

/** Thrown when a task can't be allocated. `blockedBy` is the ID of the blocking network. */
export class BlockedError extends Error {
  constructor(
    readonly blockedBy: string,
    message: string,
  ) {
    super(message);
  }
}

/**
 * Returns a new task's attachments: ingress, then its spec's networks in order (ALLOC-40), with their aliases
 * (ALLOC-41). Skips missing networks (ALLOC-35). A task created with attachments, as for `docker run`, keeps them
 * (ALLOC-45).
 */
export function attachmentsOf(
  task: StoredTask,
  service: StoredService | undefined,
  ingress: SwarmNetwork | undefined,
  store: Store,
): NetworkAttachment[] {
  if (task.NetworksAttachments?.length) {
    return task.NetworksAttachments.map((given) => ({ ...given, Network: current(store, given.Network) }));
  }
  const attachments: NetworkAttachment[] = [];
  if (service && ingress && needsIngress(service.Spec)) attachments.push({ Network: ingress });
  const own = task.Spec.Networks;
  for (const config of own?.length ? own : (service?.Spec.Networks ?? [])) {
    const network = config.Target ? store.get('network', config.Target) : undefined;
    if (!network) continue;

    // A network that is named twice has one attachment, with the last aliases that are given for it.
    const earlier = attachments.findIndex((other) => other.Network.ID === network.ID);
    attachments[earlier < 0 ? attachments.length : earlier] = {
      ...(earlier < 0 ? { Network: network } : attachments[earlier]!),
      ...(config.Aliases?.length ? { Aliases: config.Aliases } : {}),
      ...(config.DriverOpts ? { DriverOpts: config.DriverOpts } : {}),
    };
  }
  return attachments;
}

function current(store: Store, network: SwarmNetwork): SwarmNetwork {
  return store.get('network', network.ID) ?? network;
}

/** Tracks the addresses of tasks, in memory only (ALLOC-40, ALLOC-24 … ALLOC-26). */
export class TaskAllocations {
  readonly #networks: NetworkAllocations;
  readonly #held = new Map<string, readonly HeldAddress[]>();

  constructor(networks: NetworkAllocations) {
    this.#networks = networks;
  }

  /**
   * Claims one address on each network that isn't node-local. If any network has none, claims nothing and throws
   * BlockedError.
   */
  allocate(taskID: string, attachments: readonly NetworkAttachment[]): NetworkAttachment[] {
    const taken: HeldAddress[] = [];
    const result: NetworkAttachment[] = [];
    for (const attachment of attachments) {
      try {
        const { Network, Addresses } = attachment;
        const wanted = Addresses?.[0];
        const held = wanted
          ? this.#networks.takeAddress(Network.ID, wanted)
          : this.#networks.newAddress(Network.ID, taskID);
        if (held) taken.push(held);
        result.push(held ? Object.assign({}, attachment, { Addresses: [held.address] }) : attachment);
      } catch (error) {
        for (const held of taken) this.#networks.releaseAddress(held);
        const { ID, Spec } = attachment.Network;
        throw new BlockedError(ID, `network ${Spec.Name}: ${(error as Error).message}`);
      }
    }
    // Copy the arrays to drop their spare capacity, since every task keeps them.
    if (taken.length > 0) this.#held.set(taskID, taken.slice());
    return result.slice();
  }

  /** Reclaims the addresses of a stored task (ALLOC-5). */
  restore(task: StoredTask): void {
    const taken: HeldAddress[] = [];
    for (const { Network, Addresses } of task.NetworksAttachments ?? []) {
      if (!Addresses?.[0]) continue;
      try {
        const held = this.#networks.takeAddress(Network.ID, Addresses[0]);
        if (held) taken.push(held);
      } catch {
        // The network is gone or the address is taken, so there is nothing to release later.
      }
    }
    if (taken.length > 0) this.#held.set(task.ID, taken);
  }

  /** Releases a task's addresses. Returns true if it had any. */
  release(taskID: string): boolean {
    const held = this.#held.get(taskID);
    if (!held) return false;
    this.#held.delete(taskID);
    for (const address of held) this.#networks.releaseAddress(address);
    return true;
  }
}
