import { minApiVersionOf } from '../../api/profile';
import type { ClusterView } from '../../stack/checks';

const apiVersion = /^1\.\d\d$/;

/** Returns the swarm's oldest API version if its owner has lowered it for old clients. A copy must accept them too. */
export function loweredApiOf({ engine, nodes = [], minApiVersion = '' }: ClusterView): string | undefined {
  const release =
    engine ?? nodes.find(({ ManagerStatus }) => ManagerStatus?.Leader)?.Description?.Engine?.EngineVersion;
  const isLowered = release && apiVersion.test(minApiVersion) && minApiVersion < minApiVersionOf(release);
  return isLowered ? minApiVersion : undefined;
}
