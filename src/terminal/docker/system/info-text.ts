import { humanDuration } from '../../../formats/duration';
import { formatSize } from '../../../formats/size';

/** The fields of the `GET /info` response that `docker info` prints. */
export interface ServerInfo {
  readonly [name: string]: unknown;
  readonly DriverStatus?: Pairs | null;
  readonly FirewallBackend?: { readonly Driver: string; readonly Info?: Pairs | null };
  readonly SystemStatus?: Pairs | null;
  readonly Plugins?: Readonly<Record<'Volume' | 'Network' | 'Authorization' | 'Log', readonly string[] | null>>;
  readonly CDISpecDirs?: readonly string[] | null;
  readonly DiscoveredDevices?: readonly { readonly Source: string; readonly ID: string }[] | null;
  readonly Swarm: SwarmInfo;
  readonly Runtimes?: Readonly<Record<string, unknown>> | null;
  readonly SecurityOptions?: readonly string[] | null;
  readonly MemTotal?: number;
  readonly Labels?: readonly string[] | null;
  readonly RegistryConfig?: {
    readonly IndexConfigs?: Readonly<Record<string, { readonly Name: string; readonly Secure: boolean }>> | null;
    readonly InsecureRegistryCIDRs?: readonly string[] | null;
    readonly Mirrors?: readonly string[] | null;
  } | null;
  readonly DefaultAddressPools?: readonly { readonly Base: string; readonly Size: number }[] | null;
  readonly Warnings?: readonly string[] | null;
}

type Pairs = readonly (readonly [string, string])[];

interface SwarmInfo {
  readonly LocalNodeState?: string;
  readonly NodeID?: string;
  readonly NodeAddr?: string;
  readonly Error?: string;
  readonly ControlAvailable?: boolean;
  readonly Managers?: number;
  readonly Nodes?: number;
  readonly RemoteManagers?: readonly { readonly Addr: string }[] | null;
  readonly Cluster?: ClusterInfo | null;
  readonly Warnings?: readonly string[];
}

interface ClusterInfo {
  readonly ID: string;
  readonly DefaultAddrPool?: readonly string[] | null;
  readonly SubnetSize?: number;
  readonly DataPathPort?: number;
  readonly RootRotationInProgress?: boolean;
  readonly Spec: {
    readonly Orchestration?: { readonly TaskHistoryRetentionLimit?: number };
    readonly Raft?: {
      readonly SnapshotInterval?: number;
      readonly KeepOldSnapshots?: number;
      readonly HeartbeatTick: number;
      readonly ElectionTick: number;
    };
    readonly Dispatcher?: { readonly HeartbeatPeriod?: number };
    readonly CAConfig?: {
      readonly NodeCertExpiry?: number;
      readonly ForceRotate?: number;
      readonly SigningCACert?: string;
      readonly ExternalCAs?: readonly { readonly Protocol: string; readonly URL: string }[] | null;
    };
    readonly EncryptionConfig?: { readonly AutoLockManagers?: boolean };
  };
}

/** A section of the output. It is empty if there is nothing to show. */
type Lines = readonly string[];

const when = (shown: unknown, lines: () => Lines): Lines => (shown ? lines() : []);
const list = (title: string, lines: Lines | null | undefined): Lines => when(lines?.length, () => [title, ...lines!]);

/** Returns the "Server" section of `docker info`. */
export function serverText(
  info: ServerInfo,
  { user, debug, isNewer }: { readonly user: string; readonly debug: boolean; readonly isNewer: boolean },
): string {
  const line = (title: string, name: string): Lines => [` ${title}: ${text(info[name])}`];
  const known = (title: string, name: string): Lines => when(info[name], () => line(title, name));
  const commit = (name: string) => text((info[name] as { readonly ID?: string } | undefined)?.ID);
  const pairs = (given: Pairs | null | undefined, indent: string): Lines =>
    (given ?? []).map(([name, value]) => `${indent}${name}: ${value}`);
  return [
    ...line('Containers', 'Containers'),
    ...line(' Running', 'ContainersRunning'),
    ...line(' Paused', 'ContainersPaused'),
    ...line(' Stopped', 'ContainersStopped'),
    ...line('Images', 'Images'),
    ...known('Server Version', 'ServerVersion'),
    ...known('Storage Driver', 'Driver'),
    ...pairs(info.DriverStatus, '  '),
    ...pairs(info.SystemStatus, ' '),
    ...known('Logging Driver', 'LoggingDriver'),
    ...known('Cgroup Driver', 'CgroupDriver'),
    ...known('Cgroup Version', 'CgroupVersion'),
    ...pluginLines(info.Plugins),
    ...list(
      ' CDI spec directories:',
      info.CDISpecDirs?.map((folder) => `  ${folder}`),
    ),
    ...list(
      ' Discovered Devices:',
      info.DiscoveredDevices?.map(({ Source, ID }) => `  ${Source}: ${ID}`),
    ),
    ` Swarm: ${text(info.Swarm.LocalNodeState)}`,
    ...swarmLines(info.Swarm),
    ...when(Object.keys(info.Runtimes ?? {}).length, () => [
      ` Runtimes: ${Object.keys(info.Runtimes!).join(' ')}`,
      ...line('Default Runtime', 'DefaultRuntime'),
    ]),
    ...when(info.OSType === 'linux', () => [
      ...line('Init Binary', 'InitBinary'),
      ` containerd version: ${commit('ContainerdCommit')}`,
      ` runc version: ${commit('RuncCommit')}`,
      ` init version: ${commit('InitCommit')}`,
      ...list(' Security Options:', info.SecurityOptions?.flatMap(securityLines)),
    ]),
    ...when(info.OSType === 'windows', () => line('Default Isolation', 'Isolation')),
    ...known('Kernel Version', 'KernelVersion'),
    ...known('Operating System', 'OperatingSystem'),
    ...known('OSType', 'OSType'),
    ...known('Architecture', 'Architecture'),
    ...line('CPUs', 'NCPU'),
    ` Total Memory: ${formatSize(info.MemTotal ?? 0)}`,
    ...known('Name', 'Name'),
    ...known('ID', 'ID'),
    ...line('Docker Root Dir', 'DockerRootDir'),
    ` Debug Mode: ${info.Debug === true}`,
    ...when(info.Debug || debug, () => [
      ...line(' File Descriptors', 'NFd'),
      ...line(' Goroutines', 'NGoroutines'),
      ...line(' System Time', 'SystemTime'),
      ...line(' EventsListeners', 'NEventsListener'),
    ]),
    ...known('HTTP Proxy', 'HttpProxy'),
    ...known('HTTPS Proxy', 'HttpsProxy'),
    ...known('No Proxy', 'NoProxy'),
    ...when(user, () => [` Username: ${user}`]),
    ...list(
      ' Labels:',
      info.Labels?.map((label) => `  ${label}`),
    ),
    ` Experimental: ${info.ExperimentalBuild === true}`,
    ...registryLines(info.RegistryConfig),
    ` Live Restore Enabled: ${info.LiveRestoreEnabled === true}`,
    ...known('Product License', 'ProductLicense'),
    ...list(
      ' Default Address Pools:',
      info.DefaultAddressPools?.map(({ Base, Size }) => `   Base: ${Base}, Size: ${Size}`),
    ),
    ...firewall(isNewer ? info.FirewallBackend : undefined),
    '',
    '',
  ].join('\n');
}

function firewall(backend: ServerInfo['FirewallBackend']): readonly string[] {
  if (!backend) return [];
  const more = (backend.Info ?? []).map(([name, value]) => `  ${name}: ${value}`);
  return [` Firewall Backend: ${backend.Driver}`, ...more];
}

function text(value: unknown): string {
  return value === undefined || value === null ? '' : String(value);
}

function pluginLines(plugins: ServerInfo['Plugins']): Lines {
  const line = (name: keyof NonNullable<ServerInfo['Plugins']>) => `  ${name}: ${(plugins?.[name] ?? []).join(' ')}`;
  const authorization = plugins?.Authorization?.length ? [line('Authorization')] : [];
  return [' Plugins:', line('Volume'), line('Network'), ...authorization, line('Log')];
}

/** Formats a security option such as `name=seccomp,profile=builtin`. Engines before 1.13 sent only the name. */
function securityLines(option: string): Lines {
  if (!option.includes('=')) return [`  ${option}`];
  const parts = option.split(',').map((part) => part.split('=') as [string, string?]);
  const name = parts.find(([key]) => key === 'name')?.[1] ?? '';
  return [`  ${name}`, ...parts.filter(([key]) => key === 'profile').map(([, profile]) => `   Profile: ${profile}`)];
}

function registryLines(registry: ServerInfo['RegistryConfig']): Lines {
  const { IndexConfigs, InsecureRegistryCIDRs: blocks, Mirrors } = registry ?? {};
  const named = Object.values(IndexConfigs ?? {});
  const open = named.filter(({ Secure }) => !Secure).map(({ Name }) => `  ${Name}`);
  return [
    ...when(named.length > 0 || blocks?.length, () => [
      ' Insecure Registries:',
      ...open,
      ...(blocks ?? []).map((block) => `  ${block}`),
    ]),
    ...list(
      ' Registry Mirrors:',
      Mirrors?.map((mirror) => `  ${mirror}`),
    ),
  ];
}

function swarmLines(swarm: SwarmInfo): Lines {
  const { LocalNodeState: state, Cluster: cluster, RemoteManagers: managers } = swarm;
  if (state === 'inactive' || state === 'locked') return [];
  const manager = swarm.ControlAvailable === true;
  const addresses = (managers ?? []).map(({ Addr }) => `   ${Addr}`).sort();
  return [
    `  NodeID: ${text(swarm.NodeID)}`,
    ...when(swarm.Error, () => [`  Error: ${swarm.Error}`]),
    `  Is Manager: ${manager}`,
    ...when(cluster && manager && !swarm.Error && state !== 'error', () => clusterLines(cluster!, swarm)),
    `  Node Address: ${text(swarm.NodeAddr)}`,
    ...list('  Manager Addresses:', addresses),
  ];
}

function clusterLines(cluster: ClusterInfo, { Managers = 0, Nodes = 0 }: SwarmInfo): Lines {
  const { Orchestration, Raft, Dispatcher, CAConfig, EncryptionConfig } = cluster.Spec;
  const pools = cluster.DefaultAddrPool;
  const certificate = CAConfig?.SigningCACert?.trim();
  const duration = (nanoseconds = 0) => humanDuration(nanoseconds);
  return [
    `  ClusterID: ${cluster.ID}`,
    `  Managers: ${Managers}`,
    `  Nodes: ${Nodes}`,
    ...when(pools, () => [
      `  Default Address Pool: ${pools!.map((pool) => `${pool}  `).join('')}`,
      `  SubnetSize: ${cluster.SubnetSize ?? 0}`,
    ]),
    ...when(cluster.DataPathPort, () => [`  Data Path Port: ${cluster.DataPathPort}`]),
    '  Orchestration:',
    `   Task History Retention Limit: ${Orchestration?.TaskHistoryRetentionLimit ?? 0}`,
    '  Raft:',
    `   Snapshot Interval: ${Raft?.SnapshotInterval ?? 0}`,
    ...when(Raft?.KeepOldSnapshots !== undefined, () => [
      `   Number of Old Snapshots to Retain: ${Raft?.KeepOldSnapshots}`,
    ]),
    `   Heartbeat Tick: ${Raft?.HeartbeatTick ?? 0}`,
    `   Election Tick: ${Raft?.ElectionTick ?? 0}`,
    '  Dispatcher:',
    `   Heartbeat Period: ${duration(Dispatcher?.HeartbeatPeriod)}`,
    '  CA Configuration:',
    `   Expiry Duration: ${duration(CAConfig?.NodeCertExpiry)}`,
    `   Force Rotate: ${CAConfig?.ForceRotate ?? 0}`,
    ...when(certificate, () => ['   Signing CA Certificate: ', certificate!, '']),
    ...list(
      '   External CAs:',
      CAConfig?.ExternalCAs?.map(({ Protocol, URL }) => `     ${Protocol}: ${URL}`),
    ),
    `  Autolock Managers: ${EncryptionConfig?.AutoLockManagers === true}`,
    `  Root Rotation In Progress: ${cluster.RootRotationInProgress === true}`,
  ];
}
