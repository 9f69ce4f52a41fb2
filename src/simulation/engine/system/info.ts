import type { Profile, SwarmInfo, SystemInfo } from '../../../api';
import { kernelName } from '../../../api';
import type { Daemon } from '../../daemon';
import { defaultLogging, engineSettings, isCidr } from '../../daemon';
import { hasLiveRestore } from '../../daemon/engine-settings';
import type { NodeEngine } from '../machines/node-engine';
import { projectClusterInfo, unknownCluster } from '../projection/cluster';
import type { ApiVersion } from '../router/version';
import { atLeast } from '../router/version';
import { runtimeFeatures } from './runtime-features';
import { defaultKernel } from './version';

const cgroupV1Warning =
  'WARNING: Support for cgroup v1 is deprecated and planned to be removed by no later than May 2029 (https://github.com/moby/moby/issues/51111)';

/** The warning of a swarm that has two managers (CTRL-70). */
const twoManagers = [
  'WARNING: Running Swarm in a two-manager configuration. This configuration provides',
  '         no fault tolerance, and poses a high risk to lose control over the cluster.',
  '         Refer to https://docs.docker.com/engine/swarm/admin_guide/ to configure the',
  '         Swarm for fault-tolerance.',
].join('\n');

/** Builds the swarm section of `GET /info` (API-80, CTRL-7). */
function swarmInfo(engine: NodeEngine): SwarmInfo {
  const { membership } = engine;
  // A locked manager doesn't know its node ID, and neither does a node whose certificate has expired.
  const sealed = engine.locked || engine.expired;
  const managers = membership && !sealed ? membership.swarm.remoteManagers() : null;
  const common = {
    NodeID: sealed ? '' : (membership?.nodeID ?? ''),
    NodeAddr: membership ? engine.shownAddress : '',
    LocalNodeState: engine.localState,
    ControlAvailable: engine.isManager || engine.isStrayManager,
    Error: engine.swarmError,
    RemoteManagers: managers && managers.length > 0 ? managers : null,
  };
  const swarm = engine.managedSwarm;
  if (!swarm) return common;
  const why = swarm.leaderless(engine.membership?.nodeID ?? '');
  if (why) return { ...common, Error: why.message, Cluster: unknownCluster };
  const count = swarm.raft.members.length;
  const cluster = swarm.store.cluster;
  return {
    ...common,
    Nodes: swarm.store.count('node'),
    Managers: count,
    ...(cluster ? { Cluster: projectClusterInfo(cluster) } : {}),
    ...(count === 2 ? { Warnings: [twoManagers] } : {}),
  };
}

function containerCounts(daemon: Daemon) {
  const counts = { running: 0, paused: 0, stopped: 0 };
  for (const { status } of daemon.containers.list()) {
    if (status === 'running' || status === 'restarting') counts.running++;
    else if (status === 'paused') counts.paused++;
    else counts.stopped++;
  }
  return counts;
}

/** Returns the key-value store settings of an engine from before swarm mode (TALK-4). */
function clusterStore({ cluster, address }: NodeEngine): { ClusterStore?: string; ClusterAdvertise?: string } {
  const { old } = cluster.fabric;
  return old ? { ClusterStore: old.store.url, ClusterAdvertise: `${address}:2376` } : {};
}

function storageDriver({ containerdStore, oldInfo: old }: Profile) {
  if (containerdStore) return { Driver: 'overlayfs', DriverStatus: [['driver-type', 'io.containerd.snapshotter.v1']] };
  return {
    Driver: 'overlay2',
    DriverStatus: [
      ['Backing Filesystem', 'extfs'],
      ['Supports d_type', 'true'],
      ...(old ? [] : [['Using metacopy', 'false']]),
      ['Native Overlay Diff', 'true'],
      ['userxattr', 'false'],
    ],
  };
}

/** Returns the fields of `GET /info` that depend on the API version. Engine 20.10 always has its own fixed set. */
function byVersion({ profile }: NodeEngine, version: ApiVersion) {
  const { oldInfo: old, leanAnswers: lean, host } = profile;
  const since = (text: string, fields: object) => (!old && atLeast(version, text) ? fields : {});
  const before = (text: string, fields: object) => (!old && !atLeast(version, text) ? fields : {});
  const features = { 'org.opencontainers.runtime-spec.features': runtimeFeatures(profile) };
  const containerd = { Address: host.containerd, Namespaces: { Containers: 'moby', Plugins: 'plugins.moby' } };
  const proxy = [
    ['EnableUserlandProxy', 'true'],
    ['UserlandProxyPath', '/usr/sbin/docker-proxy'],
  ];
  return {
    runtime: { path: 'runc', ...since('1.44', { status: features }) },
    registry: before('1.47', {
      AllowNondistributableArtifactsCIDRs: null,
      AllowNondistributableArtifactsHostnames: null,
    }),
    bridges: before('1.50', { BridgeNfIptables: false, BridgeNfIp6tables: false }),
    commit: (id: string) =>
      old || (!atLeast(version, '1.49') && (lean || id !== '')) ? { ID: id, Expected: id } : { ID: id },
    last: {
      ...since('1.49', { FirewallBackend: { Driver: 'iptables', ...(lean && { Info: proxy }) } }),
      ...(old ? {} : { CDISpecDirs: ['/etc/cdi', '/var/run/cdi'] }),
      ...since('1.46', { Containerd: containerd }),
    },
  };
}

/** Returns the security options. Clients before API 1.25 get only their names. */
function security({ host: { securityOptions: options }, oldInfo }: Profile, version: ApiVersion) {
  if (atLeast(version, '1.25')) return { SecurityOptions: options };
  const names = options.map((option) => /(?:^|,)name=([^,]*)/.exec(option)?.[1] ?? option);
  return { SecurityOptions: names, ...(oldInfo && { ExecutionDriver: '<not supported>' }) };
}

/** Builds the response of `GET /info` (API-80). */
export function systemInfo(engine: NodeEngine, version: ApiVersion): SystemInfo {
  const { profile, cluster, daemon, machine } = engine;
  const { oldInfo: old, leanAnswers: lean, build, host } = profile;
  const isCgroupV1 = host.cgroups === 1;
  const { runtime, registry, bridges, commit, last } = byVersion(engine, version);
  const counts = containerCounts(daemon);
  const network = ['bridge', 'host', 'ipvlan', 'macvlan', 'null', 'overlay'];
  const { insecureRegistries: insecure, mirrors, labels, isExperimental = false } = engineSettings(daemon.disk.files);
  const blocks = old ? ['127.0.0.0/8'] : lean ? ['127.0.0.0/8', '::1/128'] : ['::1/128', '127.0.0.0/8'];
  const named = insecure.filter((entry) => !isCidr(entry));
  return {
    ID: old ? engine.oldEngineId : engine.engineId,
    Containers: counts.running + counts.paused + counts.stopped,
    ContainersRunning: counts.running,
    ContainersPaused: counts.paused,
    ContainersStopped: counts.stopped,
    Images: daemon.images.size,
    ...storageDriver(profile),
    Plugins: {
      Volume: ['local'],
      Network: network,
      Authorization: null,
      Log: profile.logDrivers,
    },
    MemoryLimit: true,
    SwapLimit: true,
    ...(isCgroupV1 && !lean && (old || !atLeast(version, '1.42')) ? { KernelMemory: true } : {}),
    ...(isCgroupV1 && !lean ? { KernelMemoryTCP: true } : {}),
    CpuCfsPeriod: true,
    CpuCfsQuota: true,
    CPUShares: true,
    CPUSet: true,
    PidsLimit: true,
    IPv4Forwarding: true,
    ...(old ? { BridgeNfIptables: true, BridgeNfIp6tables: true } : bridges),
    Debug: host.debug,
    NFd: 40,
    OomKillDisable: isCgroupV1,
    NGoroutines: 170,
    SystemTime: cluster.sim.timestamp,
    LoggingDriver: defaultLogging(daemon.disk.files).Type!,
    CgroupDriver: isCgroupV1 ? 'cgroupfs' : 'systemd',
    CgroupVersion: String(host.cgroups),
    NEventsListener: 0,
    KernelVersion: cluster.config.kernelVersion ?? defaultKernel,
    OperatingSystem: host.system,
    OSVersion: host.systemVersion,
    OSType: 'linux',
    Architecture: kernelName(machine.architecture),
    IndexServerAddress: 'https://index.docker.io/v1/',
    RegistryConfig: {
      ...(old ? { AllowNondistributableArtifactsCIDRs: [], AllowNondistributableArtifactsHostnames: [] } : registry),
      InsecureRegistryCIDRs: [...insecure.filter(isCidr), ...blocks],
      IndexConfigs: {
        'docker.io': { Name: 'docker.io', Mirrors: mirrors, Secure: true, Official: true },
        ...Object.fromEntries(named.map((Name) => [Name, { Name, Mirrors: [], Secure: false, Official: false }])),
      },
      Mirrors: mirrors.length > 0 ? mirrors : old || lean ? [] : null,
    },
    NCPU: machine.cpus,
    MemTotal: machine.memoryBytes,
    GenericResources: machine.genericResources ?? null,
    DockerRootDir: '/var/lib/docker',
    HttpProxy: '',
    HttpsProxy: '',
    NoProxy: '',
    Name: engine.hostname,
    Labels: [...new Set([...Object.entries(machine.labels).map(([name, value]) => `${name}=${value}`), ...labels])],
    ExperimentalBuild: isExperimental,
    ServerVersion: engine.release,
    Runtimes: {
      'io.containerd.runc.v2': runtime,
      ...(old ? { 'io.containerd.runtime.v1.linux': { path: 'runc' } } : {}),
      runc: runtime,
    },
    DefaultRuntime: 'runc',
    Swarm: swarmInfo(engine),
    ...clusterStore(engine),
    LiveRestoreEnabled: hasLiveRestore(daemon.disk.files),
    Isolation: '',
    InitBinary: 'docker-init',
    ContainerdCommit: commit(build.containerd[1]),
    RuncCommit: commit(build.runc[1]),
    InitCommit: commit(build.init[1]),
    ...security(profile, version),
    ...last,
    Warnings: lean && isCgroupV1 ? [cgroupV1Warning] : null,
  };
}
