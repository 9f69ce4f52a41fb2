import { formatDuration, parseDuration } from '../../formats/duration';
import { parseStackPorts } from '../../formats/ports';
import { parseSize } from '../../formats/size';
import { splitWords } from '../../formats/words';
import { goText } from '../yaml/scalars';
import type { YamlValue } from '../yaml/values';
import { isList, isMap, newMap } from '../yaml/values';
import { parseMount } from './mounts';
import type { Place, Shape } from './shape';
import {
  count,
  dictionary,
  flag,
  integer,
  list,
  optionalCount,
  optionalFlag,
  parseValue,
  printMap,
  ratio,
  struct,
  text,
} from './shape';
import type {
  ComposeAttachment,
  ComposeBuild,
  ComposeDeploy,
  ComposeFileObject,
  ComposeHealthcheck,
  ComposeMount,
  ComposeNetwork,
  ComposePort,
  ComposeService,
  ComposeUlimit,
  ComposeUpdate,
  ComposeVolume,
  FileReference,
} from './types';

export const duration: Shape<number> = {
  read: (value, place) => parseValue(value, place, parseDuration),
  print: formatDuration,
  isEmpty: (value) => value === 0,
};
export const optionalDuration = { ...duration, isEmpty: () => false };
export const size: Shape<number> = {
  read: (value, place) => parseValue(value, place, parseSize),
  print: String,
  isEmpty: (value) => value === 0,
};

/** A list of strings. A single string is read as a one-item list. */
export const strings: Shape<readonly string[]> = {
  ...list(text),
  read: (value, place) => (typeof value === 'string' ? [value] : list(text).read(value, place)),
};

export const command: Shape<readonly string[]> = {
  ...strings,
  read: (value, place) => {
    if (typeof value !== 'string') return list(text).read(value, place);
    return parseValue(value, place, splitWords);
  },
};

export const healthTest: Shape<readonly string[]> = {
  ...strings,
  read: (value, place) => (typeof value === 'string' ? ['CMD-SHELL', value] : list(text).read(value, place)),
};

export const numbersOrStrings: Shape<readonly string[]> = {
  ...strings,
  read: (value) => (isList(value) ? value.map(goText) : undefined),
};

/**
 * Creates a codec for `KEY=value` pairs, written as a list or a mapping. A key without a value gets the value `alone`.
 */
function pairs<T extends string | null>(alone: T): Shape<Readonly<Record<string, string | T>>> {
  return {
    read: (value) => {
      const result = newMap<string | T>();
      if (isList(value)) {
        for (const item of value) {
          const pair = goText(item);
          const equals = pair.indexOf('=');
          if (equals < 0) result[pair] = alone;
          else result[pair.slice(0, equals)] = pair.slice(equals + 1);
        }
      } else if (isMap(value)) {
        for (const [key, item] of Object.entries(value)) result[key] = item === null ? alone : goText(item);
      } else return undefined;
      return result;
    },
    print: (value) => printMap(value, (item) => item),
    isEmpty: (value) => Object.keys(value).length === 0,
  };
}

export const labels = pairs('');
export const variables = pairs(null);
const options = labels;

/** `host:address` pairs. A list keeps its order, and a mapping is sorted. */
const hosts: Shape<readonly string[]> = {
  ...strings,
  read: (value) => {
    const found: string[] = [];
    if (isList(value)) {
      for (const item of value.map(goText)) {
        const separator = item.includes('=') ? '=' : ':';
        const at = item.indexOf(separator);
        if (at >= 0) found.push(`${item.slice(0, at)}:${item.slice(at + 1)}`);
      }
    } else if (isMap(value)) {
      for (const [host, address] of Object.entries(value))
        if (address !== null) found.push(`${host}:${goText(address)}`);
      found.sort();
    } else return undefined;
    return found.map((pair) => pair.replace(/^([^:]*):\[(.+)\]$/, '$1:$2'));
  },
};

const build: Shape<ComposeBuild> = {
  ...struct<ComposeBuild>({
    context: { shape: text },
    dockerfile: { shape: text },
    args: { shape: variables },
    labels: { shape: labels },
    cache_from: { shape: strings },
    extra_hosts: { shape: hosts },
    network: { shape: text },
    target: { shape: text },
  }),
};
const buildOrContext: Shape<ComposeBuild> = {
  ...build,
  read: (value, place) => (typeof value === 'string' ? { context: value } : build.read(value, place)),
};

const fileReference = struct<FileReference>({
  source: { shape: text },
  target: { shape: text },
  uid: { shape: text, name: 'UID' },
  gid: { shape: text, name: 'GID' },
  mode: { shape: optionalCount },
});
const fileReferences = list<FileReference>({
  ...fileReference,
  read: (value, place) => (typeof value === 'string' ? { source: value } : fileReference.read(value, place)),
});

const port = struct<ComposePort>({
  mode: { shape: text },
  target: { shape: count },
  published: { shape: count },
  protocol: { shape: text },
});

/** A list of ports. One entry in the short form may expand to several ports. */
const ports: Shape<readonly ComposePort[]> = {
  ...list(port),
  read: (value, place) => {
    if (!isList(value)) return undefined;
    return value.flatMap((entry, index): readonly ComposePort[] => {
      if (isMap(entry)) return [port.read(entry, place.at(index)) ?? {}];
      return parseValue(entry, place, (short) => parseStackPorts(short).ports) ?? [];
    });
  },
};

const bind = struct({ propagation: { shape: text } }, true);
const longMount = struct<ComposeMount>({
  type: { shape: text },
  source: { shape: text },
  target: { shape: text },
  read_only: { shape: flag },
  consistency: { shape: text },
  bind: { shape: bind },
  volume: { shape: struct({ nocopy: { shape: flag }, subpath: { shape: text } }, true) },
  image: { shape: struct({ subpath: { shape: text } }, true) },
  tmpfs: { shape: struct({ size: { shape: integer } }, true) },
  cluster: { shape: struct({}, true) },
});
const mounts = list<ComposeMount>({
  ...longMount,
  read: (value, place) => (isMap(value) ? longMount.read(value, place) : parseValue(value, place, parseMount)),
});

const attachment = struct<ComposeAttachment>(
  {
    aliases: { shape: strings },
    driver_opts: { shape: options },
    ipv4_address: { shape: text },
    ipv6_address: { shape: text },
  },
  true,
);
const attachments: Shape<Readonly<Record<string, ComposeAttachment | null>>> = {
  ...dictionary<ComposeAttachment | null>(attachment as Shape<ComposeAttachment | null>, null),
  read: (value, place) => {
    if (!isList(value)) return dictionary<ComposeAttachment | null>(attachment as never, null).read(value, place);
    const result = newMap<null>();
    for (const name of value) result[goText(name)] = null;
    return result;
  },
};

const limit = struct<ComposeUlimit>({
  single: { shape: integer },
  soft: { shape: integer },
  hard: { shape: integer },
});
const ulimits = dictionary<ComposeUlimit>(
  {
    read: (value: YamlValue, place: Place) =>
      limit.read(typeof value === 'number' || typeof value === 'bigint' ? { single: value } : value, place),
    print: (value) => (value.single ? integer.print(value.single) : limit.print(value)),
    isEmpty: () => false,
  },
  {},
);

export const update = struct<ComposeUpdate>(
  {
    parallelism: { shape: optionalCount },
    delay: { shape: duration },
    failure_action: { shape: text },
    monitor: { shape: duration },
    max_failure_ratio: { shape: ratio },
    order: { shape: text },
  },
  true,
);

export const restartPolicy = struct<NonNullable<ComposeDeploy['restart_policy']>>(
  {
    condition: { shape: text },
    delay: { shape: optionalDuration },
    max_attempts: { shape: optionalCount },
    window: { shape: optionalDuration },
  },
  true,
);

const deploy = struct<ComposeDeploy>({
  mode: { shape: text },
  replicas: { shape: optionalCount },
  labels: { shape: labels },
  update_config: { shape: update },
  rollback_config: { shape: update },
  resources: {
    shape: struct<NonNullable<ComposeDeploy['resources']>>({
      limits: {
        shape: struct(
          {
            cpus: { shape: text, name: 'cpus' },
            memory: { shape: size, name: 'memory' },
            pids: { shape: integer, name: 'pids' },
          },
          true,
        ),
      },
      reservations: {
        shape: struct<NonNullable<NonNullable<ComposeDeploy['resources']>['reservations']>>(
          {
            cpus: { shape: text, name: 'cpus' },
            memory: { shape: size, name: 'memory' },
            generic_resources: {
              shape: list(
                struct({
                  discrete_resource_spec: {
                    shape: struct(
                      { kind: { shape: text }, value: { shape: { ...integer, isEmpty: () => false } } },
                      true,
                    ),
                  },
                }),
              ),
            },
          },
          true,
        ),
      },
    }),
  },
  restart_policy: { shape: restartPolicy },
  placement: {
    shape: struct<NonNullable<ComposeDeploy['placement']>>({
      constraints: { shape: strings },
      preferences: { shape: list(struct({ spread: { shape: text } })) },
      max_replicas_per_node: { shape: count },
    }),
  },
  endpoint_mode: { shape: text },
});

export const healthcheck = struct<ComposeHealthcheck>(
  {
    test: { shape: healthTest },
    timeout: { shape: optionalDuration },
    interval: { shape: optionalDuration },
    retries: { shape: optionalCount },
    start_period: { shape: optionalDuration },
    start_interval: { shape: optionalDuration },
    disable: { shape: flag },
  },
  true,
);

export const logging = struct<NonNullable<ComposeService['logging']>>(
  { driver: { shape: text }, options: { shape: options } },
  true,
);

export const credentialSpec = struct<NonNullable<ComposeService['credential_spec']>>({
  config: { shape: text },
  file: { shape: text },
  registry: { shape: text },
});

/** A service's fields, in Docker's print order. `oom_score_adj` is absent because Docker doesn't read it. */
export const service = struct<Omit<ComposeService, 'extras'>>({
  build: { shape: buildOrContext },
  cap_add: { shape: strings },
  cap_drop: { shape: strings },
  cgroupns_mode: { shape: text },
  cgroup_parent: { shape: text },
  command: { shape: command },
  configs: { shape: fileReferences },
  container_name: { shape: text },
  credential_spec: { shape: credentialSpec },
  depends_on: { shape: strings },
  deploy: { shape: deploy },
  devices: { shape: strings },
  dns: { shape: strings, name: 'DNS' },
  dns_search: { shape: strings },
  domainname: { shape: text, name: 'domainname' },
  entrypoint: { shape: command },
  environment: { shape: variables },
  env_file: { shape: strings },
  expose: { shape: numbersOrStrings },
  external_links: { shape: strings },
  extra_hosts: { shape: hosts },
  hostname: { shape: text },
  healthcheck: { shape: healthcheck, name: 'HealthCheck' },
  image: { shape: text },
  init: { shape: optionalFlag },
  ipc: { shape: text },
  isolation: { shape: text, name: 'isolation' },
  labels: { shape: labels },
  links: { shape: strings },
  logging: { shape: logging },
  mac_address: { shape: text },
  network_mode: { shape: text },
  networks: { shape: attachments },
  pid: { shape: text },
  ports: { shape: ports },
  privileged: { shape: flag },
  read_only: { shape: flag },
  restart: { shape: text },
  secrets: { shape: fileReferences },
  security_opt: { shape: strings },
  shm_size: { shape: text },
  stdin_open: { shape: flag },
  stop_grace_period: { shape: optionalDuration },
  stop_signal: { shape: text },
  sysctls: { shape: labels },
  tmpfs: { shape: strings },
  tty: { shape: flag, name: 'tty' },
  ulimits: { shape: ulimits },
  user: { shape: text },
  userns_mode: { shape: text },
  volumes: { shape: mounts },
  working_dir: { shape: text },
});

/** `external: {name: x}` is the legacy form of `external: true` with `name: x`. */
const external: Shape<{ readonly name?: string } | boolean> = {
  read: (value) => {
    if (!isMap(value)) return value === true ? true : undefined;
    return typeof value.name === 'string' ? { name: value.name } : true;
  },
  print: () => true,
  isEmpty: (value) => !value,
};

type Declared<T> = Omit<T, 'extras' | 'external'> & { readonly external?: { readonly name?: string } | boolean };
export type DeclaredNetwork = Declared<ComposeNetwork>;
export type DeclaredVolume = Declared<ComposeVolume>;
export type DeclaredFileObject = Declared<ComposeFileObject>;

export const network = struct<DeclaredNetwork>({
  name: { shape: text },
  driver: { shape: text },
  driver_opts: { shape: options },
  ipam: {
    shape: struct<NonNullable<ComposeNetwork['ipam']>>({
      driver: { shape: text },
      config: { shape: list(struct({ subnet: { shape: text } }, true)) },
    }),
  },
  external: { shape: external },
  internal: { shape: flag },
  attachable: { shape: flag },
  labels: { shape: labels },
});

const segments = list(struct({ segments: { shape: labels } }));
const clusterVolume = struct(
  {
    group: { shape: text },
    access_mode: {
      shape: struct(
        {
          scope: { shape: text },
          sharing: { shape: text },
          mount_volume: { shape: struct({ fs_type: { shape: text }, mount_flags: { shape: strings } }, true) },
          block_volume: { shape: struct({}, true) },
        },
        true,
      ),
    },
    accessibility_requirements: {
      shape: struct({ requisite: { shape: segments }, preferred: { shape: segments } }, true),
    },
    capacity_range: { shape: struct({ required_bytes: { shape: size }, limit_bytes: { shape: size } }, true) },
    secrets: { shape: list(struct({ key: { shape: text }, secret: { shape: text } }, true)) },
    availability: { shape: text },
  },
  true,
);

export const volume = struct<DeclaredVolume & { readonly 'x-cluster-spec'?: object }>({
  name: { shape: text },
  driver: { shape: text },
  driver_opts: { shape: options },
  external: { shape: external },
  labels: { shape: labels },
  'x-cluster-spec': { shape: clusterVolume },
});

export const fileObject = struct<DeclaredFileObject>({
  name: { shape: text },
  file: { shape: text },
  external: { shape: external },
  labels: { shape: labels },
  driver: { shape: text },
  driver_opts: { shape: options },
  template_driver: { shape: text },
});
