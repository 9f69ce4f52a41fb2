import type { EngineClient } from '../../../client/engine-client';
import { bareRoutePath } from '../../../client/user-files/user-files';

/**
 * Joins the other machines as workers, as the script's reader would. This happens once, when the machine that created
 * the swarm is first asked for nodes or services. `servers` stay outside the swarm.
 */
export function lateWorkers(
  clientOf: (machine: string) => EngineClient,
  sleep: (milliseconds: number) => Promise<void>,
  say: (text: string) => void,
  servers: ReadonlySet<string>,
): (machine: string, path: string) => Promise<void> {
  let isDone = false;
  return async (machine, path) => {
    if (isDone || !/^\/(?:nodes|services)\b/.test(bareRoutePath(path))) return;
    const { lab, swarm, system } = clientOf(machine);
    const { Swarm } = await system.info();
    if (isDone || !Swarm.ControlAvailable) return;
    isDone = true;
    const request = {
      ListenAddr: '0.0.0.0:2377',
      RemoteAddrs: [`${Swarm.NodeAddr}:2377`],
      JoinToken: (await swarm.inspect()).JoinTokens.Worker,
    };
    for (const { Hostname } of await lab.nodes()) {
      const other = clientOf(Hostname);
      if (servers.has(Hostname) || (await other.system.info()).Swarm.LocalNodeState !== 'inactive') continue;
      await other.swarm.join(request);
      say(`# ${Hostname} has joined as a worker: this script needs some\n`);
    }
    // Give the managers time to register the new workers.
    await sleep(2_000);
  };
}
