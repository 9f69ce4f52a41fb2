import type { EngineClient } from '../../client/engine-client';
import type { TransportRequest, TransportResponse } from '../../client/transport';
import { isRefusal } from '../../client/transport';
import { StreamDecoder } from '../../formats/stream-decoder';
import type { HttpAnswer, HttpOutcome, HttpRequest } from '../../simulation/unix/programs/http/http';
import { byteLength } from '../../simulation/unix/programs/http/http-client';
import type { Run } from '../../simulation/unix/run-command';
import type { HostClock } from '../host-process';
import { waitFor } from './wait-for';

type Print = (text: string) => void;

/**
 * Prints an engine's streamed response as it arrives. The returned response has a body only if the engine refuses the
 * request.
 */
async function streamed(engine: EngineClient, request: TransportRequest, print: Print): Promise<TransportResponse> {
  try {
    const { status, headers, chunks } = await engine.transport.open(request);
    const text = new StreamDecoder();
    for await (const chunk of chunks) print(text.take(chunk));
    return { status, headers, body: text.end() };
  } catch (error) {
    if (!isRefusal(error)) throw error;
    return { status: error.status, headers: {}, body: { message: error.message } };
  }
}

/**
 * Forwards a `curl` request to an engine. A stream ends after the request's `maxTime`, or when the client's `signal`
 * aborts.
 */
export async function askEngine(
  engine: EngineClient,
  { method, path, headers, body, maxTime, isLive }: HttpRequest,
  { clock, signal, print }: { readonly clock: HostClock; readonly signal: AbortSignal; readonly print: Print },
): Promise<HttpAnswer> {
  const [over, late] = [new AbortController(), new AbortController()];
  const request = {
    method: method as TransportRequest['method'],
    path,
    headers,
    isVerbatim: true,
    ...(body !== '' && { body }),
    signal: isLive ? AbortSignal.any([late.signal, signal]) : late.signal,
  };
  if (maxTime) void clock.sleep(maxTime * 1_000, over.signal).then(() => over.signal.aborted || late.abort());
  let printed = 0;
  const counted: Print = (text) => {
    printed += byteLength(text);
    print(text);
  };
  const answer = await (isLive ? streamed(engine, request, counted) : engine.transport.request(request))
    .catch((error: unknown) => (late.signal.aborted ? { status: 200, headers: {}, body: '' } : Promise.reject(error)))
    .finally(() => over.abort());
  const text = typeof answer.body === 'object' ? `${JSON.stringify(answer.body)}\n` : String(answer.body ?? '');
  return {
    status: answer.status,
    headers: answer.headers,
    body: text,
    printed,
    ...(late.signal.aborted && { isCut: true }),
  };
}

/** Sends an HTTP request to an engine on behalf of a machine's program. A stream is closed when the program ends. */
export function* engineHttpOutcome(
  engine: EngineClient,
  request: HttpRequest,
  clock: HostClock,
  print: Print,
): Run<HttpOutcome> {
  const over = new AbortController();
  try {
    const answer = yield* waitFor(askEngine(engine, request, { clock, signal: over.signal, print }));
    return { kind: 'answer', hops: [], ...answer };
  } finally {
    over.abort();
  }
}
