// What `docker compose` accepts, and `docker stack deploy` refuses.
import type { Path } from '../yaml/values';

/** The keys that `docker compose` accepts and `docker stack deploy` refuses, by their parent's path. */
const entries: readonly (readonly [RegExp, ReadonlySet<string>])[] = [
  [/^$/, new Set(['name', 'include', 'jobs', 'models'])],
  [
    /^services\.[^.]+$/,
    new Set([
      'annotations',
      'attach',
      'blkio_config',
      'cpu_count',
      'cpu_percent',
      'cpu_period',
      'cpu_rt_period',
      'cpu_rt_runtime',
      'cpus',
      'develop',
      'device_cgroup_rules',
      'gpus',
      'group_add',
      'label_file',
      'mem_reservation',
      'mem_swappiness',
      'models',
      'oom_kill_disable',
      'pids_limit',
      'platform',
      'post_start',
      'pre_start',
      'pre_stop',
      'profiles',
      'provider',
      'pull_policy',
      'runtime',
      'scale',
      'storage_opt',
      'use_api_socket',
      'uts',
    ]),
  ],
  [/\.networks\.[^.]+$/, new Set(['gw_priority', 'interface_name', 'link_local_ips', 'mac_address', 'priority'])],
  [/\.ports\.\d+$/, new Set(['app_protocol', 'host_ip', 'name'])],
  [/\.resources\.reservations$/, new Set(['devices'])],
  [/\.resources\.limits$/, new Set(['generic_resources'])],
  [/^networks\.[^.]+$/, new Set(['enable_ipv4', 'enable_ipv6'])],
  [/^networks\.[^.]+\.ipam$/, new Set(['options'])],
  [/^networks\.[^.]+\.ipam\.config\.\d+$/, new Set(['aux_addresses', 'gateway', 'ip_range'])],
  [/^(configs|secrets)\.[^.]+$/, new Set(['content', 'environment'])],
];

export function isComposeOnlyEntry(path: Path, entry: string): boolean {
  const place = path.join('.');
  return entries.some(([places, names]) => places.test(place) && names.has(entry));
}

/** The paths at which `docker compose` accepts value forms that `docker stack deploy` refuses. */
const forms = [
  /^services\.[^.]+\.(depends_on|command|entrypoint|env_file|extra_hosts|gpus)\b/,
  /\.(environment|labels|args|sysctls|driver_opts|options)(\.|$)/,
  /\.deploy\.replicas$/,
  /\.(limits|reservations)\.(cpus|pids|memory)$/,
  /\.ports\.\d+\.(published|target)$/,
  /\.(healthcheck|ulimits|deploy)\..+/,
  /\.volumes\.\d+\.tmpfs\.size$/,
  /\.(configs|secrets)\.\d+\.mode$/,
  /^version$/,
];

export function isComposeOnlyForm(path: Path): boolean {
  const place = path.join('.');
  return forms.some((places) => places.test(place));
}
