// Follows an outage from a server to the services that need it.
import { compareNatural } from '../../formats/natural';
import type { TriedConnection } from '../connections/connection';

export interface Downtime {
  readonly service: string;
  /** Null if the service doesn't recover while the node is off. */
  readonly seconds: number | null;
  /** True if the service's restart policy keeps it down even when the node is back. */
  readonly neverReturns?: true;
  /** The servers that the service needs, if their outages decide `seconds`. */
  readonly needs?: readonly string[];
}

/** Returns an outage's length for comparisons. One that ends when the node is back is shorter than an endless one. */
const lengthOf = ({ seconds, neverReturns }: Downtime): number =>
  neverReturns ? Number.POSITIVE_INFINITY : (seconds ?? Number.MAX_VALUE);

/**
 * Extends each outage to the longest outage among the servers that the service needs, directly or through others.
 * `clients` keep their tasks in the copy, but lose a server. Their real programs may end or become unhealthy.
 */
export function withClients(
  outages: readonly Downtime[],
  connections: readonly TriedConnection[],
): { readonly down: Downtime[]; readonly clients: Downtime[] } {
  const links = connections
    .filter(({ kind, result }) => (kind === 'reference' || kind === 'upstream') && result !== 'fails')
    .flatMap(({ service, leadsTo = [] }) => leadsTo.map((server) => ({ client: service, server, servers: leadsTo })));
  const linksTo = Map.groupBy(links, ({ server }) => server);

  const affected = new Map(outages.map((outage) => [outage.service, outage]));
  const lengthFor = (service: string) => lengthOf(affected.get(service) ?? { service, seconds: 0 });
  // With the longest outages first, each client is reached only a few times.
  const queue = outages.toSorted((a, b) => Math.sign(lengthOf(b) - lengthOf(a)) || 0);
  for (const outage of queue) {
    for (const { client, servers } of linksTo.get(outage.service) ?? []) {
      // If several services share the name, one of them is enough.
      const length = lengthOf(outage);
      if (lengthFor(client) >= length || servers.some((server) => lengthFor(server) < length)) continue;

      const extended = { ...outage, service: client, needs: servers };
      affected.set(client, extended);
      queue.push(extended);
    }
  }

  const stopped = new Set(outages.map(({ service }) => service));
  const all = [...affected.values()].sort((a, b) => compareNatural(a.service, b.service));
  return {
    down: all.filter(({ service }) => stopped.has(service)),
    clients: all.filter(({ service }) => !stopped.has(service)),
  };
}
