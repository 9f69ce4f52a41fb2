// Opens the connection to a node when a request needs it, and closes it when it is idle or another node needs its place.
import type { RawConnection, StreamedAnswer, Transport, TransportRequest, TransportResponse } from '../transport';
import { isRefusal } from '../transport';

/** The most nodes that are connected at a time. With ten pending logins, a manager's sshd begins to refuse more. */
export const maxConnections = 8;
/** The milliseconds for which a connection waits for its caller's next request, before it gives up its place. */
const pause = 50;
/** An unused connection closes after this many milliseconds. */
const idleTimeout = 60_000;

/** Waiting requests fail if no place has become free for so many seconds. */
const placeLimit = 30;

/** Opens a connection, and rejects if it doesn't lead to the right engine. It must end soon after `signal` aborts. */
export type Connect = (signal: AbortSignal) => Promise<Transport>;

export class ConnectionPool {
  readonly #placed = new Set<PooledTransport>();
  readonly #waiting = new Map<PooledTransport, PromiseWithResolvers<void>>();
  readonly #closed = new AbortController();
  #stall: ReturnType<typeof setTimeout> | undefined;

  get closed(): AbortSignal {
    return this.#closed.signal;
  }

  /** Resolves when the transport may connect, or the pool is closed. Rejects if all places stay in use. */
  enter(transport: PooledTransport): Promise<void> {
    const place = Promise.withResolvers<void>();
    this.#waiting.set(transport, place);
    this.advance();
    return place.promise;
  }

  leave(transport: PooledTransport): void {
    this.#placed.delete(transport);
    this.advance();
  }

  advance(): void {
    for (const [transport, place] of this.#waiting) {
      // A person decides how long a terminal stays open, so it takes no place from the others.
      const counted = [...this.#placed].filter(({ hasTerminal }) => !hasTerminal);
      if (counted.length >= maxConnections && !this.closed.aborted) {
        this.#stall ??= setTimeout(() => this.#giveUp(), placeLimit * 1_000);
        counted.find(({ isIdle }) => isIdle)?.close();
        return;
      }

      clearTimeout(this.#stall);
      this.#stall = undefined;
      this.#waiting.delete(transport);
      this.#placed.add(transport);
      place.resolve();
    }
  }

  #giveUp(): void {
    const error = new Error(`the connections to ${maxConnections} other nodes stayed in use for ${placeLimit} s`);
    for (const place of this.#waiting.values()) place.reject(error);
    this.#waiting.clear();
    this.#stall = undefined;
  }

  close(): void {
    this.#closed.abort(new Error('the connection to the swarm was closed'));
    for (const transport of [...this.#placed]) transport.close();
  }
}

interface Lease {
  readonly transport: Transport;
  release(): void;
  /** Releases the lease after a failed request, and throws the error again. */
  fail(error: unknown): never;
}

/** A node's transport. It stays valid while its connection comes and goes. */
export class PooledTransport implements Transport {
  #opening: Promise<Transport> | undefined;
  #open: Transport | undefined;
  /** The raw connections. Closing their transport doesn't end them. */
  readonly #lines = new Set<RawConnection>();
  /** True after a request got no answer. The next connection then checks the engine again. */
  #isBroken = false;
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
    const { transport, release, fail } = await this.#lease(request);
    return transport.request(request).catch(fail).finally(release);
  }

  async open(request: TransportRequest): Promise<StreamedAnswer> {
    const { transport, release, fail } = await this.#lease(request);
    const answer = await transport.open(request).catch(fail);
    return { ...answer, chunks: releaseAfter(answer.chunks, release) };
  }

  async hijack(request: TransportRequest): Promise<RawConnection> {
    const { transport, release, fail } = await this.#lease(request);
    const line = await transport.hijack(request).catch(fail);

    const close = () => {
      this.#lines.delete(line);
      line.close();
      release();
    };
    this.#lines.add(line);
    return { ...line, output: releaseAfter(line.output, close), close };
  }

  /** Closes the connection. A pending login ends by itself, when the pool closes or its time is up. */
  close(): void {
    if (!this.#open) return;

    clearTimeout(this.#timer);
    for (const line of this.#lines) line.close();
    this.#open.close();
    this.#leave();
  }

  #leave(): void {
    this.#open = undefined;
    this.#opening = undefined;
    this.#isBroken = false;
    this.isIdle = false;
    this.pool.leave(this);
  }

  async #connect(): Promise<Transport> {
    const { closed } = this.pool;
    try {
      await this.pool.enter(this);
      closed.throwIfAborted();
      if (this.#leases === 0) throw new Error('each request was cancelled');

      this.#open = await this.connect(closed);
      closed.throwIfAborted();
      if (this.#leases === 0) this.#rest();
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
      if (--this.#leases > 0 || !this.#open) return;

      if (this.#isBroken) this.close();
      else this.#rest();
    };
    const fail = (error: unknown): never => {
      if (this.#open && !isRefusal(error) && !signal?.aborted) this.#isBroken = true;
      release();
      throw error;
    };

    this.#opening ??= this.#connect();
    const transport = await unlessAborted(this.#opening, signal).catch(fail);
    if (signal?.aborted) fail(signal.reason);

    signal?.addEventListener('abort', release);
    if (terminals > 0) this.pool.advance();
    return { transport, release, fail };
  }

  #rest(): void {
    this.#timer = setTimeout(() => {
      this.#timer = setTimeout(() => this.close(), idleTimeout);
      this.isIdle = true;
      this.pool.advance();
    }, pause);
  }
}

function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal?.reason);
    signal?.addEventListener('abort', abort);
    void promise.then(resolve, reject).finally(() => signal?.removeEventListener('abort', abort));
  });
}

const startsTerminal = ({ path, body }: TransportRequest): boolean =>
  path.endsWith('/start') && (body as { readonly Tty?: unknown } | undefined)?.Tty === true;

async function* releaseAfter(chunks: AsyncIterable<Uint8Array>, release: () => void): AsyncGenerator<Uint8Array> {
  try {
    yield* chunks;
  } finally {
    release();
  }
}
