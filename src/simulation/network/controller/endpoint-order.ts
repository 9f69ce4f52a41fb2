import type { LocalNetwork } from '../libnetwork';

export interface EndpointSortKey {
  readonly network: LocalNetwork;
  readonly priority: number;
  readonly gateway: string;
}

/**
 * Orders endpoints by priority, then internal networks last, then networks with a gateway first, then by name
 * (DISC-38).
 */
export function compareEndpoints(a: EndpointSortKey, b: EndpointSortKey): number {
  return (
    b.priority - a.priority ||
    Number(a.network.internal) - Number(b.network.internal) ||
    Number(a.gateway === '') - Number(b.gateway === '') ||
    byName(a.network.name, b.network.name)
  );
}

/** Sorts endpoints into DNS lookup order: overlays, ingress, local networks. Ties keep their order (DISC-38). */
export function byNetworkType<T extends EndpointSortKey>(endpoints: readonly T[]): T[] {
  return [...endpoints].sort((a, b) => typeOf(a.network) - typeOf(b.network));
}

/** Explains an endpoint's position in the DNS lookup order. */
export function explainOrder({ network, priority, gateway }: EndpointSortKey): string {
  const reasons = [];
  if (network.scope === 'swarm')
    reasons.push(network.ingress ? 'ingress, after other overlays' : 'overlay of the swarm, first');
  else if (network.scope === 'global') reasons.push('network of several hosts, kept in the key-value store');
  else reasons.push("this node's own network, after overlays");
  if (priority !== 0) reasons.push(`priority ${priority}`);
  if (network.internal) reasons.push('internal, after others');
  else if (gateway === '' && network.scope !== 'swarm') reasons.push('no gateway, after others');
  return [...reasons, 'then by name'].join('; ');
}

function typeOf(network: LocalNetwork): number {
  if (network.scope !== 'swarm') return 2;
  return network.ingress ? 1 : 0;
}

function byName(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
