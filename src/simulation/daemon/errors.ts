import type { Profile } from '../../api';
import { DaemonError, messageOf } from '../../api/errors';
import { NetworkError } from '../network/libnetwork';

export function asDaemonError(thrown: unknown): DaemonError {
  if (thrown instanceof DaemonError) return thrown;
  if (thrown instanceof NetworkError) {
    const kind = thrown.reason === 'exhausted' ? 'system' : thrown.reason;
    return new DaemonError(kind, thrown.message);
  }
  return new DaemonError('system', messageOf(thrown));
}

/**
 * Returns the error for a broken archive. The older engine unpacks in a separate process and reports its exit status.
 */
export function unpackError(error: unknown, { oldWords }: Pick<Profile, 'oldWords'>): DaemonError {
  return new DaemonError(
    'system',
    `${oldWords ? 'Error processing tar file(exit status 1): ' : ''}${messageOf(error)}`,
  );
}
