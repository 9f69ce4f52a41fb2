import os from 'node:os';
import path from 'node:path';
import { attempt } from '../../api/errors';

/** Returns the user's home folder, or the temporary folder if the user has only a numeric ID, as in many containers. */
export function homeFolder(): string {
  return attempt(os.homedir) ?? os.tmpdir();
}

export const stateFolder = (): string =>
  path.resolve(process.env.XDG_STATE_HOME || path.join(homeFolder(), '.local/state'), 'swarmscope');

export const temporaryFolder = (): string => os.tmpdir();

/** Returns the user's name, or the numeric ID if there is no name. */
export function userName(): string {
  return attempt(() => os.userInfo().username) ?? String(process.getuid?.() ?? 'user');
}

export const machineName = (): string => os.hostname();
