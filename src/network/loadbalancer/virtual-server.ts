import type { Stay } from '../libnetwork';
import { openEarlier } from '../libnetwork';
import type { Seen, Sight } from '../records/endpoint-record';
import type { EndpointTable } from '../records/endpoint-table';

/** Backends of a service, the one that this node met last in front (DISC-72). Those that stop take no new connections. */
export function destinations(table: EndpointTable, sight: Sight, serviceID: string): Seen[] {
  const result: Seen[] = [];
  for (const entry of table.index.service(serviceID)?.entries ?? []) {
    const seen = sight.see(entry);
    if (seen) result.push(seen);
  }
  return result.sort((a, b) => b.since - a.since || b.entry.head.sequence - a.entry.head.sequence);
}

/** The round-robin pointers of one node's virtual servers, one for each network and service (DISC-70, DISC-72). */
export class RoundRobin {
  readonly #last = new Map<string, string>();

  /** The last destination by network and service. */
  get state(): readonly (readonly [key: string, destination: string])[] {
    return [...this.#last];
  }

  restore(last: readonly (readonly [key: string, destination: string])[]): void {
    for (const [key, destination] of last) this.#last.set(key, destination);
  }

  /**
   * The backend of an open connection, even one that stops (DISC-110). A new connection gets the destination after the last
   * one, or the first when that one is gone or there was none.
   */
  next(networkID: string, serviceID: string, list: readonly Seen[], stays: Stay = false): Seen | undefined {
    const kept = stays && list.find(({ record }) => record.endpointIP === stays);
    if (kept) return kept;
    const key = `${networkID} ${serviceID}`;
    const last = this.#last.get(key);
    const place = last === undefined ? -1 : list.findIndex((seen) => seen.entry.key === last);
    const first = stays === true && place >= 0 ? place : place + 1;
    for (let step = 0; step < list.length; step++) {
      const chosen = list[(first + step) % list.length]!;
      if (chosen.record.serviceDisabled) continue;
      this.#last.set(key, chosen.entry.key);
      return chosen;
    }
    return stays === openEarlier ? list[0] : undefined;
  }

  forget(networkID: string): void {
    for (const key of this.#last.keys()) if (key.startsWith(`${networkID} `)) this.#last.delete(key);
  }
}

/** The service whose VIP an address is on a network, as a node knows it. A VIP is served until the last backend is gone (DISC-53). */
export function serviceOfVip(table: EndpointTable, sight: Sight, address: string): Seen | undefined {
  let former: Seen | undefined;
  for (const backends of table.index.allServices()) {
    for (const entry of backends.entries) {
      const seen = sight.see(entry);
      if (!seen) continue;
      if (seen.record.virtualIP === address) return seen;
      if (table.faceOf(backends.serviceID, sight.joinedAt)?.record.virtualIP === address) former ??= seen;
      // All backends of a service have one VIP; only dnsrr ones, with none, say nothing about it.
      if (seen.record.virtualIP !== '') break;
    }
  }
  return former;
}

/** The service that publishes a port on the ingress network, as a node knows it (DISC-71, ALLOC-58). */
export function serviceOfPort(
  table: EndpointTable,
  sight: Sight,
  protocol: string,
  port: number,
): { readonly seen: Seen; readonly targetPort: number } | undefined {
  for (const backends of table.index.allServices()) {
    for (const entry of backends.entries) {
      const seen = sight.see(entry);
      if (!seen) continue;
      const config = seen.record.ingressPorts.find(
        (one) => (one.Protocol ?? 'tcp') === protocol && one.PublishedPort === port,
      );
      if (config) return { seen, targetPort: config.TargetPort ?? port };
    }
  }
  return undefined;
}
