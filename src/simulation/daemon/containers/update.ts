import type { HostConfig, Profile } from '../../../api';
import { DaemonError } from '../../../api/errors';
import type { Container } from './container';
import { checkRestartPolicy } from './validation/check-host-config';
import type { CheckHost } from './validation/check-resources';
import { checkResources } from './validation/check-resources';

/**
 * Updates a container's limits and restart policy; zero or absent fields are kept. Throws 400 or 409 without changing
 * anything.
 */
export function updateContainer(container: Container, change: HostConfig, host: CheckHost): void {
  const { RestartPolicy: policy, ...resources } = change;
  checkRestartPolicy(policy, host.profile.oldWords);
  checkResources(resources, host);
  const refuse = (why: string) => new DaemonError('conflict', `Cannot update container ${container.id}: ${why}`);
  if (container.status === 'removing' || container.status === 'dead')
    throw refuse('container is marked for removal and cannot be "update"');
  if (policy?.Name && policy.Name !== 'no' && container.hostConfig.AutoRemove)
    throw refuse('Restart policy cannot be updated because AutoRemove is enabled for the container');
  const now = container.hostConfig;
  const number = (config: HostConfig, key: string) => Number(config[key] ?? 0);
  if (number(change, 'NanoCpus') > 0 && number(now, 'CpuPeriod') > 0)
    throw refuse('Conflicting options: Nano CPUs cannot be updated as CPU Period has already been set');
  if (number(change, 'NanoCpus') > 0 && number(now, 'CpuQuota') > 0)
    throw refuse('Conflicting options: Nano CPUs cannot be updated as CPU Quota has already been set');
  if (number(change, 'CpuPeriod') > 0 && number(now, 'NanoCpus') > 0)
    throw refuse('Conflicting options: CPU Period cannot be updated as NanoCPUs has already been set');
  if (number(change, 'CpuQuota') > 0 && number(now, 'NanoCpus') > 0)
    throw refuse('Conflicting options: CPU Quota cannot be updated as NanoCPUs has already been set');
  if (number(change, 'Memory') > number(now, 'MemorySwap') && number(change, 'MemorySwap') === 0)
    throw refuse(
      'Memory limit should be smaller than already set memoryswap limit, update the memoryswap at the same time',
    );
  if (container.isUp) limitDevices(container, change, host.profile);
  const given = Object.fromEntries(
    Object.entries(resources).filter(([, value]) => value !== 0 && value !== '' && value !== null),
  );
  // A `PidsLimit` of zero or less removes the limit.
  const unlimited = typeof change.PidsLimit === 'number' && change.PidsLimit <= 0 ? { PidsLimit: 0 } : {};
  container.updated = true;
  container.hostConfig = { ...now, ...given, ...unlimited, ...(policy?.Name ? { RestartPolicy: policy } : {}) };
}

/** Character devices, with their major and minor numbers. */
const characterDevices: Readonly<Record<string, string>> = {
  '/dev/null': '1:3',
  '/dev/zero': '1:5',
  '/dev/full': '1:7',
  '/dev/random': '1:8',
  '/dev/urandom': '1:9',
  '/dev/tty': '5:0',
};
const throttles = [
  ['BlkioDeviceReadBps', 'read_bps', 'rbps'],
  ['BlkioDeviceWriteBps', 'write_bps', 'wbps'],
  ['BlkioDeviceReadIOps', 'read_iops', 'riops'],
  ['BlkioDeviceWriteIOps', 'write_iops', 'wiops'],
] as const;

/** Throws runc's error for an I/O limit on a device that isn't a disk (recorded). */
function limitDevices(container: Container, change: HostConfig, { host }: Profile): void {
  for (const [field, file, key] of throttles) {
    for (const { Path, Rate } of (change[field] as readonly { Path: string; Rate: number }[] | null | undefined) ??
      []) {
      const device = characterDevices[Path];
      if (!device) continue;
      const [line, where] =
        host.cgroups === 1
          ? [`${device} ${Rate}`, `blkio/docker/${container.id}/blkio.throttle.${file}_device`]
          : [`${device} ${key}=${Rate}`, `system.slice/docker-${container.id}.scope/io.max`];
      const why = `failed to write "${line}": write /sys/fs/cgroup/${where}: no such device\n`;
      const fault = `runc did not terminate successfully: exit status 1: ${why}`;
      throw new DaemonError('system', `Cannot update container ${container.id}: ${fault}`);
    }
  }
}
