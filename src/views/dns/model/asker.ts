import type { Service } from '../../../api';
import { stackLabel } from '../../../stack/convert/namespace';
import { byName } from '../../model/rows/rows';
import type { Asker } from '../protocol';
import type { Directory } from './directory';

/** The container that sent the last DNS query, with enough data to find its replacement. */
export interface LastAsker {
  readonly id: string;
  readonly name?: string;
  readonly service: string;
  /** The container's name without its task ID: `web.1`, or `util.<node>` for a global service. */
  readonly slot?: string;
  readonly node: string;
  readonly networks?: readonly string[];
}

const dropLastParts = (name: string, parts: number): string => name.split('.').slice(0, -parts).join('.');

export function describeAsker(id: string, askers: readonly Asker[]): LastAsker {
  const { name = '', node = '', networks = [] } = askers.find((asker) => asker.id === id) ?? {};
  return { id, name, service: dropLastParts(name, 2), slot: dropLastParts(name, 1), node, networks };
}

/**
 * Picks the next container to query from. In order of preference: the same container, the task in the same slot, a task
 * of the same service on the same node, any task of that service, any container on a shared network.
 */
export function nextQueryContainer(last: LastAsker | undefined, askers: readonly Asker[]): Asker | undefined {
  if (!last) return askers[0];
  const { service, slot, node, networks = [] } = last;
  const same = askers.filter(({ name }) => service !== '' && dropLastParts(name, 2) === service);
  return (
    askers.find(({ id }) => id === last.id) ??
    same.find(({ name }) => dropLastParts(name, 1) === slot) ??
    same.find((asker) => asker.node === node) ??
    same[0] ??
    askers.find((asker) => asker.networks.some((network) => networks.includes(network))) ??
    askers[0]
  );
}

/** Returns the container with this name, or else another task of its service. */
export function sameOrSiblingContainer(container: string, askers: readonly Asker[]): Asker | undefined {
  const last = { id: '', service: dropLastParts(container, 2), slot: dropLastParts(container, 1), node: '' };
  const own = askers.filter(({ name }) => last.service !== '' && dropLastParts(name, 2) === last.service);
  return askers.find(({ name }) => name === container) ?? nextQueryContainer(last, own);
}

/**
 * Picks a container that shares a network with a service. Prefers `chosen`, then a task of the service's stack, then
 * any other client, then the service's own tasks. For a service without a network, picks one of its own tasks.
 */
export function pickContainerOnSharedNetwork(
  service: Service,
  directory: Directory,
  chosen?: string,
): Asker | undefined {
  const networks = directory.memberships(service).map(({ network }) => network.Name);
  const rank = (asker: Asker): number => {
    const own = directory.serviceOf(asker);
    if (!asker.networks.some((network) => networks.includes(network))) return own?.ID === service.ID ? 1 : 0;
    if (asker.id === chosen) return 5;
    if (own?.ID === service.ID) return 2;
    return own && own.Spec.Labels?.[stackLabel] === service.Spec.Labels?.[stackLabel] ? 4 : 3;
  };
  return directory.askers
    .map((asker) => ({ asker, rank: rank(asker) }))
    .filter(({ rank }) => rank > 0)
    .sort((a, b) => b.rank - a.rank || byName(a.asker.name, b.asker.name))[0]?.asker;
}

/** Picks another container on a network of this one, preferably `chosen`. Without any, picks the container itself. */
export function pickNeighbour(container: Asker, directory: Directory, chosen?: string): Asker {
  const networks = directory.networksOf(container);
  const neighbours = directory.askers.filter(
    (other) => other.id !== container.id && networks.some((network) => directory.isShared(network, container, other)),
  );
  return neighbours.find(({ id }) => id === chosen) ?? neighbours[0] ?? container;
}

/** Finds a container by ID, ID prefix, name, task ID, `service.slot` or service name. Throws if there is none. */
export function findAsker(from: string, askers: readonly Asker[]): Asker {
  const found =
    askers.find(({ id, name }) => id === from || name === from || name.endsWith(`.${from}`)) ??
    askers.filter(({ name }) => name.startsWith(`${from}.`)).sort((a, b) => byName(a.name, b.name))[0] ??
    askers.find(({ id }) => id.startsWith(from));
  if (!found) throw new Error(`No such container: ${from}`);
  return found;
}
