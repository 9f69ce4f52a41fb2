// Invents the external networks of stack files, so that a plan needs no swarm.

import type { NetworkResource } from '../../../api';
import { quoteIfNeeded } from '../../../formats/words';
import type { ComposeConfig } from '../../../stack/compose/types';
import { scopedName, stackLabel } from '../../../stack/convert/namespace';
import { defaultNetwork, networksOf } from '../../../stack/convert/objects';
import type { NamedStack } from '../../../stack/project/together';
import { listSharedObjects } from '../../../stack/project/together';

const ownNetworks = new Set(['bridge', 'host', 'ingress', 'none', defaultNetwork]);

/** Docker's default subnet has 253 addresses. The nodes, global services and restarting tasks need some of them. */
const addressesInDefaultSubnet = 200;

/** The stacks to which networks belong, by the networks' names. */
export type NetworkOwners = ReadonlyMap<string, string>;

/**
 * A network with a stack's prefix comes from that stack, if the stack creates it. Inventing it as made by hand would make
 * Docker refuse the stack. Only the stack's `earlier` files can show that it took the network from elsewhere.
 */
export function findNetworkOwners(stacks: readonly NamedStack[], earlier: readonly NamedStack[] = []): NetworkOwners {
  const listNetworks = (named: NamedStack, role: 'needs' | 'creates') =>
    listSharedObjects(named, role).flatMap(({ section, name }) => (section === 'networks' ? name : []));
  const wasBorrowed = (stack: string, name: string) =>
    earlier.some(
      (old) =>
        old.stack === stack &&
        listNetworks(old, 'needs').includes(name) &&
        !listNetworks(old, 'creates').includes(name),
    );

  return new Map(
    stacks.flatMap((named) =>
      listNetworks(named, 'creates')
        .filter((name) => name.startsWith(scopedName(named.stack, '')) && !wasBorrowed(named.stack, name))
        .map((name) => [name, named.stack] as const),
    ),
  );
}

/** Returns the external networks that services join. A crowded one gets a large subnet, which can't run full. */
export function assumedNetworks(config: ComposeConfig, owners?: NetworkOwners): NetworkResource[] {
  const addresses = new Map<string, number>();
  for (const service of Object.values(config.services)) {
    for (const key of networksOf(service)) {
      const { external, name = key } = config.networks[key] ?? {};
      if (!external || ownNetworks.has(name)) continue;

      addresses.set(name, (addresses.get(name) ?? 0) + 1 + (service.deploy?.replicas ?? 1));
    }
  }

  let large = 0;
  return [...addresses].map(([Name, count]) => ({
    Name,
    Id: Name,
    Created: '',
    Scope: 'swarm',
    Driver: 'overlay',
    EnableIPv6: false,
    IPAM: {
      Driver: 'default',
      Options: null,
      Config: count > addressesInDefaultSubnet ? [{ Subnet: `10.${140 + large++}.0.0/16` }] : [],
    },
    Internal: false,
    Attachable: true,
    Ingress: false,
    ConfigFrom: { Network: '' },
    ConfigOnly: false,
    Containers: null,
    Options: null,
    Labels: owners?.has(Name) ? { [stackLabel]: owners.get(Name) ?? '' } : null,
  }));
}

export function networkCommand({ Name, IPAM, Labels }: NetworkResource): string {
  const labels = Object.entries(Labels ?? {}).map((label) => `--label ${quoteIfNeeded(label.join('='))}`);
  const subnets = (IPAM.Config ?? []).map(({ Subnet }) => `--subnet ${quoteIfNeeded(Subnet ?? '')}`);
  return ['docker network create --driver overlay', ...subnets, ...labels, quoteIfNeeded(Name)].join(' ');
}
