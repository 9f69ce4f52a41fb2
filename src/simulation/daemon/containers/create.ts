import type { Architecture, ContainerConfig, EndpointSettings, HostConfig } from '../../../api';
import { DaemonError } from '../../../api/errors';
import { normalizePath } from '../../unix/files/file-system';
import { loggingOf } from '../engine-settings';
import { imageContents } from '../images/contents';
import { withLabelDescription } from '../images/label';
import { mergeArgv } from './configuration';
import type { TaskPlan } from './container';
import { Container } from './container';
import type { ContainerTable } from './container-table';
import type { ContainerContext } from './context';
import { createContainerFileSystem } from './files/container-files';
import { planMounts } from './files/mounts';
import { checkName, randomName } from './names';
import { checkConfig } from './validation/check-config';
import { checkHostConfig, checkReferencedContainers, completeHostConfig } from './validation/check-host-config';
import type { LogConfig } from './validation/check-log-config';
import { checkLogConfig } from './validation/check-log-config';
import { checkModes, checkSecurityOptions, checkStorageOptions } from './validation/check-modes';

export interface CreateRequest {
  readonly name?: string;
  readonly config: ContainerConfig;
  readonly hostConfig?: HostConfig;
  readonly networks?: Readonly<Record<string, EndpointSettings>>;
  readonly task?: TaskPlan;
  /** The architecture to emulate, if it differs from the machine's. */
  readonly architecture?: Architecture;
}

const noHostConfig: HostConfig = {};
const noNetworks: Readonly<Record<string, EndpointSettings>> = {};

export function normalizedConfiguration(
  request: Pick<CreateRequest, 'config' | 'hostConfig'>,
  context: Pick<ContainerContext, 'profile' | 'machineName'>,
): { readonly config: ContainerConfig; readonly hostConfig: HostConfig } {
  // A container on the host network gets the machine's host name.
  const onHost = request.hostConfig?.NetworkMode === 'host' && !request.config.Hostname;
  const { shortensWorkingDir } = context.profile;
  const folder = request.config.WorkingDir;
  const cleaned = shortensWorkingDir && folder?.startsWith('/') ? normalizePath(folder) : folder;
  const named = onHost ? { ...request.config, Hostname: context.machineName } : request.config;
  const config = cleaned === folder ? named : { ...named, WorkingDir: cleaned! };
  const limits = completeHostConfig(request.hostConfig ?? noHostConfig);
  return { config, hostConfig: Number(limits.PidsLimit ?? 1) > 0 ? limits : { ...limits, PidsLimit: null } };
}

/** Creates a container and its volumes. Throws for a missing image or command, a taken name, or invalid mounts. */
export function makeContainer(request: CreateRequest, table: ContainerTable, context: ContainerContext): Container {
  const { oldWords } = context.profile;
  const { config, hostConfig: kept } = normalizedConfiguration(request, context);
  const LogConfig = loggingOf(kept.LogConfig as LogConfig | undefined, context.hostFiles);
  const hostConfig = LogConfig === kept.LogConfig ? kept : { ...kept, LogConfig };
  checkModes(request.config, hostConfig, oldWords);
  checkConfig(config, context.profile);
  checkHostConfig(hostConfig, context);
  const noCommand = () => new DaemonError('invalid', `${oldWords ? 'N' : 'n'}o command specified`);
  if (!config.Image) throw noCommand();
  const image = context.images.get(config.Image);
  const definition = withLabelDescription(config, image.definition);
  if (mergeArgv(config, definition).length === 0) throw noCommand();
  checkLogConfig(LogConfig, context.logDrivers, context.profile.formerLogOptions);
  const name = request.name?.replace(/^\//, '');
  if (name !== undefined && name !== '') {
    checkName(request.name!);
    table.checkFree(name);
  }
  const find = (reference: string) => table.find(reference);
  checkStorageOptions(hostConfig);
  checkSecurityOptions(hostConfig);
  const { volumes, hostFiles } = context;
  const mounts = planMounts(config, hostConfig, definition, {
    volumes,
    files: hostFiles,
    wire: context.wire,
    assumed: context.assumedPaths,
    find,
    image: (name) => context.images.get(name),
    imageMounts: context.profile.imageMounts,
    oldWords: context.profile.oldWords,
  });
  checkReferencedContainers(hostConfig, find);
  const { given } = context.random;
  const id =
    request.task && given.matters
      ? given.reuse(`container ${request.task.taskID}`, context.random.hexId())
      : context.random.newHexId('container');
  const container = new Container(
    id,
    name ||
      given.give(
        'name',
        randomName(context.random, (candidate) => table.hasName(candidate)),
      ),
    context.sim.now,
    image,
    config,
    hostConfig,
    request.networks ?? noNetworks,
    mounts,
    request.task,
  );
  if (
    config.WorkingDir &&
    createContainerFileSystem(container, context).read(normalizePath(config.WorkingDir)) !== undefined
  )
    throw new DaemonError('invalid', `Cannot mkdir: ${config.WorkingDir} is not a directory`);
  const onFile = mounts.find(
    ({ volume, part, target }) => volume && !part && imageContents(image.definition).files.has(target),
  );
  if (onFile)
    throw new DaemonError('system', `source /var/lib/docker/overlay2/${id}/merged${onFile.target} is not directory`);
  for (const { volume } of mounts) volume?.users.add(id);
  return container;
}
