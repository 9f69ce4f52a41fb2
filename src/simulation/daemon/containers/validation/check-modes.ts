import type { ContainerConfig, HostConfig } from '../../../../api';
import { DaemonError, invalid } from '../../../../api/errors';

/**
 * Throws for unknown or conflicting modes (network, UTS, isolation), and for I/O limits that Linux lacks. The engine
 * checks these while parsing the request, before any lookup.
 */
export function checkModes(config: ContainerConfig, hostConfig: HostConfig, old: boolean): void {
  checkNetworkMode(config, hostConfig, old);
  if (hostConfig.UTSMode === 'host' && config.Hostname) throw invalid('conflicting options: hostname and the UTS mode');
  const isolation = String(hostConfig.Isolation ?? '');
  if (!/^(?:default)?$/i.test(isolation))
    throw old
      ? new DaemonError('system', `Invalid isolation: ${JSON.stringify(isolation)} - linux only supports 'default'`)
      : invalid(`invalid isolation (${isolation}): linux only supports 'default'`);
  for (const [key, what] of [
    ['IOMaximumBandwidth', 'bandwidth'],
    ['IOMaximumIOps', 'IOPs'],
  ] as const) {
    if (hostConfig[key])
      throw new DaemonError('system', `Invalid QoS settings: linux does not support configuration of maximum ${what}`);
  }
}

/** Throws for options that conflict with the `container:` or `host` network mode (TALK-4). */
function checkNetworkMode(config: ContainerConfig, hostConfig: HostConfig, old: boolean): void {
  const mode = hostConfig.NetworkMode ?? '';
  const other = mode === 'container' || mode.startsWith('container:');
  const filled = (value: unknown) => Object.keys(value ?? {}).length > 0;
  if (!other && mode !== 'host') return;
  if (mode === 'host') {
    if (filled(hostConfig.Links))
      throw invalid(
        "conflicting options: host type networking can't be used with links. This would result in undefined behavior",
      );
    return;
  }
  if (mode.slice('container:'.length) === '')
    throw invalid(`${old ? 'I' : 'i'}nvalid network mode: invalid container format container:<name|id>`);
  const rules: readonly (readonly [unknown, string])[] = [
    [config.Hostname, 'hostname and the network mode'],
    [
      filled(hostConfig.Links),
      "container type network can't be used with links. This would result in undefined behavior",
    ],
    [filled(hostConfig.Dns), 'dns and the network mode'],
    [filled(hostConfig.ExtraHosts), 'custom host-to-IP mapping and the network mode'],
    [config.MacAddress, 'mac-address and the network mode'],
    [
      filled(hostConfig.PortBindings) || hostConfig.PublishAllPorts === true,
      'port publishing and the container type network mode',
    ],
    [filled(config.ExposedPorts), 'port exposing and the container type network mode'],
  ];
  for (const [conflicts, text] of rules) if (conflicts) throw invalid(`conflicting options: ${text}`);
}

/** Rejects all storage options: overlay2 knows only `size`, which the machines' disks don't support. */
export function checkStorageOptions(hostConfig: HostConfig): void {
  for (const key of Object.keys((hostConfig.StorageOpt as object | null | undefined) ?? {})) {
    throw new DaemonError(
      'system',
      key.toLowerCase() === 'size'
        ? "--storage-opt is supported only for overlay over xfs with 'pquota' mount option"
        : `Unknown option ${key}`,
    );
  }
}

const boolean = /^(?:1|t|T|true|TRUE|True|0|f|F|false|FALSE|False)$/;

/** Throws for security options other than `no-new-privileges`, `label`, `apparmor` and `seccomp`. */
export function checkSecurityOptions(hostConfig: HostConfig): void {
  for (const option of (hostConfig.SecurityOpt as readonly string[] | null | undefined) ?? []) {
    if (option === 'no-new-privileges' || option === 'disable') continue;
    const at = option.indexOf(option.includes('=') ? '=' : ':');
    const refuse = (stage: number) =>
      new DaemonError('system', `invalid --security-opt ${stage}: ${JSON.stringify(option)}`);
    if (at < 0) throw refuse(1);
    const key = option.slice(0, at);
    const known =
      key === 'no-new-privileges' ? boolean.test(option.slice(at + 1)) : ['label', 'apparmor', 'seccomp'].includes(key);
    if (!known) throw refuse(2);
  }
}
