/** The HTTP requests and responses that the routes see. They are independent of sockets; the listeners translate. */

import type { LazyBytes } from '../../formats/lazy-bytes';
import type { RequestIds } from '../runtime';
import type { BodyKind } from './router/request-types';

export interface EngineRequest {
  readonly method: string;
  /** The path and query, with or without the `/v1.NN` prefix (API-1). */
  readonly path: string;
  /** The request headers, with lower-case names. */
  readonly headers?: Readonly<Record<string, string>>;
  /** The body: raw bytes from a socket, a text, or (in-process) a value that counts as parsed JSON. */
  readonly body?: unknown;
  /** Aborts when the client disconnects. */
  readonly signal?: AbortSignal;
  /** The client's input on a hijacked connection (exec, attach): its bytes and its end. */
  readonly input?: { onData(listener: (chunk: Uint8Array) => void): void; onEnd(listener: () => void): void };
  /** Records the IDs that the request generates, and holds those that a replay must reuse. */
  readonly requestIds?: RequestIds;
  /** True if the cluster's clock is stopped, so that the request must not wait for virtual time to pass. */
  readonly still?: boolean;
}

/** Receives a streaming response. Writes after the client has disconnected are ignored. */
export interface StreamSink {
  write(chunk: string | Uint8Array): void;
  end(): void;
  /** Registers a listener that runs once, when the client disconnects or `end` is called. */
  onClose(listener: () => void): void;
}

export interface EngineResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /** A body that is sent as JSON, followed by a newline. */
  readonly json?: unknown;
  /** True if the elements of the list in `json` are immutable, so that their JSON text can be cached. */
  readonly lasting?: boolean;
  /** True if no other code can change `json`, so that it can be passed on without a copy. */
  readonly own?: boolean;
  readonly text?: string;
  readonly bytes?: Uint8Array | LazyBytes;
  /** Starts the stream after the headers are sent. With `hijack`, the connection becomes raw (API-60). */
  readonly stream?: (sink: StreamSink) => void;
  readonly hijack?: boolean;
  /** True if only this response's own headers are sent, without the common ones. */
  readonly bare?: boolean;
}

/**
 * A response with this header hands its raw connection to the listener's BuildKit server. The value is the engine's
 * profile name.
 */
export const builderHeader = 'swarmscope-builder';

/** An API error with Docker's own status and message (API-7, API-8). */
export class EngineError extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
    this.name = 'EngineError';
  }
}

/**
 * A temporary error: the request waits, and is handled again when `wait` calls back. If the callback gets an error, the
 * request fails (CTRL-4). A handler must throw this before it changes anything.
 */
export class WaitingError extends EngineError {
  constructor(
    status: number,
    message: string,
    readonly wait: (done: (error?: Error) => void) => void,
  ) {
    super(status, message);
    this.name = 'WaitingError';
  }
}

/** The argument of a route handler. `E` is the node's engine. */
export interface RouteContext<E> {
  readonly engine: E;
  readonly request: EngineRequest;
  readonly params: Readonly<Record<string, string>>;
  readonly query: URLSearchParams;
  /** The requested API version as [major, minor], or the server's version if the path has no prefix. */
  readonly apiVersion: readonly [number, number];
  /**
   * Parses the body as JSON, or throws EngineError 400 (API-10). With `kind`, it decodes like Go: field names are
   * case-insensitive, unknown fields are dropped, and wrong types are refused.
   */
  readonly json: <T>(kind?: BodyKind) => T;
}

export interface Route<E> {
  readonly method: string;
  /** The path pattern, such as `/containers/{id}/json`. `{name*}` also matches slashes. */
  readonly path: string;
  /** The minor API version that introduced the route. */
  readonly since?: number;
  /** True if the request can change the simulation's state. Such a request is journaled before it is answered. */
  readonly writes: boolean;
  readonly handle: (context: RouteContext<E>) => EngineResponse | Promise<EngineResponse>;
}
