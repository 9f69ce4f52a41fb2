import type { LocalNetwork } from '../libnetwork';

/** Finds a network by name, or else by ID prefix. Returns undefined if the match is ambiguous. */
export function findNetwork(networks: readonly LocalNetwork[], nameOrPrefix: string): LocalNetwork | undefined {
  const named = networks.filter(({ name }) => name === nameOrPrefix);
  if (named.length > 0) return named.length === 1 ? named[0] : undefined;
  const prefixed = networks.filter(({ id }) => id.startsWith(nameOrPrefix));
  return prefixed.length === 1 ? prefixed[0] : undefined;
}
