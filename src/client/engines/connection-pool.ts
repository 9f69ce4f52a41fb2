// Opens the connection to a node when a request needs it, and closes it when it is idle or another node needs its place.
import type { RawConnection, StreamedAnswer, Transport, TransportRequest, TransportResponse } from '../transport';

/** The most nodes that are connected at a time. With ten pending logins, a manager's sshd begins to refuse more. */
export const maxConnections = 8;
/** The milliseconds for which a connection waits for its caller's next request, before it gives up its place. */
const pause = 50;
/** An unused connection closes after this many milliseconds. */
const idleTimeout = 60_000;

/** Opens a connection, and rejects if it doesn't lead to the right engine. It must end soon after `signal` aborts. */
export type Connect = (signal: AbortSignal) => Promise<Transport>;

export class ConnectionPool {
  readonly #placed = new Set<PooledTransport>();
  readonly #waiting = new Map<PooledTransport, () => void>();
  readonly #closed = new AbortController();

  get closed(): AbortSignal {
    return this.#closed.signal;
  }

  /** Resolves when the transport may connect, or the pool is closed. */
  enter(transport: PooledTransport): Promise<void> {
    return new Promise((admit) => {
      this.#waiting.set(transport, admit);
      this.advance();
    });
  }

  leave(transport: PooledTransport): void {
    this.#placed.delete(transport);
    this.advance();
  }

  advance(): void {
    for (const [transport, admit] of this.#waiting) {
      // A person decides how long a terminal stays open, so it takes no place from the others.
      const counted = [...this.#placed].filter(({ hasTerminal }) => !hasTerminal);
      if (counted.length >= maxConnections && !this.closed.aborted) {
        counted.find(({ isIdle }) => isIdle)?.close();
        return;
      }

      this.#waiting.delete(transport);
      this.#placed.add(transport);
      admit();
    }
  }

  close(): void {
    this.#closed.abort(new Error('the connection to the swarm was closed'));
    for (const transport of [...this.#placed]) transport.close();
  }
}

interface Lease {
  readonly transport: Transport;
  release(): void;
}

/** A node's transport. It stays valid while its connection comes and goes. */
export class PooledTransport implements Transport {
  #opening: Promise<Transport> | undefined;
  #open: Transport | undefined;
  #leases = 0;
  #terminals = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  isIdle = false;

  constructor(
    readonly label: string,
    private readonly pool: ConnectionPool,
    private readonly connect: Connect,
  ) {}

  get hasTerminal(): boolean {
    return this.#terminals > 0;
  }

  /** Connects, unless the connection is open. */
  async check(): Promise<void> {
    (await this.#lease()).release();
  }

  async request(request: TransportRequest): Promise<TransportResponse> {
    const { transport, release } = await this.#lease(request);
    return transport.request(request).finally(release);
  }

  async open(request: TransportRequest): Promise<StreamedAnswer> {
    const { transport, release } = await this.#lease(request);
    const answer = await transport.open(request).catch(releaseAndThrow(release));
    return { ...answer, chunks: releaseAfter(answer.chunks, release) };
  }

  async hijack(request: TransportRequest): Promise<RawConnection> {
    const { transport, release } = await this.#lease(request);
    const line = await transport.hijack(request).catch(releaseAndThrow(release));
    return {
      output: releaseAfter(line.output, release),
      write: (chunk) => line.write(chunk),
      end: () => line.end(),
      close() {
        line.close();
        release();
      },
    };
  }

  /** Closes the connection. A pending login ends by itself, when the pool closes or its time is up. */
  close(): void {
    if (!this.#open) return;

    clearTimeout(this.#timer);
    this.#open.close();
    this.#leave();
  }

  #leave(): void {
    this.#open = undefined;
    this.#opening = undefined;
    this.isIdle = false;
    this.pool.leave(this);
  }

  async #connect(): Promise<Transport> {
    const { closed } = this.pool;
    await this.pool.enter(this);
    try {
      closed.throwIfAborted();
      this.#open = await this.connect(closed);
      closed.throwIfAborted();
      return this.#open;
    } catch (error) {
      this.#open?.close();
      this.#leave();
      throw error;
    }
  }

  async #lease(request?: TransportRequest): Promise<Lease> {
    const signal = request?.signal;
    signal?.throwIfAborted();

    const terminals = request && startsTerminal(request) ? 1 : 0;
    this.#leases++;
    this.#terminals += terminals;
    this.isIdle = false;
    clearTimeout(this.#timer);

    let isReleased = false;
    const release = () => {
      if (isReleased) return;
      isReleased = true;
      signal?.removeEventListener('abort', release);
      this.#terminals -= terminals;
      if (--this.#leases === 0 && this.#open) this.#rest();
    };

    this.#opening ??= this.#connect();
    const transport = await this.#opening.catch(releaseAndThrow(release));
    if (signal?.aborted) releaseAndThrow(release)(signal.reason);
    signal?.addEventListener('abort', release);
    if (terminals > 0) this.pool.advance();
    return { transport, release };
  }

  #rest(): void {
    this.#timer = setTimeout(() => {
      this.#timer = setTimeout(() => this.close(), idleTimeout);
      this.isIdle = true;
      this.pool.advance();
    }, pause);
  }
}

const startsTerminal = ({ path, body }: TransportRequest): boolean =>
  path.endsWith('/start') && (body as { readonly Tty?: unknown } | undefined)?.Tty === true;

const releaseAndThrow =
  (release: () => void) =>
  (error: unknown): never => {
    release();
    throw error;
  };

async function* releaseAfter(chunks: AsyncIterable<Uint8Array>, release: () => void): AsyncGenerator<Uint8Array> {
  try {
    yield* chunks;
  } finally {
    release();
  }
}
