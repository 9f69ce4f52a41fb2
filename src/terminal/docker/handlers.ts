import type { Handlers } from './cli';
import { containerHandlers } from './container';
import { contextHandlers } from './context';
import { imageHandlers } from './image';
import { networkHandlers } from './network';
import { pluginHandlers } from './plugin';
import { serviceHandlers } from './service';
import { stackHandlers } from './stack';
import { clusterHandlers } from './swarm/cluster';
import { secretAndConfigHandlers } from './swarm/kept';
import { nodeHandlers } from './swarm/nodes';
import { systemHandlers } from './system';
import { volumeHandlers } from './volume';

/** The handlers of all docker subcommands, by command path. */
export const handlers: Handlers = {
  ...clusterHandlers,
  ...containerHandlers,
  ...contextHandlers,
  ...imageHandlers,
  ...secretAndConfigHandlers,
  ...networkHandlers,
  ...nodeHandlers,
  ...pluginHandlers,
  ...serviceHandlers,
  ...stackHandlers,
  ...systemHandlers,
  ...volumeHandlers,
};
