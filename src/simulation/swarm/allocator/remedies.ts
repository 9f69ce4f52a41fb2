import type { StoredNetwork, StoredTask } from '../objects';
import type { Store } from '../store';

const subnetOf = ({ IPAMOptions, Spec }: StoredNetwork): string =>
  (IPAMOptions ?? Spec.IPAMOptions)?.Configs?.map(({ Subnet }) => Subnet).join(', ') || 'its subnet';

function moreAddresses(network: StoredNetwork): string[] {
  const { Name } = network.Spec;
  return [
    `remove tasks or services from the network ${Name}: ${subnetOf(network)} has no address left`,
    `use a network with a larger subnet than ${subnetOf(network)}`,
  ];
}

/** Returns the exhausted network that the allocator's `reason` names, if any. */
export function fullNetwork(store: Store, reason: string): StoredNetwork | undefined {
  if (!reason.includes('available IP')) return undefined;
  return [...store.all('network')].find(
    ({ ID, Spec }) => reason.includes(`network ${Spec.Name}:`) || reason.includes(ID),
  );
}

/** Suggests fixes for a task that waits for networks, addresses or ports, given the allocator's `reason` (ALLOC-24). */
export function allocationRemedies(store: Store, task: StoredTask, reason: string): string[] {
  const service = store.get('service', task.ServiceID ?? '');
  const targets = service?.Spec.TaskTemplate.Networks ?? service?.Spec.Networks ?? task.Spec.Networks ?? [];
  const networks = [...store.all('network')].filter(
    ({ ID, Spec }) => Spec.Ingress || targets.some(({ Target }) => Target === ID || Target === Spec.Name),
  );
  if (reason.includes('Pool overlaps')) {
    return networks
      .filter(({ Allocated, Predefined }) => !Allocated && !Predefined)
      .map(({ Spec }) => `recreate the network ${Spec.Name} with a subnet that no other network has`);
  }
  const full = fullNetwork(store, reason);
  if (full) return moreAddresses(full);
  if (reason.includes('requested bit is already allocated')) {
    return ['publish another port, or remove the service that has it'];
  }
  if (reason.includes('ingress network is missing')) return ['create an ingress network'];
  if (reason.includes('address pool'))
    return ['remove networks that are not needed, or give this network its own subnet'];
  return [];
}

/** Suggests fixes for a task that waits until its node's load balancer has an address (ORCH-114). */
export function attachmentRemedies(store: Store, task: StoredTask): string[] {
  return networksWithoutBalancer(store, task).flatMap(moreAddresses);
}

/** Returns the networks on which a waiting task's node has no load balancer address. */
export function networksWithoutBalancer(store: Store, task: StoredTask): StoredNetwork[] {
  if (task.Status.State !== 'preparing') return [];
  const held = new Set(store.get('node', task.NodeID ?? '')?.Attachments?.map(({ NetworkID }) => NetworkID));
  return (task.NetworksAttachments ?? []).flatMap(({ Network, Addresses }) => {
    const network = store.get('network', Network.ID);
    return network && Addresses?.length && !held.has(Network.ID) ? network : [];
  });
}
