/** Maps the IDs of networks and configs to their names. */
export type NamesByID = ReadonlyMap<string, string>;

/** Docker's built-in networks, which exist on every node. */
const predefined: ReadonlySet<string> = new Set(['host', 'bridge', 'none']);
export const isPredefined = (name: string): boolean => predefined.has(name);

/**
 * Returns the name of a service's network. The API doesn't list the swarm's entry for `host`, so an unknown ID is taken
 * to be `host`; services rarely use the other built-in networks.
 */
export function networkOf(target: string | undefined, names: NamesByID): string | undefined {
  const name = names.get(target ?? '');
  return name ?? (names.size > 0 && /^[a-z0-9]{25}$/.test(target ?? '') ? 'host' : target);
}
