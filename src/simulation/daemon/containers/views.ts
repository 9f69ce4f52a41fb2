import type {
  Architecture,
  ContainerInspect,
  ContainerState,
  ContainerSummary,
  EndpointSettings,
  PortSummary,
  Profile,
} from '../../../api';
import { manifestPlatform } from '../../../api';
import { humanDuration } from '../../../formats/duration';
import { familiarName, isImageReference, parseReference } from '../../../formats/reference';
import type { Micros } from '../../runtime';
import { second, timestamp, zeroTime } from '../../runtime';
import { layersOf, manifestOf } from '../images/layers';
import type { Container, MountPoint } from './container';
import { containerSizes } from './files/written-at-start';
import { hostConfigView, shownNetworkMode, taskPorts } from './host-config-view';
import { containersFolder, logPathOf } from './logs/log-files';
import { networkMode, wantedNetworks } from './network/networking';

const time = (at: Micros) => (at === 0 ? zeroTime : timestamp(at));

/** Returns a container's status text, such as `Up 5 seconds (healthy)` or `Exited (0) 3 minutes ago` (API-40). */
export function statusText(container: Container, now: Micros): string {
  const up = humanDuration((now - container.startedAt) * 1_000);
  switch (container.status) {
    case 'running': {
      const health = container.health?.status;
      if (health === undefined) return `Up ${up}`;
      return `Up ${up} (${health === 'starting' ? 'health: starting' : health})`;
    }
    case 'paused':
      return `Up ${up} (Paused)`;
    case 'restarting':
      return `Restarting (${container.exitCode}) ${humanDuration((now - container.finishedAt) * 1_000)} ago`;
    case 'removing':
      return 'Removal In Progress';
    case 'dead':
      return 'Dead';
    case 'created':
      return 'Created';
    case 'exited':
      return `Exited (${container.exitCode}) ${humanDuration((now - container.finishedAt) * 1_000)} ago`;
  }
}

/** Returns a container's endpoint settings by network name. Container lists omit aliases and DNS names. */
function networksOf(container: Container, { showsMore }: Profile, inList: boolean): Record<string, EndpointSettings> {
  const aliases = !inList;
  const priority = ({ GwPriority = 0 }: EndpointSettings) => (showsMore ? { GwPriority } : {});
  const dnsNames = (names: readonly string[] = []) => {
    if (!showsMore) return {};
    return { DNSNames: inList || names.length === 0 ? null : names };
  };
  const networks: Record<string, EndpointSettings> = {};
  const given = new Map<string, EndpointSettings>(container.task ? [] : wantedNetworks(container));
  const own = container.joined ? undefined : container.sandbox;
  for (const endpoint of own?.endpoints ?? []) {
    if (endpoint.networkName === 'docker_gwbridge') continue;
    const settings = given.get(endpoint.networkName) ?? given.get(endpoint.networkID) ?? {};
    const six = endpoint.address.includes(':');
    const [address = '', prefix = '0'] = six ? [] : endpoint.address.split('/');
    const [address6 = '', prefix6 = '0'] = (six ? endpoint.address : (endpoint.address6 ?? '')).split('/');
    const fixed =
      container.attached?.has(endpoint.networkID) ||
      (container.task &&
        address !== '' &&
        container.task.endpoints.some((planned) => planned.networkID === endpoint.networkID && planned.address));
    networks[endpoint.networkName] = {
      IPAMConfig: fixed
        ? { IPv4Address: address }
        : (settings.IPAMConfig ?? (container.task && endpoint.networkName !== 'bridge' ? {} : null)),
      Links: settings.Links ?? null,
      Aliases: aliases ? (endpoint.aliases.length > 0 ? endpoint.aliases : (settings.Aliases ?? null)) : null,
      MacAddress: endpoint.macAddress,
      DriverOpts: settings.DriverOpts ?? null,
      ...priority(settings),
      NetworkID: endpoint.networkID,
      EndpointID: endpoint.id,
      Gateway: six ? '' : endpoint.gateway,
      IPAddress: address,
      IPPrefixLen: Number(prefix),
      IPv6Gateway: six ? endpoint.gateway : (endpoint.gateway6 ?? ''),
      GlobalIPv6Address: address6,
      GlobalIPv6PrefixLen: Number(prefix6),
      ...dnsNames(endpoint.dnsNames),
    };
  }
  if (container.sandbox || container.joined) return networks;
  const last = container.lastRun?.networks ?? [];
  const shown = container.task
    ? last.map(({ name, address }): [string, EndpointSettings] => [
        name,
        address === '' ? {} : { IPAMConfig: { IPv4Address: address } },
      ])
    : given;
  for (const [wanted, settings] of shown) {
    const name = wanted === 'default' ? 'bridge' : wanted;
    const before = last.find((network) => network.name === name || network.id === name);
    const known = before && before.aliases.length > 0 ? before.aliases : null;
    networks[name] = {
      IPAMConfig: settings.IPAMConfig ?? null,
      Links: settings.Links ?? null,
      Aliases: aliases ? (settings.Aliases ?? known) : null,
      MacAddress: settings.MacAddress ?? '',
      DriverOpts: settings.DriverOpts ?? null,
      ...priority(settings),
      NetworkID: before?.id ?? settings.NetworkID ?? '',
      EndpointID: '',
      Gateway: '',
      IPAddress: '',
      IPPrefixLen: 0,
      IPv6Gateway: '',
      GlobalIPv6Address: '',
      GlobalIPv6PrefixLen: 0,
      ...dnsNames(before?.dnsNames ?? settings.DNSNames ?? []),
    };
  }
  return networks;
}

/**
 * The engine shows a container's ports, even those that are only exposed, only if a network gives it a default route.
 */
const showsPorts = ({ sandbox, joined, hostConfig }: Container): boolean =>
  !joined && networkMode(hostConfig) !== 'host' && sandbox?.defaultRoute !== undefined;

function portsOf(container: Container): PortSummary[] {
  if (container.status !== 'running' && container.status !== 'paused') return [];
  if (!showsPorts(container)) return [];
  const ports: PortSummary[] = [];
  for (const { protocol, target, published, hostIP } of container.ports ?? []) {
    ports.push({ IP: hostIP, PrivatePort: target, PublicPort: published, Type: protocol });
    if (hostIP === '0.0.0.0') ports.push({ IP: '::', PrivatePort: target, PublicPort: published, Type: protocol });
  }
  for (const key of Object.keys(container.config.ExposedPorts ?? {})) {
    const [port = '', protocol = 'tcp'] = key.split('/');
    if (ports.some((listed) => listed.PrivatePort === Number(port) && listed.Type === protocol)) continue;
    // The engine shows a port range as port 0.
    ports.push({ PrivatePort: Number(port) || 0, Type: protocol });
  }
  return ports;
}

/** Returns the host folder of an image that is mounted in a container. */
export function imageFolder({ id }: Container, { target }: MountPoint): string {
  const turn = target.length % 64;
  return `/var/lib/docker/overlay2/${id.slice(turn)}${id.slice(0, turn)}/merged`;
}

function mountsOf(container: Container): Record<string, unknown>[] {
  const listed = container.mounts.some(({ unlisted }) => unlisted)
    ? container.mounts.filter(({ unlisted }) => !unlisted)
    : container.mounts;
  return listed.map((mount) => ({
    Type: mount.type,
    ...(mount.volume
      ? { Name: mount.volume.name, Source: `/var/lib/docker/volumes/${mount.volume.name}/_data` }
      : mount.type === 'image'
        ? { Name: mount.source, Source: imageFolder(container, mount) }
        : { Source: mount.source }),
    Destination: mount.target,
    ...(mount.volume ? { Driver: mount.volume.driver } : {}),
    Mode: mount.words ?? (mount.type === 'volume' ? 'z' : ''),
    RW: !mount.readOnly,
    Propagation: mount.type === 'bind' || mount.type === 'image' ? (mount.propagation ?? 'rprivate') : '',
  }));
}

/** Returns the host bindings by port, such as `80/tcp`, with null for ports that are only exposed. */
function portMap(container: Container): Record<string, { HostIp: string; HostPort: string }[] | null> {
  if (!showsPorts(container)) return {};
  const ports: Record<string, { HostIp: string; HostPort: string }[] | null> = {};
  for (const key of Object.keys(container.config.ExposedPorts ?? {}))
    ports[key.includes('/') ? key : `${key}/tcp`] = null;
  for (const { protocol, target, published, hostIP } of container.ports ?? []) {
    const list = ports[`${target}/${protocol}`] ?? [];
    list.push({ HostIp: hostIP, HostPort: String(published) });
    if (hostIP === '0.0.0.0') list.push({ HostIp: '::', HostPort: String(published) });
    ports[`${target}/${protocol}`] = list;
  }
  return ports;
}

export function healthSummary({ health }: Container) {
  const { Status, FailingStreak } = health?.view() ?? { Status: 'none', FailingStreak: 0 };
  return { Status, FailingStreak };
}

/** Returns one entry of `GET /containers/json` (API-40). */
export function containerSummary(
  container: Container,
  now: Micros,
  options: {
    readonly size: boolean;
    /** The machine's architecture. Set only if the response should include the image's manifest. */
    readonly manifest?: Architecture | undefined;
    readonly health?: boolean;
    readonly profile: Profile;
  },
): ContainerSummary {
  const command = container.argv
    .map((word, index) => (index > 0 && /[\s"']/.test(word) ? `'${word}'` : word))
    .join(' ');
  const sizes = options.size ? containerSizes(container, options.profile) : undefined;
  return {
    Id: container.id,
    Names: [`/${container.name}`],
    Image: shownImage(container),
    ImageID: container.image.id,
    ...(options.manifest && { ImageManifestDescriptor: imageManifest(container, options.manifest) }),
    Command: command,
    Created: Math.floor(container.created / second),
    Ports: portsOf(container),
    ...(sizes && { ...(sizes.own > 0 && { SizeRw: sizes.own }), SizeRootFs: sizes.whole }),
    Labels: container.config.Labels ?? {},
    State: container.status,
    Status: statusText(container, now),
    HostConfig: { NetworkMode: shownNetworkMode(container.hostConfig, options.profile) },
    ...(options.health && { Health: healthSummary(container) }),
    NetworkSettings: { Networks: networksOf(container, options.profile, true) },
    Mounts: mountsOf(container),
  };
}

/** Returns the IDs of a container's unfinished execs, or null if there are none. */
function pendingExecs({ execs = [] }: Container): readonly string[] | null {
  const pending = execs.filter(({ exitCode }) => exitCode === undefined);
  return pending.length > 0 ? pending.map(({ id }) => id) : null;
}

/**
 * Returns the image name that a container was created with, or the image's ID if the name now refers to another image.
 */
function shownImage(container: Container): string {
  const name = container.config.Image ?? '';
  const { id, tags, digests } = container.image;
  if (tags.length === 0 && digests.length === 0) return id;
  const isKept = name.includes('@') || tags.includes(name) || id.includes(name) || !isImageReference(name);
  return isKept || tags.includes(familiarName(parseReference(name))) ? name : id;
}

function imageManifest({ image }: Container, architecture: Architecture) {
  return { ...manifestOf(image, architecture), platform: manifestPlatform(architecture) };
}

function containerState(container: Container): ContainerState {
  const { status } = container;
  return {
    Status: status,
    Running: status === 'running' || status === 'paused' || status === 'restarting',
    Paused: status === 'paused',
    Restarting: status === 'restarting',
    OOMKilled: container.oomKilled,
    Dead: status === 'dead',
    Pid: container.pid,
    ExitCode: container.exitCode,
    Error: container.error,
    StartedAt: time(container.startedAt),
    FinishedAt: time(container.finishedAt),
    ...(container.health ? { Health: container.health.view() } : {}),
  };
}

const layers = '/var/lib/docker/overlay2';
/** Derives the folder name of an image's layer from the image's ID. */
export function layerIdOf(imageID: string): string {
  const hex = imageID.slice(7);
  return `${hex.slice(7)}${hex.slice(0, 7)}`;
}

function ownLayer({ id }: Container): string {
  return layerIdOf(`sha256:${id}`);
}

/**
 * Returns the storage fields of a container's inspect response. With containerd's image store, they list no layer
 * folders.
 */
function storageOf(
  container: Container,
  { containerdStore, showsMore }: Profile,
  isPlain: boolean,
): Partial<ContainerInspect> {
  if (containerdStore) {
    return isPlain
      ? { Storage: { RootFS: { Snapshot: { Name: 'overlayfs' } } } }
      : { GraphDriver: { Data: null, Name: 'overlayfs' } };
  }
  const layer = `${layers}/${ownLayer(container)}`;
  const below = layersOf(container.image)
    .map(({ digest }) => `${layers}/${layerIdOf(digest)}/diff`)
    .reverse()
    .join(':');
  return {
    GraphDriver: {
      Data: {
        ...(showsMore ? { ID: container.id } : {}),
        LowerDir: `${layer}-init/diff:${below}`,
        MergedDir: `${layer}/merged`,
        UpperDir: `${layer}/diff`,
        WorkDir: `${layer}/work`,
      },
      Name: 'overlay2',
    },
  };
}

/** Legacy network settings that are always empty. */
const emptySettings = {
  Bridge: '',
  HairpinMode: false,
  LinkLocalIPv6Address: '',
  LinkLocalIPv6PrefixLen: 0,
  SecondaryIPAddresses: null,
  SecondaryIPv6Addresses: null,
};

/** Returns the default bridge's settings in the top-level fields where old clients expect them. */
function legacyBridgeSettings(bridge: EndpointSettings | undefined) {
  return {
    EndpointID: bridge?.EndpointID ?? '',
    Gateway: bridge?.Gateway ?? '',
    GlobalIPv6Address: '',
    GlobalIPv6PrefixLen: 0,
    IPAddress: bridge?.IPAddress ?? '',
    IPPrefixLen: bridge?.IPPrefixLen ?? 0,
    IPv6Gateway: '',
    MacAddress: bridge?.MacAddress ?? '',
  };
}

/** Returns the response of `GET /containers/{id}/json` (API-41). */
export function containerInspect(
  container: Container,
  options: {
    readonly shortIdAlias: boolean;
    /** True to omit the fields that only clients before API 1.52 get. */
    readonly isPlain: boolean;
    /** The machine's architecture. Set only if the response should include the image's manifest. */
    readonly manifest?: Architecture | undefined;
    readonly profile: Profile;
    readonly size?: boolean;
  },
): ContainerInspect {
  const { id, config, hostConfig, sandbox } = container;
  const { containerdStore, leanAnswers, showsMore } = options.profile;
  const networks = networksOf(container, options.profile, false);
  const sandboxID = sandbox?.id ?? (showsMore ? '' : (container.lastRun?.sandboxID ?? ''));
  if (options.shortIdAlias && (sandbox || container.lastRun)) {
    for (const [name, settings] of Object.entries(networks)) {
      if (name === 'bridge' || name === 'host' || name === 'none' || !settings.NetworkID) continue;
      const own = [...(settings.Aliases ?? []), container.shortId];
      if (container.hostname !== container.shortId) own.push(container.hostname);
      networks[name] = { ...settings, Aliases: [...new Set(own)] };
    }
  }
  const sizes = options.size ? containerSizes(container, options.profile) : undefined;
  const argv = container.argv;
  const begun = container.startedAt !== 0;
  const mac = config.MacAddress || container.networks[networkMode(hostConfig)]?.MacAddress;
  return {
    Id: id,
    Created: timestamp(container.created),
    Path: argv[0] ?? '',
    Args: argv.slice(1),
    State: containerState(container),
    Image: container.image.id,
    // The paths of resolv.conf, hostname and hosts are empty until the container's first start.
    ResolvConfPath: begun ? `${containersFolder}/${id}/resolv.conf` : '',
    HostnamePath: begun ? `${containersFolder}/${id}/hostname` : '',
    HostsPath: begun ? `${containersFolder}/${id}/hosts` : '',
    LogPath: logPathOf(container),
    Name: `/${container.name}`,
    RestartCount: container.restartCount,
    Driver: containerdStore ? 'overlayfs' : 'overlay2',
    Platform: 'linux',
    MountLabel: '',
    ProcessLabel: '',
    AppArmorProfile: '',
    ExecIDs: pendingExecs(container),
    HostConfig: hostConfigView(container, options.profile),
    ...(sizes && { SizeRw: sizes.own, SizeRootFs: sizes.whole }),
    ...storageOf(container, options.profile, options.isPlain),
    Mounts: mountsOf(container),
    Config: {
      Hostname: container.joined ? container.hostname : (config.Hostname ?? ''),
      Domainname: config.Domainname ?? '',
      User: config.User ?? '',
      AttachStdin: config.AttachStdin ?? false,
      AttachStdout: config.AttachStdout ?? false,
      AttachStderr: config.AttachStderr ?? false,
      ...(config.ExposedPorts || container.task?.ports.length
        ? { ExposedPorts: { ...config.ExposedPorts, ...taskPorts(container).exposed } }
        : {}),
      Tty: config.Tty ?? false,
      OpenStdin: config.OpenStdin ?? false,
      StdinOnce: config.StdinOnce ?? false,
      Env: config.Env ?? [],
      Cmd: config.Cmd ?? null,
      ...(config.Healthcheck ? { Healthcheck: config.Healthcheck } : {}),
      Image: config.Image ?? '',
      Volumes: config.Volumes && Object.keys(config.Volumes).length > 0 ? config.Volumes : null,
      WorkingDir: config.WorkingDir ?? '',
      Entrypoint: config.Entrypoint ?? null,
      ...(mac && !options.isPlain && { MacAddress: mac }),
      ...(leanAnswers ? {} : { OnBuild: null }),
      Labels: config.Labels ?? {},
      ...(config.StopSignal ? { StopSignal: config.StopSignal } : {}),
      ...(config.StopTimeout === undefined ? {} : { StopTimeout: config.StopTimeout }),
    },
    NetworkSettings: {
      ...(leanAnswers ? {} : emptySettings),
      SandboxID: sandboxID,
      SandboxKey:
        sandboxID && `/var/run/docker/netns/${networkMode(hostConfig) === 'host' ? 'default' : sandboxID.slice(0, 12)}`,
      Ports: portMap(container),
      ...(options.isPlain || (leanAnswers && !networks.bridge) ? {} : legacyBridgeSettings(networks.bridge)),
      Networks: networks,
    },
    ...(options.manifest && { ImageManifestDescriptor: imageManifest(container, options.manifest) }),
  };
}
