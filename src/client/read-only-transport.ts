import type { RawConnection, StreamedAnswer, Transport, TransportRequest, TransportResponse } from './transport';

/** A transport that passes only read requests, so that its users can't change a real swarm. */
export class ReadOnlyTransport implements Transport {
  /** `refuse` is called for each write request, and throws unless the connection has been switched to writable. */
  constructor(
    private readonly inner: Transport,
    private readonly refuse: (request: TransportRequest) => void = refuseAlways,
  ) {}

  get label(): string {
    return this.inner.label;
  }

  async request(request: TransportRequest): Promise<TransportResponse> {
    return this.inner.request(this.#checked(request));
  }

  async open(request: TransportRequest): Promise<StreamedAnswer> {
    return this.inner.open(this.#checked(request));
  }

  /**
   * Opens a raw connection, which counts as a write. After a switch to read-only, the next input closes the connection
   * with an error.
   */
  async hijack(request: TransportRequest): Promise<RawConnection> {
    this.refuse(request);
    const line = await this.inner.hijack(request);
    let refusal: unknown;
    const send = (action: () => void): void => {
      try {
        this.refuse(request);
      } catch (error) {
        refusal = error;
      }
      if (refusal) line.close();
      else action();
    };
    async function* output(): AsyncIterable<Uint8Array> {
      try {
        yield* line.output;
      } catch (error) {
        throw refusal ?? error;
      }
      if (refusal) throw refusal;
    }
    return {
      output: output(),
      write: (chunk) => send(() => line.write(chunk)),
      end: () => send(() => line.end()),
      close: () => line.close(),
    };
  }

  close(): void {
    this.inner.close();
  }

  #checked(request: TransportRequest): TransportRequest {
    if ((request.method !== 'GET' && request.method !== 'HEAD') || request.body !== undefined) this.refuse(request);
    return request;
  }
}

function refuseAlways({ method, path }: TransportRequest): never {
  throw new Error(`${method} ${path} isn't sent: this connection only reads`);
}
