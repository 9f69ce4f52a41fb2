import type { Reference } from '../../../formats/reference';
import { parseReference } from '../../../formats/reference';
import { DaemonError, encodePathSegment } from '../api';
import { CliError } from '../errors';

export { fullName } from '../../../formats/reference';

/** Returns an image's API path. The slashes in its name aren't escaped. */
export function imagePath(name: string): string {
  // The engine has no route with an empty path segment.
  if (name === '') throw new DaemonError(404, 'page not found');
  return `/images/${name.split('/').map(encodePathSegment).join('/')}`;
}

/** Parses an image reference. Throws with Docker's error message, prefixed with `before`. */
export function parseImageOperand(name: string, before = ''): Reference & { readonly hasTag: boolean } {
  try {
    const reference = parseReference(name);
    const plain = name.replace(/@.*/, '');
    return { ...reference, hasTag: plain.lastIndexOf(':') > plain.lastIndexOf('/') };
  } catch (error) {
    throw new CliError(before + (error as Error).message);
  }
}
