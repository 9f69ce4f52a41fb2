import type { HostConfig, Profile } from '../../../api';
import type { Container } from './container';
import { networkMode } from './network/networking';
import type { LogConfig } from './validation/check-log-config';

/** The paths that are hidden from containers that aren't privileged. */
const maskedPaths = [
  '/proc/asound',
  '/proc/acpi',
  '/proc/interrupts',
  '/proc/kcore',
  '/proc/keys',
  '/proc/latency_stats',
  '/proc/timer_list',
  '/proc/timer_stats',
  '/proc/sched_debug',
  '/proc/scsi',
  '/sys/firmware',
  '/sys/devices/virtual/powercap',
];
/** Paths that only newer engines mask. */
const newlyMasked = new Set(['/proc/interrupts', '/sys/devices/virtual/powercap']);
/** The newest engines list the masked paths alphabetically. */
const sortedMaskedPaths = [...maskedPaths].sort();
const oldMaskedPaths = maskedPaths.filter((path) => !newlyMasked.has(path));
const readonlyPaths = ['/proc/bus', '/proc/fs', '/proc/irq', '/proc/sys', '/proc/sysrq-trigger'];

export function logDriverOf({ hostConfig }: Container): string {
  return (hostConfig.LogConfig as LogConfig | undefined)?.Type || 'json-file';
}

/** Returns a task's host-mode ports as a container's port bindings and exposed ports. */
export function taskPorts({ task }: Container) {
  const ports = (task?.ports ?? []).map(({ protocol, target, published }) => ({
    key: `${target}/${protocol}`,
    binding: { HostIp: '', HostPort: published === 0 ? '' : String(published) },
  }));
  return {
    bindings: Object.fromEntries(
      ports.map(({ key }) => [key, ports.filter((port) => port.key === key).map(({ binding }) => binding)]),
    ),
    exposed: Object.fromEntries(ports.map(({ key }) => [key, {}])),
  };
}

/**
 * Returns the `HostConfig` of an inspect response in the engine's field order: the given values, zero values, and the
 * defaults of the engine or the swarm's agent.
 */
export function hostConfigView(container: Container, profile: Profile): HostConfig {
  const { kernelMemory, showsMore, leanAnswers } = profile;
  const { hostConfig: given, task } = container;
  const hidden = given.Privileged !== true;
  const size = { ConsoleSize: [0, 0] };
  return {
    Binds: null,
    ContainerIDFile: '',
    LogConfig: undefined,
    NetworkMode: '',
    PortBindings: task ? taskPorts(container).bindings : null,
    RestartPolicy: {},
    AutoRemove: false,
    VolumeDriver: '',
    VolumesFrom: null,
    ...(kernelMemory ? {} : size),
    CapAdd: null,
    CapDrop: null,
    CgroupnsMode: '',
    Dns: null,
    DnsOptions: null,
    DnsSearch: null,
    ExtraHosts: null,
    GroupAdd: null,
    IpcMode: '',
    Cgroup: '',
    Links: null,
    OomScoreAdj: 0,
    PidMode: '',
    Privileged: false,
    PublishAllPorts: false,
    ReadonlyRootfs: false,
    SecurityOpt: null,
    ...(given.StorageOpt ? { StorageOpt: {} } : {}),
    ...(given.Tmpfs ? { Tmpfs: {} } : {}),
    UTSMode: '',
    UsernsMode: '',
    ShmSize: 0,
    ...(given.Sysctls ? { Sysctls: {} } : {}),
    Runtime: '',
    ...(kernelMemory ? size : {}),
    Isolation: task ? 'default' : '',
    CpuShares: 0,
    Memory: 0,
    NanoCpus: 0,
    CgroupParent: '',
    BlkioWeight: 0,
    BlkioWeightDevice: null,
    BlkioDeviceReadBps: null,
    BlkioDeviceWriteBps: null,
    BlkioDeviceReadIOps: null,
    BlkioDeviceWriteIOps: null,
    CpuPeriod: 0,
    CpuQuota: 0,
    CpuRealtimePeriod: 0,
    CpuRealtimeRuntime: 0,
    CpusetCpus: '',
    CpusetMems: '',
    Devices: null,
    DeviceCgroupRules: null,
    DeviceRequests: null,
    ...(kernelMemory ? { KernelMemory: 0, KernelMemoryTCP: 0 } : {}),
    MemoryReservation: 0,
    MemorySwap: 0,
    MemorySwappiness: null,
    OomKillDisable: false,
    PidsLimit: null,
    Ulimits: task ? [] : null,
    CpuCount: 0,
    CpuPercent: 0,
    IOMaximumIOps: 0,
    IOMaximumBandwidth: 0,
    ...given,
    ...defaultsOf(container, profile),
    MaskedPaths:
      given.MaskedPaths ??
      (hidden ? (leanAnswers ? sortedMaskedPaths : showsMore ? maskedPaths : oldMaskedPaths) : null),
    ReadonlyPaths: given.ReadonlyPaths ?? (hidden ? readonlyPaths : null),
  };
}

/** Returns the `NetworkMode` of an inspect response. Newer engines show `bridge` instead of `default`. */
export function shownNetworkMode(given: HostConfig, { showsMore }: Profile): string {
  const mode = networkMode(given);
  return showsMore && mode === 'default' ? 'bridge' : mode;
}

/** Returns the engine's defaults for fields that a client left out or empty. */
function defaultsOf(container: Container, profile: Profile): HostConfig {
  const { hostConfig: given, name } = container;
  return {
    LogConfig: {
      Type: logDriverOf(container),
      Config: (given.LogConfig as LogConfig | undefined)?.Config ?? {},
    },
    NetworkMode: shownNetworkMode(given, profile),
    RestartPolicy: {
      Name: given.RestartPolicy?.Name || (profile.showsMore ? 'no' : ''),
      MaximumRetryCount: given.RestartPolicy?.MaximumRetryCount ?? 0,
    },
    CgroupnsMode: given.CgroupnsMode || (profile.host.cgroups === 1 ? 'host' : 'private'),
    IpcMode: given.IpcMode || 'private',
    Links: given.Links?.length ? given.Links.map((link) => fullLink(link, name)) : null,
    ShmSize: given.ShmSize || 67_108_864,
    Runtime: given.Runtime || 'runc',
    MemorySwappiness: given.MemorySwappiness === -1 ? null : (given.MemorySwappiness ?? null),
    PidsLimit: given.PidsLimit ?? null,
  };
}

/** Expands the link `db:store` of the container `web` to `/db:/web/store`. */
function fullLink(link: string, name: string): string {
  const [other = '', alias = other] = link.split(':');
  return `/${other}:/${name}/${alias}`;
}
