import type { ComposeService } from './types';

/** Returns true if a service mounts the socket of its node's engine. */
export const mountsSocket = ({ volumes = [] }: ComposeService): boolean =>
  volumes.some(({ source = '' }) => source.endsWith('/docker.sock'));
