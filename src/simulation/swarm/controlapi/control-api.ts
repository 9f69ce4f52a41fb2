import { attachNetwork, detachNetwork } from './attachments';
import { unlockKey, updateCluster } from './cluster';
import type { ControlAPIContext } from './context';
import { createNetwork, removeNetwork } from './networks';
import { removeNode, updateNode } from './nodes';
import { createConfig, createSecret, removeConfig, removeSecret, updateConfig, updateSecret } from './secrets';
import { listServiceStatuses } from './service-statuses';
import { createService, getService, removeService, updateService } from './services';
import { createVolume, removeVolume, updateVolume } from './volumes';

/** The control API's operations. Each takes the context as its first argument. */
const operations = {
  createService,
  updateService,
  removeService,
  getService,
  listServiceStatuses,
  createNetwork,
  removeNetwork,
  attachNetwork,
  detachNetwork,
  updateNode,
  removeNode,
  createSecret,
  updateSecret,
  removeSecret,
  createConfig,
  updateConfig,
  removeConfig,
  updateCluster,
  unlockKey,
  createVolume,
  updateVolume,
  removeVolume,
};

type Operations = typeof operations;

/**
 * The managers' control API: the only path from user requests to the store. A refusal is a StatusError with SwarmKit's
 * message, and changes nothing. Without a leader, writes throw the store's error (CTRL-5). IDs must be full IDs, and
 * the engine has already filled in a spec's defaults (API-27).
 */
export type ControlAPI = {
  readonly [Name in keyof Operations]: Operations[Name] extends (
    context: ControlAPIContext,
    ...given: infer Given
  ) => infer Result
    ? (...given: Given) => Result
    : never;
};

export function controlAPI(context: ControlAPIContext): ControlAPI {
  const bound = Object.entries(operations).map(([name, operation]) => [
    name,
    (...given: never[]) => (operation as (...all: unknown[]) => unknown)(context, ...given),
  ]);
  return Object.fromEntries(bound) as ControlAPI;
}
