/** A request to an engine, the same for in-process, socket, TCP, TLS and SSH transports. */

export interface TransportRequest {
  readonly method: 'GET' | 'HEAD' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** The path and query, without the version prefix. */
  readonly path: string;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal;
  /** True for a user's own request, as from `curl`: it gets no version prefix, and its response isn't checked. */
  readonly isVerbatim?: boolean;
}

export interface TransportResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /** The parsed body if it is JSON, or else its text. */
  readonly body: unknown;
}

/** A streaming response whose headers have arrived. */
export interface StreamedAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /** The body, which ends when the engine closes it or the request's signal aborts. */
  readonly chunks: AsyncIterable<Uint8Array>;
}

/** A hijacked connection, as for exec and attach (API-60): bytes flow both ways until one side closes. */
export interface RawConnection {
  /** The bytes that the engine sends. */
  readonly output: AsyncIterable<Uint8Array>;
  write(chunk: string | Uint8Array): void;
  /** Resolves when the connection can take more, or is closed. A connection without this method always can. */
  drained?(): Promise<void>;
  /** Closes the input; output may still arrive. */
  end(): void;
  close(): void;
}

export interface Transport {
  /** The engine's display name, such as `swarm-1 (simulated)` or `ssh://...`. */
  readonly label: string;
  request(request: TransportRequest): Promise<TransportResponse>;
  /**
   * Opens a stream, such as events or logs, and resolves once the engine responds. Throws EngineApiError for an error
   * response.
   */
  open(request: TransportRequest): Promise<StreamedAnswer>;
  /** Opens a raw connection. Throws EngineApiError for an error response. */
  hijack(request: TransportRequest): Promise<RawConnection>;
  close(): void;
}

/** An error response of an engine, with its status and message (API-7). */
export class EngineApiError extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
    this.name = 'EngineApiError';
  }
}

/** Tests for an EngineApiError by name, because each bundle has its own copy of the class. */
export const isRefusal = (error: unknown): error is EngineApiError =>
  error instanceof Error && error.name === 'EngineApiError';

/** A response that was truncated, or that doesn't come from a Docker engine. */
export class BrokenAnswer extends Error {
  override name = 'BrokenAnswer';
}

export const isBrokenAnswer = (error: unknown): error is BrokenAnswer =>
  error instanceof Error && error.name === 'BrokenAnswer';

/** Returns a request's method and path without version and query, such as `GET /nodes`. */
export const routeOf = ({ method, path }: TransportRequest): string =>
  `${method} ${path.replace(/^\/v\d[\d.]*(?=\/)|\?.*/gs, '')}`;

/** Creates the error for a status of 400 or above, with Docker's message from the body or else a generic message. */
export function refusalOf(request: TransportRequest, status: number, body: unknown): EngineApiError {
  const message = (body as { message?: unknown } | undefined)?.message;
  if (typeof message === 'string') return new EngineApiError(status, message);
  const text = typeof body === 'string' ? body.trim() : '';
  // A proxy's HTML page or truncated JSON isn't used as the message.
  const said = /^[^<[{]/.test(text) ? text : `${routeOf(request)}: HTTP ${status}`;
  return new EngineApiError(status, status === 403 ? `${said}. ${describeForbidden(request)}` : said);
}

/** The engine's own refusals are JSON, so any other 403 comes from a proxy. */
function describeForbidden(request: TransportRequest): string {
  const [, section = ''] = routeOf(request).split('/');
  const isRead = request.method === 'GET' || request.method === 'HEAD';
  const variables = `${section.replace('_', '').toUpperCase()}=1${isRead ? '' : ' and POST=1'}`;
  return `A proxy forbids this request. Allow ${request.method} for /${section} there, which is ${variables} in docker-socket-proxy`;
}

/** Yields the chunks of a streaming response. The request is sent on the first read. */
export async function* streamOf(transport: Transport, request: TransportRequest): AsyncGenerator<Uint8Array> {
  yield* (await transport.open(request)).chunks;
}
