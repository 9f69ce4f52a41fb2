// Collects a change's API requests without sending them, so that they can be tried on a copy of the swarm first.
import { EngineClient } from '../../client/engine-client';
import type { TransportRequest } from '../../client/transport';

/** A request that changes a swarm. It has no headers, and so no registry login. */
export type WriteRequest = Pick<TransportRequest, 'method' | 'path' | 'body'>;

/** Returns the placeholder ID for the object that the request at `index` creates. */
export const createdID = (index: number): string => `created${String(index).padStart(18, '0')}`;

/** Returns the writes that `write` would send through `client`. Only its reads reach the swarm. */
export async function requestsOf(
  { transport }: EngineClient,
  write: (client: EngineClient) => Promise<unknown>,
): Promise<WriteRequest[]> {
  const requests: WriteRequest[] = [];
  const refuse = () => Promise.reject(new Error('a stream has no forecast'));
  await write(
    new EngineClient({
      label: transport.label,
      async request(request) {
        const { method, path, body } = request;
        if (method === 'GET') return transport.request(request);
        const id = createdID(requests.push({ method, path, body }) - 1);
        return { status: 200, headers: {}, body: { ID: id, Id: id } };
      },
      open: refuse,
      hijack: refuse,
      close() {},
    }),
  );
  return requests;
}

/** Returns the collection that a request changes, such as `services`, and the object's ID unless it creates one. */
export function subjectOf({ method, path }: WriteRequest): { readonly kind: string; readonly id: string | undefined } {
  const [, kind = '', id = '', action] = path.split('?')[0]!.split('/');
  return { kind, id: method === 'DELETE' || action ? decodeURIComponent(id) : undefined };
}

export const isRollback = ({ path }: WriteRequest): boolean => /[?&]rollback=previous/.test(path);
