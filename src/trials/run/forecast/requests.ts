// The API requests of a change, in the form in which a copy of the swarm gets them.
import type { TransportRequest } from '../../../client/transport';

/** A request that changes a swarm. It has no headers, and so no registry login. */
export type WriteRequest = Pick<TransportRequest, 'method' | 'path' | 'body'>;

/** Returns the placeholder ID for the object that the request at `index` creates. */
export const createdID = (index: number): string => `created${String(index).padStart(18, '0')}`;

/** Returns the collection that a request changes, such as `services`, and the object's ID unless it creates one. */
export function subjectOf({ method, path }: WriteRequest): { readonly kind: string; readonly id: string | undefined } {
  const [, kind = '', id = '', action] = path.split('?')[0]!.split('/');
  return { kind, id: method === 'DELETE' || action ? decodeURIComponent(id) : undefined };
}

export const isRollback = ({ path }: WriteRequest): boolean => /[?&]rollback=previous/.test(path);
