import type { HostConfig, Profile } from '../../../../api';
import { DaemonError } from '../../../../api/errors';
import { addressParseError } from '../../../../formats/go-addresses';
import type { FileSystem } from '../../../unix/files/file-system';
import type { Container } from '../container';
import type { ContainerContext } from '../context';
import { checkLogServer } from '../logs/log-forwarding';
import { checkLogOptions } from '../logs/log-options';
import { hasEntry } from '../users';
import { imageFolder } from '../views';
import { isIpcMode } from './check-host-config';
import { checkRuntime } from './check-runtime';

/** Throws for devices outside /dev and for device requests, since the machines have no GPUs. */
function checkDevices({ Devices, DeviceRequests }: HostConfig, { findsCardsByDescription }: Profile): void {
  for (const { PathOnHost = '' } of (Devices as readonly { PathOnHost?: string }[] | null | undefined) ?? []) {
    if (PathOnHost.startsWith('/dev/')) continue;
    const what = `error gathering device information while adding custom device ${JSON.stringify(PathOnHost)}`;
    throw new DaemonError('system', `${what}: no such file or directory`);
  }
  type Request = { readonly Driver?: string; readonly Capabilities?: readonly (readonly string[])[] | null };
  const [request] = (DeviceRequests as readonly Request[] | null | undefined) ?? [];
  if (!request) return;
  const isCard = request.Capabilities?.some((all) =>
    all.every((capability) => capability === 'gpu' || capability === 'amd'),
  );
  if (findsCardsByDescription && isCard && !request.Driver)
    throw new DaemonError('system', 'failed to discover GPU vendor from CDI: no known GPU vendor found');
  const capabilities = (request.Capabilities ?? []).map((all) => `[${all.join(' ')}]`).join(' ');
  const driver = JSON.stringify(request.Driver ?? '');
  throw new DaemonError('system', `could not select device driver ${driver} with capabilities: [${capabilities}]`);
}

/** Throws for invalid settings that are detected only when a container starts. */
export function checkStart(
  container: Container,
  files: () => FileSystem,
  { profile, hostname, wire, hostFiles }: Pick<ContainerContext, 'profile' | 'hostname' | 'wire' | 'hostFiles'>,
): void {
  const { hostConfig } = container;
  checkDevices(hostConfig, profile);
  for (const mount of container.mounts) {
    const { volume, part, target } = mount;
    if (part === undefined || (volume ? volume.files.exists(part) : files().exists(target))) continue;
    const path = `${volume ? `/var/lib/docker/volumes/${volume.name}/_data` : imageFolder(container, mount)}${part}`;
    throw new DaemonError('not found', `cannot access path ${path}: lstat ${path}: no such file or directory`);
  }
  if (!isIpcMode(hostConfig.IpcMode)) throw new DaemonError('system', `Invalid IPC mode: ${hostConfig.IpcMode}`);
  for (const group of (hostConfig.GroupAdd as readonly string[] | null | undefined) ?? []) {
    if (!/^\d+$/.test(group) && !hasEntry(files().read('/etc/group'), group))
      throw new DaemonError(
        'system',
        `${profile.oldWords ? 'Unable' : 'unable'} to find group ${group}: no matching entries in group file`,
      );
  }
  try {
    checkLogOptions(container, hostname);
    checkLogServer(container, { wire, hostname, hostFiles });
  } catch (error) {
    const why = `failed to initialize logging driver: ${(error as Error).message}`;
    throw new DaemonError('system', `${profile.startFailure}${why}`);
  }
  // Engine 20.10 writes DNS servers to resolv.conf without validating them.
  for (const server of profile.checksNetworks ? (hostConfig.Dns ?? []) : []) {
    const fault = addressParseError(server);
    if (fault !== undefined) throw new DaemonError('system', `bad nameserver address ${server}: ${fault}`);
  }
  checkRuntime(container, profile);
}
