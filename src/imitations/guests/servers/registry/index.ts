import type { Guest } from '../../../../simulation/daemon/guest';
import { startLog } from '../../../../simulation/daemon/guests/start';
import { outsideBuilds } from '../../../../simulation/daemon/guests/tools';
import { RegistryServer } from './registry';
import { garbageCollector } from './store';

export const registry: Guest = {
  servers: {
    registry: {
      open: ({ process }) => new RegistryServer(process),
      log: startLog((usual, { process: { env } }) => {
        const port = /:(\d+)$/.exec(env.get('REGISTRY_HTTP_ADDR') ?? '')?.[1] ?? 5000;
        return usual.replace('[::]:5000', `[::]:${port}${env.has('REGISTRY_HTTP_TLS_CERTIFICATE') ? ', tls' : ''}`);
      }),
    },
  },
  isProgram: (argv, image) => garbageCollector(image, argv) !== undefined,
  command: outsideBuilds(({ argv }, image) => garbageCollector(image, argv)),
};
