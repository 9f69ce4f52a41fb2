import { EngineClient } from '../client/engine-client';
import { listDockerContexts } from '../client/node/docker-contexts';
import type { EngineEndpoint } from '../client/node/endpoint';
import { redactedHost } from '../client/node/endpoint';
import { realTransport } from '../client/node/real-transport';
import { ReadOnlyTransport } from '../client/read-only-transport';
import { UsageError } from './usage';

export interface SwarmLocation {
  readonly context?: string;
  readonly host?: string;
  /**
   * True if the command will run the doctor's probe. The probe cleans up after Ctrl-C, so its connections must stay
   * open.
   */
  readonly probe?: boolean;
}

/**
 * Calls `act` with a read-only client for the named swarm, or else for docker's current context. Throws if there is no
 * such swarm.
 */
export function withSwarm<T>(place: SwarmLocation, act: (client: EngineClient) => Promise<T>): Promise<T> {
  return withWritableSwarm(place, ({ transport }) => act(new EngineClient(new ReadOnlyTransport(transport))));
}

/** Like `withSwarm`, but the client can write. Only `deploy` and the doctor's probe write. */
export async function withWritableSwarm<T>(
  place: SwarmLocation,
  act: (client: EngineClient) => Promise<T>,
): Promise<T> {
  const { host, tls } = await endpointOf(place);
  if (place.probe) (await import('../client/node/ssh-agent')).keepSshThroughSignals();
  const version = process.env.DOCKER_API_VERSION;
  const client = new EngineClient(await realTransport(host, tls, { version }));
  try {
    return await act(client);
  } finally {
    client.transport.close();
  }
}

/** Returns the engine that a command's options select. Throws if there is no such context. */
export async function endpointOf({ context, host }: SwarmLocation): Promise<EngineEndpoint> {
  if (context !== undefined && host !== undefined) throw new UsageError('give either --context or --host');
  if (host?.trim() === '') throw new Error('--host is empty, as from a missing CI secret, so no engine is used');
  if (host !== undefined) {
    // Use the TLS certificates from the environment, as `docker --host` does.
    const [named] = await listDockerContexts({ env: { ...process.env, DOCKER_HOST: host } });
    return named!.endpoint;
  }
  const contexts = await listDockerContexts();
  const found = contexts.find(({ name, current }) => (context === undefined ? current : name === context));
  if (found) return found.endpoint;

  const usual = contexts.find(({ current }) => current);
  if (context?.trim() === '' && usual) {
    const engine = `${usual.name} (${redactedHost(usual.endpoint.host)})`;
    throw new Error(
      `--context is empty, as from a missing CI secret, so no engine is used. The current context is ${engine}`,
    );
  }

  const wanted = context ?? process.env.DOCKER_CONTEXT ?? 'of the docker command';
  throw new Error(`context ${wanted} not found. Available contexts: ${contexts.map(({ name }) => name).join(', ')}`);
}
