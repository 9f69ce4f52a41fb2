// Decides which swarm a command means. An option wins, and otherwise Docker's settings and the project file must agree.
import { isEqual } from 'es-toolkit/predicate';
import { attempt } from '../api/errors';
import type { DockerContext } from '../client/node/docker-contexts';
import { listDockerContexts } from '../client/node/docker-contexts';
import type { EngineEndpoint } from '../client/node/endpoint';
import { parseHost, redactedHost } from '../client/node/endpoint';
import { UsageError } from './usage';

export interface SwarmChoice {
  readonly context?: string | undefined;
  readonly host?: string | undefined;
  /** The contexts of the project's swarms. By default, the project of the current folder gives them. */
  readonly statedContexts?: readonly string[] | undefined;
}

/** A deployment never follows `docker context use`, but any other write would without a project file. */
export type Access = 'read' | 'write' | 'deploy';

export interface ChosenSwarm {
  readonly endpoint: EngineEndpoint;
  readonly name: string;
  /** Says why, if the docker command or `deploy` would have taken another swarm. */
  readonly reason?: string;
}

/** Throws if there is no such context, or if a write could mean two swarms. */
export async function chooseSwarm(choice: SwarmChoice, access: Access): Promise<ChosenSwarm> {
  const { context, host } = choice;
  if (context !== undefined && host !== undefined) throw new UsageError('give either --context or --host');
  if (host !== undefined) return chooseHost(host);

  const contexts = await listDockerContexts();
  if (context !== undefined) return chooseContext(context, contexts);

  const stated = choice.statedContexts ?? (await readStatedContexts(process.cwd(), access));
  const current = contexts.find((one) => one.current);
  const agreeing = contexts.find((one) => stated.includes(one.name) && isSameEngine(one, current));
  if (agreeing) return chooseContext(agreeing.name, contexts);
  if (stated.length === 0) return chooseCurrent(contexts);

  const rival = describeRival(current, access);
  const statement = `the project file names the context ${stated.join(' or ')}`;
  if (rival && access !== 'read')
    throw new Error(`${rival}, but ${statement}, so nothing was sent. Choose one with --context or --host`);

  const [only = '', another] = stated;
  const isUsable = access !== 'read' || contexts.some(({ name }) => name === only);
  if (rival || another || !isUsable) return { ...chooseCurrent(contexts), reason: `although ${statement}` };
  return { ...chooseContext(only, contexts), reason: 'as the project file says' };
}

/** A project file with a mistake may still name a swarm, so only a command that reads goes on without it. */
export async function readStatedContexts(folder: string, access: Access): Promise<readonly string[]> {
  const [{ listStatedContexts }, { projectDisk }] = await Promise.all([
    import('../deploy/request'),
    import('./project'),
  ]);
  const reading = listStatedContexts(folder, projectDisk);
  return access === 'read' ? reading.catch(() => []) : reading;
}

/** Says how the user has pointed the docker command at a swarm, if that counts against the project file. */
function describeRival(current: DockerContext | undefined, access: Access): string | undefined {
  const { DOCKER_HOST, DOCKER_CONTEXT } = process.env;
  if (DOCKER_HOST) return `DOCKER_HOST names ${redactedHost(DOCKER_HOST)}`;
  if (DOCKER_CONTEXT) return `DOCKER_CONTEXT names ${DOCKER_CONTEXT}`;

  const isSwitched = current !== undefined && current.name !== 'default';
  return isSwitched && access === 'write' ? `the docker command uses the context ${current.name}` : undefined;
}

function isSameEngine(one: DockerContext, other: DockerContext | undefined): boolean {
  const readAddress = ({ endpoint: { host } }: DockerContext) => attempt(() => parseHost({ host })) ?? host;
  return other !== undefined && isEqual(readAddress(one), readAddress(other));
}

async function chooseHost(host: string): Promise<ChosenSwarm> {
  if (host.trim() === '') throw new Error('--host is empty, as from a missing CI secret, so no engine is used');

  // Use the TLS certificates from the environment, as `docker --host` does.
  const contexts = await listDockerContexts({ env: { ...process.env, DOCKER_HOST: host } });
  return chooseCurrent(contexts);
}

const chooseCurrent = (contexts: readonly DockerContext[]): ChosenSwarm =>
  chooseContext(
    contexts.find(({ current }) => current)?.name ?? process.env.DOCKER_CONTEXT ?? 'of the docker command',
    contexts,
  );

function chooseContext(wanted: string, contexts: readonly DockerContext[]): ChosenSwarm {
  const { endpoint } = contexts.find(({ name }) => name === wanted) ?? {};
  if (endpoint) return { endpoint, name: wanted === 'default' ? redactedHost(endpoint.host) : wanted };

  const usual = contexts.find(({ current }) => current);
  if (wanted.trim() === '' && usual) {
    const engine = `${usual.name} (${redactedHost(usual.endpoint.host)})`;
    throw new Error(
      `--context is empty, as from a missing CI secret, so no engine is used. The current context is ${engine}`,
    );
  }
  throw new Error(`context ${wanted} not found. Available contexts: ${contexts.map(({ name }) => name).join(', ')}`);
}
