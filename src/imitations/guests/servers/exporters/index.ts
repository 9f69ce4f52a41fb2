// Imitates Prometheus exporters: Node Exporter and cAdvisor, whose figures match `docker stats`, and those for Redis
// and PostgreSQL.

import type { Neighbours } from '../../../../simulation/daemon/containers/network/neighbours';
import type { Guest, HttpReply, Server } from '../../../../simulation/daemon/guest';
import { askedPath } from '../../../../simulation/daemon/guests/site';
import type { Micros } from '../../../../simulation/runtime';
import { second } from '../../../../simulation/runtime';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { hostAddresses } from '../../../../simulation/unix';
import { usualMachine } from '../../../../simulation/unix/machine';
import { optionValue } from '../../../../simulation/unix/option-value';
import { diskBlocks } from '../../../../simulation/unix/programs/files/mount';
import { databaseQuery } from '../../../../simulation/unix/programs/http/http';
import type { Labels } from '../prometheus/promql';
import { sum } from '../prometheus/promql';
import { askRedis } from '../redis/reply';

/**
 * The header with which the simulated Prometheus requests the metrics of an earlier time. An exporter that can provide
 * them echoes it.
 */
export const momentHeader = 'x-simulated-moment';

type Series = readonly [name: string, value: number, labels?: Labels];

function page(all: readonly Series[]): string {
  const names = [...new Set(all.map(([name]) => name))].sort();
  const line = ([name, value, labels = {}]: Series) => {
    const pairs = Object.entries(labels).map(([label, text]) => `${label}=${JSON.stringify(text)}`);
    return `${name}${pairs.length > 0 ? `{${pairs.sort().join(',')}}` : ''} ${Number(value.toFixed(6))}\n`;
  };
  const lines = (name: string) => all.flatMap((series) => (series[0] === name ? line(series) : [])).join('');
  return names
    .map((name) => `# TYPE ${name} ${name.endsWith('_total') ? 'counter' : 'gauge'}\n${lines(name)}`)
    .join('');
}

/** The machine's assumed uptime, in seconds, when its exporter starts. */
const earlier = 86_400;

/** Bytes of memory used by the machine's own programs. */
const ofSystem = 512 * 1_024 ** 2;

function ofNode(process: Process, neighbours: Neighbours, at: Micros): readonly Series[] {
  const { cpus, memory } = process.machine ?? usualMachine;
  const { env, fs, hostname, processes } = process;
  const [containers, before] = [neighbours.usage(at), neighbours.usage(process.sim.now - second)];
  const seconds = (some: typeof containers) => sum(some.map(({ cpuSeconds }) => cpuSeconds));
  const load = Math.max(0, seconds(neighbours.usage(process.sim.now)) - seconds(before));
  const booted = processes.get(1)!.started / second - earlier;
  const up = at / second - booted;
  // If containers demand more CPU than the machine has, they share its processors.
  const user = (seconds(containers) * 0.98) / Math.max(cpus, load) + up / 100;
  const modes = { idle: up * 0.99 - user, iowait: 0, system: up / 100, user };
  const available = Math.max(0, memory - ofSystem - sum(containers.map((one) => one.memory)));
  const [size, free] = [diskBlocks[0] * 1_024, (diskBlocks[0] - diskBlocks[1]) * 1_024];
  const disk = { device: '/dev/sda1', fstype: 'ext4', mountpoint: '/' };
  const system = { machine: 'x86_64', nodename: hostname, release: '6.1.0-40-amd64', sysname: 'Linux' };
  // The entrypoint script of swarmprom's image adds the node's ID and name.
  const [id, name] = [env.get('NODE_ID'), fs.read('/etc/nodename')?.trim()];
  const names = id && name && { container_label_com_docker_swarm_node_id: id, node_id: id, node_name: name };
  return [
    ...Array.from({ length: cpus }, (_, cpu) =>
      Object.entries(modes).map(([mode, value]): Series => ['node_cpu_seconds_total', value, { cpu: `${cpu}`, mode }]),
    ).flat(),
    ...['1', '5', '15'].map((minutes): Series => [`node_load${minutes}`, Number(load.toFixed(2))]),
    ...['MemAvailable', 'MemFree'].map((kind): Series => [`node_memory_${kind}_bytes`, available]),
    ...['Buffers', 'Cached', 'SwapFree', 'SwapTotal'].map((kind): Series => [`node_memory_${kind}_bytes`, 0]),
    ['node_memory_MemTotal_bytes', memory],
    ['node_filesystem_size_bytes', size, disk],
    ...['avail', 'free'].map((kind): Series => [`node_filesystem_${kind}_bytes`, free, disk]),
    ['node_boot_time_seconds', Math.floor(booted)],
    ['node_time_seconds', at / second],
    ['node_uname_info', 1, { domainname: '(none)', ...system }],
    ...(names ? [['node_meta', 1, names] as const] : []),
  ];
}

function ofContainers(process: Process, neighbours: Neighbours, at: Micros): readonly Series[] {
  const { cpus, memory, mounts } = process.machine ?? usualMachine;
  // cAdvisor only sees containers if the engine's socket is mounted.
  const sees = mounts.some(({ target }) => /^(?:\/var)?\/run(?:\/docker\.sock)?\/?$/.test(target));
  const containers = (sees ? neighbours.usage(at) : []).flatMap((one): Series[] => {
    const given = Object.entries(one.labels).map(([label, text]) => [
      `container_label_${label.replace(/\W/g, '_')}`,
      text,
    ]);
    const labels = { ...Object.fromEntries(given), id: `/docker/${one.id}`, image: one.image, name: one.name };
    return [
      ['container_cpu_usage_seconds_total', one.cpuSeconds, { ...labels, cpu: 'total' }],
      ['container_last_seen', Math.floor(at / second), labels],
      ['container_memory_usage_bytes', one.memory, labels],
      ['container_memory_working_set_bytes', one.memory - Math.floor(one.memory / 8), labels],
      ['container_spec_cpu_period', 100_000, labels],
      ...(Number.isFinite(one.quota) ? [['container_spec_cpu_quota', one.quota * 100_000, labels] as const] : []),
      ['container_spec_memory_limit_bytes', one.limit, labels],
      ['container_start_time_seconds', Math.floor(one.started / second), labels],
    ];
  });
  return [['machine_cpu_cores', cpus], ['machine_memory_bytes', memory], ...containers];
}

/** Returns 1 if the database at `HOST[:PORT]` accepts the login, and 0 otherwise. */
function letsIn(
  process: Process,
  place: string,
  port: number,
  ask: (address: string, port: number) => boolean,
): number {
  const [, host = '', given = port] = /^([^:/?]*)(?::(\d+))?/.exec(place)!;
  return Number(hostAddresses(process, host).some((address) => ask(address, Number(given))));
}

const inUrl = /^(?:\w+:\/\/)?(?:([^:]*)(?::(.*))?@)?(.*)/s;

function ofRedis(process: Process): readonly Series[] {
  const setting = (name: string) =>
    optionValue(process.argv, `--redis.${name}`, `-redis.${name}`) ?? process.env.get(`REDIS_${name.toUpperCase()}`);
  const [, , authorization = setting('password'), place = ''] = inUrl.exec(setting('addr') ?? 'localhost')!;
  const answers = (address: string, port: number) =>
    askRedis(process, address, port, ['echo', 'up'], authorization ? { authorization } : {}) === 'up';
  return [['redis_up', letsIn(process, place, 6_379, answers)]];
}

function ofPostgres(process: Process): readonly Series[] {
  const { env, fs } = process;
  const setting = (name: string) =>
    env.get(`DATA_SOURCE_${name}`) ?? fs.read(env.get(`DATA_SOURCE_${name}_FILE`) ?? '/')?.trim();
  const source = setting('NAME') ?? setting('URI') ?? '';
  const pair = (name: string) => new RegExp(`(?:^| )${name}=(\\S+)`).exec(source)?.[1];
  const [, named, secret, rest = ''] = inUrl.exec(pair('host') ? '' : source)!;
  const user = named ?? pair('user') ?? setting('USER') ?? '';
  const authorization = secret ?? pair('password') ?? setting('PASS') ?? '';
  const database = /^[^/?]*\/([^?]+)/.exec(rest)?.[1] ?? pair('dbname') ?? user;
  const answers = (address: string, port: number) => {
    const outcome = process.http(address, port, databaseQuery('sql', { headers: { user, authorization, database } }));
    return outcome.kind === 'answer' && outcome.status < 400;
  };
  return [['pg_up', letsIn(process, pair('host') ?? rest, Number(pair('port') ?? 5_432), answers)]];
}

const exporters = {
  'node-exporter': ofNode,
  cadvisor: ofContainers,
  'redis-exporter': ofRedis,
  'postgres-exporter': ofPostgres,
};

/** Serves an exporter's `/metrics`. The image's definition supplies its other pages. */
class Exporter implements Server {
  readonly yieldsTo = '/metrics';

  constructor(
    private readonly process: Process,
    private readonly neighbours: Neighbours,
    private readonly kind: keyof typeof exporters,
  ) {}

  answer(_port: number, request: HttpRequest): HttpReply {
    if (askedPath(request) !== '/metrics') return { status: 404, body: '', isUnknown: true };
    const asked = Number(request.headers[momentHeader]);
    // Database exporters can only report current values, not past ones.
    const at = Number.isFinite(asked) && !/^(?:postgres|redis)-/.test(this.kind) ? asked : this.process.sim.now;
    return {
      status: 200,
      headers: {
        'content-type': 'text/plain; version=0.0.4; charset=utf-8',
        ...(at === asked && { [momentHeader]: `${at}` }),
      },
      body: page(exporters[this.kind](this.process, this.neighbours, at)),
    };
  }
}

/**
 * Returns true if a metric may be missing from a scraped page only because the simulated exporter has fewer metrics
 * than the real one.
 */
export function exporterMayLackMetric(name: string, text: string): boolean {
  const database = /^(?:pg|redis)_/.exec(name)?.[0];
  if (database) return text.includes(`\n${database}up `);
  if (name.startsWith('node_')) return text.includes('\nnode_load1 ');
  const isKnown =
    /^container_(?:cpu_usage_seconds_total|last_seen|memory_(?:usage|working_set)_bytes|spec_(?:cpu_(?:period|quota)|memory_limit_bytes)|start_time_seconds)$/;
  return name.startsWith('container_') && !isKnown.test(name) && text.includes('\nmachine_cpu_cores ');
}

const kinds = Object.keys(exporters) as (keyof typeof exporters)[];

export const prometheusExporters: Guest = {
  servers: Object.fromEntries(
    kinds.map((kind) => [kind, { open: ({ process, neighbours }) => new Exporter(process, neighbours, kind) }]),
  ),
};
