import type { Service } from '../../../api';
import { stackLabel } from '../../../stack/convert/namespace';
import { byName } from '../../model/rows';
import type { Asker } from '../protocol';
import type { Directory } from './directory';

/** Who asked last, so that the one that replaces it can be found. */
export interface LastAsker {
  readonly id: string;
  readonly name?: string;
  readonly service: string;
  /** `web.1` of `web.1.<task>`, or `util.<node>` of a global service. */
  readonly slot?: string;
  readonly node: string;
  readonly networks?: readonly string[];
}

const without = (name: string, parts: number): string => name.split('.').slice(0, -parts).join('.');

export function describeAsker(id: string, askers: readonly Asker[]): LastAsker {
  const { name = '', node = '', networks = [] } = askers.find((asker) => asker.id === id) ?? {};
  return { id, name, service: without(name, 2), slot: without(name, 1), node, networks };
}

/**
 * The container that asks in place of one: itself, then the one in its slot, then others of its service, on its node first; then
 * one that shares a network with it.
 */
export function successorOf(last: LastAsker | undefined, askers: readonly Asker[]): Asker | undefined {
  if (!last) return askers[0];
  const { service, slot, node, networks = [] } = last;
  const same = askers.filter(({ name }) => service !== '' && without(name, 2) === service);
  return (
    askers.find(({ id }) => id === last.id) ??
    same.find(({ name }) => without(name, 1) === slot) ??
    same.find((asker) => asker.node === node) ??
    same[0] ??
    askers.find((asker) => asker.networks.some((network) => networks.includes(network))) ??
    askers[0]
  );
}

/** The container of this name, or else another task of its service. */
export function replacementOf(container: string, askers: readonly Asker[]): Asker | undefined {
  const last = { id: '', service: without(container, 2), slot: without(container, 1), node: '' };
  const own = askers.filter(({ name }) => last.service !== '' && without(name, 2) === last.service);
  return askers.find(({ name }) => name === container) ?? successorOf(last, own);
}

/**
 * A container that shares a network with a service: the `chosen` one, then a client in its stack, then any client, then one of its own
 * tasks. An own task also asks for a service that has no network.
 */
export function askerNear(service: Service, directory: Directory, chosen?: string): Asker | undefined {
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
