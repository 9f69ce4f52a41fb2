import type { EngineClient } from '../../client/engine-client';
import type { QueryValues } from '../../client/filters';
import { queryString } from '../../client/filters';
import type { RawConnection, TransportRequest } from '../../client/transport';
import { isBrokenAnswer, isRefusal } from '../../client/transport';
import { userAgent } from './cli-version';
import { CliError } from './errors';
import { defaultHost } from './paths';

/** The engine refused a request; the message has the words that docker puts before it (API-7). */
export class DaemonError extends CliError {
  constructor(
    readonly httpStatus: number,
    message: string,
  ) {
    super(`Error response from daemon: ${message.trim()}`);
  }
}

/** No engine answers. */
export class UnreachableError extends CliError {}

export type Query = QueryValues;

interface Options {
  readonly query?: Query;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** Breaks the request off; without one, Ctrl-C does. */
  readonly signal?: AbortSignal;
}

/** One part of a path. Dots alone would lead out of it. */
export function part(name: string): string {
  return /^\.+$/.test(name) ? name.replaceAll('.', '%2E') : encodeURIComponent(name);
}

/** Requests to the engine, with errors as the docker command tells them. */
export class Api {
  /** Where the engine is, for messages. */
  readonly address: string;

  /** Without an address the engine is the one that the shell is for: its label tells where a real one is. */
  constructor(
    readonly engine: EngineClient,
    address: string | undefined,
    private readonly signal: AbortSignal,
  ) {
    const { label } = engine.transport;
    this.address = address ?? (label.includes('://') ? label : defaultHost);
  }

  async get<T>(path: string, query: Query = {}, signal?: AbortSignal): Promise<T> {
    return (await this.#request<T>('GET', path, { query, ...(signal && { signal }) })).body;
  }

  async post<T = void>(path: string, options: Options = {}): Promise<T> {
    return (await this.#request<T>('POST', path, options)).body;
  }

  async put<T = void>(path: string, options: Options = {}): Promise<T> {
    return (await this.#request<T>('PUT', path, options)).body;
  }

  async delete<T = void>(path: string, query: Query = {}): Promise<T> {
    return (await this.#request<T>('DELETE', path, { query })).body;
  }

  /** The names in lower case and values of an answer's headers. */
  async headers(method: 'GET' | 'HEAD', path: string, query: Query = {}): Promise<Readonly<Record<string, string>>> {
    return (await this.#request(method, path, { query })).headers;
  }

  /** An answer letter by letter, as the engine wrote it. */
  async text(path: string, query: Query = {}): Promise<string> {
    const decoder = new TextDecoder();
    let text = '';
    for await (const chunk of await this.stream('GET', path, { query }))
      text += decoder.decode(chunk, { stream: true });
    return text + decoder.decode();
  }

  /** The bytes of an answer as they come. Resolves when the engine has said that it will answer. */
  async stream(
    method: 'GET' | 'POST' | 'PUT',
    path: string,
    options: Options = {},
  ): Promise<AsyncIterable<Uint8Array>> {
    const request = this.#asked(method, path, options);
    return unbroken((await this.#tried(() => this.engine.transport.open(request))).chunks, request.signal);
  }

  /** A raw connection (API-60). */
  hijack(path: string, options: Options = {}): Promise<RawConnection> {
    return this.#tried(() => this.engine.transport.hijack(this.#asked('POST', path, options)));
  }

  async #request<T>(method: TransportRequest['method'], path: string, options: Options) {
    const request = this.#asked(method, path, options);
    const { status, headers, body } = await this.#tried(() => this.engine.transport.request(request));
    if (status >= 400) throw new DaemonError(status, refusal(body, status));
    return { headers, body: body as T };
  }

  #asked(method: TransportRequest['method'], path: string, { query, headers, ...rest }: Options): TransportRequest {
    // A signal of its own: Node warns when many requests listen to one, as `docker stats` has them.
    const signal = AbortSignal.any([this.signal]);
    return {
      method,
      path: path + queryString(query ?? {}),
      headers: { 'user-agent': userAgent, ...headers },
      signal,
      ...rest,
    };
  }

  async #tried<T>(ask: () => Promise<T>): Promise<T> {
    try {
      return await ask();
    } catch (error) {
      if (error instanceof CliError) throw error;
      if (isRefusal(error)) throw new DaemonError(error.status, error.message);
      if (this.signal.aborted) throw error;
      if (isBrokenAnswer(error)) throw new CliError(error.message);
      throw new UnreachableError(
        `Cannot connect to the Docker daemon at ${this.address}. Is the docker daemon running?`,
      );
    }
  }
}

/** What comes until the end; what was broken off has none, though some transports end it quietly. */
async function* unbroken(chunks: AsyncIterable<Uint8Array>, signal?: AbortSignal): AsyncGenerator<Uint8Array> {
  yield* chunks;
  signal?.throwIfAborted();
}

function refusal(body: unknown, status: number): string {
  const message = (body as { message?: unknown } | undefined)?.message;
  if (typeof message === 'string') return message;
  return typeof body === 'string' && body.trim() !== '' ? body : `HTTP ${status}`;
}
