// Computes a change's requests once, so that a forecast and the swarm get the same ones.

import type { ConfigSpec, Service } from '../../../api';
import { EngineClient } from '../../../client/engine-client';
import type { TransportRequest, TransportResponse } from '../../../client/transport';
import { isReleaseRecord } from '../../../stack/releases/labels';
import type { WriteRequest } from '../forecast/requests';
import { createdID, subjectOf } from '../forecast/requests';
import type { StoredObject } from './objects';
import { objectNamed, readObject } from './objects';
import { ReadObjects } from './read-objects';

/** A function that changes a swarm. Its requests may be only recorded, so it must have no other side effects. */
export type Write<T = unknown> = (client: EngineClient) => Promise<T>;

export interface Step {
  readonly request: WriteRequest;
  /** The headers hold the registry login, so a forecast doesn't get them. */
  readonly headers: TransportRequest['headers'];
  readonly action: 'create' | 'update' | 'remove';
  /** The collection that the request changes, such as `services`. */
  readonly kind: string;
  readonly name: string;
  /** The object that the request was computed from; undefined if there was none. */
  readonly before: StoredObject | undefined;
}

export interface PreparedChange<T = unknown> {
  readonly steps: readonly Step[];
  /** The result of the write, with placeholders for the IDs of new objects. */
  readonly result: T;
  /** The stack whose services the change replaces or removes as a whole. A further service in it is a conflict. */
  readonly wholeStack?: string;
}

/**
 * Records the requests that `write` would send. Only its reads reach the swarm. `known` has the services that the write
 * uses without reading them.
 */
export async function prepareChange<T>(
  client: EngineClient,
  write: Write<T>,
  known: readonly Service[] = [],
): Promise<PreparedChange<T>> {
  const seen = new ReadObjects(client.transport, known);
  const recorded: TransportRequest[] = [];
  const request = async (asked: TransportRequest): Promise<TransportResponse> => {
    if (asked.method === 'GET') return seen.read(asked);

    const id = createdID(recorded.push(asked) - 1);
    return { status: 200, headers: {}, body: { ID: id, Id: id } };
  };
  const refuse = () => Promise.reject(new Error('a stream can’t be prepared'));
  const { label } = client.transport;
  const result = await write(new EngineClient({ label, request, open: refuse, hijack: refuse, close() {} }));

  const steps: Step[] = [];
  for (const asked of recorded) {
    const { kind, id } = subjectOf(asked);
    if (id === undefined) steps.push(stepOf(asked, await objectNamed(client, kind, nameIn(asked.body))));
    else steps.push(stepOf(asked, seen.subjectOf(asked) ?? (await readObject(client, kind, id))));
  }
  return { steps, result };
}

const nameIn = (body: unknown): string => (body as { Name?: string } | undefined)?.Name ?? '';

export function stepOf({ method, path, body, headers }: TransportRequest, before: StoredObject | undefined): Step {
  const request = { method, path, body };
  const { kind, id } = subjectOf(request);
  if (id === undefined) return { request, headers, kind, name: nameIn(body), action: 'create', before };

  const action = method === 'DELETE' ? 'remove' : 'update';
  return { request, headers, kind, name: before?.name ?? id, action, before };
}

/** True if a step removes the record of a release. No copy of a swarm has those. */
export const removesRecord = ({ kind, action, before }: Step): boolean =>
  kind === 'configs' && action === 'remove' && isReleaseRecord({ Spec: (before?.spec ?? {}) as ConfigSpec });

export const preparedRequests = ({ steps }: PreparedChange): WriteRequest[] => steps.map(({ request }) => request);
