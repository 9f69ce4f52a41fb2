import type { HostConfig, Profile } from '../../../../api';
import { invalid } from '../../../../api/errors';

export interface CheckHost {
  readonly profile: Profile;
  readonly cpus: number;
}

const leastMemory = 6 * 1024 * 1024;
const leastPeriod = 1_000;
const longestPeriod = 1_000_000;

/** Validates the resource limits of a new or updated container, in the engine's order (API-41). */
export function checkResources(hostConfig: HostConfig, host: CheckHost): void {
  checkMemory(hostConfig, host.profile);
  checkCpus(hostConfig, host);
  checkSet(String(hostConfig.CpusetCpus ?? ''), host.cpus, 'cpus', 'CPUs');
  checkSet(String(hostConfig.CpusetMems ?? ''), 1, 'mems', 'memory nodes');
}

function checkMemory(hostConfig: HostConfig, { kernelMemory }: Profile): void {
  const { Memory: memory = 0 } = hostConfig;
  const number = (key: string) => Number(hostConfig[key] ?? 0);
  const swap = number('MemorySwap');
  if (memory !== 0 && memory < leastMemory) throw invalid('Minimum memory limit allowed is 6MB');
  if (memory > 0 && swap > 0 && swap < memory)
    throw invalid('Minimum memoryswap limit should be larger than memory limit, see usage');
  if (memory === 0 && swap > 0)
    throw invalid('You should always set the Memory limit when using Memoryswap limit, see usage');
  const swappiness = number('MemorySwappiness');
  if (swappiness < -1 || swappiness > 100)
    throw invalid(`Invalid value: ${swappiness}, valid memory swappiness range is 0-100`);
  const reservation = number('MemoryReservation');
  if (reservation > 0 && reservation < leastMemory) throw invalid('Minimum memory reservation allowed is 6MB');
  if (memory > 0 && reservation > memory)
    throw invalid('Minimum memory limit can not be less than memory reservation limit, see usage');
  const kernel = number('KernelMemory');
  if (kernelMemory && kernel > 0 && kernel < leastMemory) throw invalid('Minimum kernel memory limit allowed is 6MB');
}

function checkCpus(hostConfig: HostConfig, { cpus, profile }: CheckHost): void {
  const { NanoCpus: nano = 0 } = hostConfig;
  const period = Number(hostConfig.CpuPeriod ?? 0);
  const quota = Number(hostConfig.CpuQuota ?? 0);
  const conflict = (other: string) => invalid(`Conflicting options: Nano CPUs and ${other} cannot both be set`);
  const shares = Number(hostConfig.CpuShares ?? 0);
  if (profile.checksEarly && shares < 0)
    throw invalid(`invalid CPU shares (${shares}): value must be a positive integer`);
  if (nano > 0 && period > 0) throw conflict('CPU Period');
  if (nano > 0 && quota > 0) throw conflict('CPU Quota');
  if (nano < 0 || nano > cpus * 1e9)
    throw invalid(
      `${profile.oldWords ? 'R' : 'r'}ange of CPUs is from 0.01 to ${cpus}.00, as there are only ${cpus} CPUs available`,
    );
  if (period !== 0 && (period < leastPeriod || period > longestPeriod))
    throw invalid('CPU cfs period can not be less than 1ms (i.e. 1000) or larger than 1s (i.e. 1000000)');
  if (quota > 0 && quota < leastPeriod) throw invalid('CPU cfs quota can not be less than 1ms (i.e. 1000)');
}

/** Throws if a cpuset such as `0-2,4` is malformed or exceeds the machine's count. */
function checkSet(text: string, count: number, key: string, what: string): void {
  if (text === '') return;
  for (const part of text.split(',')) {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(part) ?? [];
    if (first === undefined || Number(last) < Number(first))
      throw invalid(`Invalid value ${text} for cpuset ${key}: invalid format: ${text}`);
  }
  const highest = Math.max(...text.split(/[-,]/).map(Number));
  if (highest >= count)
    throw invalid(
      `Requested ${what} are not available - requested ${text}, available: ${count === 1 ? '0' : `0-${count - 1}`}`,
    );
}

/** Returns a new container's `Warnings`, for settings that the engine accepts but ignores or deprecates. */
export function warningsOf(hostConfig: HostConfig, profile: Profile): readonly string[] {
  const published = Object.keys(hostConfig.PortBindings ?? {}).length > 0;
  const devices = (hostConfig.BlkioWeightDevice as readonly unknown[] | null | undefined) ?? [];
  const weight = (name: string, short: string) =>
    `Your kernel does not support Block I/O ${name} or the cgroup is not mounted. ${short} discarded.`;
  const rules: readonly (readonly [unknown, string])[] = [
    [
      profile.kernelMemory && hostConfig.KernelMemory,
      'Specifying a kernel memory limit is deprecated and will be removed in a future release.',
    ],
    [
      hostConfig.OomKillDisable && !hostConfig.Memory,
      'OOM killer is disabled for the container, but no memory limit is set, this can result in the system running out of resources.',
    ],
    [hostConfig.CpuPercent, 'linux does not support CPU percent. Percent discarded.'],
    [profile.host.cgroups === 1 && hostConfig.BlkioWeight, weight('weight', 'Weight')],
    [profile.host.cgroups === 1 && devices.length > 0, weight('weight_device', 'Weight-device')],
    [
      !profile.linksSetVariables &&
        hostConfig.Links?.length &&
        ['', 'default', 'bridge'].includes(hostConfig.NetworkMode ?? ''),
      'Links on the default bridge network are deprecated and will be removed in a future release. Use a custom network instead.',
    ],
    [
      profile.imageMounts === 'warns' && hostConfig.Mounts?.some(({ Type }) => Type === 'image'),
      'Image mount is an experimental feature',
    ],
    [hostConfig.NetworkMode === 'host' && published, 'Published ports are discarded when using host network mode'],
  ];
  return rules.flatMap(([applies, text]) => (applies ? [text] : []));
}
