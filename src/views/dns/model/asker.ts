import type { Asker } from '../protocol';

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
