// How stacks on one swarm depend on each other: one creates a network, secret or config that is external to another.
import type { LoadedStack } from '../compose/load';
import { emptyConfig } from '../compose/load';
import type { ComposeConfig, ComposeService } from '../compose/types';
import { scopedName } from '../convert/namespace';
import { joinedNetworks, networksOf } from '../convert/objects';

export interface NamedStack {
  readonly stack: string;
  readonly loaded: LoadedStack;
}

type Section = 'networks' | 'volumes' | 'secrets' | 'configs';

function fullName({ stack, loaded }: NamedStack, section: Section, key: string): string {
  const object = loaded.config[section][key];
  return object?.name ?? (object?.external ? key : scopedName(stack, key));
}

/** Returns the objects that a stack needs or creates. Docker creates no unused network. */
export function listSharedObjects(named: NamedStack, role: 'needs' | 'creates') {
  const { config } = named.loaded;
  return (['networks', 'secrets', 'configs'] as const).flatMap((section) =>
    (section === 'networks' ? joinedNetworks(config) : Object.keys(config[section]))
      .filter((key) => Boolean(config[section][key]?.external) === (role === 'needs'))
      .map((key) => ({ section, key, name: fullName(named, section, key) })),
  );
}

/** Returns the same objects, each as `networks edge`. */
export const sharedObjects = (named: NamedStack, role: 'needs' | 'creates'): string[] =>
  listSharedObjects(named, role).map(({ section, name }) => `${section} ${name}`);

/** Returns the objects that stacks need of each other in a circle, each with the stack that creates it. */
export function findObjectsOfCircles<Stack extends NamedStack>(stacks: readonly Stack[]) {
  const created = stacks.flatMap((owner) =>
    listSharedObjects(owner, 'creates').map((object) => ({ ...object, owner })),
  );
  const byName = new Map(created.map((object) => [`${object.section} ${object.name}`, object]));
  const needed = new Map(
    stacks.map((user) => [user, sharedObjects(user, 'needs').flatMap((id) => byName.get(id) ?? [])]),
  );

  return [...new Set([...needed.values()].flat())].filter((object) => {
    const reached = new Set(needed.get(object.owner));
    for (const { owner } of reached) for (const further of needed.get(owner) ?? []) reached.add(further);
    return reached.has(object);
  });
}

/**
 * Sorts stacks so that each comes after those that create its external objects. No order works for a circle, so the
 * engine will refuse its stacks.
 */
export function inDeploymentOrder<Stack extends NamedStack>(stacks: readonly Stack[]): Stack[] {
  const creators = new Map<string, Stack>();
  for (const stack of stacks)
    for (const object of sharedObjects(stack, 'creates')) if (!creators.has(object)) creators.set(object, stack);

  const visited = new Set<Stack>();
  const ordered: Stack[] = [];
  const visit = (stack: Stack | undefined): void => {
    if (!stack || visited.has(stack)) return;
    visited.add(stack);
    for (const object of sharedObjects(stack, 'needs')) visit(creators.get(object));
    ordered.push(stack);
  };
  for (const stack of stacks) visit(stack);
  return ordered;
}

/**
 * Returns all stacks as one configuration with full names, to find out what their cluster needs. An object that one
 * of them creates isn't external in it.
 */
export function combinedConfig(stacks: readonly NamedStack[]): ComposeConfig {
  const [only] = stacks;
  if (only && stacks.length === 1) return only.loaded.config;

  const created = new Set(stacks.flatMap((stack) => sharedObjects(stack, 'creates')));
  const merged = <S extends Section>(section: S) => {
    const entries = stacks.flatMap((named) =>
      Object.entries<{ readonly external?: boolean }>(named.loaded.config[section]).map(
        ([key, object]) => [fullName(named, section, key), object] as const,
      ),
    );
    const external = entries.filter(([name, object]) => object.external && !created.has(`${section} ${name}`));
    return Object.fromEntries([...entries.filter(([, object]) => !object.external), ...external]) as ComposeConfig[S];
  };

  const services = stacks.flatMap((named) =>
    Object.entries(named.loaded.config.services).map(
      ([key, service]) => [scopedName(named.stack, key), withFullNames(named, service)] as const,
    ),
  );
  return {
    ...emptyConfig,
    services: Object.fromEntries(services),
    networks: merged('networks'),
    volumes: merged('volumes'),
    secrets: merged('secrets'),
    configs: merged('configs'),
  };
}

function withFullNames(named: NamedStack, service: ComposeService): ComposeService {
  const renamed = <Use extends { readonly source?: string }>(section: Section, use: Use): Use =>
    use.source ? { ...use, source: fullName(named, section, use.source) } : use;
  const networks = networksOf(service).map((key) => [
    fullName(named, 'networks', key),
    service.networks?.[key] ?? null,
  ]);
  return {
    ...service,
    networks: Object.fromEntries(networks),
    volumes: service.volumes?.map((mount) => (mount.type === 'volume' ? renamed('volumes', mount) : mount)),
    secrets: service.secrets?.map((use) => renamed('secrets', use)),
    configs: service.configs?.map((use) => renamed('configs', use)),
  };
}
