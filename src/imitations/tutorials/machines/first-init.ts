import type { EngineClient } from '../../../client/engine-client';
import { routeOf } from '../../../client/user-files/user-files';

/** Requests that make a swarm a script's own. A list of its nodes does, too. */
const changing = /^\/(?:configs|nodes|secrets|services|swarm)\b/;

/**
 * Takes away the swarm that a script has begun in, where its first change of a swarm is `docker swarm init`: its author's machines
 * had none. The result gives true for that request.
 */
export function firstInit(clientOf: (machine: string) => EngineClient, say: (text: string) => void) {
  let isChanged = false;
  return async (machine: string, method: string, path: string, body: unknown): Promise<boolean> => {
    const changes = method !== 'GET' && (changing.test(routeOf(path)) || Object(body).Driver === 'overlay');
    if (isChanged || !(changes || routeOf(path) === '/nodes')) return false;
    isChanged = true;
    if (routeOf(path) !== '/swarm/init' || Object(body).ForceNewCluster) return false;
    const members = (await clientOf(machine).lab.nodes()).filter(({ ID }) => ID !== undefined);
    if (members.some(({ power }) => power === 'off') || !members.some(({ Hostname }) => Hostname === machine))
      return false;
    for (const { Hostname } of members.reverse()) await clientOf(Hostname).swarm.leave(true);
    say('# This script makes its swarm itself: its machines have left the one that they began in\n');
    return true;
  };
}
