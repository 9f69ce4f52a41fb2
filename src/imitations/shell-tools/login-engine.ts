import { EngineClient } from '../../client/engine-client';
import { LazyTransport } from '../../client/lazy-transport';
import type { Process } from '../../simulation/unix';
import type { EngineTls } from '../../terminal/host-process';
import { engineAt, hasAddress, hasHostname, isLocal } from '../../terminal/shell/engines';
import type { ShellMachine } from '../../terminal/shell/machine';
import { isInLogin, sshSetting } from './login';

/**
 * Returns the engine at an address. In an SSH login, `localhost` is the remote machine. `ssh://ALIAS` leads to the
 * simulated machine that `~/.ssh/config` names, if it exists.
 */
export function engineFor(process: Process, machine: ShellMachine, address?: string, tls?: EngineTls): EngineClient {
  const isOwn = address ? isLocal(address) : !process.env.get('DOCKER_HOST');
  if (isOwn && isInLogin(process) && process.hostname !== machine.hostname) {
    const named = (name: string) => machine.engine(`tcp://${name}:2375`);
    const real = async () => machine.engine(address, tls).transport;
    return engineAt({ here: named(process.hostname), machine: named, real, way: () => '' }, address);
  }
  const alias = /^ssh:\/\/(?:[^@/]*@)?([^/:]+)/.exec(address ?? '')?.[1];
  const meant = alias && sshSetting(process, alias, 'HostName');
  if (!meant) return machine.engine(address, tls);
  const find = async () => {
    const nodes = await machine
      .engine()
      .lab.nodes()
      .catch(() => []);
    const isThere = nodes.some((node) => hasHostname(node, meant) || hasAddress(node, meant));
    return machine.engine(isThere ? `ssh://${meant}` : address, tls).transport;
  };
  return new EngineClient(new LazyTransport(address!, find));
}
