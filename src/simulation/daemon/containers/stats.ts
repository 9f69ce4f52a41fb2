import type { Profile } from '../../../api';
import type { Micros } from '../../runtime';
import { second, timestamp, zeroTime } from '../../runtime';
import type { Container } from './container';
import type { Usage } from './network/neighbours';
import { processesIn } from './processes/first-processes';
import { mainProcessOf } from './processes/main-process';
import { cpuLoadsOf, processorUse, quotaOf } from './processes/processors';

export interface StatsHost {
  readonly profile: Profile;
  readonly cpus: number;
  /** The machine's memory in bytes. */
  readonly memory: number;
}

const noBlocks = (list: readonly never[] | null) => ({
  io_service_bytes_recursive: list,
  io_serviced_recursive: list,
  io_queue_recursive: list,
  io_service_time_recursive: list,
  io_wait_time_recursive: list,
  io_merged_recursive: list,
  io_time_recursive: list,
  sectors_recursive: list,
});
const noCpu = {
  cpu_usage: { total_usage: 0, usage_in_kernelmode: 0, usage_in_usermode: 0 },
  throttling_data: { periods: 0, throttled_periods: 0, throttled_time: 0 },
};
const nanoseconds = 1_000;

/**
 * Returns one sample of `GET /containers/{id}/stats`. `before` is the time of the previous sample, absent for a
 * one-shot. Usage is derived from the image and the uptime, so the result is deterministic.
 */
export function containerStats(
  container: Container,
  now: Micros,
  before: Micros | undefined,
  host: StatsHost,
): Record<string, unknown> {
  const { profile } = host;
  const head = { name: `/${container.name}`, id: container.id, ...(profile.leanAnswers && { os_type: 'linux' }) };
  if (container.status !== 'running' && container.status !== 'paused') {
    return {
      read: zeroTime,
      preread: zeroTime,
      pids_stats: {},
      blkio_stats: noBlocks(null),
      num_procs: 0,
      storage_stats: {},
      cpu_stats: noCpu,
      precpu_stats: noCpu,
      memory_stats: {},
      ...head,
    };
  }
  const old = profile.host.cgroups === 1;
  return {
    read: timestamp(now),
    preread: before === undefined ? zeroTime : timestamp(before),
    pids_stats: { current: processesIn(container).length },
    blkio_stats: noBlocks(old ? [] : null),
    num_procs: 0,
    storage_stats: {},
    cpu_stats: cpu(container, now, host),
    precpu_stats: before === undefined || before < container.startedAt ? noCpu : cpu(container, before, host),
    memory_stats: memory(container, host),
    ...head,
    ...networks(container, now),
  };
}

/** Returns a running container's resource usage until `at`, for metrics exporters. */
export function usageOf(container: Container, at: Micros, host: StatsHost): Usage {
  const { id, name, config, hostConfig, startedAt: started } = container;
  return {
    ...{ id, name, started, image: config.Image ?? '', labels: config.Labels ?? {} },
    cpuSeconds: cpu(container, at, host).cpu_usage.total_usage / nanoseconds / second,
    quota: quotaOf(container),
    memory: memory(container, host).usage,
    limit: hostConfig.Memory ?? 0,
  };
}

/** Returns the cgroup files that count a container's usage, each with a function that produces its text. */
export function usageFiles(
  container: Container,
  at: Micros,
  host: StatsHost,
): Readonly<Record<string, () => string | number>> {
  const bytes = () => memory(container, host).usage;
  const pids = () => processesIn(container).length;
  if (host.profile.host.cgroups === 1) return { 'memory/memory.usage_in_bytes': bytes, 'pids/pids.current': pids };
  const kills = Number(container.oomKilled);
  return {
    'memory.current': bytes,
    'memory.events': () => `low 0\nhigh 0\nmax ${kills}\noom ${kills}\noom_kill ${kills}\noom_group_kill 0`,
    'pids.current': pids,
    'cpu.stat'() {
      const { cpu_usage: used, throttling_data: held } = cpu(container, at, host);
      const [all, user, system, lost] = [
        used.total_usage,
        used.usage_in_usermode,
        used.usage_in_kernelmode,
        held.throttled_time,
      ].map((time) => Math.floor(time / nanoseconds));
      return `usage_usec ${all}\nuser_usec ${user}\nsystem_usec ${system}\nnr_periods ${held.periods}\nnr_throttled ${held.throttled_periods}\nthrottled_usec ${lost}`;
    },
  };
}

/** Returns how much a container's CPU quota has throttled its current loads. */
function throttling(container: Container, use: { time: Micros; cpus: number }, cpus: number) {
  const quota = quotaOf(container);
  if (use.cpus === 0 || !Number.isFinite(quota)) return noCpu.throttling_data;
  const busy = use.time / use.cpus;
  const periods = Math.floor(busy / (Number(container.hostConfig.CpuPeriod) || 100_000));
  const wish = Math.min(
    cpus,
    cpuLoadsOf(container).reduce((all, load) => all + load.cpus, 0),
  );
  const denied = use.cpus < quota ? 0 : wish - quota;
  return {
    periods,
    throttled_periods: denied > 0 ? periods : 0,
    throttled_time: Math.floor(busy * denied * nanoseconds),
  };
}

/**
 * Returns CPU statistics. Starting costs some CPU time; then a container uses 0.1% of a CPU plus its loads, unless it
 * is paused or only waits.
 */
function cpu(container: Container, at: Micros, { profile, cpus }: StatsHost) {
  const works =
    container.status !== 'paused' && (mainProcessOf(container).kind === 'server' || cpuLoadsOf(container).length > 0);
  const idle = works ? (at - container.startedAt) / 1_000 : 0;
  const use = processorUse(container, at, cpus);
  const total = Math.floor((40_000 + idle + use.time) * nanoseconds);
  const kernel = Math.floor(total / 3);
  const old = profile.host.cgroups === 1;
  const each = Array.from({ length: cpus }, (_, index) =>
    index === 0 ? total - (cpus - 1) * Math.floor(total / (2 * cpus)) : Math.floor(total / (2 * cpus)),
  );
  return {
    cpu_usage: {
      total_usage: total,
      ...(old ? { percpu_usage: each } : {}),
      usage_in_kernelmode: kernel,
      usage_in_usermode: total - kernel,
    },
    // The system's CPU time counts from the machine's boot, which is assumed to be a day before the container was
    // created.
    system_cpu_usage: (at - container.created + 86_400 * second) * cpus * nanoseconds,
    online_cpus: cpus,
    throttling_data: throttling(container, use, cpus),
  };
}

function memory(container: Container, { profile, memory: machine }: StatsHost) {
  const behaviour = container.definition.behaviour;
  const limit = container.hostConfig.Memory || machine;
  const own = behaviour.memory ?? 2_400_000 + Math.floor(container.definition.size / 40);
  const usage = cpuLoadsOf(container).reduce((all, load) => Math.min(limit, all + load.memory), Math.min(limit, own));
  const file = Math.floor(usage / 8);
  const rest = usage - file;
  const counted: Readonly<Record<string, number>> = {
    ...{ file, cache: file, inactive_file: file },
    ...{ anon: rest, rss: rest, active_anon: rest },
    ...{ pgfault: 1_135, pgmajfault: 1 },
    ...{ hierarchical_memory_limit: limit, hierarchical_memsw_limit: limit },
  };
  const { cgroups } = profile.host;
  const stats = Object.fromEntries(
    memoryFields[cgroups].map((name) => [name, counted[name.replace(/^total_/, '')] ?? 0]),
  );
  return { usage, ...(cgroups === 1 && { max_usage: usage }), stats, limit };
}

const words = (text: string): readonly string[] => text.split(' ');
const ofOneGroup = words(
  'cache rss rss_huge mapped_file dirty writeback pgpgin pgpgout pgfault pgmajfault inactive_anon active_anon inactive_file active_file unevictable',
);

/** The fields of a container's memory statistics, by cgroup version. */
const memoryFields = {
  1: [
    ...ofOneGroup,
    ...ofOneGroup.map((name) => `total_${name}`),
    'hierarchical_memory_limit',
    'hierarchical_memsw_limit',
  ],
  2: words(
    'anon file kernel_stack slab sock shmem file_mapped file_dirty file_writeback anon_thp inactive_anon active_anon inactive_file active_file unevictable slab_reclaimable slab_unreclaimable pgfault pgmajfault workingset_refault workingset_activate workingset_nodereclaim pgrefill pgscan pgsteal pgactivate pgdeactivate pglazyfree pglazyfreed thp_fault_alloc thp_collapse_alloc',
  ),
} as const;

/** Returns network statistics with a trickle of gossip and ARP packets. */
function networks(container: Container, now: Micros): Record<string, unknown> {
  const { endpoints = [], gatewayEndpoint } = container.sandbox ?? {};
  const interfaces = [...endpoints, ...(gatewayEndpoint ? [gatewayEndpoint] : [])];
  if (interfaces.length === 0) return {};
  const minutes = Math.floor((now - container.startedAt) / (60 * second));
  const packets = 7 + Math.min(minutes, 60);
  const counters = {
    rx_bytes: packets * 92,
    rx_packets: packets,
    rx_errors: 0,
    rx_dropped: 0,
    tx_bytes: 0,
    tx_packets: 0,
    tx_errors: 0,
    tx_dropped: 0,
  };
  return { networks: Object.fromEntries(interfaces.map((_, index) => [`eth${index}`, counters])) };
}
