import { sha256 } from '../../../simulation/swarm/ca/sha256';
import type { Project, Service } from '../../../stack/compose-files/model/project';
import type { Own } from './containers';
import { mountsOf } from './mounts';

export interface ContainerPlan {
  readonly project: Project;
  readonly service: Service;
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Extra aliases of the container in the service's networks, in addition to those in the Compose file. */
  readonly aliases: readonly string[];
  readonly oneoff?: boolean;
  /** Anonymous volumes taken over from the replaced container, as `name:/target`. */
  readonly inherited?: readonly string[];
  /** The default condition for a `restart_policy` that has none. */
  readonly usualCondition: string;
  readonly links?: readonly string[];
  readonly autoRemove?: boolean;
}

const seconds = (duration: number | undefined): number | undefined =>
  duration === undefined ? undefined : Math.round(duration / 1e9);

function portsOf(service: Service) {
  const exposed: Record<string, object> = {};
  const bindings: Record<string, { HostIp: string; HostPort: string }[]> = {};
  for (const port of service.expose ?? []) exposed[port.includes('/') ? port : `${port}/tcp`] = {};
  for (const { target, published = '', host_ip: HostIp = '', protocol = 'tcp' } of service.ports ?? []) {
    const key = `${target}/${protocol}`;
    exposed[key] = {};
    bindings[key] = [...(bindings[key] ?? []), { HostIp, HostPort: published }];
  }
  return { exposed, bindings };
}

function healthOf({ healthcheck: check }: Service) {
  if (!check) return undefined;
  if (check.disable) return { Test: ['NONE'] };
  return {
    Test: check.test,
    Interval: check.interval,
    Timeout: check.timeout,
    StartPeriod: check.start_period,
    StartInterval: check.start_interval,
    Retries: check.retries,
  };
}

/**
 * Returns a service's network attachments by priority. The first is set when the container is created, the others
 * later.
 */
export function attachments({
  project,
  service,
  aliases,
  links = [],
}: Pick<ContainerPlan, 'project' | 'service' | 'aliases' | 'links'>) {
  if (service.network_mode) return [];
  return Object.entries(service.networks ?? {})
    .sort(([a, one], [b, other]) => (other?.priority ?? 0) - (one?.priority ?? 0) || (a < b ? -1 : 1))
    .map(([key, one]) => ({
      network: project.networks[key]?.name ?? key,
      config: {
        Aliases: [...aliases, ...(one?.aliases ?? [])],
        ...(links.length > 0 ? { Links: links } : {}),
        ...(one?.mac_address ? { MacAddress: one.mac_address } : {}),
        ...(one?.driver_opts ? { DriverOpts: one.driver_opts } : {}),
        ...(one?.ipv4_address || one?.ipv6_address || one?.link_local_ips
          ? {
              IPAMConfig: {
                IPv4Address: one.ipv4_address,
                IPv6Address: one.ipv6_address,
                LinkLocalIPs: one.link_local_ips,
              },
            }
          : {}),
      },
    }));
}

function restartOf({ restart = 'no', deploy }: Service, usual: string) {
  const policy = deploy?.restart_policy;
  if (policy) {
    const names: Readonly<Record<string, string>> = { none: 'no', any: 'always' };
    const { condition = usual, max_attempts: MaximumRetryCount = 0 } = policy;
    return { Name: names[condition] ?? condition, MaximumRetryCount };
  }
  const [Name = 'no', count = '0'] = restart.split(':');
  return { Name, MaximumRetryCount: Number(count) };
}

/** Returns a container's resource limits. `deploy.resources` overrides the older keys, such as `mem_limit`. */
function resourcesOf(service: Service) {
  const { limits, reservations } = service.deploy?.resources ?? {};
  const cpus = limits?.cpus ?? service.cpus;
  const requests = [...(service.gpus ?? []), ...(reservations?.devices ?? [])];
  return {
    CgroupParent: service.cgroup_parent,
    Memory: limits?.memory ?? service.mem_limit,
    MemoryReservation: reservations?.memory ?? service.mem_reservation,
    MemorySwap: service.memswap_limit,
    MemorySwappiness: service.mem_swappiness,
    NanoCpus: cpus === undefined ? undefined : Math.round(cpus * 1e9),
    CpuCount: service.cpu_count,
    CpuPercent: service.cpu_percent,
    CpuPeriod: service.cpu_period,
    CpuQuota: service.cpu_quota,
    CpuRealtimePeriod: service.cpu_rt_period,
    CpuRealtimeRuntime: service.cpu_rt_runtime,
    CpuShares: service.cpu_shares,
    CpusetCpus: service.cpuset,
    BlkioWeight: service.blkio_config?.weight,
    PidsLimit: limits?.pids ?? service.pids_limit,
    OomKillDisable: service.oom_kill_disable,
    DeviceCgroupRules: service.device_cgroup_rules,
    Devices: service.devices?.map(({ source, target, permissions }) => ({
      PathOnHost: source,
      PathInContainer: target,
      CgroupPermissions: permissions,
    })),
    DeviceRequests: requests.length === 0 ? undefined : requests.map(deviceRequest),
    Ulimits:
      service.ulimits &&
      Object.entries(service.ulimits).map(([Name, limit]) =>
        typeof limit === 'number' ? { Name, Soft: limit, Hard: limit } : { Name, Soft: limit.soft, Hard: limit.hard },
      ),
  };
}

type DeviceRequest = NonNullable<Service['gpus']>[number];
const deviceRequest = ({ driver, count, device_ids: ids, capabilities, options }: Partial<DeviceRequest>) => ({
  Driver: driver,
  Count: count,
  DeviceIDs: ids,
  Capabilities: [capabilities?.length ? capabilities : ['gpu']],
  Options: options,
});

/** Replaces service names in `network_mode`, `pid`, `ipc` and `volumes_from` with those services' containers. */
export function withSharedContainers(service: Service, all: readonly Own[]): Service {
  const container = (name: string) => `container:${all.find((one) => one.service === name && !one.oneoff)?.id ?? name}`;
  const modes = (['network_mode', 'pid', 'ipc'] as const)
    .filter((key) => service[key]?.startsWith('service:'))
    .map((key) => [key, container(service[key]!.slice('service:'.length))]);
  const from = service.volumes_from?.map((text) => text.replace(/^(?!container:)[^:]+/, container));
  return { ...service, ...Object.fromEntries(modes), ...(from && { volumes_from: from }) };
}

/** Builds the body of `POST /containers/create`. */
export function containerBody(plan: ContainerPlan) {
  const { project, service, oneoff = false, inherited = [] } = plan;
  const { exposed, bindings } = portsOf(service);
  const isTaken = (target = '') => inherited.some((bind) => bind.endsWith(`:${target.replace(/(?<=.)\/$/, '')}`));
  const volumes = service.volumes?.filter(({ target }) => !isTaken(target)) ?? [];
  const { binds, anonymous, mounts } = mountsOf(project, { ...service, volumes });
  const [first] = attachments(plan);
  return {
    Image: plan.image,
    Cmd: service.command,
    Entrypoint: service.entrypoint,
    Env: Object.entries(service.environment ?? {}).map(([name, value]) => (value === null ? name : `${name}=${value}`)),
    Hostname: service.hostname,
    Domainname: service.domainname,
    User: service.user,
    WorkingDir: service.working_dir,
    Tty: service.tty ?? false,
    OpenStdin: service.stdin_open ?? false,
    // Lets the command of `compose run` see the end of its input.
    StdinOnce: oneoff && service.stdin_open,
    ExposedPorts: exposed,
    Volumes: anonymous,
    StopSignal: service.stop_signal,
    StopTimeout: seconds(service.stop_grace_period),
    Healthcheck: healthOf(service),
    MacAddress: service.mac_address,
    Labels: { ...service.labels, ...plan.labels },
    HostConfig: {
      ...resourcesOf(service),
      Annotations: service.annotations,
      Binds: [...binds, ...inherited],
      Mounts: mounts.length > 0 ? mounts : undefined,
      VolumesFrom: service.volumes_from?.map((text) => text.replace(/^container:/, '')),
      VolumeDriver: service.volume_driver,
      PortBindings: bindings,
      NetworkMode: service.network_mode ?? first?.network ?? 'none',
      RestartPolicy: oneoff ? undefined : restartOf(service, plan.usualCondition),
      ExtraHosts: service.extra_hosts?.map((host) => host.replace('=', ':')),
      Dns: service.dns,
      DnsOptions: service.dns_opt,
      DnsSearch: service.dns_search,
      CapAdd: service.cap_add,
      CapDrop: service.cap_drop,
      GroupAdd: service.group_add,
      Privileged: service.privileged,
      ReadonlyRootfs: service.read_only,
      Init: service.init,
      PidMode: service.pid,
      IpcMode: service.ipc,
      UTSMode: service.uts,
      UsernsMode: service.userns_mode,
      CgroupnsMode: service.cgroup,
      Runtime: service.runtime,
      Isolation: service.isolation,
      ShmSize: service.shm_size,
      SecurityOpt: service.security_opt,
      StorageOpt: service.storage_opt,
      Sysctls: service.sysctls,
      OomScoreAdj: service.oom_score_adj,
      Tmpfs: Object.fromEntries((service.tmpfs ?? []).map(tmpfsEntry)),
      LogConfig: service.logging && { Type: service.logging.driver ?? '', Config: service.logging.options ?? {} },
      AutoRemove: plan.autoRemove || undefined,
    },
    NetworkingConfig: first ? { EndpointsConfig: { [first.network]: first.config } } : undefined,
  };
}

/** Splits a tmpfs entry such as `/run:size=64m` into its path and its options. */
function tmpfsEntry(text: string): readonly [string, string] {
  const at = text.indexOf(':');
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}

/** Keys left out of the config hash: they decide how many containers run and when, not what is in them. */
const outside = ['scale', 'deploy', 'build', 'depends_on', 'profiles', 'pull_policy'];

/** Hashes a service's configuration, to detect when it changes. */
export function configHash(service: Service): string {
  const own = Object.entries(service).filter(([key]) => !outside.includes(key));
  const { resources, restart_policy: restart, labels } = service.deploy ?? {};
  return sha256(JSON.stringify([own, resources, restart, labels]));
}
