/**
 * One simulated dockerd per node: images, containers, volumes, health checks, programs in containers, and the swarm
 * agent.
 */

export { DaemonError, messageOf } from '../api/errors';
export { familiarName, parseReference, withTag } from '../formats/reference';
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
export { keptConfiguration } from './containers/create';
export { networkingFaults } from './containers/endpoint-faults';
export type { Exec, ExecConfig } from './containers/execs';
export { logDriverOf } from './containers/host-config-view';
export type { LogLine } from './containers/log-buffer';
export { attributesText, logAttributes } from './containers/log-options';
export { hostNetwork, noNetwork, sharesNetwork, wantedNetworks } from './containers/networking';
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
export { tellVolumes } from './containers/volume-events';
export { writtenBytes } from './containers/written-at-start';
export { Daemon, type NetworkAttacher, type StoredDaemon } from './daemon';
export { engineSettings, serviceFiles, serviceText, usualLogging } from './engine-settings';
export { unpackError } from './errors';
export { parseCatalogue } from './images/catalogue-file';
export { withChanges } from './images/changes';
export { containerdPushError, pluginPullError } from './images/containerd-words';
export type { ImageDefinition } from './images/definition';
export { readDescription } from './images/description';
export { loadImages, saveImages, withFiles } from './images/image-archive';
export { type LocalImage, type StoredImage, storedImage } from './images/image-store';
export { isBlock } from './images/insecure-registries';
export { instructionsOf } from './images/instructions';
export { descriptorOf, indexSize, isFromRegistry, keptSizes, layersOf, manifestOf, sharedSizes } from './images/layers';
export { asBase, withMain, withWritten } from './images/made-image';
export { type GivenImages, identity, Registry } from './images/registry';
export type { PluginConfig, PluginPrivilege } from './plugins/plugin-config';
export { privilegesOf, readPluginConfig, usualPluginConfig } from './plugins/plugin-config';
export type { ManagedPlugin } from './plugins/plugin-store';
export { anonymousLabel, type StoredVolume } from './volumes/volume-store';
export { Wire } from './wire';
