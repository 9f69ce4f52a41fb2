import type { NetworkServiceInfo } from '../../../api';
import type { NodeTableView } from '../records/endpoint-record';
import type { EndpointTable } from '../records/endpoint-table';

/**
 * Builds `Services` for a verbose network inspection: one node's view of the endpoint table, grouped by service name.
 * Endpoints without a service go under the empty name (API-36).
 */
export function overlayServiceDetails(
  table: EndpointTable,
  tableView: NodeTableView,
  addressOf: (node: number) => string,
  markOf: (serviceID: string) => number,
  noAddress: string,
): Record<string, NetworkServiceInfo> {
  const visible = [...table.entries.values()].flatMap((entry) => tableView.see(entry) ?? []);
  const groups = Map.groupBy(visible, ({ record }) => record.serviceName);
  const names = [...groups.keys()].sort();
  return Object.fromEntries(
    names.map((name) => {
      const group = groups.get(name)!.sort((a, b) => (a.entry.key < b.entry.key ? -1 : 1));
      const first = group[0]!.record;
      const info: NetworkServiceInfo = {
        VIP: first.virtualIP === '' ? noAddress : first.virtualIP,
        Ports: first.ingressPorts.map((port) => `Target: ${port.TargetPort ?? 0}, Publish: ${port.PublishedPort ?? 0}`),
        LocalLBIndex: first.serviceID === '' ? 0 : markOf(first.serviceID),
        Tasks: group.map(({ entry, record }) => ({
          Name: record.name,
          EndpointID: entry.key.replace(/@.*/, ''),
          EndpointIP: record.endpointIP,
          Info: { 'Host IP': addressOf(record.staleFrom ?? entry.owner) },
        })),
      };
      return [name, info];
    }),
  );
}
