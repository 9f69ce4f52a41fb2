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
export { decompressed, isCompressed } from '../unix/programs/gzip';
export type { JoinOptions, StoredAgent } from './agent/agent';
export type { StoredAgentTask } from './agent/task-controller';
export { Build } from './build/build';
export type { BuildLine } from './build/request';
export type { PathStat } from './containers/archive';
export { exportArchive, filesForCopy, readArchive, statPath, writeArchive } from './containers/archive';
export { changesOf, ownLayerOf } from './containers/changes';
export { warningsOf } from './containers/check-resources';
export type { Container } from './containers/container';
export { normalizedConfiguration } from './containers/create';
export { networkingErrors } from './containers/endpoint-errors';
export type { Exec, ExecConfig } from './containers/execs';
export { logDriverOf } from './containers/host-config-view';
export type { LogLine } from './containers/log-buffer';
export { attributesText, logAttributes } from './containers/log-options';
export { hostNetworkError, noneNetworkError, sharedNetworkError, wantedNetworks } from './containers/networking';
export { signalNumber } from './containers/signals';
export { containerStats } from './containers/stats';
export { TypedInput } from './containers/stdin';
export {
  restoredContainer,
  restoredRequest,
  type StoredContainer,
  storedContainer,
} from './containers/stored-container';
export { containerTop } from './containers/top';
export {
  containerInspect,
  containerSummary,
  healthSummary,
  layerIdOf,
} from './containers/views';
export { emitVolumeEvents } from './containers/volume-events';
export { writtenBytes } from './containers/written-at-start';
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
export { asBase, withMain, withWritten } from './images/made-image';
export { identity, Registry, type UserImages } from './images/registry';
export type { PluginConfig, PluginPrivilege } from './plugins/plugin-config';
export { assumedPluginConfig, privilegesOf, readPluginConfig } from './plugins/plugin-config';
export type { ManagedPlugin } from './plugins/plugin-store';
export { anonymousLabel, type StoredVolume } from './volumes/volume-store';
export { Wire } from './wire';
