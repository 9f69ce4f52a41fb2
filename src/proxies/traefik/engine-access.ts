// Decides whether Traefik can read from an engine, through its socket or through a proxy for that socket.

import type { SocketProxy } from '../../api';
import { proxyPasses } from '../../api';
import { inCommand, inFile, inVariable } from '../../formats/place';
import { traefikVariablePrefix } from '../../formats/proxies/traefik/sources';
import type { Neighbours } from '../../simulation/daemon/containers/network/neighbours';
import { healthCheckRequest } from '../../simulation/daemon/guests/site';
import type { Backend } from '../../simulation/daemon/proxy-routes';
import type { Process } from '../../simulation/unix';
import { hostAddresses } from '../../simulation/unix';
import type { Setup } from './setup';
import type { Tag } from './version';
import { isReleaseFrom } from './version';

export interface EngineAccess {
  /** The engine that answers Traefik, or undefined if none does. */
  readonly asked: 'here' | 'a manager' | undefined;
  /** False if the simulation only assumes this. */
  readonly isSure: boolean;
}

const tcpEndpoint = /^(?:http|tcp):\/\/([^:/]+)(?::(\d+))?/;
const usualEndpoint = 'unix:///var/run/docker.sock';
const swarmPaths = ['/version', '/services', '/networks', '/tasks'];

export function engineAccess(
  process: Process,
  neighbours: Neighbours,
  endpoint: string,
  isSwarm: boolean,
  tag: Tag,
): EngineAccess {
  const [, host, port = 2375] = tcpEndpoint.exec(endpoint) ?? [];
  if (host === undefined) return socketAccess(process, neighbours, endpoint || usualEndpoint, isSwarm);

  const addresses = hostAddresses(process, host);
  if (addresses.length === 0) {
    // A container outside the swarm may have the name, unless it clearly means a service on other networks.
    const meant = neighbours.services('a manager').filter(({ name }) => name === host || name.endsWith(`_${host}`));
    return { asked: undefined, isSure: meant.some((service) => service.runs?.()) };
  }

  // Traefik tries again after a failure, so it may get to any task behind a virtual IP.
  const tasks = host.includes('.') ? [] : hostAddresses(process, `tasks.${host}`);
  const proxies = (tasks.length > 0 ? tasks : addresses).flatMap((address) => {
    const outcome = process.http(address, Number(port), healthCheckRequest('/_ping', address));
    return (outcome.kind === 'answer' && outcome.proxy) || [];
  });
  if (proxies.length === 0) return { asked: 'a manager', isSure: false };

  const serving = proxies.filter((proxy) =>
    isSwarm ? listsServices(proxy, neighbours) : proxyPasses(proxy, 'GET', '/containers/json'),
  );

  // Release 3.6.12 has no routes unless it may inspect the tasks' nodes. The first such release isn't known.
  const lacksNodes =
    isSwarm && isReleaseFrom('3.0', tag) && !serving.some((proxy) => proxyPasses(proxy, 'GET', '/nodes'));
  if (serving.length === 0 || (lacksNodes && isReleaseFrom('3.6.12', tag))) return { asked: undefined, isSure: true };
  return { asked: 'a manager', isSure: serving.length === proxies.length && !lacksNodes };
}

/** Returns the engine that a setting names by its TCP address, with the place of that setting. */
export function findRemoteEngine(
  { argv }: Process,
  { options, file, isRead }: Setup,
  key: string,
): Backend | undefined {
  const [, host, port = 2375] = tcpEndpoint.exec(options.get(key) ?? '') ?? [];
  if (host === undefined) return undefined;

  const isFlag = argv.some((word) => word.toLowerCase().includes(key));
  const inSpec = isFlag ? inCommand : inVariable(traefikVariablePrefix + key.toUpperCase().replaceAll('.', '_'));
  return { host, port: Number(port), protocol: 'tcp', declaredIn: isRead && file ? inFile(file) : inSpec };
}

function socketAccess({ machine }: Process, neighbours: Neighbours, endpoint: string, isSwarm: boolean): EngineAccess {
  const isLocal = endpoint.startsWith('unix:');
  if (isSwarm && !neighbours.swarm('here')) return { asked: undefined, isSure: isLocal };

  // `/var/run` is a link to `/run`.
  const resolved = (path: string) => `${path.replace(/^(?:unix:\/\/)?(?:\/var(?=\/run))?/, '')}/`;
  const targets = machine?.mounts.map(({ target }) => target) ?? [];
  const mayBeMounted = targets.some((target) => resolved(endpoint).startsWith(resolved(target)));
  if (targets.some((target) => target.endsWith('docker.sock'))) return { asked: 'here', isSure: mayBeMounted };
  return { asked: undefined, isSure: isLocal && !mayBeMounted };
}

const listsServices = (proxy: SocketProxy, neighbours: Neighbours): boolean =>
  neighbours.isManager(proxy.node) && swarmPaths.every((path) => proxyPasses(proxy, 'GET', path));
