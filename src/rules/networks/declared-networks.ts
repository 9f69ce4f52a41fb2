// The networks that a stack's services join, with the subnets that the files give them.

import { parsePrefix } from '../../simulation/network/ipam';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import type { StackView } from '../../stack/checks/stack-view';
import type { ComposeNetwork } from '../../stack/compose/types';
import { joinedNetworks } from '../../stack/convert/objects';
import type { Path } from '../../stack/yaml/values';

/** Drivers whose networks span only one node. */
const localDrivers = new Set(['bridge', 'host', 'null', 'macvlan', 'ipvlan', 'nat', 'transparent', 'l2bridge']);

export const hasLocalDriver = (network: ComposeNetwork | undefined): boolean =>
  !network?.external && localDrivers.has(network?.driver ?? '');

type Prefix = NonNullable<ReturnType<typeof parsePrefix>>;

export interface Subnet {
  readonly network: string;
  readonly text: string;
  /** Undefined for a subnet that isn't in the files. */
  readonly path?: Path;
}

export interface DeclaredNetwork {
  readonly name: string;
  readonly isExternal: boolean;
  readonly subnets: readonly (Required<Subnet> & { readonly prefix: Prefix })[];
  readonly invalid: readonly { readonly text: string; readonly path: Path }[];
}

/** Lists the joined networks that span the swarm. */
export const listSwarmNetworks = memoizeByObject(({ config }: StackView) =>
  [...joinedNetworks(config)].flatMap((name): DeclaredNetwork | [] => {
    const network = config.networks[name];
    if (hasLocalDriver(network)) return [];

    const written = (network?.ipam?.config ?? []).map(({ subnet: text = '' }, index) => ({
      text,
      prefix: parsePrefix(text),
      path: ['networks', name, 'ipam', 'config', index, 'subnet'],
    }));
    return {
      name,
      isExternal: Boolean(network?.external),
      subnets: written.flatMap(({ text, prefix, path }) => (prefix ? { network: name, text, prefix, path } : [])),
      invalid: written.filter(({ text, prefix }) => text !== '' && !prefix),
    };
  }),
);

/** Lists the networks that the stack creates for the whole swarm. */
export const listCreatedNetworks = (view: StackView): DeclaredNetwork[] =>
  listSwarmNetworks(view).filter(({ isExternal }) => !isExternal);

export const listRunningSubnets = ({ IPAM }: NonNullable<ClusterView['networks']>[number]): string[] =>
  (IPAM?.Config ?? []).flatMap(({ Subnet = '' }) => (parsePrefix(Subnet) ? Subnet : []));
