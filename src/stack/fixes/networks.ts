// Edits of a service's networks, and the choice of who joins whom.
import { memoizeByObject } from '../../simulation/runtime/once';
import type { StackView } from '../checks/stack-view';
import { valueAt } from '../checks/stack-view';
import type { StackSource } from '../compose/load';
import { isMap } from '../yaml/values';
import type { YamlEditor } from './yaml/editor';

/** What the choice needs to know of a stack file or of a running swarm. */
export interface Topology {
  networksOf(service: string): readonly string[];
  membersOf(network: string): readonly string[];
  /** Returns the services that this one calls, or that call it. */
  partnersOf(service: string): readonly string[];
  /** `own` and `default` belong to the service's stack, and `foreign` to another. */
  kindOf(network: string, service: string): 'default' | 'own' | 'external' | 'foreign';
}

export interface Join {
  readonly service: string;
  readonly network: string;
}

/** Builds `partnersOf` from pairs of a client and its server. */
export function indexPartners(calls: readonly (readonly [string, string])[]): Topology['partnersOf'] {
  const partners = new Map<string, Set<string>>();
  for (const [client, server] of calls) {
    if (client === server) continue;

    partners.set(client, (partners.get(client) ?? new Set<string>()).add(server));
    partners.set(server, (partners.get(server) ?? new Set<string>()).add(client));
  }
  return (service) => [...(partners.get(service) ?? [])];
}

interface Gaps {
  /** True if the service shares a network with one of its partners. */
  readonly hasContact: boolean;
  /** Has an item for each other partner, by network. */
  readonly missed: ReadonlyMap<string, readonly unknown[]>;
}

/** Each of a server's clients asks about it. */
const knownGaps = memoizeByObject((_: Topology) => new Map<string, Gaps>());

function findGaps(topology: Topology, service: string): Gaps {
  const known = knownGaps(topology).get(service);
  if (known) return known;

  const own = topology.networksOf(service);
  const partners = topology.partnersOf(service).map(topology.networksOf);
  const apart = partners.filter((networks) => !networks.some((network) => own.includes(network)));

  const gaps = { hasContact: apart.length < partners.length, missed: Map.groupBy(apart.flat(), String) };
  knownGaps(topology).set(service, gaps);
  return gaps;
}

const distances = { default: 0, own: 0, external: 1, foreign: 2 } as const;

/**
 * Returns the ways to give a client and its server a common network. The best one stays inside the stack, connects the
 * most services that call each other, changes the service that forgot its network, and lets the fewest others in.
 */
export function rankJoins(topology: Topology, client: string, server: string, isClientProxy = false): Join[] {
  const { networksOf, membersOf, kindOf } = topology;
  const isOnDefault = networksOf(server).every((network) => kindOf(network, server) === 'default');
  const isLeftOut = isOnDefault && !findGaps(topology, server).hasContact;

  const rate = (service: string, network: string) => {
    const members = membersOf(network);
    const connected = findGaps(topology, service).missed.get(network) ?? [];
    // Nobody needs a second network for itself alone, so its other member is missing.
    const isVacant = members.length === 1 && members.every((member) => networksOf(member).length > 1);
    // Without other signs the client moves, so that a database doesn't get closer to the outside.
    const isExpected = (service === server) === (isClientProxy || isLeftOut);
    const distance = distances[kindOf(network, service)];

    const ranks = isClientProxy
      ? [Number(distance === distances.foreign), -connected.length, Number(!isExpected), distance]
      : [distance, -connected.length, Number(!isVacant), Number(!isExpected), members.length];
    return { service, network, ranks };
  };

  return [...networksOf(server).map((one) => rate(client, one)), ...networksOf(client).map((one) => rate(server, one))]
    .sort((a, b) => a.ranks.map((rank, index) => rank - (b.ranks[index] ?? 0)).find(Boolean) ?? 0)
    .map(({ service, network }) => ({ service, network }));
}

/**
 * Returns the file that has caused a missing network: the first one with which both services have their present
 * networks. The files before it stay usable without it.
 */
export function findJoinSource(view: StackView, { service, network }: Join, partner: string): StackSource {
  const { sources } = view.loaded;
  const has = (path: readonly string[]) => (source: StackSource) => valueAt(source.raw, path) !== undefined;
  const indexes = [service, partner].flatMap((name) => [
    sources.findIndex(has(['services', name])),
    sources.findLastIndex(has(['services', name, 'networks'])),
  ]);

  return sources[Math.max(...indexes, sources.findIndex(has(['networks', network])))] ?? view.sourceOf([]);
}

/** A service that listed no networks stays on the default one. */
export function joinNetwork(yaml: YamlEditor, view: StackView, { service, network }: Join): void {
  const path = ['services', service, 'networks'];
  const hasListed = Object.keys(view.config.services[service]?.networks ?? {}).length > 0;

  for (const name of hasListed ? [network] : ['default', network]) {
    if (isMap(yaml.get(path))) yaml.set([...path, name], null);
    else yaml.append(path, name);
  }
}

/** Gives a service another name on each of its networks, which `view` has from all files. Returns false if it can't. */
export function addAlias(yaml: YamlEditor, view: StackView, service: string, alias: string): boolean {
  const path = ['services', service, 'networks'];
  const merged = view.config.services[service] ?? {};
  // The keys of a mapping can't hold variables.
  if (yaml.items(path).some((item) => typeof item === 'string' && item.includes('$'))) return false;
  if (!isMap(yaml.get(path))) yaml.set(path, {});

  for (const network of view.networksOf(merged)) {
    const list = [...path, network, 'aliases'];
    // The aliases of a later file replace those of an earlier one.
    const aliases = yaml.get(list) ? yaml.items(list) : (merged.networks?.[network]?.aliases ?? []);
    if (!aliases.includes(alias)) yaml.set(list, [...aliases, alias]);
  }
  return true;
}

/** Corrects an external network's name in one of a stack's files. Without a `name`, its key changes everywhere. */
export function renameNetwork(yaml: YamlEditor, view: StackView, key: string, to: string): void {
  const name = [['name'], ['external', 'name']]
    .map((rest) => ['networks', key, ...rest])
    .find((path) => view.has(path));
  if (name) {
    if (yaml.get(name) === view.at(name)) yaml.set(name, to);
    return;
  }

  for (const path of [['networks'], ...view.services.map(([service]) => ['services', service, 'networks'])]) {
    const index = yaml.items(path).indexOf(key);
    for (const at of yaml.findSharers([...path, index < 0 ? key : index])) {
      const isTaken = yaml.items(at.slice(0, -1)).includes(to) || yaml.get(at.with(-1, to)) !== undefined;
      if (isTaken) yaml.remove(at);
      else if (index < 0) yaml.move(at, at.with(-1, to));
      else yaml.set(at, to);
    }
  }
}
