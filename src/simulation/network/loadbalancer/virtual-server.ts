import type { BackendAffinity } from '../libnetwork';
import { unknownBackend } from '../libnetwork';
import type { NodeTableView, VisibleEntry } from '../records/endpoint-record';
import type { EndpointTable } from '../records/endpoint-table';

/**
 * Returns a service's backends, most recently seen first (DISC-72). Stopping backends are included but take no new
 * connections.
 */
export function serviceBackends(table: EndpointTable, tableView: NodeTableView, serviceID: string): VisibleEntry[] {
  const result: VisibleEntry[] = [];
  for (const entry of table.index.service(serviceID)?.entries ?? []) {
    const seen = tableView.see(entry);
    if (seen) result.push(seen);
  }
  return result.sort((a, b) => b.since - a.since || b.entry.head.sequence - a.entry.head.sequence);
}

/** The round-robin pointers of one node's virtual servers, one for each network and service (DISC-70, DISC-72). */
export class RoundRobin {
  readonly #last = new Map<string, string>();

  /** The backend that each virtual server picked last, by network and service. */
  get state(): readonly (readonly [key: string, destination: string])[] {
    return [...this.#last];
  }

  restore(last: readonly (readonly [key: string, destination: string])[]): void {
    for (const [key, destination] of last) this.#last.set(key, destination);
  }

  /**
   * Picks a backend for a connection. An open connection keeps its backend, even one that is stopping (DISC-110). A new
   * connection gets the backend after the last one picked, or the first backend if that one is gone.
   */
  next(
    networkID: string,
    serviceID: string,
    list: readonly VisibleEntry[],
    stays: BackendAffinity = false,
  ): VisibleEntry | undefined {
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
    return stays === unknownBackend ? list[0] : undefined;
  }

  forget(networkID: string): void {
    for (const key of this.#last.keys()) if (key.startsWith(`${networkID} `)) this.#last.delete(key);
  }
}

/**
 * Finds the service with a virtual IP in a node's view. A virtual IP is served until its last backend is gone
 * (DISC-53).
 */
export function serviceOfVip(
  table: EndpointTable,
  tableView: NodeTableView,
  address: string,
): VisibleEntry | undefined {
  let former: VisibleEntry | undefined;
  for (const backends of table.servicesAt(address)) {
    for (const entry of backends.entries) {
      const seen = tableView.see(entry);
      if (!seen) continue;
      if (seen.record.virtualIP === address) return seen;
      if (table.identityOf(backends.serviceID, tableView.joinedAt)?.record.virtualIP === address) former ??= seen;
      // A service's backends share one virtual IP, so it is enough to check the first backend that has one.
      if (seen.record.virtualIP !== '') break;
    }
  }
  return former;
}

/** Finds the service that publishes an ingress port, in a node's view (DISC-71, ALLOC-58). */
export function serviceOfPort(
  table: EndpointTable,
  tableView: NodeTableView,
  protocol: string,
  port: number,
): { readonly seen: VisibleEntry; readonly targetPort: number } | undefined {
  for (const backends of table.index.allServices()) {
    for (const entry of backends.entries) {
      const seen = tableView.see(entry);
      if (!seen) continue;
      const config = seen.record.ingressPorts.find(
        (candidate) => (candidate.Protocol ?? 'tcp') === protocol && candidate.PublishedPort === port,
      );
      if (config) return { seen, targetPort: config.TargetPort ?? port };
    }
  }
  return undefined;
}
