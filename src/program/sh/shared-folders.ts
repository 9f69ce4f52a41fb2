import type { EngineClient } from '../../client/engine-client';
import type { Transport } from '../../client/transport';
import { userFiles } from '../../client/user-files/node/user-files';
import type { SendRequest, UserFiles } from '../../client/user-files/user-files';
import { bareRoutePath, hasServiceSpec } from '../../client/user-files/user-files';
import type { Files } from '../../simulation/unix/files';

/**
 * Imitates VirtualBox's shared home folder. Before a container is created, copies the files that it mounts from
 * `folders` to its machine. For a service, copies them to all VirtualBox machines.
 */
export function sharedFolders(
  folders: readonly string[],
  { lab }: EngineClient,
  transportFor: (name: string) => Transport,
  files: Files,
): (asked: string) => UserFiles['before'] {
  return (asked) => async (method, path, body) => {
    const route = bareRoutePath(path);
    if (method !== 'POST' || !(route === '/containers/create' || hasServiceSpec(route))) return;
    const ask: SendRequest = async (method, path, body) => transportFor(asked).request({ method, path, body });
    for (const { Hostname: machine, hasNat } of await lab.nodes())
      if (hasNat && (machine === asked || hasServiceSpec(route)))
        await userFiles(folders, ask, { machine }, files).before(method, path, body);
  };
}
