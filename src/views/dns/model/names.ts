import type { NetworkResource, Service, Task } from '../../../api';

/** `web.1` of `web.1.<task>`, `util` of `util.<node>.<task>`; IDs have 25 digits. */
export function shortName(container: string): string {
  return container.replace(/(\.[0-9a-z]{25})+$/, '');
}

/** What can be asked for with hope of an answer: services, their tasks, aliases, containers, each also with its network. */
export function knownNames(
  services: readonly Service[],
  tasks: readonly Task[],
  networks: readonly Pick<NetworkResource, 'Id' | 'Name'>[],
): string[] {
  const networkNames = new Map(networks.map((network) => [network.Id, network.Name]));
  const names = new Set<string>();
  const qualified = new Set<string>();
  const serviceNames = new Map<string, string>();
  for (const service of services) {
    const name = service.Spec.Name;
    serviceNames.set(service.ID, name);
    const attachments = service.Spec.TaskTemplate.Networks ?? service.Spec.Networks ?? [];
    // A service on no overlay has no name anywhere (DISC-39).
    if (attachments.length === 0) continue;
    for (const attachment of attachments) {
      const network = networkNames.get(attachment.Target ?? '');
      for (const known of [name, ...(attachment.Aliases ?? [])]) {
        names.add(known);
        names.add(`tasks.${known}`);
        if (network) qualified.add(`${known}.${network}`);
      }
    }
  }
  const containers = new Set<string>();
  for (const task of tasks) {
    const service = serviceNames.get(task.ServiceID ?? '');
    if (!service || task.Status.State !== 'running' || !names.has(service)) continue;
    containers.add(`${service}.${task.Slot || task.NodeID}.${task.ID}`);
  }
  return [...[...names].sort(), ...[...qualified].sort(), ...[...containers].sort()];
}
