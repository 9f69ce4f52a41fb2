import type { Service } from '../../api';
import { closest } from '../../formats/spelling';
import { quoted } from '../../formats/words';
import type { ComposeConfig } from '../compose/types';
import { scopedName } from '../convert/namespace';

/** A service of another stack, on a network that both join. */
export interface Neighbour {
  readonly host: string;
  readonly network: string;
}

/** Matches the errors of programs for a name that doesn't resolve, and captures the name. */
export const unknownHost = /(?:upstream|host name|resolve host:?|bad address|ENOTFOUND) ["']?([\w.-]+)/;

/**
 * Hosts that tasks miss and that other stacks may have: those of services on external networks. A name that is almost one of the
 * stack's own is a mistake.
 */
export function missedNeighbours(
  pending: readonly { readonly service: string; readonly message: string }[],
  { services, networks }: ComposeConfig,
  stack: string,
): Neighbour[] {
  const found = pending.flatMap(({ service, message }) => {
    const host = unknownHost.exec(message)?.[1]?.replace(/^tasks\./, '');
    const name = Object.keys(services).find((one) => scopedName(stack, one) === service);
    const joined = Object.keys(services[name ?? '']?.networks ?? {}).find((key) => networks[key]?.external);
    if (host === undefined || joined === undefined) return [];
    // Short names are near each other by chance.
    if (host.length > 3 && closest(host, Object.keys(services)) !== undefined) return [];
    return [[host, { host, network: networks[joined]?.name ?? joined }] as const];
  });
  return [...new Map(found).values()];
}

/** It answers on these besides those that the stack names with it. */
const usualPorts = '80 443 1883 3000 3306 5432 5672 6379 8000 8080 9000 9092 9200 27017';

const nameOf = ({ host }: Neighbour): string => host.replaceAll('.', '-');

export const neighbourCommand = (one: Neighbour): string =>
  `docker service create --detach --name ${nameOf(one)} --network name=${quoted(one.network)},alias=${one.host} IMAGE`;

/** As the description of a cluster has it. */
export function neighbourService(one: Neighbour): Service {
  const Name = nameOf(one);
  return {
    ID: Name,
    Version: { Index: 0 },
    CreatedAt: '',
    UpdatedAt: '',
    Spec: {
      Name,
      Mode: { Replicated: { Replicas: 1 } },
      TaskTemplate: {
        ContainerSpec: { Image: `neighbours/${Name.toLowerCase()}`, Env: [`PORTS=${usualPorts}`] },
        Networks: [{ Target: one.network, Aliases: [one.host] }],
      },
      EndpointSpec: { Mode: 'vip' },
    },
    Endpoint: { Spec: {} },
  };
}
