import type { EngineClient } from '../../client/engine-client';
import type { QueryValues } from '../../client/filters';
import { queryString } from '../../client/filters';
import type { RawConnection, TransportRequest } from '../../client/transport';
import { isBrokenAnswer, isRefusal } from '../../client/transport';
import { userAgent } from './cli-version';
import { CliError } from './errors';
import { defaultHost } from './paths';

/** An error response from the engine. The message starts with "Error response from daemon:", as in docker (API-7). */
export class DaemonError extends CliError {
  constructor(
    readonly httpStatus: number,
    message: string,
  ) {
    super(`Error response from daemon: ${message.trim()}`);
  }
}

/** Thrown when the engine can't be reached. */
export class UnreachableError extends CliError {}

export type Query = QueryValues;

interface Options {
  readonly query?: Query;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** The signal that aborts the request. By default, Ctrl-C aborts it. */
  readonly signal?: AbortSignal;
}

/** Encodes one segment of a URL path. Escapes `.` and `..` too, which would otherwise change the path. */
export function encodePathSegment(name: string): string {
  return /^\.+$/.test(name) ? name.replaceAll('.', '%2E') : encodeURIComponent(name);
}

/** Sends requests to the engine, and words errors as the docker CLI does. */
export class Api {
  /** The engine's address, for error messages. */
  readonly address: string;

  /**
   * `address` is undefined for the shell's default engine. If that is a real engine, its transport's label holds the
   * address.
   */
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

  /** Returns a response's headers, with their names in lower case. */
  async headers(method: 'GET' | 'HEAD', path: string, query: Query = {}): Promise<Readonly<Record<string, string>>> {
    return (await this.#request(method, path, { query })).headers;
  }

  /** Returns a response's body as text, exactly as the engine wrote it. */
  async text(path: string, query: Query = {}): Promise<string> {
    const decoder = new TextDecoder();
    let text = '';
    for await (const chunk of await this.stream('GET', path, { query }))
      text += decoder.decode(chunk, { stream: true });
    return text + decoder.decode();
  }

  /** Streams a response's body. Resolves as soon as the engine has accepted the request. */
  async stream(
    method: 'GET' | 'POST' | 'PUT',
    path: string,
    options: Options = {},
  ): Promise<AsyncIterable<Uint8Array>> {
    const request = this.#asked(method, path, options);
    return unbroken((await this.#tried(() => this.engine.transport.open(request))).chunks, request.signal);
  }

  /** Sends a POST request and takes over its raw connection (API-60). */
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
    // Each request gets its own signal: Node warns when many requests listen to one, as they would in `docker stats`.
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

/**
 * Yields all chunks, then throws if the request was aborted. Some transports end an aborted stream without an error.
 */
async function* unbroken(chunks: AsyncIterable<Uint8Array>, signal?: AbortSignal): AsyncGenerator<Uint8Array> {
  yield* chunks;
  signal?.throwIfAborted();
}

function refusal(body: unknown, status: number): string {
  const message = (body as { message?: unknown } | undefined)?.message;
  if (typeof message === 'string') return message;
  return typeof body === 'string' && body.trim() !== '' ? body : `HTTP ${status}`;
}
