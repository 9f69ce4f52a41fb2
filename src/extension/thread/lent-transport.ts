// Lets a function in the trials' thread use a connection of the extension host.
import { messageOf } from '../../api/errors';
import type { Transport, TransportRequest } from '../../client/transport';

type PlainRequest = Omit<TransportRequest, 'signal'>;

/** A thrown error would reach the other thread without its name and status, so it travels as a value. */
type Result<T> =
  | { readonly value: T }
  | { readonly error: { readonly name: string; readonly message: string; readonly status: number | undefined } };

function toResult<T>(promise: Promise<T>): Promise<Result<T>> {
  return promise.then(
    (value) => ({ value }),
    (error: Error & { status?: number }) => ({
      error: { name: error?.name, message: messageOf(error), status: error?.status },
    }),
  );
}

function fromResult<T>(result: Result<T>): T {
  if ('error' in result) throw Object.assign(new Error(), result.error);
  return result.value;
}

export type LentTransport = ReturnType<typeof lendTransport>;

/** Returns functions whose arguments and results can cross threads. All open requests end when `life` aborts. */
export function lendTransport(transport: Transport, life: AbortSignal) {
  const running = new Map<number, AbortController>();
  const streams = new Map<number, AsyncIterator<Uint8Array>>();

  function begin(id: number, request: PlainRequest): TransportRequest {
    const own = new AbortController();
    running.set(id, own);
    return { ...request, signal: AbortSignal.any([own.signal, life]) };
  }

  return {
    label: transport.label,
    request: (id: number, request: PlainRequest) =>
      toResult(transport.request(begin(id, request))).finally(() => running.delete(id)),
    open: (id: number, request: PlainRequest) =>
      toResult(
        transport.open(begin(id, request)).then(({ status, headers, chunks }) => {
          streams.set(id, chunks[Symbol.asyncIterator]());
          return { status, headers };
        }),
      ),
    read: (id: number) => toResult(Promise.resolve(streams.get(id)?.next())),
    end(id: number): void {
      running.get(id)?.abort();
      running.delete(id);
      streams.delete(id);
    },
  };
}

/** The other thread's side. It has no raw connections, and leaves the closing to the lender. */
export function borrowTransport(lent: LentTransport): Transport {
  let lastID = 0;

  function begin(signal: AbortSignal | undefined) {
    signal?.throwIfAborted();
    const id = ++lastID;
    const abort = () => lent.end(id);
    signal?.addEventListener('abort', abort);
    return { id, forget: () => signal?.removeEventListener('abort', abort) };
  }

  async function* readChunks({ id, forget }: ReturnType<typeof begin>): AsyncGenerator<Uint8Array> {
    try {
      for (;;) {
        const next = fromResult(await lent.read(id));
        if (!next || next.done) return;
        yield next.value;
      }
    } finally {
      forget();
      lent.end(id);
    }
  }

  return {
    label: lent.label,
    async request({ signal, ...request }) {
      const { id, forget } = begin(signal);
      return fromResult(await lent.request(id, request).finally(forget));
    },
    async open({ signal, ...request }) {
      const stream = begin(signal);
      return { ...fromResult(await lent.open(stream.id, request)), chunks: readChunks(stream) };
    },
    hijack: () => Promise.reject(new Error('a lent connection cannot attach to a container')),
    close() {},
  };
}
