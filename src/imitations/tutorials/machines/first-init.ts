import type { EngineClient } from '../../../client/engine-client';
import { bareRoutePath } from '../../../client/user-files/user-files';

/**
 * Matches the API routes for swarm objects. A script that changes such an object, or lists the nodes, counts as using
 * the existing swarm.
 */
const changing = /^\/(?:configs|nodes|secrets|services|swarm)\b/;

/**
 * Dissolves the initial swarm if a script's first swarm change is `docker swarm init`, because its author's machines
 * had no swarm. The returned function resolves to true for that request.
 */
export function firstInit(clientOf: (machine: string) => EngineClient, say: (text: string) => void) {
  let isChanged = false;
  return async (machine: string, method: string, path: string, body: unknown): Promise<boolean> => {
    const changes = method !== 'GET' && (changing.test(bareRoutePath(path)) || Object(body).Driver === 'overlay');
    if (isChanged || !(changes || bareRoutePath(path) === '/nodes')) return false;
    isChanged = true;
    if (bareRoutePath(path) !== '/swarm/init' || Object(body).ForceNewCluster) return false;
    const members = (await clientOf(machine).lab.nodes()).filter(({ ID }) => ID !== undefined);
    if (members.some(({ power }) => power === 'off') || !members.some(({ Hostname }) => Hostname === machine))
      return false;
    for (const { Hostname } of members.reverse()) await clientOf(Hostname).swarm.leave(true);
    say('# This script makes its swarm itself: its machines have left the one that they began in\n');
    return true;
  };
}
