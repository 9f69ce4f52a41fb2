import type { RawConnection, StreamedAnswer, Transport, TransportRequest, TransportResponse } from './transport';

/** A transport that is created on the first request, because resolving its address may be asynchronous. */
export class LazyTransport implements Transport {
  readonly #find: () => Promise<Transport>;
  #found: Promise<Transport> | undefined;

  constructor(
    readonly label: string,
    find: () => Promise<Transport>,
  ) {
    this.#find = find;
  }

  async request(request: TransportRequest): Promise<TransportResponse> {
    return (await this.#transport()).request(request);
  }

  async open(request: TransportRequest): Promise<StreamedAnswer> {
    return (await this.#transport()).open(request);
  }

  async hijack(request: TransportRequest): Promise<RawConnection> {
    return (await this.#transport()).hijack(request);
  }

  close(): void {
    void this.#found?.then((transport) => transport.close());
  }

  #transport(): Promise<Transport> {
    this.#found ??= this.#find();
    return this.#found;
  }
}
