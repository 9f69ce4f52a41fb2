/**
 * One simulated dockerd per node: images, containers, volumes, health checks, programs in containers, and the swarm
 * agent.
 */

export { DaemonError, messageOf } from '../../api/errors';
export { familiarName, parseReference, withTag } from '../../formats/reference';
export {
  type HttpOutcome,
  type HttpRequest,
  install,
  isAddress,
  type LibraryFactory,
  type Process,
  type Program,
  parseUrl,
  provideShellLibrary,
  readyShellLibrary,
  sleep,
  type Target,
  type Wait,
} from '../unix';
export { readTar } from '../unix/archive/tar';
export { decompressed, isCompressed } from '../unix/programs/archives/gzip';
export type { JoinOptions, StoredAgent } from './agent/agent';
export type { StoredAgentTask } from './agent/task-controller';
export { Build } from './build/build';
export type { BuildLine } from './build/request';
export type { Container } from './containers/container';
export { normalizedConfiguration } from './containers/create';
export type { PathStat } from './containers/files/archive';
export { exportArchive, filesForCopy, readArchive, statPath, writeArchive } from './containers/files/archive';
export { changesOf, ownLayerOf } from './containers/files/changes';
export { emitVolumeEvents } from './containers/files/volume-events';
export { writtenBytes } from './containers/files/written-at-start';
export { logDriverOf } from './containers/host-config-view';
export type { LogLine } from './containers/logs/log-buffer';
export { attributesText, logAttributes } from './containers/logs/log-options';
export { networkingErrors } from './containers/network/endpoint-errors';
export {
  hostNetworkError,
  noneNetworkError,
  sharedNetworkError,
  wantedNetworks,
} from './containers/network/networking';
export type { Exec, ExecConfig } from './containers/processes/execs';
export { signalNumber } from './containers/processes/signals';
export { TypedInput } from './containers/processes/stdin';
export { containerTop } from './containers/processes/top';
export { containerStats } from './containers/stats';
export {
  restoredContainer,
  restoredRequest,
  type StoredContainer,
  storedContainer,
} from './containers/stored-container';
export { warningsOf } from './containers/validation/check-resources';
export {
  containerInspect,
  containerSummary,
  healthSummary,
  layerIdOf,
} from './containers/views';
export { Daemon, type NetworkAttacher, type StoredDaemon } from './daemon';
export { defaultLogging, engineSettings, serviceFiles, serviceText } from './engine-settings';
export { unpackError } from './errors';
export { parseCatalogue } from './images/catalogue-file';
export { withChanges } from './images/changes';
export { containerdPushError, pluginPullError } from './images/containerd-errors';
export type { ImageDefinition } from './images/definition';
export { readDescription } from './images/description';
export { loadImages, saveImages, withFiles } from './images/image-archive';
export { type LocalImage, type StoredImage, storedImage } from './images/image-store';
export { isCidr } from './images/insecure-registries';
export { instructionsOf } from './images/instructions';
export {
  containerdSizes,
  descriptorOf,
  indexSize,
  isFromRegistry,
  layersOf,
  manifestOf,
  sharedSizes,
} from './images/layers';
export { asBase, withMainBehaviour } from './images/made-image';
export { digestFromName, Registry, type UserImages } from './images/registry';
export { withWrittenFiles } from './images/written-files';
export type { PluginConfig, PluginPrivilege } from './plugins/plugin-config';
export { assumedPluginConfig, privilegesOf, readPluginConfig } from './plugins/plugin-config';
export type { ManagedPlugin } from './plugins/plugin-store';
export { anonymousLabel, type StoredVolume } from './volumes/volume-store';
export { Wire } from './wire';
