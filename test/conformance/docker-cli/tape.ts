import type {
  RawConnection,
  StreamedAnswer,
  Transport,
  TransportRequest,
  TransportResponse,
} from '../../../src/client/transport';
import { EngineApiError } from '../../../src/client/transport';

/** An engine's recorded response to one request. */
export interface Exchange {
  /** The request's method and path. */
  readonly asked: string;
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  /** The bytes of a stream or a hijacked connection, as Latin-1 text. */
  bytes?: string;
  /** The error message, if the engine refused to open the stream. */
  readonly refusal?: string;
}

const usedHeaders = ['api-version', 'docker-experimental', 'ostype', 'swarm', 'x-docker-container-path-stat'];

/** Returns a request's method and path without the API version prefix. */
const keyOf = ({ method, path }: TransportRequest) => `${method} ${path.replace(/^\/v1\.\d+(?=\/)/, '')}`;

/** Wraps a transport and records its responses. An unreachable engine is recorded as an exchange without a status. */
export class RecordingTransport implements Transport {
  readonly label = 'recording';

  constructor(
    private readonly inner: Transport,
    private readonly tape: Exchange[],
  ) {}

  async request(request: TransportRequest): Promise<TransportResponse> {
    const { status, headers, body } = await this.#tried(request, () => this.inner.request(request));
    const kept = Object.fromEntries(Object.entries(headers).filter(([name]) => usedHeaders.includes(name)));
    this.tape.push({ asked: keyOf(request), status, headers: kept, body });
    return { status, headers, body };
  }

  async open(request: TransportRequest): Promise<StreamedAnswer> {
    const answer = await this.#tried(request, () => this.inner.open(request));
    return { ...answer, chunks: this.#kept(request, answer.status, answer.chunks) };
  }

  async hijack(request: TransportRequest): Promise<RawConnection> {
    const line = await this.#tried(request, () => this.inner.hijack(request));
    return {
      output: this.#kept(request, 101, line.output),
      write: (chunk) => line.write(chunk),
      end: () => line.end(),
      close: () => line.close(),
    };
  }

  close(): void {
    this.inner.close();
  }

  async #tried<T>(request: TransportRequest, action: () => Promise<T>): Promise<T> {
    try {
      return await action();
    } catch (error) {
      const known = error instanceof EngineApiError ? { status: error.status, refusal: error.message } : {};
      this.tape.push({ asked: keyOf(request), ...known });
      throw error;
    }
  }

  #kept(request: TransportRequest, status: number, chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
    const exchange: Exchange = { asked: keyOf(request), status, bytes: '' };
    this.tape.push(exchange);
    return (async function* () {
      for await (const chunk of chunks) {
        exchange.bytes += Buffer.from(chunk).toString('latin1');
        yield chunk;
      }
    })();
  }
}

/** Replays recorded responses, using each one once. */
export class ReplayingTransport implements Transport {
  readonly label = 'replaying';

  constructor(private readonly tape: Exchange[]) {}

  async request(request: TransportRequest): Promise<TransportResponse> {
    const { status, headers = {}, body } = this.#next(request);
    return { status: status!, headers, body };
  }

  async open(request: TransportRequest): Promise<StreamedAnswer> {
    const { status, bytes = '' } = this.#next(request);
    return { status: status!, headers: {}, chunks: once(bytes) };
  }

  async hijack(request: TransportRequest): Promise<RawConnection> {
    const { bytes = '' } = this.#next(request);
    return { output: once(bytes), write: () => {}, end: () => {}, close: () => {} };
  }

  close(): void {}

  #next(request: TransportRequest): Exchange {
    const place = this.tape.findIndex(({ asked }) => asked === keyOf(request));
    const [found] = place < 0 ? [] : this.tape.splice(place, 1);
    if (!found?.status) throw new Error(`nobody answers ${keyOf(request)}`);
    if (found.refusal !== undefined) throw new EngineApiError(found.status, found.refusal);
    return found;
  }
}

async function* once(bytes: string): AsyncGenerator<Uint8Array> {
  if (bytes !== '') yield Buffer.from(bytes, 'latin1');
}
