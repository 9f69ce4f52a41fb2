import { EngineClient } from '../../client/engine-client';
import { userFiles } from '../../client/user-files/node/user-files';
import type { WriteBack } from '../../client/user-files/node/write-back';
import type { SendRequest, UserFiles } from '../../client/user-files/user-files';
import { UserFilesTransport } from '../../client/user-files/user-files-transport';
import type { OpenCluster } from '../../views/session';
import type { App } from '../app';
import { hasMachine } from './reach';
import { timers } from './simulation';

/** The simulated machine on which the user's real files can be bind-mounted. */
export const machineOfFiles = 'swarm-1';

/** The longest time spent reading files before yielding to the event loop, in microseconds. */
const slice = 8_000;

/**
 * Copies the user's files in `folders` to the simulated `machine` when a container or service mounts them. A restarted
 * swarm gets fresh copies. `writeBackOf` returns the object that writes a swarm's changes back to the real files.
 */
export function userFilesFor(
  { session }: App,
  folders: readonly string[],
  writeBackOf?: (swarm: OpenCluster) => WriteBack,
  machine = machineOfFiles,
): { readonly withFiles: (client: EngineClient) => EngineClient; readonly bring: UserFiles['bring'] } {
  const copied = new WeakMap<object, UserFiles>();
  let began = timers.now();
  const rest = () => {
    if (timers.now() - began < slice) return undefined;
    return new Promise<void>((resolve) => {
      timers.schedule(0, () => {
        began = timers.now();
        resolve();
      });
    });
  };
  const ask: SendRequest = (method, path, body) =>
    session.client(machine, { present: true, simulated: true }).transport.request({ method, path, body });
  const current = async (): Promise<UserFiles> => {
    const swarm = await session.simulation();
    // Don't set `isShared` in a browser: the shell's files vanish with the window, and the machine's copies must
    // survive that.
    const files =
      copied.get(swarm) ??
      userFiles(folders, ask, { machine, rest, isShared: hasMachine, writeBack: writeBackOf?.(swarm) });
    copied.set(swarm, files);
    began = timers.now();
    return files;
  };
  const before: UserFiles['before'] = async (...request) => (await current()).before(...request);
  return {
    withFiles: ({ transport }) => new EngineClient(new UserFilesTransport(transport, { before })),
    bring: async (...changes) => (await current()).bring(...changes),
  };
}
