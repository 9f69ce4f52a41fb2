import { messageOf } from '../api/errors';
import { parseApiJson, stringifyApiJson } from '../api/exact-integers';
import type { RawConnection, StreamedAnswer, Transport, TransportRequest, TransportResponse } from './transport';
import { BrokenAnswer, refusalOf, routeOf } from './transport';

export interface DialRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
  readonly signal?: AbortSignal;
  readonly hijack: boolean;
  /** True if the request may hold its connection for a long time. */
  readonly lasting: boolean;
}

/** An HTTP response whose body is bytes. `raw` is set if the connection was hijacked. */
export interface DialResponse {
  readonly status: number;
  /** Header names are in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly chunks: AsyncIterable<Uint8Array>;
  readonly raw?: { write(chunk: Uint8Array): void; drained?(): Promise<void>; end(): void };
  close(): void;
}

/** Sends HTTP requests to an engine. `dial` rejects if the engine is unreachable. */
export interface Dialler {
  /** The address in the form of DOCKER_HOST, without a password. */
  readonly address: string;
  dial(request: DialRequest): Promise<DialResponse>;
  close(): void;
}

const encoder = new TextEncoder();

/**
 * The response timeout in seconds. It must exceed the 20 seconds that a manager takes to report that it has no leader.
 */
const timeLimit = 25;
/** The seconds between pings while a slow request is pending. */
const pingInterval = 3;

/** Requests that wait for a container, or whose duration grows with the data on disk. */
const slowRoutes =
  /^(?:POST .*\/(?:wait|stop|restart|prune|commit|build|push|images\/(?:load|create)|plugins\/pull|exec\/[^/]+\/start|swarm\/leave|lab\/.*)|PUT .*\/archive|GET .*\/system\/df)$/;

const isSlow = (request: TransportRequest): boolean => slowRoutes.test(routeOf(request));

/** A transport that encodes requests as bytes for a `Dialler`, and decodes the responses. */
export class DialTransport implements Transport {
  readonly #waiting = new Set<AbortController>();

  constructor(
    readonly label: string,
    private readonly dialler: Dialler,
  ) {}

  request(request: TransportRequest): Promise<TransportResponse> {
    return this.#exchange(request, { hijack: false, lasting: isSlow(request) }, async (answer) => ({
      status: answer.status,
      headers: answer.headers,
      body: await this.#body(answer, request),
    }));
  }

  open(request: TransportRequest): Promise<StreamedAnswer> {
    return this.#exchange(request, { hijack: false, lasting: true }, async (answer) => {
      const { status, headers } = answer;
      if (status >= 400) throw refusalOf(request, status, await this.#body(answer, request));
      return { status, headers, chunks: untilAborted(answer, request.signal) };
    });
  }

  hijack(request: TransportRequest): Promise<RawConnection> {
    return this.#exchange(request, { hijack: true, lasting: true }, async (answer) => {
      const { raw } = answer;
      if (answer.status >= 400) throw refusalOf(request, answer.status, await this.#body(answer, request));
      if (!raw) {
        answer.close();
        throw refusalOf(request, answer.status, 'the engine did not open a raw connection');
      }
      return {
        output: answer.chunks,
        write: (chunk) => raw.write(typeof chunk === 'string' ? encoder.encode(chunk) : chunk),
        drained: async () => raw.drained?.(),
        end: () => raw.end(),
        close: () => answer.close(),
      };
    });
  }

  close(): void {
    for (const request of this.#waiting)
      request.abort(new Error(`the connection to ${this.dialler.address} was closed`));
    this.dialler.close();
  }

  /**
   * Sends a request and reads its response within the time limit. A long-lived request has no limit while the engine
   * answers pings.
   */
  async #exchange<T>(
    request: TransportRequest,
    kind: Pick<DialRequest, 'hijack' | 'lasting'>,
    read: (answer: DialResponse) => Promise<T>,
  ): Promise<T> {
    const { method, path } = request;
    const own = new AbortController();
    const ended = new Promise<never>((_, reject) =>
      own.signal.addEventListener('abort', () => reject(own.signal.reason)),
    );
    const giveUp = () => own.abort(new TimedOut(this.dialler.address, request));
    const ping = async () => {
      const failure = await this.request({ method: 'GET', path: '/_ping' }).catch((error: unknown) => error);
      if (!this.#waiting.has(own)) return;
      if (isTimedOut(failure)) giveUp();
      else if (failure instanceof Error) own.abort(failure);
      else timer = setTimeout(ping, pingInterval * 1_000);
    };
    let timer = kind.lasting ? setTimeout(ping, pingInterval * 1_000) : setTimeout(giveUp, timeLimit * 1_000);
    this.#waiting.add(own);
    try {
      const body = bytesOf(request.body);
      const dialled = this.dialler.dial({
        method,
        path,
        headers: { ...(body && { 'Content-Type': 'application/json' }), ...request.headers },
        ...(body && { body }),
        signal: request.signal ? AbortSignal.any([request.signal, own.signal]) : own.signal,
        ...kind,
      });
      return await Promise.race([ended, dialled.then(read)]);
    } finally {
      clearTimeout(timer);
      this.#waiting.delete(own);
    }
  }

  #body(answer: DialResponse, request: TransportRequest): Promise<unknown> {
    return bodyOf(answer).catch((error: unknown) => {
      if (request.signal?.aborted) throw error;
      const why = `${messageOf(error)} (${routeOf(request)})`;
      throw new BrokenAnswer(`the Docker daemon at ${this.dialler.address} broke off its answer: ${why}`);
    });
  }
}

/** Tests by name, because each bundle has its own copy of the class. */
export const isTimedOut = (error: unknown): boolean => error instanceof Error && error.name === 'TimedOut';

class TimedOut extends Error {
  override name = 'TimedOut';

  constructor(address: string, request: TransportRequest) {
    const doubt = request.method === 'GET' || request.method === 'HEAD' ? '' : '; it may still carry out the request';
    super(
      `timed out: the Docker daemon at ${address} did not answer ${routeOf(request)} within ${timeLimit} s${doubt}`,
    );
  }
}

/** Yields the response's chunks. An abort by the client ends the stream without an error. */
async function* untilAborted(answer: DialResponse, signal: AbortSignal | undefined): AsyncGenerator<Uint8Array> {
  try {
    yield* answer.chunks;
  } catch (error) {
    if (!signal?.aborted) throw error;
  } finally {
    answer.close();
  }
}

function bytesOf(body: unknown): Uint8Array | undefined {
  if (body === undefined) return undefined;
  if (body instanceof Uint8Array) return body;
  return encoder.encode(typeof body === 'string' ? body : stringifyApiJson(body));
}

/** Reads the whole body, and returns it parsed if it is JSON, or else as text. */
async function bodyOf(answer: DialResponse): Promise<unknown> {
  const decoder = new TextDecoder();
  let text = '';
  for await (const chunk of answer.chunks) text += decoder.decode(chunk, { stream: true });
  text += decoder.decode();
  if (!answer.headers['content-type']?.startsWith('application/json')) return text;
  try {
    return parseApiJson(text);
  } catch {
    return text;
  }
}
