import { EngineApiError } from '../../client/transport';

/** Thrown when a stack can't be deployed or removed. The message is Docker's. */
export class StackError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'StackError';
  }
}

export function isNotFound(error: unknown): boolean {
  return error instanceof EngineApiError && error.status === 404;
}

/** Formats an error like the docker command, which prefixes errors from the daemon. */
export function daemonText(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  return error instanceof EngineApiError ? `Error response from daemon: ${message}` : message;
}

/** Runs an action, and wraps its error in a StackError prefixed with `doing`. */
export async function deployStep<T>(doing: string, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof StackError) throw error;
    throw new StackError(doing === '' ? daemonText(error) : `${doing}: ${daemonText(error)}`, { cause: error });
  }
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or directory',
  EACCES: 'permission denied',
  EISDIR: 'is a directory',
  ENOTDIR: 'not a directory',
};

/** Formats a file read error like Go. */
export function readProblem(path: string, error: unknown): string {
  const { code = '', message = '' } = error as { code?: string; message?: string };
  return code === 'EISDIR' ? `read ${path}: ${reasons.EISDIR}` : `open ${path}: ${reasons[code] ?? message}`;
}
