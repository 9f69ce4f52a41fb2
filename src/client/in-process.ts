import { stringifyApiJson } from '../api/exact-integers';
import { materializeBytes } from '../formats/lazy-bytes';
import type { EngineRequest, EngineResponse } from '../simulation/engine/http';
import { ClientConnection } from '../simulation/engine/journal/client-connection';
import type { RawConnection, StreamedAnswer, Transport, TransportRequest, TransportResponse } from './transport';
import { refusalOf } from './transport';
import { frozenCopies } from './user-files/frozen-copies';

/** Handles a request to an engine. Rejects if the engine is unreachable. */
export type RequestHandler = (request: EngineRequest) => Promise<EngineResponse>;

/**
 * A transport to a simulated engine in the same process: the same routes as over a socket, without serialization.
 * Responses are copies, so that a client can't change the simulation's state.
 */
export class InProcessTransport implements Transport {
  readonly #handle: RequestHandler;
  readonly #closed = new AbortController();

  constructor(
    readonly label: string,
    handle: RequestHandler,
  ) {
    this.#handle = handle;
  }

  async request(request: TransportRequest): Promise<TransportResponse> {
    const response = await this.#handleUnlessAborted(this.#translate(request));
    const { status, headers } = response;
    if (response.lasting && Array.isArray(response.json))
      return { status, headers: lowerCase(headers), body: await frozenCopies(response.json) };
    if (!response.stream) return { status, headers: lowerCase(headers), body: plainBody(response) };
    const chunks = await Array.fromAsync(chunksOf(response, this.#signal(request)));
    return { status, headers: lowerCase(headers), body: jsonOrText(chunks) };
  }

  async open(request: TransportRequest): Promise<StreamedAnswer> {
    const response = await this.#handleUnlessAborted(this.#translate(request));
    const { status, headers } = response;
    if (status >= 400) throw refusalOf(request, status, plainBody(response));
    const chunks = response.stream ? chunksOf(response, this.#signal(request)) : singleChunk(response);
    return { status, headers: lowerCase(headers), chunks };
  }

  async hijack(request: TransportRequest): Promise<RawConnection> {
    const line = new ClientConnection();
    const signal = AbortSignal.any([line.signal, this.#signal(request)]);
    const asked = this.#translate(request);
    const headers = { ...asked.headers, connection: 'Upgrade', upgrade: 'tcp' };
    const response = await this.#handle({ ...asked, headers, signal, input: line.input });
    if (response.status >= 400) throw refusalOf(request, response.status, plainBody(response));
    const encoder = new TextEncoder();
    return {
      output: response.stream ? chunksOf(response, signal) : singleChunk(response),
      write: (chunk) => line.data(typeof chunk === 'string' ? encoder.encode(chunk) : chunk),
      end: () => line.end(),
      close: () => line.gone(),
    };
  }

  /** Ends all open streams of this transport. The simulation keeps running. */
  close(): void {
    this.#closed.abort();
  }

  /** Rejects as soon as the request is aborted, even while the engine is busy. */
  #handleUnlessAborted(request: EngineRequest): Promise<EngineResponse> {
    const { signal } = request;
    return new Promise((resolve, reject) => {
      const gone = (): void => reject(signal?.reason);
      signal?.addEventListener('abort', gone, { once: true });
      this.#handle(request)
        .then(resolve, reject)
        .finally(() => signal?.removeEventListener('abort', gone));
    });
  }

  #translate(request: TransportRequest): EngineRequest {
    return {
      method: request.method,
      path: request.path,
      headers: lowerCase(request.headers ?? {}),
      body: request.body === undefined ? undefined : jsonClone(request.body),
      signal: this.#signal(request),
    };
  }

  #signal(request: TransportRequest): AbortSignal {
    // Each request gets a new signal, so that its listeners are garbage-collected with it.
    return AbortSignal.any(request.signal ? [request.signal, this.#closed.signal] : [this.#closed.signal]);
  }
}

async function* singleChunk(response: EngineResponse): AsyncGenerator<Uint8Array> {
  const bytes = wholeBytes(response);
  if (bytes.length > 0) yield bytes;
}

/** Copies a value like a JSON round trip, in a quarter of the time. Byte arrays aren't copied. */
function jsonClone(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  if (Array.isArray(value)) return value.map((item) => jsonClone(item ?? null));
  if ('toJSON' in value) return JSON.parse(JSON.stringify(value));
  const copy: Record<string, unknown> = { ...value };
  for (const name of Object.keys(copy)) {
    const field = copy[name];
    if (typeof field === 'object') copy[name] = jsonClone(field);
    else if (field === undefined) delete copy[name];
  }
  return copy;
}

function lowerCase(headers: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
}

function plainBody(response: EngineResponse): unknown {
  if (response.json !== undefined) return response.own ? response.json : jsonClone(response.json);
  if (response.bytes) return materializeBytes(response.bytes);
  return response.text ?? '';
}

function wholeBytes(response: EngineResponse): Uint8Array {
  if (response.bytes) return materializeBytes(response.bytes);
  if (response.json !== undefined) return new TextEncoder().encode(`${stringifyApiJson(response.json)}\n`);
  return new TextEncoder().encode(response.text ?? '');
}

/** Returns the chunks as parsed JSON if they form one JSON value, or else as text. */
function jsonOrText(chunks: readonly Uint8Array[]): unknown {
  const decoder = new TextDecoder();
  const text = chunks.map((chunk) => decoder.decode(chunk, { stream: true })).join('') + decoder.decode();
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/**
 * Iterates over a streaming response until it ends or `signal` aborts. Subscribes at once, so that no chunk is lost
 * before the first read.
 */
function chunksOf(response: EngineResponse, signal: AbortSignal): AsyncIterableIterator<Uint8Array> {
  const encoder = new TextEncoder();
  const waiting: Uint8Array[] = [];
  const closers: (() => void)[] = [];
  let ended = signal.aborted;
  let closed = false;
  let wake: () => void = () => {};
  const finish = () => {
    ended = true;
    wake();
  };
  const abort = () => {
    waiting.length = 0;
    finish();
    close();
  };
  const close = () => {
    if (closed) return;
    closed = true;
    ended = true;
    signal.removeEventListener('abort', abort);
    for (const closer of closers.splice(0)) closer();
  };
  signal.addEventListener('abort', abort);
  response.stream?.({
    write: (chunk) => {
      if (ended) return;
      waiting.push(typeof chunk === 'string' ? encoder.encode(chunk) : chunk);
      wake();
    },
    end: finish,
    onClose: (listener) => {
      if (closed) listener();
      else closers.push(listener);
    },
  });
  return {
    async next() {
      for (;;) {
        const value = waiting.shift();
        if (value) return { done: false, value };
        if (ended) {
          close();
          return { done: true, value: undefined };
        }
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
    },
    async return() {
      waiting.length = 0;
      close();
      return { done: true, value: undefined };
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}
