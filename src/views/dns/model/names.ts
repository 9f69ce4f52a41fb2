import type { NetworkResource, Service, Task } from '../../../api';
import { shortName as nameInStack, stackLabel } from '../../../stack/convert/namespace';
import type { TriedConnection } from '../../../trials/connections/connection';
import { formatQueryInput } from './query-input';

/**
 * Strips the 25-character IDs from a container name: `web.1.<task>` becomes `web.1`, `util.<node>.<task>` becomes
 * `util`.
 */
export function shortName(container: string): string {
  return container.replace(/(\.[0-9a-z]{25})+$/, '');
}

/** Adds the stack's prefix to a name as the trees show it. Any other name stays, as does one that two stacks have. */
export function expandShortName(name: string, services: readonly Service[]): string {
  const [only, ...others] = services.filter(
    ({ Spec }) => Spec.Name === name || nameInStack(Spec.Labels?.[stackLabel] ?? '', Spec.Name) === name,
  );
  return only && others.length === 0 ? only.Spec.Name : name;
}

/** Lists the names that a service connects to, broken ones first, and then the same names with their ports. */
export function declaredNames(connections: readonly TriedConnection[]): string[] {
  const outgoing = connections
    .filter(({ kind }) => kind === 'reference' || kind === 'upstream')
    .sort((a, b) => Number(b.result === 'fails') - Number(a.result === 'fails'));
  return [...new Set([...outgoing.map(({ host }) => host), ...outgoing.map(formatQueryInput)])];
}

/** Lists the names that should resolve: services and aliases, also with `tasks.` or their network, and containers. */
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
    // A service without an overlay network has no DNS name (DISC-39).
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
