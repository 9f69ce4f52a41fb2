import { hasExpectedShape } from './answer-shapes';
import type { RawConnection, StreamedAnswer, Transport, TransportRequest, TransportResponse } from './transport';
import { BrokenAnswer, routeOf } from './transport';

/**
 * Throws `BrokenAnswer` for a successful response that can't come from a Docker engine, so that callers can trust the
 * shape of responses.
 */
export class CheckedTransport implements Transport {
  constructor(private readonly inner: Transport) {}

  get label(): string {
    return this.inner.label;
  }

  async request(request: TransportRequest): Promise<TransportResponse> {
    const answer = await this.inner.request(request);
    if (request.isVerbatim) return answer;
    const { status, body } = answer;
    rejectWebPage(request, answer);
    if (status >= 400 || hasExpectedShape(routeOf(request), body)) return answer;
    throw notDockerError(
      request,
      typeof body === 'string' ? "it is cut off, or isn't JSON" : 'it has an unexpected structure',
    );
  }

  async open(request: TransportRequest): Promise<StreamedAnswer> {
    if (request.isVerbatim) return this.inner.open(request);
    const refused = new AbortController();
    const signal = AbortSignal.any([refused.signal, ...(request.signal ? [request.signal] : [])]);
    const answer = await this.inner.open({ ...request, signal });
    try {
      rejectWebPage(request, answer);
    } catch (error) {
      refused.abort();
      throw error;
    }
    return answer;
  }

  hijack(request: TransportRequest): Promise<RawConnection> {
    return this.inner.hijack(request);
  }

  close(): void {
    this.inner.close();
  }
}

/** The error never quotes the response, which may contain credentials. */
const notDockerError = (request: TransportRequest, why: string): BrokenAnswer =>
  new BrokenAnswer(`the answer to ${routeOf(request)} isn't that of a Docker engine: ${why}`);

function rejectWebPage(request: TransportRequest, { status, headers }: Omit<TransportResponse, 'body'>): void {
  const advice = 'A proxy may want a login: put its header into "HttpHeaders" of Docker\'s config.json';
  if (status >= 300 && status < 400 && status !== 304) throw notDockerError(request, `it is a redirect. ${advice}`);
  if (status < 300 && headers['content-type']?.startsWith('text/html'))
    throw notDockerError(request, `it is a web page. ${advice}`);
}
