import { LazyBytes, longestInMemory } from '../../../formats/lazy-bytes';
import type { Ids, Micros } from '../../runtime';
import { fromBase64, toBase64 } from '../../runtime/base64';
import type { EngineRequest, EngineResponse } from '../http';
import type { BlobReader, BlobWriter } from '../state/state';
import type { RequestEntry } from './format';

/** The headers that affect what a request does. Only these are journaled. */
const journaledHeaders = ['content-type', 'transfer-encoding', 'upgrade', 'connection', 'x-registry-auth'];
/** The maximum size of a body that is stored inline in the journal, in bytes or characters. */
const maxInlineBody = 2 ** 16;

/** Converts a request to a journal entry. A large body is omitted; `completeRequestEntry` adds it. */
export function toEntry(t: Micros, node: string, request: EngineRequest): RequestEntry {
  const headers: Record<string, string> = {};
  for (const name of journaledHeaders) {
    const value = request.headers?.[name];
    if (value !== undefined) headers[name] = value;
  }
  // The Connection header signals to a replay that client input may follow.
  if (request.input && headers.upgrade === undefined) headers.connection = 'Upgrade';
  return {
    t,
    node,
    ...(request.headers?.['user-agent'] ? { by: request.headers['user-agent'].slice(0, 80) } : {}),
    method: request.method,
    path: request.path,
    ...(Object.keys(headers).length > 0 ? { headers } : {}),
    ...(largeBody(request.body) ? {} : entryBodyFields(request.body)),
  };
}

/** Returns a body's bytes if the body is too large to store inline. */
function largeBody(body: unknown): Uint8Array | LazyBytes | undefined {
  if (body instanceof Uint8Array || body instanceof LazyBytes) return body.length > maxInlineBody ? body : undefined;
  return typeof body === 'string' && body.length > maxInlineBody ? new TextEncoder().encode(body) : undefined;
}

export function entryBodyFields(body: unknown): Pick<RequestEntry, 'body' | 'text' | 'bytes'> {
  if (body === undefined || body === null || body === '') return {};
  if (typeof body === 'string') return { text: body };
  if (!(body instanceof Uint8Array)) return { body };
  if (body.length === 0) return {};
  try {
    return { text: new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(body) };
  } catch {
    return { bytes: toBase64(body) };
  }
}

/**
 * Completes a handled request's journal entry: adds the IDs that it generated and, unless it was refused, its large
 * body.
 */
export function completeRequestEntry(
  entry: RequestEntry,
  { body }: EngineRequest,
  { atOnce, made }: { readonly atOnce: EngineResponse | undefined; readonly made: Ids },
  blobs: BlobWriter,
): RequestEntry {
  const ids = hasIds(made) && { ids: made };
  const large = largeBody(body);
  const accepted = atOnce === undefined || atOnce.status < 400;
  // The refusal is recorded, because a replay with different timing could let a refused removal succeed.
  if (!accepted && (large || entry.method === 'DELETE')) {
    const { message } = (atOnce.json ?? {}) as { readonly message?: string };
    return { ...entry, refused: { status: atOnce.status, ...(message !== undefined && { message }) } };
  }
  const pruned = countPrunedObjects(atOnce);
  return { ...entry, ...(large && { blob: blobs.put(large) }), ...ids, accepted, ...(pruned > 0 && { pruned }) };
}

/** Returns the number of objects that a prune response lists. */
export function countPrunedObjects(answer: EngineResponse | undefined): number {
  const lists = (answer?.json ?? {}) as Readonly<Record<string, readonly unknown[] | undefined>>;
  return (lists.VolumesDeleted ?? lists.NetworksDeleted ?? lists.ContainersDeleted ?? lists.ImagesDeleted ?? []).length;
}

export const hasIds = (ids: Ids): boolean => {
  for (const _ in ids) return true;
  return false;
};

/** Returns a body as the HTTP listeners pass it: loaded into memory, unless it is too large. */
const inMemoryIfSmall = (body: LazyBytes): Uint8Array | LazyBytes =>
  body.length > longestInMemory ? body : body.all();

/** Rebuilds the request of a journal entry. `extra` supplies its connection for later input. */
export function toRequest(
  entry: RequestEntry,
  blobs: BlobReader,
  extra: Pick<EngineRequest, 'signal' | 'input'> = {},
): EngineRequest {
  const { method, path, headers = {}, text, bytes, blob } = entry;
  const body =
    blob !== undefined
      ? inMemoryIfSmall(blobs.far(blob))
      : bytes !== undefined
        ? fromBase64(bytes)
        : (text ?? entry.body);
  return { method, path, headers, body, ...extra };
}
