import type { Schema } from './schema';
import {
  anyOf,
  anything,
  boolean,
  closed,
  dictionary,
  duration,
  integer,
  list,
  number,
  oneOf,
  open,
  set,
  string,
} from './schema';

const NAME = /^[a-zA-Z0-9._-]+$/;
const listOfStrings = set(string);
const stringOrList = oneOf(string, listOfStrings);
const command = oneOf(string, list(string));
const listOrDictionary = oneOf(dictionary(/.+/s, anyOf('string', 'number', 'null')), listOfStrings);
const options = dictionary(/^.+$/, anyOf('string', 'number'), false);
const external = open({ name: string }, { types: ['boolean', 'object'] });
const closedExternal = closed({ name: string }, { types: ['boolean', 'object'] });

/** The newest minor version of the Compose format. It applies to files without a version, or with version "3". */
export const NEWEST = 13;

const schemaCache = new Map<number, Schema>();

/**
 * Returns the docker command's schema for a format version, or undefined for an unknown version. Each key is listed
 * with the version that added it, since older versions refuse it.
 */
export function composeSchema(version: string): Schema | undefined {
  const match = /^3\.(\d|1[0-3])$/.exec(version);
  if (!match) return undefined;
  const minor = Number(match[1]);
  let schema = schemaCache.get(minor);
  if (!schema) {
    schema = file(minor);
    schemaCache.set(minor, schema);
  }
  return schema;
}

type Entries = Readonly<Record<string, Schema>>;

function file(minor: number): Schema {
  const since = (version: number, entries: Entries): Entries => (minor >= version ? entries : {});
  const extra: Schema = minor >= 7 ? { named: [[/^x-/, anything]] } : {};
  return closed(
    {
      version: string,
      services: dictionary(NAME, closed(service(minor), extra)),
      networks: dictionary(NAME, { ...closed(network(minor), extra), types: ['object', 'null'] }, false),
      volumes: dictionary(NAME, { ...closed(volume(minor), extra), types: ['object', 'null'] }),
      ...since(1, { secrets: dictionary(NAME, closed({ ...fileObject(minor), ...since(8, secretDriver) }, extra)) }),
      ...since(3, { configs: dictionary(NAME, closed(fileObject(minor), extra)) }),
    },
    minor >= 4 ? { named: [[/^x-/, anything]] } : {},
  );
}

const secretDriver: Entries = { driver: string, driver_opts: options };

function fileObject(minor: number): Entries {
  return {
    file: string,
    external,
    labels: listOrDictionary,
    ...(minor >= 5 ? { name: string } : {}),
    ...(minor >= 8 ? { template_driver: string } : {}),
  };
}

function network(minor: number): Entries {
  return {
    driver: string,
    driver_opts: options,
    ipam: closed({ driver: string, config: list(closed({ subnet: string })) }),
    external: closedExternal,
    internal: boolean,
    labels: listOrDictionary,
    ...(minor >= 2 ? { attachable: boolean } : {}),
    ...(minor >= 5 ? { name: string } : {}),
  };
}

function volume(minor: number): Entries {
  return {
    driver: string,
    driver_opts: options,
    external: closedExternal,
    labels: listOrDictionary,
    ...(minor >= 4 ? { name: string } : {}),
    ...(minor >= 10 ? { 'x-cluster-spec': clusterVolume } : {}),
  };
}

const topologies = list(open({ segments: listOrDictionary }));
const clusterVolume = open({
  group: string,
  access_mode: open({
    scope: string,
    sharing: string,
    block_volume: open({}),
    mount_volume: open({ fs_type: string, mount_flags: list(string) }),
  }),
  accessibility_requirements: open({ requisite: topologies, preferred: topologies }),
  capacity_range: open({ required_bytes: string, limit_bytes: string }),
  availability: string,
});

const fileReference = list(
  oneOf(string, open({ source: string, target: string, uid: string, gid: string, mode: number })),
);

function service(minor: number): Entries {
  const since = (version: number, entries: Entries): Entries => (minor >= version ? entries : {});
  return {
    build: oneOf(string, build(minor)),
    cap_add: listOfStrings,
    cap_drop: listOfStrings,
    cgroup_parent: string,
    command,
    container_name: string,
    depends_on: listOfStrings,
    deploy: deploy(minor),
    devices: listOfStrings,
    dns: stringOrList,
    dns_search: stringOrList,
    domainname: string,
    entrypoint: command,
    env_file: stringOrList,
    environment: listOrDictionary,
    expose: set(anyOf('string', 'number')),
    external_links: listOfStrings,
    extra_hosts: listOrDictionary,
    healthcheck: healthcheck(minor),
    hostname: string,
    image: string,
    ipc: string,
    labels: listOrDictionary,
    links: listOfStrings,
    logging: closed({ driver: string, options: dictionary(/^.+$/, anyOf('string', 'number', 'null'), false) }),
    mac_address: string,
    network_mode: string,
    networks: oneOf(listOfStrings, dictionary(NAME, oneOf(attachment(minor), anyOf('null')))),
    pid: anyOf('string', 'null'),
    ports: set(minor >= 2 ? port : { types: ['string', 'number'], format: 'ports' }),
    privileged: boolean,
    read_only: boolean,
    restart: string,
    security_opt: listOfStrings,
    shm_size: anyOf('number', 'string'),
    stdin_open: boolean,
    stop_grace_period: duration,
    stop_signal: string,
    sysctls: listOrDictionary,
    tmpfs: stringOrList,
    tty: boolean,
    ulimits: dictionary(/^[a-z]+$/, ulimit, false),
    user: string,
    userns_mode: string,
    volumes: minor >= 2 ? list(oneOf(string, mount(minor))) : listOfStrings,
    working_dir: string,
    ...since(1, { secrets: fileReference }),
    ...since(3, {
      configs: fileReference,
      credential_spec: closed({ file: string, registry: string, ...since(8, { config: string }) }),
    }),
    ...since(5, { isolation: string }),
    ...since(7, { init: boolean }),
    ...since(9, { cgroupns_mode: string }),
    ...since(13, { oom_score_adj: integer }),
  };
}

function build(minor: number): Schema {
  return {
    types: ['object'],
    properties: {
      context: string,
      dockerfile: string,
      args: listOrDictionary,
      ...(minor >= 2 ? { cache_from: listOfStrings } : {}),
      ...(minor >= 3 ? { labels: listOrDictionary } : {}),
      ...(minor >= 4 ? { network: string, target: string } : {}),
      ...(minor >= 5 ? { shm_size: anyOf('integer', 'string') } : {}),
      ...(minor >= 9 ? { extra_hosts: listOrDictionary } : {}),
    },
    closed: minor < 11,
  };
}

const port = oneOf(
  { types: ['number'], format: 'ports' },
  { types: ['string'], format: 'ports' },
  closed({ mode: string, target: integer, published: integer, protocol: string }),
);

const ulimit = oneOf(integer, closed({ hard: integer, soft: integer }, { required: ['soft', 'hard'] }));

function attachment(minor: number): Schema {
  return closed({
    aliases: listOfStrings,
    ipv4_address: string,
    ipv6_address: string,
    ...(minor >= 13 ? { driver_opts: options } : {}),
  });
}

function mount(minor: number): Schema {
  return closed(
    {
      type: string,
      source: string,
      target: string,
      read_only: boolean,
      consistency: string,
      bind: open({ propagation: string }),
      volume: open({ nocopy: boolean }),
      ...(minor >= 6 ? { tmpfs: open({ size: { types: ['integer'], minimum: 0 } }) } : {}),
    },
    { required: ['type'] },
  );
}

function healthcheck(minor: number): Schema {
  const time = minor >= 4 ? duration : string;
  return closed({
    disable: boolean,
    interval: time,
    retries: number,
    test: command,
    timeout: time,
    ...(minor >= 4 ? { start_period: duration } : {}),
    ...(minor >= 12 ? { start_interval: duration } : {}),
  });
}

function deploy(minor: number): Schema {
  const since = (version: number, entries: Entries): Entries => (minor >= version ? entries : {});
  const update = closed({
    parallelism: integer,
    delay: duration,
    failure_action: string,
    monitor: duration,
    max_failure_ratio: number,
    ...since(4, { order: { types: ['string'], choices: ['start-first', 'stop-first'] } }),
  });
  const resource = { cpus: string, memory: string };
  const generic = list(closed({ discrete_resource_spec: closed({ kind: string, value: number }) }));
  return {
    ...closed({
      mode: string,
      replicas: integer,
      labels: listOrDictionary,
      update_config: update,
      resources: closed({
        limits: closed({ ...resource, ...since(9, { pids: integer }) }),
        reservations: closed({ ...resource, ...since(5, { generic_resources: generic }) }),
      }),
      restart_policy: closed({ condition: string, delay: duration, max_attempts: integer, window: duration }),
      placement: closed({
        constraints: list(string),
        ...since(3, { preferences: list(closed({ spread: string })) }),
        ...since(8, { max_replicas_per_node: integer }),
      }),
      ...since(2, { endpoint_mode: string }),
      ...since(7, { rollback_config: update }),
    }),
    types: ['object', 'null'],
  };
}
