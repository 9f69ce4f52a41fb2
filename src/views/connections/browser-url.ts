import { hiddenValue } from '../../formats/credentials';
import type { TriedConnection } from '../../trials/connections/connection';
import { madeUpPart } from '../../trials/connections/map/connection-map';
import type { ClusterModel } from '../model/cluster-model';

const webAddress = /^https?:\/\//;

/** Returns the address of a real swarm's route. A route for every host is opened at the leader, and a wildcard has none. */
export function findBrowserUrl(
  { simulated, objects }: Pick<ClusterModel, 'simulated' | 'objects'>,
  { url = '' }: Pick<TriedConnection, 'url'>,
): string | undefined {
  if (simulated || !webAddress.test(url) || url.includes(hiddenValue) || !URL.canParse(url)) return undefined;

  const { hostname } = new URL(url);
  const host = hostname.replace(madeUpPart, '*');
  if (host !== '*') return host.includes('*') ? undefined : url;

  const leader = objects.nodes.values().find(({ ManagerStatus }) => ManagerStatus?.Leader)?.ManagerStatus?.Addr;
  return leader && url.replace(hostname, leader.slice(0, leader.lastIndexOf(':')));
}
