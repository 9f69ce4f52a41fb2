import type { RawLine, StreamedAnswer, Transport, TransportRequest, TransportResponse } from './transport';

/** The minor number of the newest API whose shapes are known here. */
const newestApi = 55;

/** Asks once for the newest version that both sides speak. It is empty where a proxy doesn't pass the engine's version on. */
export function negotiatedVersion(transport: Transport): () => Promise<string> {
  let known: Promise<string> | undefined;
  return () => {
    known ??= transport.request({ method: 'GET', path: '/_ping' }).then(
      ({ headers }) => {
        const minor = /^1\.(\d+)$/.exec(headers['api-version'] ?? '')?.[1];
        return minor ? `1.${Math.min(Number(minor), newestApi)}` : '';
      },
      (error: unknown) => {
        known = undefined;
        throw error;
      },
    );
    return known;
  };
}

/** A way to an engine that puts a version of the API into each path, as `/v1.50/info`. What asks for the version has none. */
export class VersionedTransport implements Transport {
  constructor(
    private readonly inner: Transport,
    /** The version, such as `1.50`; empty for none. */
    private readonly version: () => Promise<string>,
  ) {}

  get label(): string {
    return this.inner.label;
  }

  async request(request: TransportRequest): Promise<TransportResponse> {
    return this.inner.request(await this.#versioned(request));
  }

  async open(request: TransportRequest): Promise<StreamedAnswer> {
    return this.inner.open(await this.#versioned(request));
  }

  async hijack(request: TransportRequest): Promise<RawLine> {
    return this.inner.hijack(await this.#versioned(request));
  }

  close(): void {
    this.inner.close();
  }

  async #versioned(request: TransportRequest): Promise<TransportRequest> {
    if (/^\/(?:_ping|lab|v\d[\d.]*)(?:[/?]|$)/.test(request.path)) return request;
    const version = await this.version();
    return version === '' ? request : { ...request, path: `/v${version}${request.path}` };
  }
}
