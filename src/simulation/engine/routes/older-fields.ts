import type { ContainerConfig, EndpointSettings, HostConfig, Mount, Profile } from '../../../api';
import { DaemonError } from '../../../api/errors';
import { atLeast } from './containers-context';

type Networks = Readonly<Record<string, EndpointSettings>>;

export interface ContainerRequest {
  readonly config: ContainerConfig;
  readonly hostConfig: HostConfig | undefined;
  readonly networks: Networks;
}

/** A create request with its fields in their current places, and warnings about deprecated fields. */
export interface AdjustedRequest extends ContainerRequest {
  readonly warnings: readonly string[];
}

/** Interprets fields that were moved or removed, according to the client's API version (API-41). */
export function adjustForVersion(
  wanted: ContainerRequest,
  version: readonly [number, number],
  profile: Profile,
): AdjustedRequest {
  if (profile.oldWords) return { ...wanted, hostConfig: withoutSubpaths(wanted.hostConfig), warnings: [] };
  if (wanted.hostConfig?.Capabilities && profile.readsAddresses) {
    const { Capabilities, ...hostConfig } = wanted.hostConfig;
    if ((Capabilities as readonly string[]).length > 0 && !atLeast(version, 41)) {
      throw new DaemonError(
        'invalid',
        'the HostConfig.Capabilities field is not supported by this daemon; use CapAdd and CapDrop to set capabilities',
      );
    }
    return adjustForVersion({ ...wanted, hostConfig }, version, profile);
  }
  checkMountOptions(wanted.hostConfig?.Mounts ?? [], version);
  if (!atLeast(version, 45) && wanted.hostConfig?.Mounts?.some(({ VolumeOptions }) => VolumeOptions?.Subpath))
    throw new DaemonError('invalid', 'VolumeOptions.Subpath needs API v1.45 or newer');
  const mac = withHardwareAddress(wanted, version);
  const empty = atLeast(version, 52)
    ? Object.entries(wanted.hostConfig?.PortBindings ?? {}).flatMap(([port, bindings]) =>
        bindings?.length ? [] : [port.includes('/') ? port : `${port}/tcp`],
      )
    : [];
  if (empty.length === 0) return mac;
  const text = `Following container port(s) have an empty list of port-bindings: ${empty.join(', ')}. Such bindings will be discarded in a future version.`;
  return { ...mac, warnings: [...mac.warnings, text] };
}

/** Drops `Subpath`: an engine that doesn't know the field mounts the whole volume. */
function withoutSubpaths(hostConfig: HostConfig | undefined): HostConfig | undefined {
  if (!hostConfig?.Mounts?.some(({ VolumeOptions }) => VolumeOptions?.Subpath)) return hostConfig;
  const Mounts = hostConfig.Mounts.map(({ VolumeOptions, ...mount }) => {
    if (!VolumeOptions) return mount;
    const { Subpath, ...options } = VolumeOptions;
    return { ...mount, VolumeOptions: options };
  });
  return { ...hostConfig, Mounts };
}

const mountTypeByOptions = { VolumeOptions: 'volume', BindOptions: 'bind', TmpfsOptions: 'tmpfs' } as const;

/** Throws 400 if a mount has options of another type, or mounts an image before API 1.48. */
function checkMountOptions(mounts: readonly Mount[], version: readonly [number, number]): void {
  for (const mount of mounts) {
    const wrong = (Object.keys(mountTypeByOptions) as (keyof typeof mountTypeByOptions)[]).find(
      (options) => mount[options] && mount.Type !== mountTypeByOptions[options],
    );
    if (wrong && atLeast(version, 42))
      throw new DaemonError('invalid', `${wrong} must not be specified on mount type ${JSON.stringify(mount.Type)}`);
  }
  if (!atLeast(version, 48) && mounts.some(({ Type }) => Type === 'image'))
    throw new DaemonError('invalid', 'Mount type "Image" needs API v1.48 or newer');
}

/**
 * Normalizes the MAC address, which belongs to the container before API 1.44, and only to its network endpoint since
 * 1.52.
 */
function withHardwareAddress(wanted: ContainerRequest, version: readonly [number, number]): AdjustedRequest {
  const { MacAddress, ...config } = wanted.config;
  if (atLeast(version, 52)) return { ...wanted, config, warnings: [] };
  if (!atLeast(version, 44)) {
    const networks = Object.fromEntries(
      Object.entries(wanted.networks).map(([name, { MacAddress: _, ...settings }]) => [name, settings]),
    );
    return { ...wanted, networks, warnings: [] };
  }
  if (!MacAddress) return { ...wanted, warnings: [] };
  const mode = wanted.hostConfig?.NetworkMode || 'bridge';
  const own = wanted.networks[mode === 'default' ? 'bridge' : mode]?.MacAddress;
  if (own && own.toLowerCase() !== MacAddress.toLowerCase()) {
    throw new DaemonError(
      'invalid',
      'the container-wide MAC address must match the endpoint-specific MAC address for the main network, or be left empty',
    );
  }
  const text =
    'The container-wide MacAddress field is now deprecated. It should be specified in EndpointsConfig instead.';
  return { ...wanted, warnings: [text] };
}
