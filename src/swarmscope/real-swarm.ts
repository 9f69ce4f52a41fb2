import { EngineClient } from '../client/engine-client';
import { listDockerContexts } from '../client/node/docker-contexts';
import type { EngineEndpoint } from '../client/node/endpoint';
import { realTransport } from '../client/node/real-transport';
import { ReadOnlyTransport } from '../client/read-only-transport';
import type { ClusterView } from '../stack/checks';
import { readCluster } from '../stack/snapshot/read-swarm';
import { readClusterFile } from './stack-files';
import { UsageError } from './usage';

/** Options that name a swarm to read. */
export const swarmOptions = {
  context: { type: 'string' },
  host: { type: 'string' },
} as const;

/** Options that name a cluster for a stack: one that is described, or one that runs. */
export const clusterOptions = { cluster: { type: 'string' }, ...swarmOptions } as const;

export interface SwarmPlace {
  readonly context?: string;
  readonly host?: string;
}

/**
 * Does something with a client that can only read: of the swarm that is named, or of the one that the docker command would use.
 * Throws an Error that says why there is none.
 */
export function withSwarm<T>(place: SwarmPlace, act: (client: EngineClient) => Promise<T>): Promise<T> {
  return withWritableSwarm(place, ({ transport }) => act(new EngineClient(new ReadOnlyTransport(transport))));
}

/** The same with a client that can write. Only the doctor's probe takes one. */
export async function withWritableSwarm<T>(place: SwarmPlace, act: (client: EngineClient) => Promise<T>): Promise<T> {
  const { host, tls } = await endpointOf(place);
  const version = process.env.DOCKER_API_VERSION;
  const client = new EngineClient(await realTransport(host, tls, { version }));
  try {
    return await act(client);
  } finally {
    client.transport.close();
  }
}

async function endpointOf({ context, host }: SwarmPlace): Promise<EngineEndpoint> {
  if (context !== undefined && host !== undefined) throw new UsageError('give either --context or --host');
  if (host !== undefined) {
    // With certificates where the environment names them, as `docker --host` has them.
    const [named] = await listDockerContexts({ env: { ...process.env, DOCKER_HOST: host } });
    return named!.endpoint;
  }
  const contexts = await listDockerContexts();
  const found = contexts.find(({ name, current }) => (context === undefined ? current : name === context));
  if (found) return found.endpoint;
  const wanted = context ?? process.env.DOCKER_CONTEXT ?? 'of the docker command';
  throw new Error(`context ${wanted} not found. These are there: ${contexts.map(({ name }) => name).join(', ')}`);
}

/** The cluster that the options of a command name; undefined when they name none. Throws an Error that says why it can't be read. */
export async function clusterOf({
  cluster,
  ...place
}: SwarmPlace & { readonly cluster?: string }): Promise<ClusterView | undefined> {
  const isReal = place.context !== undefined || place.host !== undefined;
  if (cluster === undefined) return isReal ? withSwarm(place, readCluster) : undefined;
  if (isReal) throw new UsageError('give one of --cluster, --context and --host');
  return readClusterFile(cluster);
}
