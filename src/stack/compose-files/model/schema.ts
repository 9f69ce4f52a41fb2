import type { Schema } from '../../schema/schema';
import { anyOf, anything, closed, dictionary, list, oneOf, open, set, string } from '../../schema/schema';

/** The schema of the Compose Specification, as compose-go 2.6 checks it. Numbers and booleans may also be strings. */

const NAME = /^[a-zA-Z0-9._-]+$/;
const ownEntries: Schema = { named: [[/^x-/, anything]] };
const record = (entries: Readonly<Record<string, Schema>>, more: Schema = {}): Schema =>
  closed(entries, { ...ownEntries, ...more });
const choice = (...choices: readonly string[]): Schema => ({ types: ['string'], choices });

const flag = anyOf('boolean', 'string');
const whole = anyOf('integer', 'string');
const amount = anyOf('number', 'string');
const strings = set(string);
const stringOrList = oneOf(string, strings);
const command = oneOf(anyOf('null'), string, list(string));
const pairs = oneOf(dictionary(/.+/s, anyOf('string', 'number', 'boolean', 'null')), strings);
const options = dictionary(/^.+$/, anyOf('string', 'number'), false);
const hosts = oneOf(dictionary(/.+/s, oneOf(string, list(string))), strings);
const ulimits = dictionary(
  /^[a-z]+$/,
  oneOf(whole, record({ hard: whole, soft: whole }, { required: ['soft', 'hard'] })),
  false,
);
const reference = record({ source: string, target: string, uid: string, gid: string, mode: amount });
const references = list(oneOf(string, reference));
const hook = record(
  { command, user: string, privileged: flag, working_dir: string, environment: pairs },
  { required: ['command'] },
);
const deviceRequest = { capabilities: strings, count: whole, device_ids: strings, driver: string, options: pairs };

const build = record({
  context: string,
  dockerfile: string,
  dockerfile_inline: string,
  entitlements: list(string),
  args: pairs,
  ssh: pairs,
  labels: pairs,
  cache_from: list(string),
  cache_to: list(string),
  no_cache: flag,
  additional_contexts: pairs,
  network: string,
  pull: flag,
  target: string,
  shm_size: whole,
  extra_hosts: hosts,
  isolation: string,
  privileged: flag,
  secrets: references,
  tags: list(string),
  ulimits,
  platforms: list(string),
});

const rates = list(closed({ path: string, rate: whole }));
const blkio = closed({
  device_read_bps: rates,
  device_read_iops: rates,
  device_write_bps: rates,
  device_write_iops: rates,
  weight: whole,
  weight_device: list(closed({ path: string, weight: whole })),
});

const dependency = closed(
  {
    restart: flag,
    required: anyOf('boolean'),
    condition: choice('service_started', 'service_healthy', 'service_completed_successfully'),
  },
  { ...ownEntries, required: ['condition'] },
);

const update = record({
  parallelism: whole,
  delay: string,
  failure_action: string,
  monitor: string,
  max_failure_ratio: amount,
  order: choice('start-first', 'stop-first'),
});
const generic = list(record({ discrete_resource_spec: record({ kind: string, value: amount }) }));
const deploy = record(
  {
    mode: string,
    endpoint_mode: string,
    replicas: whole,
    labels: pairs,
    rollback_config: update,
    update_config: update,
    resources: record({
      limits: record({ cpus: amount, memory: string, pids: whole }),
      reservations: record({
        cpus: amount,
        memory: string,
        generic_resources: generic,
        devices: list(record(deviceRequest, { required: ['capabilities'] })),
      }),
    }),
    restart_policy: record({ condition: string, delay: string, max_attempts: whole, window: string }),
    placement: record({
      constraints: list(string),
      preferences: list(record({ spread: string })),
      max_replicas_per_node: whole,
    }),
  },
  { types: ['object', 'null'] },
);

const watched = record(
  {
    ignore: stringOrList,
    include: stringOrList,
    path: string,
    action: choice('rebuild', 'sync', 'restart', 'sync+restart', 'sync+exec'),
    target: string,
    exec: hook,
  },
  { required: ['path', 'action'] },
);

const attachment = record({
  aliases: strings,
  interface_name: string,
  ipv4_address: string,
  ipv6_address: string,
  link_local_ips: strings,
  mac_address: string,
  driver_opts: options,
  priority: anyOf('number'),
  gw_priority: anyOf('number'),
});

const port = record({
  name: string,
  mode: string,
  host_ip: string,
  target: whole,
  published: whole,
  protocol: string,
  app_protocol: string,
});

const mount = record(
  {
    type: choice('bind', 'volume', 'tmpfs', 'cluster', 'npipe', 'image'),
    source: string,
    target: string,
    read_only: flag,
    consistency: string,
    bind: record({
      propagation: string,
      create_host_path: flag,
      recursive: choice('enabled', 'disabled', 'writable', 'readonly'),
      selinux: choice('z', 'Z'),
    }),
    volume: record({ labels: pairs, nocopy: flag, subpath: string }),
    tmpfs: record({ size: whole, mode: amount }),
    image: record({ subpath: string }),
  },
  { required: ['type'] },
);

const healthcheck = record({
  disable: flag,
  interval: string,
  retries: amount,
  test: oneOf(string, list(string)),
  timeout: string,
  start_period: string,
  start_interval: string,
});

const envFile = closed({ path: string, format: string, required: flag }, { required: ['path'] });

const service = record({
  develop: record({ watch: list(watched) }, { types: ['object', 'null'] }),
  deploy,
  annotations: pairs,
  attach: flag,
  build: oneOf(string, build),
  blkio_config: blkio,
  cap_add: strings,
  cap_drop: strings,
  cgroup: choice('host', 'private'),
  cgroup_parent: string,
  command,
  configs: references,
  container_name: string,
  cpu_count: whole,
  cpu_percent: amount,
  cpu_shares: amount,
  cpu_quota: amount,
  cpu_period: amount,
  cpu_rt_period: amount,
  cpu_rt_runtime: amount,
  cpus: amount,
  cpuset: string,
  credential_spec: record({ config: string, file: string, registry: string }),
  depends_on: oneOf(strings, dictionary(NAME, dependency)),
  device_cgroup_rules: strings,
  devices: list(
    oneOf(string, record({ source: string, target: string, permissions: string }, { required: ['source'] })),
  ),
  dns: stringOrList,
  dns_opt: strings,
  dns_search: stringOrList,
  domainname: string,
  entrypoint: command,
  env_file: oneOf(string, list(oneOf(string, envFile))),
  label_file: oneOf(string, list(string)),
  environment: pairs,
  expose: set(anyOf('string', 'number')),
  extends: oneOf(string, closed({ service: string, file: string }, { required: ['service'] })),
  provider: record({ type: string, options: open({}), configs: open({}) }, { required: ['type'] }),
  external_links: strings,
  extra_hosts: hosts,
  gpus: oneOf(choice('all'), list(open(deviceRequest))),
  group_add: set(anyOf('string', 'number')),
  healthcheck,
  hostname: string,
  image: string,
  init: flag,
  ipc: string,
  isolation: string,
  labels: pairs,
  links: strings,
  logging: record({ driver: string, options: dictionary(/^.+$/, anyOf('string', 'number', 'null'), false) }),
  mac_address: string,
  mem_limit: amount,
  mem_reservation: whole,
  mem_swappiness: whole,
  memswap_limit: amount,
  network_mode: string,
  networks: oneOf(strings, dictionary(NAME, oneOf(attachment, anyOf('null')))),
  oom_kill_disable: flag,
  oom_score_adj: whole,
  pid: anyOf('string', 'null'),
  pids_limit: amount,
  platform: string,
  ports: set(oneOf(anyOf('number'), string, port)),
  post_start: list(hook),
  pre_stop: list(hook),
  privileged: flag,
  profiles: strings,
  pull_policy: string,
  pull_refresh_after: string,
  read_only: flag,
  restart: string,
  runtime: string,
  scale: whole,
  security_opt: strings,
  shm_size: amount,
  secrets: references,
  sysctls: pairs,
  stdin_open: flag,
  stop_grace_period: string,
  stop_signal: string,
  storage_opt: open({}),
  tmpfs: stringOrList,
  tty: flag,
  ulimits,
  user: string,
  uts: string,
  userns_mode: string,
  volumes: set(oneOf(string, mount)),
  volumes_from: strings,
  working_dir: string,
});

const external = record({ name: string }, { types: ['boolean', 'string', 'object'] });
const nullable: Schema = { types: ['object', 'null'] };
const pool = record({
  subnet: string,
  ip_range: string,
  gateway: string,
  aux_addresses: dictionary(/^.+$/, string),
});
const network = record(
  {
    name: string,
    driver: string,
    driver_opts: options,
    ipam: record({ driver: string, config: list(pool), options: dictionary(/^.+$/, string) }),
    external,
    internal: flag,
    enable_ipv4: flag,
    enable_ipv6: flag,
    attachable: flag,
    labels: pairs,
  },
  nullable,
);
const volume = record({ name: string, driver: string, driver_opts: options, external, labels: pairs }, nullable);
const fileObject = {
  name: string,
  environment: string,
  file: string,
  external,
  labels: pairs,
  template_driver: string,
};

/** The schema of a whole Compose file. */
export const composeFile: Schema = record({
  version: string,
  name: string,
  include: list(oneOf(string, closed({ path: stringOrList, env_file: stringOrList, project_directory: string }))),
  services: dictionary(NAME, service),
  networks: dictionary(NAME, network, false),
  volumes: dictionary(NAME, volume),
  secrets: dictionary(NAME, record({ ...fileObject, driver: string, driver_opts: options })),
  configs: dictionary(NAME, record({ ...fileObject, content: string })),
});
