import type { EngineClient } from '../../../client/engine-client';
import { routeOf } from '../../../client/user-files/user-files';

/**
 * Lets the other machines join as workers, as the reader of a script would. That happens once, when a machine
 * has made a swarm and is first asked for its nodes or services. `servers` stay beside the swarm.
 */
export function lateWorkers(
  clientOf: (machine: string) => EngineClient,
  sleep: (milliseconds: number) => Promise<void>,
  say: (text: string) => void,
  servers: ReadonlySet<string>,
): (machine: string, path: string) => Promise<void> {
  let isDone = false;
  return async (machine, path) => {
    if (isDone || !/^\/(?:nodes|services)\b/.test(routeOf(path))) return;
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
    // The managers know them by then.
    await sleep(2_000);
  };
}
