import os from 'node:os';
import path from 'node:path';

/** The user's home; the folder for temporary files for a user who is a mere number, as in many containers. */
export function homeFolder(): string {
  try {
    return os.homedir();
  } catch {
    return os.tmpdir();
  }
}

/** The folder in which Swarmscope keeps a user's history and backups. */
export const stateFolder = (): string =>
  path.resolve(process.env.XDG_STATE_HOME || path.join(homeFolder(), '.local/state'), 'swarmscope');

/** The folder for temporary files, which all programs share. */
export const temporaryFolder = (): string => os.tmpdir();

/** The user's name, or number. */
export function userName(): string {
  try {
    return os.userInfo().username;
  } catch {
    return String(process.getuid?.() ?? 'user');
  }
}

export const machineName = (): string => os.hostname();
