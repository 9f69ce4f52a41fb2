import type { Shape } from '../../compose/shape';
import { dictionary, flag, integer, list, optionalCount, optionalFlag, ratio, struct, text } from '../../compose/shape';
import {
  credentialSpec,
  healthcheck,
  labels,
  logging,
  numbersOrStrings,
  optionalDuration,
  restartPolicy,
  size,
  strings,
  update,
  variables,
  command as words,
} from '../../compose/shapes';
import { goText } from '../../yaml/scalars';
import { isMap } from '../../yaml/values';

/** Makes every property of a type optional, recursively. */
type Loose<T> = T extends readonly (infer Item)[]
  ? readonly Loose<Item>[]
  : T extends object
    ? string extends keyof T
      ? Readonly<Record<string, Loose<T[keyof T]>>>
      : { readonly [Key in keyof T]?: Loose<T[Key]> }
    : T;

/** The type of the value that a `Shape` decodes. */
export type Of<S> = S extends Shape<infer T> ? Loose<T> : never;

/** An empty command counts as set, because it clears the image's command. */
const command: Shape<readonly string[]> = { ...words, isEmpty: () => false };

/** A file mode, printed in octal with a leading zero. */
const fileMode: Shape<number> = {
  read: (value) =>
    typeof value === 'string' ? Number.parseInt(value, 8) : typeof value === 'number' ? value : undefined,
  print: (value) => `0${value.toString(8)}`,
  isEmpty: () => false,
};

const required: Shape<boolean> = { ...optionalFlag, read: (value) => value !== false && value !== 'false' };

const reference = struct({
  source: { shape: text },
  target: { shape: text },
  uid: { shape: text },
  gid: { shape: text },
  mode: { shape: fileMode },
});

/** Decodes a mapping of hosts to addresses into a sorted list of `host=address`. */
const hosts: Shape<readonly string[]> = {
  ...strings,
  read: (value) =>
    isMap(value)
      ? Object.entries(value)
          .flatMap(([host, all]) => (all as readonly string[]).map((address) => `${host}=${address}`))
          .sort()
      : undefined,
};

const ssh: Shape<readonly string[]> = {
  ...strings,
  read: (value) =>
    isMap(value)
      ? Object.entries(value).map(([id, place]) => (place === null ? id : `${id}: ${goText(place)}`))
      : undefined,
};

const ulimits = dictionary<number | { readonly soft?: number; readonly hard?: number }>(
  {
    read: (value) => {
      if (typeof value === 'number') return value;
      return isMap(value) ? { soft: Number(value.soft), hard: Number(value.hard) } : undefined;
    },
    print: (value) => (typeof value === 'number' ? value : new Map(Object.entries(value))),
    isEmpty: () => false,
  },
  0,
);

const build = struct({
  context: { shape: text },
  dockerfile: { shape: text },
  dockerfile_inline: { shape: text },
  entitlements: { shape: strings },
  args: { shape: variables },
  ssh: { shape: ssh },
  labels: { shape: labels },
  cache_from: { shape: strings },
  cache_to: { shape: strings },
  no_cache: { shape: flag },
  additional_contexts: { shape: labels },
  pull: { shape: flag },
  extra_hosts: { shape: hosts },
  isolation: { shape: text },
  network: { shape: text },
  target: { shape: text },
  secrets: { shape: list(reference) },
  shm_size: { shape: size },
  tags: { shape: strings },
  ulimits: { shape: ulimits },
  platforms: { shape: strings },
  privileged: { shape: flag },
});

const hook = struct({
  command: { shape: command },
  user: { shape: text },
  privileged: { shape: flag },
  working_dir: { shape: text },
  environment: { shape: variables },
});

const rates = list(struct({ path: { shape: text }, rate: { shape: size } }));
const blkio = struct({
  weight: { shape: integer },
  weight_device: { shape: list(struct({ path: { shape: text }, weight: { shape: integer } })) },
  device_read_bps: { shape: rates },
  device_read_iops: { shape: rates },
  device_write_bps: { shape: rates },
  device_write_iops: { shape: rates },
});

/** A device count, with `all` stored as -1. */
const deviceCount: Shape<number> = {
  ...integer,
  read: (value) => (value === 'all' ? -1 : value === null ? undefined : Number(value)),
};
const deviceRequests = list(
  struct({
    capabilities: { shape: strings },
    driver: { shape: text },
    count: { shape: deviceCount },
    device_ids: { shape: strings },
    options: { shape: labels },
  }),
);

const cpus: Shape<number> = { ...ratio, read: (value, place) => ratio.read(Number(value), place) };
const resources = {
  cpus: { shape: cpus },
  memory: { shape: size },
};
const deploy = struct(
  {
    mode: { shape: text },
    replicas: { shape: optionalCount },
    labels: { shape: labels },
    update_config: { shape: update },
    rollback_config: { shape: update },
    resources: {
      shape: struct({
        limits: { shape: struct({ ...resources, pids: { shape: integer } }, true) },
        reservations: {
          shape: struct(
            {
              ...resources,
              devices: { shape: deviceRequests },
              generic_resources: {
                shape: list(
                  struct({
                    discrete_resource_spec: { shape: struct({ kind: { shape: text }, value: { shape: integer } }) },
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
      shape: struct({
        constraints: { shape: strings },
        preferences: { shape: list(struct({ spread: { shape: text } })) },
        max_replicas_per_node: { shape: integer },
      }),
    },
    endpoint_mode: { shape: text },
  },
  true,
);

const dependency = struct({ condition: { shape: text }, restart: { shape: flag }, required: { shape: required } });

/** An `env_file` entry. A required file is printed as just its path. */
const envFile: Shape<{ readonly path: string; readonly required: boolean; readonly format?: string }> = {
  read: (value) => {
    if (!isMap(value)) return undefined;
    const format = value.format ? { format: goText(value.format) } : {};
    return { path: goText(value.path!), required: required.read(value.required!, undefined!)!, ...format };
  },
  print: (value) =>
    value.required
      ? value.path
      : new Map<string, string | boolean>([
          ['path', value.path],
          ['required', false],
        ]),
  isEmpty: () => false,
};

const attachment = struct(
  {
    aliases: { shape: strings },
    driver_opts: { shape: labels },
    gw_priority: { shape: integer },
    interface_name: { shape: text },
    ipv4_address: { shape: text },
    ipv6_address: { shape: text },
    link_local_ips: { shape: strings },
    mac_address: { shape: text },
    priority: { shape: integer },
  },
  true,
);
type Attachment = Of<typeof attachment>;

const published: Shape<string> = { ...text, read: (value) => (value === null ? undefined : goText(value)) };
const target: Shape<number> = { ...integer, read: (value) => Number(value) };
const ports = list(
  struct({
    name: { shape: text },
    mode: { shape: text },
    host_ip: { shape: text },
    target: { shape: target },
    published: { shape: published },
    protocol: { shape: text },
    app_protocol: { shape: text },
  }),
);

const mounts = list(
  struct({
    type: { shape: text },
    source: { shape: text },
    target: { shape: text },
    read_only: { shape: flag },
    consistency: { shape: text },
    bind: {
      shape: struct(
        {
          selinux: { shape: text },
          propagation: { shape: text },
          create_host_path: { shape: flag },
          recursive: { shape: text },
        },
        true,
      ),
    },
    volume: {
      shape: struct({ labels: { shape: labels }, nocopy: { shape: flag }, subpath: { shape: text } }, true),
    },
    tmpfs: { shape: struct({ size: { shape: size }, mode: { shape: integer } }, true) },
    image: { shape: struct({ subpath: { shape: text } }, true) },
  }),
);

/** A swap limit, where -1 means unlimited. */
const swap: Shape<number> = {
  ...size,
  read: (value, place) => (String(value) === '-1' ? -1 : size.read(value, place)),
};

const watched = struct({
  path: { shape: text },
  action: { shape: text },
  target: { shape: text },
  exec: { shape: hook },
  include: { shape: strings },
  ignore: { shape: strings },
});

/** A service's fields, in the order in which `docker compose config` prints them. */
const serviceFields = {
  profiles: { shape: strings },
  annotations: { shape: labels },
  attach: { shape: optionalFlag },
  build: { shape: build },
  develop: { shape: struct({ watch: { shape: list(watched) } }, true) },
  blkio_config: { shape: blkio },
  cap_add: { shape: strings },
  cap_drop: { shape: strings },
  cgroup_parent: { shape: text },
  cgroup: { shape: text },
  cpu_count: { shape: integer },
  cpu_percent: { shape: ratio },
  cpu_period: { shape: integer },
  cpu_quota: { shape: integer },
  cpu_rt_period: { shape: integer },
  cpu_rt_runtime: { shape: integer },
  cpus: { shape: ratio },
  cpuset: { shape: text },
  cpu_shares: { shape: integer },
  command: { shape: command },
  configs: { shape: list(reference) },
  container_name: { shape: text },
  credential_spec: { shape: credentialSpec },
  depends_on: { shape: dictionary<Of<typeof dependency>>(dependency as Shape<Of<typeof dependency>>, {}) },
  deploy: { shape: deploy },
  device_cgroup_rules: { shape: strings },
  devices: {
    shape: list(struct({ source: { shape: text }, target: { shape: text }, permissions: { shape: text } })),
  },
  dns: { shape: strings },
  dns_opt: { shape: strings },
  dns_search: { shape: strings },
  domainname: { shape: text },
  entrypoint: { shape: command },
  provider: { shape: struct({ type: { shape: text } }) },
  environment: { shape: variables },
  env_file: { shape: list(envFile) },
  expose: { shape: numbersOrStrings },
  external_links: { shape: strings },
  extra_hosts: { shape: hosts },
  group_add: { shape: numbersOrStrings },
  gpus: { shape: deviceRequests },
  hostname: { shape: text },
  healthcheck: { shape: healthcheck },
  image: { shape: text },
  init: { shape: optionalFlag },
  ipc: { shape: text },
  isolation: { shape: text },
  labels: { shape: labels },
  label_file: { shape: strings },
  links: { shape: strings },
  logging: { shape: logging },
  mem_limit: { shape: size },
  mem_reservation: { shape: size },
  memswap_limit: { shape: swap },
  mem_swappiness: { shape: size },
  mac_address: { shape: text },
  network_mode: { shape: text },
  networks: { shape: dictionary<Attachment | null>(attachment as Shape<Attachment | null>, null) },
  oom_kill_disable: { shape: flag },
  oom_score_adj: { shape: integer },
  pid: { shape: text },
  pids_limit: { shape: integer },
  platform: { shape: text },
  ports: { shape: ports },
  privileged: { shape: flag },
  pull_policy: { shape: text },
  read_only: { shape: flag },
  restart: { shape: text },
  runtime: { shape: text },
  scale: { shape: optionalCount },
  secrets: { shape: list(reference) },
  security_opt: { shape: strings },
  shm_size: { shape: size },
  stdin_open: { shape: flag },
  stop_grace_period: { shape: optionalDuration },
  stop_signal: { shape: text },
  storage_opt: { shape: labels },
  sysctls: { shape: labels },
  tmpfs: { shape: strings },
  tty: { shape: flag },
  ulimits: { shape: ulimits },
  user: { shape: text },
  userns_mode: { shape: text },
  uts: { shape: text },
  volume_driver: { shape: text },
  volumes: { shape: mounts },
  volumes_from: { shape: strings },
  working_dir: { shape: text },
  post_start: { shape: list(hook) },
  pre_stop: { shape: list(hook) },
};
export const service = struct(serviceFields);
export const serviceKeys: readonly string[] = Object.keys(serviceFields);

export const network = struct({
  name: { shape: text },
  driver: { shape: text },
  driver_opts: { shape: labels },
  ipam: {
    shape: struct({
      driver: { shape: text },
      config: {
        shape: list(
          struct({
            subnet: { shape: text },
            gateway: { shape: text },
            ip_range: { shape: text },
            aux_addresses: { shape: labels },
          }),
        ),
      },
    }),
  },
  external: { shape: flag },
  internal: { shape: flag },
  attachable: { shape: flag },
  labels: { shape: labels },
  enable_ipv4: { shape: optionalFlag },
  enable_ipv6: { shape: optionalFlag },
});

export const volume = struct({
  name: { shape: text },
  driver: { shape: text },
  driver_opts: { shape: labels },
  external: { shape: flag },
  labels: { shape: labels },
});

export const fileObject = struct({
  name: { shape: text },
  file: { shape: text },
  environment: { shape: text },
  content: { shape: text },
  external: { shape: flag },
  labels: { shape: labels },
  driver: { shape: text },
  driver_opts: { shape: labels },
  template_driver: { shape: text },
});
