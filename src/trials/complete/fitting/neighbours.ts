import type { Service } from '../../../api';
import { closestSpelling } from '../../../formats/spelling';
import { quoteIfNeeded } from '../../../formats/words';
import type { ComposeConfig } from '../../../stack/compose/types';
import { scopedName, shortName } from '../../../stack/convert/namespace';
import type { Assumption } from './assumption';

/** A service of another stack on a shared network. */
export interface Neighbour {
  readonly host: string;
  readonly network: string;
}

/** Matches the errors of programs for a name that doesn't resolve, and captures the name. */
export const unknownHost = /(?:upstream|host name|resolve host:?|bad address|ENOTFOUND) ["']?([\w.-]+)/;

/**
 * Returns the hosts that tasks on external networks fail to resolve, which other stacks may provide. A name close to
 * one of the stack's own services counts as a typo instead.
 */
export function missedNeighbours(
  pending: readonly { readonly service: string; readonly message: string }[],
  { services, networks }: ComposeConfig,
  stack: string,
): Neighbour[] {
  const found = pending.flatMap(({ service, message }) => {
    const host = unknownHost.exec(message)?.[1]?.replace(/^tasks\./, '');
    const name = Object.keys(services).find((key) => scopedName(stack, key) === service);
    const joined = Object.keys(services[name ?? '']?.networks ?? {}).find((key) => networks[key]?.external);
    if (host === undefined || joined === undefined) return [];
    if (Object.hasOwn(services, shortName(stack, host))) return [];
    // Short names resemble each other by chance, so they aren't checked for typos.
    if (host.length > 3 && closestSpelling(host, Object.keys(services)) !== undefined) return [];
    return [[host, { host, network: networks[joined]?.name ?? joined }] as const];
  });
  return [...new Map(found).values()];
}

/** The ports on which an assumed service of another stack listens, besides those that the stack names. */
const usualPorts = '80 443 1883 3000 3306 5432 5672 6379 8000 8080 9000 9092 9200 27017';

const nameOf = ({ host }: Neighbour): string => host.replaceAll('.', '-');

const neighbourCommand = (neighbour: Neighbour): string =>
  `docker service create --detach --name ${quoteIfNeeded(nameOf(neighbour))} --network ${quoteIfNeeded(`name=${neighbour.network},alias=${neighbour.host}`)} IMAGE`;

export const neighbourAssumption = (neighbour: Neighbour): Assumption => ({
  kind: 'neighbour',
  name: neighbour.host,
  line: neighbourCommand(neighbour),
});

export function neighbourService(neighbour: Neighbour): Service {
  const Name = nameOf(neighbour);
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
        Networks: [{ Target: neighbour.network, Aliases: [neighbour.host] }],
      },
      EndpointSpec: { Mode: 'vip' },
    },
    Endpoint: { Spec: {} },
  };
}
