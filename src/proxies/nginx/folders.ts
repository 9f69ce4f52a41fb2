import { isInAssumedMount } from '../../simulation/daemon/guests/json-file';
import type { Process } from '../../simulation/unix';
import { logError } from './log';
import type { Question } from './request';

/**
 * Creates the folder for request bodies and checks that the PID file is writable. Throws for the first failure. In the
 * image, root owns `/var/cache/nginx`, but a Dockerfile may change that.
 */
export function checkFolders(
  { user, fs }: Process,
  givenFolder: string | undefined,
  pidFile: string | undefined,
): void {
  const folder = givenFolder ?? '/var/cache/nginx/client_temp';
  const isReadOnly = (path: string) => path.startsWith('/') && fs.isReadOnly?.(path.replace(/^\/var\/run\//, '/run/'));
  if (!fs.isFolder(folder) && isReadOnly(folder))
    throw new Error(`mkdir() "${folder}" failed (30: Read-only file system)`);
  try {
    if (!/^(?:root|0)?(?::|$)/.test(user) && !givenFolder && !fs.isFolder(folder)) fs.makeFolder(folder);
  } catch (error) {
    throw new Error(`mkdir() "${folder}" failed (13: ${(error as Error).message})`);
  }
  const file = pidFile ?? '/run/nginx.pid';
  if (!file.startsWith('/dev/') && isReadOnly(file))
    throw new Error(`open() "${file}" failed (30: Read-only file system)`);
}

/** Returns `$realpath_root`. If nginx's own container lacks the folder, logs an error and returns an empty string. */
export function realRoot(process: Process, question: Question, root: string): string {
  if (root.includes('$') || process.fs.exists(root) || isInAssumedMount(process, root)) return root;
  logError(process, question, `realpath() "${root}" failed (2: No such file or directory)`, undefined, 'crit');
  return '';
}
