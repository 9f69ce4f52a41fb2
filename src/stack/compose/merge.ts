import { isRecord } from '../../formats/collections';
import type { YamlMap, YamlValue } from '../yaml/values';
import { isList, isMap, newMap } from '../yaml/values';
import type { ComposeAttachment, ComposeConfig, ComposeService } from './types';

/**
 * Merges files as Docker does for several `-c` options: lists are appended, commands are replaced, ports are keyed by
 * published port, and an empty value never overrides an existing value.
 */
export function mergeConfigs(files: readonly { readonly name: string; readonly config: ComposeConfig }[]): Merged {
  let config = files[0]!.config;
  for (const file of files.slice(1)) {
    try {
      config = mergeConfig(config, file.config);
    } catch (error) {
      return { config, refusal: `cannot merge services from ${file.name}: ${(error as Error).message}` };
    }
  }
  return { config };
}

export interface Merged {
  readonly config: ComposeConfig;
  /** Docker's error if a file can't be merged. That file is then left out. */
  readonly refusal?: string;
}

function mergeConfig(base: ComposeConfig, over: ComposeConfig): ComposeConfig {
  const services = newMap<ComposeService>();
  for (const name of [...new Set([...Object.keys(base.services), ...Object.keys(over.services)])].sort()) {
    const [below, above] = [base.services[name], over.services[name]];
    services[name] = below && above ? mergeService(name, below, above) : (above ?? below)!;
  }
  return {
    ...base,
    services,
    networks: { ...base.networks, ...over.networks },
    volumes: { ...base.volumes, ...over.volumes },
    secrets: { ...base.secrets, ...over.secrets },
    configs: { ...base.configs, ...over.configs },
  };
}

type Rule = (below: never, above: never) => unknown;

/** Fields with their own merge rule. All other fields use `mergeValue`. */
const rules: Readonly<Partial<Record<keyof ComposeService, Rule>>> = {
  command: replaceList,
  entrypoint: replaceList,
  ports: mergeByKey('published'),
  secrets: mergeByKey('source'),
  configs: mergeByKey('source'),
  volumes: mergeByKey('target'),
  networks: mergeNetworks,
  labels: overrideKeys,
  sysctls: overrideKeys,
  ulimits: overrideKeys,
  logging: mergeLogging,
};

function mergeService(name: string, below: ComposeService, above: ComposeService): ComposeService {
  const result: Record<string, unknown> = { ...below };
  for (const [key, value] of Object.entries(above)) {
    const rule = rules[key as keyof ComposeService];
    const own = result[key];
    if (key === 'extras' && own !== undefined) {
      result[key] = mergeExtras(name, own as YamlMap, value as YamlMap);
      continue;
    }
    result[key] = own === undefined ? value : rule ? rule(own as never, value as never) : mergeValue(own, value, key);
  }
  // Docker sorts and deduplicates these lists even if the overriding file doesn't set them.
  for (const key of ['ports', 'secrets', 'configs', 'volumes'] as const) {
    if (result[key] !== undefined && !(key in above)) result[key] = rules[key]!(result[key] as never, [] as never);
  }
  return result as ComposeService;
}

/** Merges extension fields: mappings are merged, lists are appended, and other values are replaced, even by null. */
function mergeExtras(service: string, below: YamlMap, above: YamlMap): YamlMap {
  const result: Record<string, YamlValue> = Object.assign(newMap(), below);
  for (const [key, value] of Object.entries(above)) {
    const own = result[key];
    if (isList(value) && own !== undefined && own !== null) {
      if (!isList(own)) {
        const types = `([]interface {}, ${goType(own)})`;
        throw new Error(`cannot merge service ${service}: cannot append two slices with different type ${types}`);
      }
      result[key] = [...own, ...value];
    } else result[key] = isMap(value) && isMap(own) ? mergeExtras(service, own, value) : value;
  }
  return result;
}

function goType(value: YamlValue): string {
  if (isMap(value)) return 'map[string]interface {}';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'float64';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

/** Fields that an overriding file may set to zero. */
const optionalCounts = new Set([
  'deploy.replicas',
  'deploy.update_config.parallelism',
  'deploy.rollback_config.parallelism',
  'deploy.restart_policy.max_attempts',
  'healthcheck.retries',
]);

const nestedLabels = new Set(['deploy.labels', 'build.labels']);

/**
 * Appends lists and merges mappings. Otherwise the overriding value wins, unless only it is empty. `path` is the field's
 * place in its service, since a variable may have the name of any key.
 */
function mergeValue(below: unknown, above: unknown, path: string): unknown {
  if (optionalCounts.has(path)) return above;
  if (Array.isArray(below) && Array.isArray(above)) return [...below, ...above];
  if (!isRecord(below) || !isRecord(above)) return below && !above ? below : above;
  if (nestedLabels.has(path)) return overrideKeys(below, above);

  const result: Record<string, unknown> = Object.assign(newMap<unknown>(), below);
  for (const [key, value] of Object.entries(above))
    result[key] = key in result ? mergeValue(result[key], value, `${path}.${key}`) : value;
  return result;
}

function replaceList(below: readonly string[], above: readonly string[]): readonly string[] {
  return above.length > 0 ? above : below;
}

function overrideKeys(below: object, above: object): object {
  return { ...below, ...above };
}

function mergeByKey<K extends string>(key: K) {
  return (below: readonly Record<K, unknown>[], above: readonly Record<K, unknown>[]) => {
    const items = new Map([...below, ...above].map((item) => [item[key], item]));
    const order = (item: Record<K, unknown>) => item[key] ?? (key === 'published' ? 0 : '');
    return [...items.values()].sort((a, b) => ((order(a) as string) < (order(b) as string) ? -1 : 1));
  };
}

type Attachments = Readonly<Record<string, ComposeAttachment | null>>;

function mergeNetworks(below: Attachments, above: Attachments): Attachments {
  const result: Record<string, ComposeAttachment | null> = { ...below };
  for (const [name, attachment] of Object.entries(above)) {
    const own = result[name];
    if (!own) result[name] = attachment;
    else if (attachment) {
      const { aliases: _, ...rest } = own;
      const { driver_opts: __, ...changes } = attachment;
      result[name] = { ...rest, ...changes };
    }
  }
  return result;
}

type Logging = NonNullable<ComposeService['logging']>;

/** Merges logging options only if the drivers don't conflict and the base file has options. */
function mergeLogging(below: Logging, above: Logging): Logging {
  if (below.driver && above.driver && below.driver !== above.driver) return above;
  const driver = below.driver ?? above.driver;
  const options = below.options && { ...below.options, ...above.options };
  return { ...(driver ? { driver } : {}), ...(options ? { options } : {}) };
}
