import type {
  Config,
  ContainerConfig,
  ContainerSpec,
  Endpoint,
  HostConfig,
  Mount,
  NetworkAttachment,
  Profile,
  Secret,
  SwarmNetwork,
  TaskSpec,
} from '../../../api';
import { inKeyOrder, spansNodes } from '../../../api';
import { DaemonError, messageOf } from '../../../api/errors';
import { contentOf } from '../../../formats/octets';
import type { EndpointOptions, LocalNetwork, NetworkController, ServiceBinding } from '../../network/libnetwork';
import { fromBase64 } from '../../runtime/base64';
import type { StoredTask } from '../../swarm/objects';
import { taskName } from '../../swarm/objects';
import type { FileFacts } from '../../unix/files/file-facts';
import { normalizePath } from '../../unix/files/file-system';
import type { TaskFile, TaskPlan } from '../containers/container';
import type { CreateRequest } from '../containers/create';
import { hostNetworkError, sharedNetworkError } from '../containers/network/networking';
import { checkMounts } from './task-mounts';
import type { TemplateContext } from './template';
import { expandTaskTemplate } from './template';

/** Returns true for the engine's built-in networks (`host`, `bridge`), which are looked up by name (ALLOC-12). */
export function isPredefined({ Spec }: SwarmNetwork): boolean {
  return Spec.Labels?.['com.docker.swarm.predefined'] !== undefined;
}

/**
 * Returns true if the network is local to each node: the managers allocate nothing for it, and it needs no load
 * balancer.
 */
export function isNodeLocal(network: SwarmNetwork): boolean {
  return !spansNodes(network.DriverState?.Name || network.Spec.DriverConfiguration?.Name || 'overlay');
}

const localNetworks = new WeakMap<SwarmNetwork, LocalNetwork>();

/** Converts a swarm network for libnetwork. The result is cached for all nodes, as network objects are immutable. */
export function toLocalNetwork(network: SwarmNetwork): LocalNetwork {
  let local = localNetworks.get(network);
  if (!local) {
    local = makeLocalNetwork(network);
    localNetworks.set(network, local);
  }
  return local;
}

function makeLocalNetwork(network: SwarmNetwork): LocalNetwork {
  const options = inKeyOrder(
    Object.entries({ ...network.Spec.DriverConfiguration?.Options, ...network.DriverState?.Options }),
  );
  return {
    id: network.ID,
    name: network.Spec.Name,
    driver: network.DriverState?.Name || network.Spec.DriverConfiguration?.Name || 'overlay',
    scope: 'swarm',
    internal: network.Spec.Internal ?? false,
    attachable: network.Spec.Attachable ?? false,
    ingress: network.Spec.Ingress ?? false,
    ipv6: network.Spec.IPv6Enabled ?? false,
    encrypted: options.encrypted !== undefined,
    subnets: (network.IPAMOptions?.Configs ?? []).map(({ Subnet, Gateway, Range }) => ({
      subnet: Subnet ?? '',
      gateway: Gateway ?? '',
      ...(Range ? { range: Range } : {}),
    })),
    options,
    labels: network.Spec.Labels ?? {},
    ...(network.Spec.ConfigFrom?.Network ? { configFrom: network.Spec.ConfigFrom.Network } : {}),
    created: network.CreatedAt,
  };
}

/** Caches service bindings by endpoint, which all tasks of one version of a service share. */
const bindings = new WeakMap<Endpoint, { readonly spec: TaskSpec; readonly binding: ServiceBinding }>();

/**
 * Returns the details of a task's service that the task's endpoints announce to other nodes, such as virtual IPs and
 * aliases (DISC-60).
 */
function serviceBinding(task: StoredTask): ServiceBinding | undefined {
  if (!task.ServiceID) return undefined;
  const { Endpoint: endpoint } = task;
  const shared = endpoint && bindings.get(endpoint);
  if (
    shared?.spec === task.Spec &&
    shared.binding.serviceName === task.ServiceAnnotations.Name &&
    task.NetworksAttachments?.every(({ Network }) => isNodeLocal(Network) || shared.binding.networks[Network.ID])
  ) {
    return shared.binding;
  }
  const binding = makeBinding(task, task.ServiceID);
  if (endpoint) bindings.set(endpoint, { spec: task.Spec, binding });
  return binding;
}

function makeBinding(task: StoredTask, serviceID: string): ServiceBinding {
  const virtual = new Map((task.Endpoint?.VirtualIPs ?? []).map(({ NetworkID, Addr }) => [NetworkID, Addr]));
  // V8 stores an object without a prototype as a hash table. With a plain object, each network ID would create a hidden
  // class.
  const networks: Record<string, { virtualIP?: string; aliases: readonly string[] }> = Object.create(null);
  for (const { Network, Aliases } of task.NetworksAttachments ?? []) {
    // A service has no DNS names on a node-local network (as recorded from a real engine).
    if (isNodeLocal(Network)) continue;
    const address = virtual.get(Network.ID)?.split('/')[0];
    networks[Network.ID] = { ...(address ? { virtualIP: address } : {}), aliases: Aliases ?? [] };
  }
  return {
    serviceID,
    serviceName: task.ServiceAnnotations.Name,
    networks,
    ingressPorts: (task.Endpoint?.Ports ?? []).filter((port) => port.PublishMode !== 'host'),
  };
}

function endpointsOf(attachments: readonly NetworkAttachment[], networks: NetworkController): EndpointOptions[] {
  if (attachments.length === 0) return [{ networkID: networks.find('bridge')?.id ?? 'bridge' }];
  return attachments.map(({ Network, Addresses }) => {
    if (isPredefined(Network)) return { networkID: networks.find(Network.Spec.Name)?.id ?? Network.Spec.Name };
    const address = Addresses?.[0];
    return address === undefined ? { networkID: Network.ID } : { networkID: Network.ID, address };
  });
}

/**
 * Returns the start error of a container that combines the host network with another. Throws if the engine is too old
 * to create such a container.
 */
function hostNetworkConflict(attachments: readonly NetworkAttachment[], profile: Profile): string | undefined {
  const host = attachments.findIndex(({ Network }) => isNodeLocal(Network) && Network.Spec.Name === 'host');
  if (host < 0 || attachments.length < 2) return undefined;
  if (profile.checksNetworks) return `failed to set up container networking: ${sharedNetworkError}`;
  throw new DaemonError('invalid', host === 0 ? sharedNetworkError : hostNetworkError(profile));
}

function decode(data: string | undefined): string {
  return contentOf(fromBase64(data ?? ''));
}

/** Returns the owner and mode that a reference to a secret or config requests. */
function factsOf(
  file: { readonly UID?: string; readonly GID?: string; readonly Mode?: number } | undefined,
): FileFacts {
  return { uid: Number(file?.UID) || 0, gid: Number(file?.GID) || 0, mode: (file?.Mode ?? 0o444) & 0o777 };
}

/**
 * Returns a task's secrets and configs by their path in the container (ORCH-7). The node keeps one file for each, so if
 * a task mounts one under several names, all get the owner and mode of the last.
 */
function filesOf(
  spec: ContainerSpec,
  context: TemplateContext,
  secrets: ReadonlyMap<string, Secret>,
  configs: ReadonlyMap<string, Config>,
): Pick<TaskPlan, 'files' | 'unreadable'> {
  if (!spec.Secrets?.length && !spec.Configs?.length) return noFiles;
  let unreadable: string | undefined;
  const files = new Map<string, TaskFile>();
  const env = new Map((spec.Env ?? []).map((pair) => [pair.split('=')[0]!, pair.slice(pair.indexOf('=') + 1)]));
  const functions = {
    // The engine expands the task's variables before it renders secrets and configs, so their templates can get the
    // node's name through a variable.
    env: (name: string) => expandTaskTemplate(env.get(name) ?? '', context),
    // A template refers to other secrets and configs by their file names in this task, and gets their unexpanded
    // content.
    secret: (name: string) => {
      const reference = spec.Secrets?.find((candidate) => (candidate.File?.Name ?? candidate.SecretName) === name);
      const found = reference && secrets.get(reference.SecretID);
      return found && decode(found.Spec.Data);
    },
    config: (name: string) => {
      const reference = spec.Configs?.find((candidate) => candidate.File?.Name === name);
      const found = reference && configs.get(reference.ConfigID);
      return found && decode(found.Spec.Data);
    },
  };
  const content = (kind: 'secret' | 'config', id: string) => {
    const object = (kind === 'secret' ? secrets : configs).get(id);
    if (!object) {
      unreadable ??= `unable to get ${kind} from ${kind} store: ${kind} ${id} not found`;
      return '';
    }
    const text = decode(object.Spec.Data);
    if (!object.Spec.Templating) return text;
    try {
      if (object.Spec.Templating.Name !== 'golang') throw new Error('unrecognized template type');
      // A template in a secret or config sees only the node's ID.
      return expandTaskTemplate(text, { ...context, description: {} }, functions);
    } catch (error) {
      unreadable ??= `unable to get ${kind} from ${kind} store: failed to expand templated ${kind} ${object.ID}: ${messageOf(error)}`;
      return '';
    }
  };
  for (const reference of spec.Secrets ?? []) {
    const name = reference.File?.Name ?? reference.SecretName;
    files.set(normalizePath(name, '/run/secrets'), {
      id: reference.SecretID,
      content: content('secret', reference.SecretID),
      facts: factsOf(spec.Secrets!.findLast(({ SecretID }) => SecretID === reference.SecretID)!.File),
    });
  }
  for (const reference of spec.Configs ?? []) {
    if (!reference.File) continue;
    files.set(normalizePath(`/${reference.File.Name}`), {
      id: reference.ConfigID,
      content: content('config', reference.ConfigID),
      facts: factsOf(spec.Configs!.findLast(({ ConfigID }) => ConfigID === reference.ConfigID)!.File),
    });
  }
  const owner = [...(spec.Secrets ?? []), ...(spec.Configs ?? [])]
    .flatMap(({ File }) => [File?.UID, File?.GID])
    .find((id) => id && !/^[+-]?\d+$/.test(id));
  if (owner) unreadable ??= `strconv.Atoi: parsing "${owner}": invalid syntax`;
  return { files, unreadable };
}

function expandMount(mount: Mount, context: TemplateContext): Mount {
  const each = (texts: Readonly<Record<string, string>>) =>
    Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, expandTaskTemplate(text, context)]));
  const { VolumeOptions: volume } = mount;
  const driver = volume?.DriverConfig;
  return {
    ...mount,
    ...(volume && {
      VolumeOptions: {
        ...volume,
        ...(volume.Labels && { Labels: each(volume.Labels) }),
        ...(driver?.Options && { DriverConfig: { ...driver, Options: each(driver.Options) } }),
      },
    }),
    ...(mount.Source ? { Source: expandTaskTemplate(mount.Source, context) } : {}),
    ...(mount.Target ? { Target: expandTaskTemplate(mount.Target, context) } : {}),
  };
}

const noFiles = { files: undefined };
const noLabels = {};
const noEnv: readonly string[] = [];
const noHostPorts: TaskPlan['ports'] = [];

/** Returns the ports that a task publishes in host mode (ALLOC-51). */
function hostPorts(endpoint: Endpoint | undefined): TaskPlan['ports'] {
  if (!endpoint?.Ports?.length) return noHostPorts;
  return endpoint.Ports.filter((port) => port.PublishMode === 'host').map((port) => ({
    protocol: port.Protocol ?? 'tcp',
    target: port.TargetPort ?? 0,
    published: port.PublishedPort ?? 0,
  }));
}

/** Returns a container's capabilities, groups, limits, sysctls and extra hosts. */
function restrictionsOf(spec: ContainerSpec): HostConfig {
  const hosts = (spec.Hosts ?? []).flatMap((line) => {
    // The engine ignores the aliases after the first host name.
    const [ip, name] = line.trim().split(/\s+/);
    return name === undefined ? [] : [`${name}:${ip}`];
  });
  return {
    ...(spec.CapabilityAdd?.length ? { CapAdd: spec.CapabilityAdd } : {}),
    ...(spec.CapabilityDrop?.length ? { CapDrop: spec.CapabilityDrop } : {}),
    ...(spec.Groups?.length ? { GroupAdd: spec.Groups } : {}),
    ...(spec.Ulimits?.length ? { Ulimits: spec.Ulimits } : {}),
    ...(spec.OomScoreAdj ? { OomScoreAdj: spec.OomScoreAdj } : {}),
    ...(spec.Sysctls && Object.keys(spec.Sysctls).length > 0 ? { Sysctls: spec.Sysctls } : {}),
    ...(hosts.length > 0 ? { ExtraHosts: hosts } : {}),
  };
}

/** Caches the host configurations of specs without mounts, since nothing in them differs between tasks. */
const hostConfigs = new WeakMap<
  TaskSpec,
  { readonly onHost: boolean; readonly logDriver: StoredTask['LogDriver']; readonly hostConfig: HostConfig }
>();

function hostConfigOf(context: TemplateContext): HostConfig {
  const { task } = context;
  const { NetworksAttachments: attachments, LogDriver: logDriver } = task;
  const onHost = attachments?.some(({ Network }) => Network.Spec.Name === 'host' && isPredefined(Network)) ?? false;
  const shared = hostConfigs.get(task.Spec);
  if (shared?.onHost === onHost && shared.logDriver === logDriver) return shared.hostConfig;
  const spec = task.Spec.ContainerSpec ?? {};
  const limits = task.Spec.Resources?.Limits;
  const swappiness = task.Spec.Resources?.MemorySwappiness;
  const dns = spec.DNSConfig;
  const hostConfig: HostConfig = {
    NetworkMode: onHost ? 'host' : 'default',
    ...(spec.Mounts?.length
      ? { Mounts: spec.Mounts.map((mount) => toBindMount(expandMount(mount, context), task)) }
      : {}),
    ...(limits?.MemoryBytes ? { Memory: limits.MemoryBytes, ...swapOf(limits.MemoryBytes, task.Spec.Resources) } : {}),
    ...(typeof swappiness === 'number' && { MemorySwappiness: swappiness }),
    ...(limits?.NanoCPUs ? { NanoCpus: limits.NanoCPUs } : {}),
    ...(dns?.Nameservers?.length ? { Dns: dns.Nameservers } : {}),
    ...(dns?.Search?.length ? { DnsSearch: dns.Search } : {}),
    ...(dns?.Options?.length ? { DnsOptions: dns.Options } : {}),
    ...(spec.ReadOnly ? { ReadonlyRootfs: true } : {}),
    ...(spec.Init === undefined ? {} : { Init: spec.Init }),
    ...restrictionsOf(spec),
    ...(limits?.Pids ? { PidsLimit: limits.Pids } : {}),
    ...(logDriver?.Name ? { LogConfig: { Type: logDriver.Name, Config: logDriver.Options ?? {} } } : {}),
  };
  if (!spec.Mounts?.length) hostConfigs.set(task.Spec, { onHost, logDriver, hostConfig });
  return hostConfig;
}

/** Docker's `MemorySwap` limit counts memory and swap together. */
function swapOf(memory: number, resources: TaskSpec['Resources']): { readonly MemorySwap?: number } {
  const swap = resources?.SwapBytes;
  if (typeof swap !== 'number') return {};
  return { MemorySwap: swap === -1 ? -1 : memory + swap };
}

/** Turns the mount of a cluster volume into a bind mount of the path where the node publishes the volume. */
function toBindMount(mount: Mount, { Volumes }: StoredTask): Mount {
  if (mount.Type !== 'cluster') return mount;
  const id = Volumes?.find(({ Target }) => Target === mount.Target)?.ID ?? '';
  const Source = `/var/lib/docker/csi/${id}/published`;
  return { ...mount, Type: 'bind', Source, BindOptions: { CreateMountpoint: true } };
}

/**
 * Returns true for a job's task or a database migration. A task counts as a migration if its restart policy isn't
 * `any`, it publishes no port, and its name, image or last command suggests a migration.
 */
function isOneOff({ JobIteration, Spec, Endpoint, ServiceAnnotations }: StoredTask): boolean {
  if (JobIteration) return true;
  if ((Spec.RestartPolicy?.Condition ?? 'any') === 'any' || Endpoint?.Ports?.length) return false;
  const { Image = '', Command, Args } = Spec.ContainerSpec ?? {};
  const last = [...(Command ?? []), ...(Args ?? [])]
    .join(' ')
    .trim()
    .split(/&&|;|\n/)
    .at(-1)!;
  if (/start|serve/.test(last)) return false;
  const isNamed = [ServiceAnnotations.Name, Image.replace(/:[^/]*$/, '')].some((name) => /migrat[a-z]+$/.test(name));
  return isNamed || /(?:^|[\s/:])migrat|alembic upgrade/.test(last);
}

/** Returns the request that creates a task's container (ORCH-121). Throws for invalid templates and missing secrets. */
export function containerRequest(
  context: TemplateContext,
  networks: NetworkController,
  secrets: ReadonlyMap<string, Secret>,
  configs: ReadonlyMap<string, Config>,
  profile: Profile,
): CreateRequest {
  const { task, nodeID } = context;
  const spec = task.Spec.ContainerSpec ?? {};
  const attachments = task.NetworksAttachments ?? [];
  const name = taskName(task);
  const labels = {
    'com.docker.swarm.node.id': nodeID,
    'com.docker.swarm.service.id': task.ServiceID ?? '',
    'com.docker.swarm.service.name': task.ServiceAnnotations.Name,
    'com.docker.swarm.task': '',
    'com.docker.swarm.task.id': task.ID,
    'com.docker.swarm.task.name': name,
  };
  const config: { -readonly [Key in keyof ContainerConfig]: ContainerConfig[Key] } = {
    Image: spec.Image ?? '',
    // Spreading `noLabels` first keeps V8 from creating a new hidden class for each task's labels.
    Labels: spec.Labels ? { ...noLabels, ...spec.Labels, ...labels } : labels,
    Env: spec.Env?.length ? spec.Env.map((pair) => expandTaskTemplate(pair, context)) : noEnv,
    Tty: spec.TTY ?? false,
    OpenStdin: spec.OpenStdin ?? false,
  };
  if (spec.Command?.length) config.Entrypoint = spec.Command;
  if (spec.Args?.length) config.Cmd = spec.Args;
  if (spec.Hostname) config.Hostname = expandTaskTemplate(spec.Hostname, context);
  if (spec.Dir) config.WorkingDir = spec.Dir;
  if (spec.User) config.User = spec.User;
  if (spec.StopSignal) config.StopSignal = spec.StopSignal;
  if (spec.Healthcheck) config.Healthcheck = spec.Healthcheck;
  checkMounts(spec.Mounts ?? []);
  const clash = hostNetworkConflict(attachments, profile);
  const { files, unreadable } = filesOf(spec, context, secrets, configs);
  const plan: TaskPlan = {
    taskID: task.ID,
    service: serviceBinding(task),
    endpoints: endpointsOf(attachments, networks),
    ports: hostPorts(task.Endpoint),
    files,
    unreadable: unreadable ?? clash,
    isOneOff: isOneOff(task) || undefined,
  };
  return { name, config, hostConfig: hostConfigOf(context), task: plan };
}
