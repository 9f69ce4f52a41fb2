import type { Architecture, ContainerConfig, ContainerStateName, EndpointSettings, HostConfig } from '../../../api';
import { arrayOrEmpty, jsonScalarText } from '../../../formats/json';
import type { StoredSandbox } from '../../network/libnetwork';
import type { Micros } from '../../runtime';
import type { StoredFiles } from '../../unix/files/stored-files';
import type { LocalImage } from '../images/image-store';
import type { Volume } from '../volumes/volume-store';
import type { LastRun, MountPoint, PublishedPort, ShellServer, TaskFile, TaskPlan } from './container';
import { Container } from './container';
import type { CreateRequest } from './create';
import type { StoredHealth } from './health';
import type { CheckRow } from './logs/check-log';
import type { Chunk } from './logs/log-buffer';
import { linkVariables, setLinkVariables } from './network/link-variables';
import type { StoredExec } from './processes/execs';

export interface StoredPlan extends Omit<TaskPlan, 'files'> {
  readonly files?: Readonly<Record<string, TaskFile>>;
}

export interface StoredRequest {
  readonly Config: ContainerConfig;
  readonly HostConfig: HostConfig;
  /** The mounts. A volume is identified by `source`. */
  readonly Mounts?: readonly Omit<MountPoint, 'volume'>[];
  readonly Task?: StoredPlan;
}

/** The stored form of a container. Absent fields are empty, 0 or false. */
export interface StoredContainer {
  readonly Id: string;
  readonly Name: string;
  readonly Created: Micros;
  readonly Image: string;
  /** The request that created the container. If absent, it is derived from the task `TaskID`. */
  readonly Request?: StoredRequest;
  readonly TaskID?: string;
  readonly Networks?: Readonly<Record<string, EndpointSettings>>;
  /** True if `Networks` is the full list, so `HostConfig.NetworkMode` no longer implies a network. */
  readonly NetworksChosen?: boolean;
  readonly Status: ContainerStateName;
  readonly Pid?: number;
  readonly ExitCode?: number;
  readonly Error?: string;
  readonly OOMKilled?: boolean;
  readonly StartedAt?: Micros;
  readonly FinishedAt?: Micros;
  readonly RestartCount?: number;
  readonly Updated?: boolean;
  readonly StoppedByHand?: boolean;
  /** The container's architecture, if it differs from the machine's. */
  readonly Architecture?: Architecture;
  /** The exit code of a process that ended while the container was paused or its engine was off. */
  readonly HeldExit?: number;
  /** The image's server, if a shell started it. */
  readonly ShellServer?: ShellServer;
  /** The background servers that the shell started before `ShellServer`. */
  readonly EarlierServers?: readonly ShellServer[];
  /** The state of the container's own HTTP server. */
  readonly Server?: unknown;
  /** The in-memory data of the container's imitated server, as `Server.memory` returned it. */
  readonly SiteMemory?: unknown;
  readonly Sandbox?: StoredSandbox;
  /**
   * The container whose network this one shares. If `Sandbox` is absent, the other container's current sandbox is used.
   */
  readonly Joined?: { readonly id: string; readonly hostname: string };
  readonly FilesLeft?: Container['filesLeft'];
  readonly LastRun?: LastRun;
  readonly Ports?: readonly PublishedPort[];
  readonly ExtraTools?: readonly string[];
  /** The IDs of the networks on which the swarm's managers assigned the container's address. */
  readonly Attached?: readonly string[];
  readonly LinkVariables?: readonly (readonly [string, string])[];
  readonly Files?: StoredFiles;
  readonly Logs?: readonly Chunk[];
  readonly CheckLogs?: readonly CheckRow[];
  readonly Health?: StoredHealth;
  readonly Execs?: readonly StoredExec[];
}

function storedRequest({ given, hostConfig, mounts, task }: Container): StoredRequest {
  return {
    Config: given,
    HostConfig: hostConfig,
    ...(mounts.length > 0 && { Mounts: mounts.map(({ volume: _, ...mount }) => mount) }),
    ...(task && { Task: { ...task, files: task.files && Object.fromEntries(task.files) } }),
  };
}

/**
 * Converts a container for storage. `follows` means that its request can be derived from its task, and `shares` that it
 * uses another container's current sandbox.
 */
export function storedContainer(
  container: Container,
  execs: readonly StoredExec[],
  { follows, shares }: { readonly follows: boolean; readonly shares: boolean },
): StoredContainer {
  const { networks, task, joined, health, files, written, server } = container;
  const links = linkVariables(container);
  const inMemory = () => container.mounts.filter(({ type }) => type === 'tmpfs').map(({ target }) => target);
  // Assignments are faster than spreads, and up to 100,000 containers are stored without yielding.
  const stored: { -readonly [K in keyof StoredContainer]: StoredContainer[K] } = {
    Id: container.id,
    Name: container.name,
    Created: container.created,
    Image: container.image.id,
    Status: container.status,
  };
  if (follows) stored.TaskID = task!.taskID;
  else stored.Request = storedRequest(container);
  if (Object.keys(networks).length > 0) stored.Networks = networks;
  if (container.networksChosen) stored.NetworksChosen = true;
  if (container.pid !== 0) stored.Pid = container.pid;
  if (container.exitCode !== 0) stored.ExitCode = container.exitCode;
  if (container.error !== '') stored.Error = container.error;
  if (container.oomKilled) stored.OOMKilled = true;
  if (container.startedAt !== 0) stored.StartedAt = container.startedAt;
  if (container.finishedAt !== 0) stored.FinishedAt = container.finishedAt;
  if (container.restartCount !== 0) stored.RestartCount = container.restartCount;
  if (container.updated) stored.Updated = true;
  if (container.stoppedByHand) stored.StoppedByHand = true;
  if (container.architecture) stored.Architecture = container.architecture;
  if (container.heldExit !== undefined) stored.HeldExit = container.heldExit;
  const started = container.shellServers?.map(({ site: _, process: __, end: ___, ...kept }) => kept);
  if (started?.length) stored.ShellServer = started.pop()!;
  if (started?.length) stored.EarlierServers = started;
  if (server) stored.Server = server.state;
  const memory = container.isUp ? (container.siteMemory ?? container.site?.memory?.()) : undefined;
  if (memory?.length) stored.SiteMemory = memory;
  if (container.sandbox && !shares) stored.Sandbox = container.sandbox.state;
  if (joined) stored.Joined = { id: joined.id, hostname: joined.hostname };
  if (container.filesLeft) stored.FilesLeft = container.filesLeft;
  if (container.lastRun) stored.LastRun = container.lastRun;
  if (container.ports) stored.Ports = container.ports;
  if (container.extraTools) stored.ExtraTools = [...container.extraTools];
  if (container.attached) stored.Attached = [...container.attached];
  if (links.length > 0) stored.LinkVariables = links;
  if (files) stored.Files = files.state(inMemory());
  if (written.length > 0) stored.Logs = written.slice();
  if (health) stored.Health = health.state;
  if (health && container.logs.checkRows?.length) stored.CheckLogs = container.logs.checkRows;
  if (execs.length > 0) stored.Execs = execs;
  return stored;
}

const none = {};

/** Rebuilds a stored container without starting it. `asked` is the request that created it. */
export function restoredContainer(
  stored: StoredContainer,
  image: LocalImage,
  asked: Pick<CreateRequest, 'config' | 'hostConfig' | 'task'> & { readonly mounts: readonly MountPoint[] },
): Container {
  const { config, hostConfig = none, mounts, task } = asked;
  const networks = stored.Networks ?? none;
  const { Id, Name, Created } = stored;
  const container = new Container(Id, Name, Created, image, config, hostConfig, networks, mounts, task);
  for (const { volume } of mounts) volume?.users.add(Id);
  container.networksChosen = stored.NetworksChosen ?? false;
  container.status = stored.Status;
  container.pid = stored.Pid ?? 0;
  container.exitCode = stored.ExitCode ?? 0;
  container.error = stored.Error ?? '';
  container.oomKilled = stored.OOMKilled ?? false;
  container.startedAt = stored.StartedAt ?? 0;
  container.finishedAt = stored.FinishedAt ?? 0;
  container.restartCount = stored.RestartCount ?? 0;
  container.updated = stored.Updated ?? false;
  container.stoppedByHand = stored.StoppedByHand ?? false;
  container.architecture = stored.Architecture;
  container.heldExit = stored.HeldExit;
  if (stored.ShellServer)
    container.shellServers = [...(stored.EarlierServers ?? []), stored.ShellServer].map((server) => ({ ...server }));
  if (stored.SiteMemory !== undefined)
    container.siteMemory = arrayOrEmpty(stored.SiteMemory)
      .map(arrayOrEmpty)
      .map(([name, text]) => [jsonScalarText(name), jsonScalarText(text)]);
  container.filesLeft = stored.FilesLeft;
  container.lastRun = stored.LastRun;
  container.ports = stored.Ports;
  if (stored.ExtraTools) container.extraTools = new Set(stored.ExtraTools);
  if (stored.Attached) container.attached = new Set(stored.Attached);
  if (stored.LinkVariables) setLinkVariables(container, stored.LinkVariables);
  if (stored.Logs) container.logs.restore(stored.Logs);
  if (stored.CheckLogs) container.logs.checks.rows = stored.CheckLogs;
  return container;
}

/** Rebuilds the request that created a container. Throws if one of its volumes is missing. */
export function restoredRequest(
  { Config, HostConfig, Mounts = [], Task }: StoredRequest,
  volumeNamed: (name: string) => Volume,
): Parameters<typeof restoredContainer>[2] {
  const mounts = Mounts.map((mount) => ({
    ...mount,
    ...(mount.type === 'volume' && { volume: volumeNamed(mount.source) }),
  }));
  const files = Task?.files && new Map(Object.entries(Task.files));
  return { config: Config, hostConfig: HostConfig, mounts, ...(Task && { task: { ...Task, files } }) };
}
