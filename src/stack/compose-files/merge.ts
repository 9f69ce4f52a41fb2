// Compose's rules for merging files and services. They take short forms too, and keep them where they can.
import { goText } from '../yaml/scalars';
import type { YamlMap, YamlValue } from '../yaml/values';
import { isList, isMap, newMap } from '../yaml/values';
import type { Resolve } from './forms';
import { toCommonForm, toLongItem } from './forms';

/** Applies `change` to each value of a mapping. Returns an empty mapping if the input isn't one. */
export function mapYamlValues(
  map: YamlValue | undefined,
  change: (value: YamlValue, key: string) => YamlValue,
): YamlMap {
  const result = newMap();
  if (isMap(map)) for (const [key, value] of Object.entries(map)) result[key] = change(value, key);
  return result;
}

/** Returns the key of a list item. When lists are merged, a later item replaces an earlier one with the same key. */
type Key = (item: YamlValue) => string;

const field =
  (name: string): Key =>
  (item) =>
    goText((item as YamlMap)[name] ?? '');
const beforeEquals: Key = (item) => goText(item).split('=')[0]!;
const mounted =
  (folder: string): Key =>
  (item) => {
    const { target, source = '' } = item as YamlMap;
    return goText(target ?? `${folder}/${goText(source)}`);
  };
const port: Key = (item) => {
  const { host_ip: host = '0.0.0.0', published = '', target = '', protocol = 'tcp' } = item as YamlMap;
  return [host, published, target, protocol].map(goText).join(':');
};

const keys: Readonly<Record<string, Key>> = {
  ...Object.fromEntries(
    `annotations cap_add cap_drop dns dns_opt dns_search environment expose labels links profiles sysctls tmpfs
    build.args build.labels build.tags deploy.labels networks.*.aliases networks.*.link_local_ips`
      .split(/\s+/)
      .map((path) => [path, beforeEquals]),
  ),
  configs: mounted(''),
  devices: field('target'),
  env_file: field('path'),
  ports: port,
  secrets: mounted('/run/secrets'),
  volumes: field('target'),
};

/** Matches the service keys whose values are replaced instead of merged. */
const replaced = /^(?:command|entrypoint|healthcheck\.test|ulimits\.\*)$/;

function unique(items: readonly YamlValue[], rule: string, lengthen = (item: YamlValue) => item): readonly YamlValue[] {
  if (!Object.hasOwn(keys, rule)) return items;
  // A list item that is still in its short (string) form is its own key for finding duplicates.
  const keyOf = (item: YamlValue) => (isMap(item) || keys[rule] === beforeEquals ? keys[rule]!(item) : goText(item));
  return [...new Map(items.map((item) => [keyOf(lengthen(item)), item])).values()];
}

/** Returns the dotted path of a key inside a service, such as `networks.*.aliases`, given its parent's path. */
function ruleWithin(rule: string, key: string): string {
  const name = rule === 'networks' || rule === 'ulimits' ? '*' : key;
  return rule === '' ? name : `${rule}.${name}`;
}

/** Removes duplicates from the services' lists within one file: a later item replaces an earlier one. */
export function withoutRepeats(file: YamlMap): YamlMap {
  const within = (value: YamlValue, rule: string): YamlValue =>
    isList(value)
      ? unique(value, rule)
      : isMap(value)
        ? mapYamlValues(value, (one, key) => within(one, ruleWithin(rule, key)))
        : value;
  return isMap(file.services) ? { ...file, services: mapYamlValues(file.services, (one) => within(one, '')) } : file;
}

/**
 * Merges `above` into `below`. `rule` is the value's dotted path in the service, since some paths have special merge
 * rules.
 */
function merged(lower: YamlValue, upper: YamlValue, rule: string, resolve: Resolve): YamlValue {
  if (replaced.test(rule) || lower === null) return upper;
  if (upper === null) return lower;

  const [below, above] = toCommonForm(lower, upper, rule);
  if (isList(below) && isList(above))
    return unique([...below, ...above], rule, (item) => toLongItem(item, rule, resolve));
  if (!isMap(below) || !isMap(above)) return above;
  // Logging options are specific to a driver, so they aren't merged if the drivers differ.
  const others = below.driver !== undefined && above.driver !== undefined && below.driver !== above.driver;
  if (rule === 'logging' && others) return above;
  const result = Object.assign(newMap(), below);
  // Compose merges pairs as lists, so a name without a value replaces an earlier pair too.
  const isPairs = keys[rule] === beforeEquals;
  for (const [key, value] of Object.entries(above))
    result[key] = key in below && !isPairs ? merged(below[key]!, value, ruleWithin(rule, key), resolve) : value;
  return result;
}

/** Merges one service into another, as an override file and `extends` do. */
export function mergeServices(below: YamlMap, above: YamlMap, resolve: Resolve = String): YamlMap {
  return merged(below, above, '', resolve) as YamlMap;
}

/** Merges two definitions of a network, matching their address pools by subnet. */
function mergeNetwork(below: YamlMap, above: YamlMap): YamlMap {
  const pools = (network: YamlMap): readonly YamlValue[] =>
    isMap(network.ipam) && isList(network.ipam.config) ? network.ipam.config : [];
  const all = new Map([...pools(below), ...pools(above)].map((pool) => [goText((pool as YamlMap).subnet ?? ''), pool]));
  const result = merged(below, above, 'object', String) as YamlMap;
  return isMap(result.ipam) && all.size > 0
    ? { ...result, ipam: { ...result.ipam, config: [...all.values()] } }
    : result;
}

/** Merges a Compose file into the earlier ones. */
export function mergeFiles(below: YamlMap, above: YamlMap, resolve: Resolve = String): YamlMap {
  const result = Object.assign(newMap(), below);
  for (const [key, value] of Object.entries(above)) {
    const own = below[key];
    if (!isMap(own) || !isMap(value)) {
      result[key] = value ?? own ?? null;
      continue;
    }
    const objects = Object.assign(newMap(), own);
    for (const [name, object] of Object.entries(value)) {
      const before = own[name];
      if (!isMap(before) || !isMap(object)) objects[name] = object ?? before ?? null;
      else if (key === 'services') objects[name] = mergeServices(before, object, resolve);
      else
        objects[name] = key === 'networks' ? mergeNetwork(before, object) : merged(before, object, 'object', resolve);
    }
    result[key] = objects;
  }
  return result;
}

/** Gives each build without a context the project's folder. Compose does so after the merge, which keeps an earlier context. */
export function fillBuildContexts(file: YamlMap, context: string): YamlMap {
  const fill = (service: YamlValue) =>
    isMap(service) && isMap(service.build) && service.build.context === undefined
      ? { ...service, build: { context, ...service.build } }
      : service;
  return isMap(file.services) ? { ...file, services: mapYamlValues(file.services, fill) } : file;
}
