import type { RawConnection, StreamedAnswer, Transport, TransportRequest, TransportResponse } from './transport';

/** The minor number of the newest API version that this client supports. */
const newestApi = 55;

/**
 * Returns a function that negotiates the newest common API version once. The version is empty if a proxy drops the
 * engine's version header.
 */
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

/** A transport that prefixes paths with the API version, as in `/v1.50/info`. `/_ping` and `/lab` get no prefix. */
export class VersionedTransport implements Transport {
  constructor(
    private readonly inner: Transport,
    /** Returns the version, such as `1.50`, or an empty string for no prefix. */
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

  async hijack(request: TransportRequest): Promise<RawConnection> {
    return this.inner.hijack(await this.#versioned(request));
  }

  close(): void {
    this.inner.close();
  }

  async #versioned(request: TransportRequest): Promise<TransportRequest> {
    if (request.isVerbatim || /^\/(?:_ping|lab|v\d[\d.]*)(?:[/?]|$)/.test(request.path)) return request;
    const version = await this.version();
    return version === '' ? request : { ...request, path: `/v${version}${request.path}` };
  }
}
