// Invents the external networks of stack files, so that a plan needs no swarm.

import type { NetworkResource } from '../../../api';
import { quoteIfNeeded } from '../../../formats/words';
import type { ComposeConfig } from '../../../stack/compose/types';
import { defaultNetwork, networksOf } from '../../../stack/convert/objects';

const ownNetworks = new Set(['bridge', 'host', 'ingress', 'none', defaultNetwork]);

/** Docker's default subnet has 253 addresses. The nodes, global services and restarting tasks need some of them. */
const addressesInDefaultSubnet = 200;

/** Returns the external networks that services join. A crowded one gets a large subnet, which can't run full. */
export function assumedNetworks(config: ComposeConfig): NetworkResource[] {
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
    Labels: null,
  }));
}

export function networkCommand({ Name, IPAM }: NetworkResource): string {
  const subnets = (IPAM.Config ?? []).map(({ Subnet }) => `--subnet ${quoteIfNeeded(Subnet ?? '')}`);
  return ['docker network create --driver overlay', ...subnets, quoteIfNeeded(Name)].join(' ');
}
