import type { Reference } from '../../../formats/reference';
import { parseReference } from '../../../formats/reference';
import { DaemonError, part } from '../api';
import { CliError } from '../errors';

export { fullName } from '../../../formats/reference';

/** The path of an image in the API; names have slashes of their own. */
export function imagePath(name: string): string {
  // No route of the engine has an empty part.
  if (name === '') throw new DaemonError(404, 'page not found');
  return `/images/${name.split('/').map(part).join('/')}`;
}

/** An image's name taken apart. Throws with Docker's text; `before` goes first. */
export function readName(name: string, before = ''): Reference & { readonly hasTag: boolean } {
  try {
    const reference = parseReference(name);
    const plain = name.replace(/@.*/, '');
    return { ...reference, hasTag: plain.lastIndexOf(':') > plain.lastIndexOf('/') };
  } catch (error) {
    throw new CliError(before + (error as Error).message);
  }
}
