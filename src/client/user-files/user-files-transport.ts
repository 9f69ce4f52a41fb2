import type { RawConnection, StreamedAnswer, Transport, TransportRequest, TransportResponse } from '../transport';
import type { UserFiles } from './user-files';
import { TooManyFiles } from './user-files';

/** A transport that copies the user's files to the simulated machine before the requests that need them. */
export class UserFilesTransport implements Transport {
  constructor(
    private readonly inner: Transport,
    private readonly files: Pick<UserFiles, 'before'>,
  ) {}

  get label(): string {
    return this.inner.label;
  }

  async request(request: TransportRequest): Promise<TransportResponse> {
    try {
      await this.files.before(request.method, request.path, request.body);
    } catch (error) {
      if (!(error instanceof TooManyFiles)) throw error;
      return { status: 400, headers: {}, body: { message: error.message } };
    }
    return this.inner.request(request);
  }

  async open(request: TransportRequest): Promise<StreamedAnswer> {
    if (/\/wait$|\/containers\/[^/]+\/(?:archive|logs)\b|\/images\/create\?/.test(request.path))
      await this.files.before(request.method, request.path, request.body);
    return this.inner.open(request);
  }

  hijack(request: TransportRequest): Promise<RawConnection> {
    return this.inner.hijack(request);
  }

  close(): void {
    this.inner.close();
  }
}
