// Brings a project and a stack into one form, in which settings that mean the same are equal.
import { isRecord } from '../formats/collections';
import { withoutDrive } from '../formats/windows-paths';
import type { ComposeConfig, ComposeService } from '../stack/compose/types';
import type { Project, Service } from '../stack/compose-files/model/project';
import { isRouteLabel } from '../stack/fixes/labels';
import { findTranslation } from '../stack/fixes/translations';
import { pathParts } from '../stack/project/disk';
import type { Path } from '../stack/yaml/values';

/** The values by the JSON of their paths. */
export type Settings = ReadonlyMap<string, string>;

/** Leaves out the values that say nothing, and the `x-` sections. */
export function flattenSettings(value: unknown, path: Path = [], all = new Map<string, string>()): Settings {
  if (value === null || value === undefined || value === false) return all;

  if (Array.isArray(value) && !value.some(isRecord)) {
    if (value.length > 0) all.set(JSON.stringify(path), JSON.stringify(value.map(String)));
  } else if (typeof value === 'object') {
    for (const [key, item] of Object.entries(value)) if (key !== 'extras') flattenSettings(item, [...path, key], all);
  } else all.set(JSON.stringify(path), String(value));
  return all;
}

const keyBy = <Item>(items: readonly Item[] = [], toEntry: (item: Item) => readonly [string, unknown]) =>
  Object.fromEntries(items.map(toEntry));

const mapValues = <Value>(map: Readonly<Record<string, Value>> = {}, change: (value: Value) => unknown) =>
  keyBy(Object.entries(map), ([key, value]) => [key, change(value)]);

const toSet = (items: readonly (string | number)[] = []) => keyBy(items, (item) => [String(item), true]);

/** Returns the path of a mount, config or secret among a service's comparable settings. */
export function pathOfMount(section: string, target: string): [string, string] {
  const folder = section === 'secrets' && !target.startsWith('/') ? '/run/secrets' : '';
  return [section, `/${pathParts(`${folder}/${target}`).join('/')}`];
}

/** Says a Compose service in a stack's words, where the meaning is the same. */
export function describeOriginal(name: string, service: Service, project: Project): Settings {
  const { restart, container_name: container, labels = {}, entrypoint, deploy = {}, ...rest } = service;
  const routes = Object.entries(labels).filter(([key]) => isRouteLabel(key));
  const others = Object.entries(labels).filter(([key]) => !isRouteLabel(key));
  const ownName = container === undefined || container === name ? [] : [container];
  const policy = deploy.restart_policy ?? findTranslation('restart', restart || 'no')?.value;

  return describeService(project, {
    ...rest,
    entrypoint: entrypoint?.length === 0 ? [''] : entrypoint,
    labels: Object.fromEntries(others),
    networks: mapValues(rest.networks, (one) => ({ ...one, aliases: [...(one?.aliases ?? []), ...ownName] })),
    deploy: { ...deploy, restart_policy: policy, labels: { ...Object.fromEntries(routes), ...deploy.labels } },
  } as Service);
}

/** Describes a stack's service as its tasks get it. `build` is Compose's reading of that key. */
export function describeDeployed(service: ComposeService, config: ComposeConfig, build: Service['build']): Settings {
  const { environment, hostname, volumes, ulimits, networks = {}, ...rest } = service;
  const hasNetwork = Object.keys(networks).length > 0 || rest.network_mode !== undefined;

  return describeService(config, {
    ...rest,
    build,
    environment: mapValues(environment, expandTemplates),
    hostname: expandTemplates(hostname),
    volumes: volumes?.map((one) => ({
      ...one,
      source: expandTemplates(one.source),
      target: expandTemplates(one.target),
    })),
    ulimits: mapValues(ulimits, (limit) => limit.single ?? limit),
    networks: hasNetwork ? networks : { default: null },
  } as Service);
}

const template = /\{\{(?:`(\{\{)`\}\}|("(?:[^"\\]|\\.)*")\}\})?/g;

/** Expands the templates that only hold a text. Any other one gives a value that Compose didn't have. */
function expandTemplates(text: string | null | undefined): string | undefined {
  return text?.replace(template, (_, braces?: string, quoted?: string) => {
    try {
      return braces ?? JSON.parse(quoted ?? '');
    } catch {
      return '<template>';
    }
  });
}

/** These keys have no value of their own: a swarm lacks the first, and the others end in other settings. */
const skipped = { depends_on: undefined, env_file: undefined, label_file: undefined, profiles: undefined };
const unorderedKeys = ['cap_add', 'cap_drop', 'dns', 'dns_search', 'expose'] as const;
const hostSeparator = /[:=]/;

function describeService(objects: Project | ComposeConfig, service: Service): Settings {
  const { restart_policy: policy, resources, replicas, ...deploy } = service.deploy ?? {};
  const { cpus, memory, pids, ...limits } = resources?.limits ?? {};
  const { memory: reserved, cpus: reservedCpus, ...reservations } = resources?.reservations ?? {};
  const toLimit = (value: unknown) => (Number(value) > 0 ? Number(value) : undefined);

  const describeUses = (section: 'configs' | 'secrets') =>
    keyBy(service[section], ({ source = '', target = source, ...use }) => [
      pathOfMount(section, target)[1],
      { ...use, source, file: objects[section][source]?.external ? undefined : objects[section][source]?.file },
    ]);

  return flattenSettings({
    ...service,
    ...skipped,
    ...keyBy(unorderedKeys, (key) => [key, toSet(service[key])]),
    ...describeNetworks(service),
    extra_hosts: toSet(service.extra_hosts?.map((entry) => entry.replace(hostSeparator, '='))),
    ports: describePorts(service),
    volumes: keyBy(service.volumes, ({ target = '', source, bind, ...mount }) => [
      pathOfMount('volumes', target)[1],
      {
        ...mount,
        source: source && mount.type === 'bind' ? withoutDrive(source) : source,
        bind: { ...bind, create_host_path: undefined },
      },
    ]),
    configs: describeUses('configs'),
    secrets: describeUses('secrets'),
    restart: { ...policy, condition: policy?.condition ?? 'any' },
    scale: replicas ?? service.scale,
    cpus: toLimit(cpus ?? service.cpus),
    mem_limit: toLimit(memory ?? service.mem_limit),
    mem_reservation: toLimit(reserved ?? service.mem_reservation),
    pids_limit: toLimit(pids ?? service.pids_limit),
    deploy: { ...deploy, resources: { limits, reservations: { ...reservations, cpus: toLimit(reservedCpus) } } },
  });
}

function describeNetworks({ networks = {} }: Service) {
  const aliases = new Map<string, Record<string, true>>();
  for (const [key, network] of Object.entries(networks))
    for (const alias of network?.aliases ?? []) aliases.set(alias, { ...aliases.get(alias), [key]: true });

  return {
    networks: mapValues(networks, (network) => ({ ...network, aliases: undefined, isJoined: true })),
    aliases: Object.fromEntries(aliases),
  };
}

export const everyAddress: ReadonlySet<string> = new Set(['', '0.0.0.0', '::', '[::]']);

/** Docker publishes each port of a range by itself. */
function describePorts({ ports = [] }: Service) {
  const single = ports.flatMap(({ published = '', ...port }) => {
    const [first = 0, last = first] = String(published).split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, index) => ({ ...port, published: first + index }));
  });

  return keyBy(single, ({ host_ip: address = '', published, target, protocol = 'tcp', mode = 'ingress', ...port }) => [
    `${everyAddress.has(address) ? '' : `${address}:`}${published}:${target}/${protocol}`,
    { ...port, mode },
  ]);
}
