import { parsePorts } from '../../../formats/ports';
import { parseMount } from '../../compose/mounts';
import { toAbsolutePath } from '../../compose/paths';
import { goText } from '../../yaml/scalars';
import type { YamlMap, YamlValue } from '../../yaml/values';
import { isList, isMap, newMap } from '../../yaml/values';

/** The folders against which a Compose file's paths are resolved. */
export interface Place {
  readonly folder: string;
  /** The home folder, which replaces `~`. */
  readonly home: string;
}

export type Convert = (value: YamlValue, place: Place) => YamlValue;
export type Converts = Readonly<Record<string, Convert>>;

export function fullPath(path: string, { folder, home }: Place): string {
  return toAbsolutePath(folder, path.replace(/^~(?=$|[\\/])/, home));
}

/** Converts the entries of a mapping that have a converter, and keeps the others. */
export function convertEntries(map: YamlValue, converts: Converts, place: Place): YamlValue {
  if (!isMap(map)) return map;
  const result = newMap();
  for (const [key, value] of Object.entries(map))
    result[key] = Object.hasOwn(converts, key) ? converts[key]!(value, place) : value;
  return result;
}

const each =
  (convert: Convert): Convert =>
  (value, place) =>
    isList(value) ? value.map((item) => convert(item, place)) : value;
const entries =
  (converts: Converts): Convert =>
  (value, place) =>
    convertEntries(value, converts, place);

/** Wraps a single string in a list. */
export const asList: Convert = (value) => (typeof value === 'string' ? [value] : value);
const path: Convert = (value, place) => (typeof value === 'string' && value !== '' ? fullPath(value, place) : value);

/** Converts a list of `KEY=value` strings to a mapping. A key without `=` maps to null. */
const pairs: Convert = (value) => {
  if (!isList(value)) return value;
  const result = newMap();
  for (const text of value.map(goText)) {
    const equals = text.indexOf('=');
    const key = equals < 0 ? text : text.slice(0, equals);
    if (/\s$/.test(key)) throw new Error(`environment variable ${key} is declared with a trailing space`);
    result[key] = equals < 0 ? null : text.slice(equals + 1);
  }
  return result;
};

/** Converts a list of names to a mapping in which every name has the value `content`. */
const named =
  (content: YamlValue): Convert =>
  (value) =>
    isList(value) ? Object.assign(newMap(), Object.fromEntries(value.map((name) => [goText(name), content]))) : value;

/** Converts `extra_hosts` to a mapping from each host to all its addresses. */
const hosts: Convert = (value) => {
  const result = newMap<string[]>();
  const add = (host: string, addresses: readonly string[]): void => {
    if (host === '' || /[:=]/.test(host)) throw new Error(`bad host name '${host}'`);
    result[host] = [...(result[host] ?? []), ...addresses.map((one) => one.replace(/^\[(.+)\]$/, '$1'))];
  };
  if (isMap(value)) {
    for (const [host, one] of Object.entries(value)) add(host, isList(one) ? one.map(goText) : [goText(one ?? '')]);
  } else if (isList(value)) {
    for (const text of value.map(goText)) {
      const at = text.includes('=') ? text.indexOf('=') : text.indexOf(':');
      if (at < 0) throw new Error(`invalid additional host, missing IP: ${text}`);
      add(text.slice(0, at), text.slice(at + 1).split(','));
    }
  }
  return result;
};

const ports: Convert = (value) => {
  if (!isList(value)) return value;
  return value.flatMap((entry): YamlValue[] => {
    if (isMap(entry)) return [{ mode: 'ingress', protocol: 'tcp', ...entry }];
    const mappings = parsePorts(goText(entry)).sort((a, b) => (a.port < b.port ? -1 : 1));
    return mappings.map(({ port, hostIP, hostPort }) => {
      const [target, protocol = 'tcp'] = port.split('/');
      return {
        mode: 'ingress',
        ...(hostIP === '' ? {} : { host_ip: hostIP }),
        target: Number(target),
        ...(hostPort === '' ? {} : { published: hostPort }),
        protocol,
      };
    });
  });
};

const mount: Convert = (value, place) => {
  const long: YamlMap = isMap(value) ? value : shortMount(goText(value));
  if (long.type !== 'bind')
    return { ...long, ...(isMap(long.volume) ? { volume: mountVolume(long.volume, place) } : {}) };
  if (typeof long.source !== 'string' || long.source === '')
    throw new Error('invalid mount config for type "bind": field Source must not be empty');
  return { ...long, source: fullPath(long.source, place) };
};
const mountVolume = entries({ labels: pairs });

function shortMount(text: string): YamlMap {
  const { bind, volume, ...rest } = parseMount(text);
  const target = (rest.target ?? '').replace(/(?!^)\/+$/, '');
  if (rest.type !== 'bind') return { ...rest, target, volume: { ...volume } };
  const selinux = /(?:^|[:,])([zZ])(?:,|$)/.exec(text.split(':').slice(2).join(':'))?.[1];
  return { ...rest, target, bind: { ...(selinux ? { selinux } : {}), ...bind, create_host_path: true } };
}

const device: Convert = (value) => {
  if (typeof value !== 'string') return value;
  const [source = '', target = source, permissions = 'rwm', ...more] = value.split(':');
  if (more.length > 0) throw new Error(`confusing device mapping, please use long syntax: ${value}`);
  return { source, target, permissions };
};

const source: Convert = (value) => (typeof value === 'string' ? { source: value } : value);
const secret: Convert = (value) => {
  const long = source(value, { folder: '', home: '' });
  return isMap(long) ? { ...long, target: long.target ?? `/run/secrets/${goText(long.source ?? '')}` } : long;
};

const dependencies: Convert = (value) => {
  const started = { condition: 'service_started', required: true };
  if (!isMap(value)) return named(started)(value, { folder: '', home: '' });
  const long = Object.entries(value).map(([name, one]) => [name, isMap(one) ? { ...started, ...one } : one]);
  return Object.assign(newMap(), Object.fromEntries(long));
};

const envFile: Convert = (value, place) => {
  const long = isMap(value) ? value : { path: value };
  return { required: true, ...long, path: path(long.path!, place) };
};

/** Makes a build context an absolute path, unless it is a URL or a Git address. */
const context: Convert = (value, place) =>
  typeof value === 'string' && !/^(?:[a-z-]+:|github\.com\/|git@)/i.test(value) ? fullPath(value, place) : value;

const build: Convert = (value, place) =>
  convertEntries(
    isMap(value) ? value : { context: value },
    {
      context,
      args: pairs,
      labels: pairs,
      ssh: pairs,
      additional_contexts: (value, place) => everyEntry(context)(pairs(value, place), place),
      extra_hosts: hosts,
      secrets: each(secret),
    },
    place,
  );

const service: Converts = {
  annotations: pairs,
  build,
  configs: each(source),
  depends_on: dependencies,
  deploy: entries({ labels: pairs }),
  develop: entries({ watch: each(entries({ path, include: asList, ignore: asList })) }),
  devices: each(device),
  dns: asList,
  dns_search: asList,
  env_file: (value, place) => each(envFile)(asList(value, place), place),
  environment: pairs,
  extends: (value) => (isMap(value) ? value : { service: value }),
  extra_hosts: hosts,
  gpus: (value) => (value === 'all' ? [{ count: 'all' }] : value),
  label_file: (value, place) => each(path)(asList(value, place), place),
  labels: pairs,
  networks: named(null),
  ports,
  secrets: each(secret),
  sysctls: pairs,
  tmpfs: asList,
  volumes: each(mount),
};

/** Rewrites the old form `external: {name: x}` as `external: true` and `name: x`. */
const maybeExternal =
  (converts: Converts): Convert =>
  (value, place) => {
    const object = convertEntries(value, { labels: pairs, ...converts }, place);
    if (!isMap(object) || !isMap(object.external)) return object;
    return { ...object, external: true, ...(object.external.name ? { name: object.external.name } : {}) };
  };

/** Applies one converter to every value of a mapping. */
export const everyEntry =
  (convert: Convert): Convert =>
  (value, place) => {
    if (!isMap(value)) return value;
    const result = newMap();
    for (const [key, item] of Object.entries(value)) result[key] = convert(item, place);
    return result;
  };

const file: Converts = {
  services: everyEntry(entries(service)),
  networks: everyEntry(maybeExternal({})),
  volumes: everyEntry(maybeExternal({})),
  secrets: everyEntry(maybeExternal({ file: path })),
  configs: everyEntry(maybeExternal({ file: path })),
};

/** Expands all short forms in a Compose file and makes its paths absolute. Throws with Compose's error message. */
export function canonical(value: YamlMap, place: Place): YamlMap {
  return convertEntries(value, file, place) as YamlMap;
}
