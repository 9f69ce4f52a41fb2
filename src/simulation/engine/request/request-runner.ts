import type { Ids, RequestIds } from '../../runtime';
import type { Cluster } from '../cluster';
import type { EngineRequest, EngineResponse } from '../http';
import { EngineError } from '../http';
import { ClientConnection } from '../journal/client-connection';
import type { NodeEngine } from '../machines/node-engine';
import type { ApiServer } from './api-server';
import { engineFor } from './engine-for';
import { StreamBuffer } from './stream-buffer';

/** A mutating request whose client may still send input or disconnect. */
export interface OpenRequest {
  readonly number: number;
  readonly line: ClientConnection;
  readonly response: Promise<EngineResponse>;
  /** The response, if it was produced synchronously. */
  readonly atOnce: EngineResponse | undefined;
  /** The IDs that the request has generated so far. */
  readonly made: Ids;
}

interface OpenConnection {
  readonly engine: NodeEngine;
  readonly line: ClientConnection;
  readonly takesInput: boolean;
  readonly give: (response: EngineResponse) => void;
}

/**
 * Numbers and starts mutating requests, both in a live cluster and in a replay. A response's stream starts at the
 * response's virtual time and writes into a buffer, however late the client's connection is ready.
 */
export class RequestRunner {
  readonly #open = new Map<number, OpenConnection>();
  readonly #changed: (inFlight: number) => void;
  #next: number;
  #inFlight = 0;

  /**
   * `changed` receives the number of requests that wait for the simulation. `next` is the number of the first request.
   */
  constructor(
    readonly cluster: Cluster,
    readonly apiServer: ApiServer,
    changed: (inFlight: number) => void,
    next = 0,
  ) {
    this.#changed = changed;
    this.#next = next;
  }

  /** The number that the next request gets. */
  get next(): number {
    return this.#next;
  }

  /** Starts a request on its own connection. The request reuses the `known` IDs. Throws EngineUnreachable. */
  begin(node: string, request: EngineRequest, known?: Ids): OpenRequest {
    const engine = engineFor(this.cluster, node, request);
    const number = this.#next++;
    const line = new ClientConnection();
    const requestIds: RequestIds = { known, made: {} };
    const from = { ...request, requestIds, signal: line.signal, ...(request.input ? { input: line.input } : {}) };
    const { promise: response, resolve: give } = Promise.withResolvers<EngineResponse>();
    this.#open.set(number, { engine, line, takesInput: request.input !== undefined, give });
    const result = this.apiServer.open(engine, from).begin(from);
    if (result instanceof Promise) {
      this.#count(1);
      void result.then((late) => {
        this.#count(-1);
        give(this.#answered(number, late));
      });
    } else give(this.#answered(number, result));
    const atOnce = result instanceof Promise ? undefined : result;
    return { number, line, response, atOnce, made: requestIds.made };
  }

  /** Skips one request number, for a refused request that isn't replayed. */
  skip(): void {
    this.#next++;
  }

  /** Releases the number of the last request, which must be answered already, so that a retry gets the same number. */
  releaseLastNumber(): void {
    this.#next--;
  }

  /** Returns true if an exec or attach session is open whose request number is `from` or later. */
  hasSession(from: number): boolean {
    return [...this.#open].some(([number, { takesInput }]) => takesInput && number >= from);
  }

  /**
   * Returns the connection of an open request. It first takes the machine's pending snapshots, since the client's input
   * may change the machine.
   */
  line(number: number): ClientConnection | undefined {
    const open = this.#open.get(number);
    open?.engine.touch();
    return open?.line;
  }

  /** The numbers of the requests whose clients may still send input or disconnect. */
  get listening(): readonly number[] {
    return [...this.#open.keys()];
  }

  /** Fails all open requests with status 500, because the cluster has closed. */
  abandon(why: string): void {
    for (const { line, give } of this.#open.values()) {
      line.gone();
      give({ status: 500, headers: { 'Content-Type': 'application/json' }, json: { message: why } });
    }
    this.#open.clear();
  }

  #answered(number: number, response: EngineResponse): EngineResponse {
    const stream = response.stream;
    if (!stream) {
      this.#open.delete(number);
      return response;
    }
    const buffer = new StreamBuffer();
    const line = this.#open.get(number)?.line;
    buffer.onClose(() => this.#open.delete(number));
    line?.signal.addEventListener('abort', () => buffer.close());
    try {
      stream(buffer);
    } catch (error) {
      buffer.end();
      if (!(error instanceof EngineError)) throw error;
    }
    return { ...response, stream: (sink) => buffer.connect(sink, () => {}) };
  }

  #count(change: number): void {
    this.#inFlight += change;
    this.#changed(this.#inFlight);
  }
}
