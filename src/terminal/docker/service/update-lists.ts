import type { ContainerSpec, GenericResource, Mount, PortConfig } from '../../../api';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import { splitOnce } from '../flags/lists';
import type { Ulimit } from '../flags/swarm-values';
import { capabilities, capabilityLists, genericResources, hostLines, pairsToMap } from './parts';

/**
 * These functions apply the `--x-add` and `--x-rm` flags of `service update`. Each returns a new value and doesn't
 * modify the old one.
 */

const keyOf = (pair: string) => splitOnce(pair, '=')[0];

/** Applies `--NAME-rm` and `--NAME-add` to a map. Returns undefined if there was no map and nothing is added. */
export function changedMap(
  flags: FlagValues,
  name: string,
  before: Readonly<Record<string, string>> | undefined,
): Readonly<Record<string, string>> | undefined {
  const removed = new Set(flags.all(`${name}-rm`).map(keyOf));
  if (!before && !flags.changed(`${name}-add`)) return undefined;
  const kept = Object.entries(before ?? {}).filter(([key]) => !removed.has(key));
  return { ...Object.fromEntries(kept), ...pairsToMap(flags.all(`${name}-add`)) };
}

/** Applies `--NAME-rm` and `--NAME-add` to a list of strings, and sorts the result. */
export function changedList(flags: FlagValues, name: string, before: readonly string[] = []): string[] {
  const removed = new Set(flags.all(`${name}-rm`));
  return [...before, ...flags.all(`${name}-add`)].filter((one) => !removed.has(one)).sort();
}

const unique = (texts: readonly string[]) => [...new Set(texts)];

export function changedDns(flags: FlagValues, before: ContainerSpec['DNSConfig'] = {}): ContainerSpec['DNSConfig'] {
  const lists = {
    Nameservers: unique(changedList(flags, 'dns', before.Nameservers)),
    Search: unique(changedList(flags, 'dns-search', before.Search)),
    Options: unique(changedList(flags, 'dns-option', before.Options)),
  };
  return Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0));
}

export function changedEnv(flags: FlagValues, before: readonly string[] = []): string[] {
  const removed = new Set(flags.all('env-rm'));
  const variables = new Map(before.filter((one) => !removed.has(keyOf(one))).map((one) => [keyOf(one), one]));
  for (const one of flags.all('env-add')) variables.set(keyOf(one), one);
  return [...variables.values()];
}

export function changedMounts(flags: FlagValues, before: readonly Mount[] = []): Mount[] {
  const byTarget = new Map<string | undefined, Mount>();
  for (const mount of flags.all<Mount>('mount-add')) {
    if (byTarget.has(mount.Target)) throw new CliError('duplicate mount target');
    byTarget.set(mount.Target, mount);
  }
  for (const mount of before) if (!byTarget.has(mount.Target)) byTarget.set(mount.Target, mount);
  for (const target of flags.all('mount-rm')) byTarget.delete(target);
  const key = ({ Source = '', Target = '' }: Mount) => `${Source}\0${Target}`;
  return [...byTarget.values()].sort((one, other) => (key(one) < key(other) ? -1 : 1));
}

export function changedUlimits(flags: FlagValues, before: readonly Ulimit[] = []): Ulimit[] {
  const byName = new Map(before.map((one) => [one.Name, one]));
  for (const name of flags.all('ulimit-rm')) byName.delete(keyOf(name));
  for (const one of flags.all<Ulimit>('ulimit-add')) byName.set(one.Name, one);
  return [...byName.values()].sort((one, other) => (one.Name < other.Name ? -1 : 1));
}

function portText({ PublishedPort = 0, TargetPort = 0, Protocol, PublishMode }: PortConfig): string {
  return `${PublishedPort}:${TargetPort}/${Protocol ?? ''}/${PublishMode ?? ''}`;
}

export function changedPorts(flags: FlagValues, before: readonly PortConfig[] = []): PortConfig[] {
  const same = (one: PortConfig, other: PortConfig) =>
    one.TargetPort === other.TargetPort &&
    (one.Protocol || 'tcp') === (other.Protocol || 'tcp') &&
    (one.PublishMode || 'ingress') === (other.PublishMode || 'ingress');
  const removed = flags.all<PortConfig>('publish-rm');
  const known = new Map(before.map((port) => [portText(port), port]));
  const kept = [...known.values()].filter((port) => !removed.some((one) => same(one, port)));
  const added = flags.all<PortConfig>('publish-add').filter((port) => !known.has(portText(port)));
  return [...kept, ...added].sort((one, other) => (portText(one) < portText(other) ? -1 : 1));
}

/**
 * Applies `--host-rm` and `--host-add` to hosts-file lines. A bare name is removed from every line, and `name:address`
 * only from that address's lines.
 */
export function changedHosts(flags: FlagValues, before: readonly string[] = []): string[] {
  const removed = flags.all('host-rm').map((one) => splitOnce(one, ':'));
  const kept = before.flatMap((line) => {
    const [address = '', ...names] = line.split(/\s+/).filter((word) => word !== '');
    const left = names.filter((name) => !removed.some(([host, at]) => host === name && (!at || at === address)));
    return left.length > 0 ? [`${address} ${left.join(' ')}`] : [];
  });
  return unique([...kept, ...hostLines(flags.all('host-add'))]);
}

export function changedResources(flags: FlagValues, before: readonly GenericResource[] = []): GenericResource[] {
  const kindOf = (one: GenericResource) =>
    'DiscreteResourceSpec' in one ? one.DiscreteResourceSpec.Kind : one.NamedResourceSpec.Kind;
  const byKind = new Map(before.map((one) => [kindOf(one), one]));
  for (const one of genericResources(flags.all('generic-resource-add'))) byKind.set(kindOf(one), one);
  for (const kind of flags.all('generic-resource-rm')) {
    if (!byKind.delete(kind)) throw new CliError(`could not find generic-resource \`${kind}\` to remove it`);
  }
  return [...byKind.values()];
}

/**
 * Applies `--cap-add` and `--cap-drop`. Adding a dropped capability only removes it from the drop list, and vice versa.
 */
export function changedCapabilities(flags: FlagValues, before: ContainerSpec) {
  const [toAdd, toDrop] = [capabilities(flags.all('cap-add')), capabilities(flags.all('cap-drop'))];
  const added = toAdd.delete('RESET') ? new Set<string>() : capabilities(before.CapabilityAdd ?? []);
  const dropped = toDrop.delete('RESET') ? new Set<string>() : capabilities(before.CapabilityDrop ?? []);
  for (const name of toDrop) if (!toAdd.has(name) && !added.delete(name)) dropped.add(name);
  for (const name of toAdd) if (!dropped.delete(name)) added.add(name);
  const only = (names: Set<string>) => (names.has('ALL') ? new Set(['ALL']) : names);
  return capabilityLists(only(added), only(dropped));
}
