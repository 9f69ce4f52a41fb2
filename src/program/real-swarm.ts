import { EngineClient } from '../client/engine-client';
import type { NodeEngines } from '../client/engines/node-engines';
import { RealEngines } from '../client/engines/real-engines';
import { listDockerContexts } from '../client/node/docker-contexts';
import type { EngineEndpoint } from '../client/node/endpoint';
import { redactedHost } from '../client/node/endpoint';
import { realTransport } from '../client/node/real-transport';
import { ReadOnlyTransport } from '../client/read-only-transport';
import type { Transport } from '../client/transport';
import { UsageError } from './usage';

export interface SwarmLocation {
  readonly context?: string;
  readonly host?: string;
  /** True if ssh may jump through the manager to the other nodes. */
  readonly 'via-manager'?: boolean;
  /**
   * True if the command will run the doctor's probe. The probe cleans up after Ctrl-C, so its connections must stay
   * open.
   */
  readonly probe?: boolean;
}

/** `engines` has the same access as `client`, and connects to a node only when it is asked for it. */
type SwarmAction<T> = (client: EngineClient, engines: NodeEngines) => Promise<T>;

/**
 * Calls `act` with a read-only client for the named swarm, or else for docker's current context. Throws if there is no
 * such swarm.
 */
export function withSwarm<T>(place: SwarmLocation, act: SwarmAction<T>): Promise<T> {
  return connect(place, (transport) => new ReadOnlyTransport(transport), act);
}

/** Like `withSwarm`, but the client can write. Only `deploy`, `exec` and the doctor's probe write. */
export function withWritableSwarm<T>(place: SwarmLocation, act: SwarmAction<T>): Promise<T> {
  return connect(place, (transport) => transport, act);
}

async function connect<T>(
  place: SwarmLocation,
  restrict: (transport: Transport) => Transport,
  act: SwarmAction<T>,
): Promise<T> {
  const manager = await endpointOf(place);
  if (place.probe) (await import('../client/node/ssh-agent')).keepSshThroughSignals();
  const version = process.env.DOCKER_API_VERSION;
  const swarm = new EngineClient(restrict(await realTransport(manager.host, manager.tls, { version })));
  const engines = new RealEngines({ swarm, manager, restrict, mayJump: () => place['via-manager'] === true });
  swarm.engines = engines;

  try {
    return await act(swarm, engines);
  } finally {
    engines.close();
    swarm.transport.close();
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
