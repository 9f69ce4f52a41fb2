import type { Dialler, DialRequest, DialResponse } from '../dial-transport';
import { dial } from './dial';
import type { SshHost } from './endpoint';
import { SshAgent } from './ssh-agent';

/**
 * The maximum number of SSH connections that short requests share. `ufw limit ssh` refuses the sixth login in 30
 * seconds.
 */
const connections = 3;
/** The milliseconds that a request waits for a busy connection before the pool opens another. */
const patience = 500;
/**
 * The milliseconds for which the pool remembers a failed connection. Also the timeout for a login, and for finishing a
 * cancelled request.
 */
const loginPause = 30_000;
/** Unused connections close after this many milliseconds. */
const idleTimeout = 60_000;

type Connections = Pick<Dialler, 'dial' | 'close'>;

/** Returns true for a request that ends quickly, including a request for the tail of a task's log. */
const isShort = ({ lasting, path }: DialRequest): boolean =>
  !lasting || (/\/tasks\/[^/]+\/logs\?.*\btail=\d/.test(path) && !/\bfollow=(?:1|true)/.test(path));

/**
 * The request with which the pool opens a connection, so that a failed or slow login doesn't lose or delay a caller's
 * request.
 */
const ping: DialRequest = { method: 'GET', path: '/_ping', headers: {}, hijack: false, lasting: false };

interface QueuedRequest {
  readonly since: number;
  start(): void;
  fail(error: unknown): void;
}

/**
 * Limits the SSH logins to a host. Requests queue for an idle connection, and a stream keeps its connection. Only one
 * login runs at a time. After a failure the pool logs in only if it has no connection, and after three failures it
 * pauses.
 */
class SshPool {
  readonly #agent: SshAgent;
  readonly #queue = new Set<QueuedRequest>();
  /** The number of connections that are currently serving a short request. */
  #busy = 0;
  /** The number of requests that have left the queue. */
  #started = 0;
  #isLoggingIn = false;
  #isDestroyed = false;
  #lastLogin = 0;
  #nextLook: NodeJS.Timeout | undefined;
  #shares = 0;
  #idle: NodeJS.Timeout | undefined;
  /** The errors of the connections that failed within the last `loginPause`. */
  readonly #failures: Error[] = [];

  constructor(
    private readonly to: SshHost,
    program?: string,
  ) {
    this.#agent = new SshAgent(to, program);
  }

  /**
   * Returns a handle to the pool. Closing a handle ends its streams. Without open handles, the connections time out and
   * don't keep the process alive.
   */
  share(): Connections {
    const closed = new AbortController();
    this.#shares++;
    clearTimeout(this.#idle);
    closed.signal.addEventListener('abort', () => {
      if (--this.#shares > 0) return;
      for (const socket of Object.values(this.#agent.sockets).flat()) socket?.unref();
      this.#idle = setTimeout(() => this.#agent.destroy(), idleTimeout).unref();
    });
    return {
      dial: (request) => {
        if (isShort(request)) return this.#enqueue(request.signal, () => this.#exchange(request));
        const signal = AbortSignal.any([closed.signal, ...(request.signal ? [request.signal] : [])]);
        return this.#enqueue(signal, () => dial(this.to, this.#agent, { ...request, signal }));
      },
      close: () => closed.abort(),
    };
  }

  destroy(): void {
    this.#isDestroyed = true;
    this.#failQueue(new Error('the SSH connection was closed'));
    this.#agent.destroy();
  }

  #enqueue(signal: AbortSignal | undefined, send: () => Promise<DialResponse>): Promise<DialResponse> {
    return new Promise((resolve, fail) => {
      signal?.throwIfAborted();
      if (this.#isDestroyed) throw new Error('the SSH connection was closed');
      const waiting = { since: performance.now(), start: () => void send().then(resolve, fail), fail };
      signal?.addEventListener('abort', () => {
        this.#queue.delete(waiting);
        fail(signal.reason);
      });
      this.#queue.add(waiting);
      this.#advance();
    });
  }

  /**
   * Starts queued requests on idle connections, and opens another connection if the remaining requests need one. With
   * `isOpen`, one request starts even without an idle connection.
   */
  #advance(isOpen = false): void {
    clearTimeout(this.#nextLook);
    for (const waiting of this.#queue) {
      if (!isOpen && !this.#agent.hasIdleConnection) break;
      isOpen = false;
      this.#queue.delete(waiting);
      this.#started++;
      waiting.start();
    }
    const [first] = this.#queue;
    if (!first || this.#isLoggingIn) return;
    if (this.#busy === 0) {
      if (this.#failures.length < connections) void this.#logIn();
      else this.#failQueue(new Error(`${this.#failures.at(-1)!.message} (SSH logins pause for up to 30 s)`));
    } else if (this.#busy < connections && this.#failures.length === 0) {
      const rest = Math.max(first.since, this.#lastLogin) + patience - performance.now();
      if (rest <= 0) void this.#logIn();
      else this.#nextLook = setTimeout(() => this.#advance(), rest).unref();
    }
  }

  #failQueue(error: Error): void {
    for (const waiting of this.#queue) waiting.fail(error);
    this.#queue.clear();
  }

  async #logIn(): Promise<void> {
    const signal = AbortSignal.timeout(loginPause);
    this.#isLoggingIn = true;
    const started = this.#started;
    const { failure } = await this.#readWhole({ ...ping, signal });
    this.#isLoggingIn = false;
    this.#lastLogin = performance.now();
    if (failure) {
      const error = signal.aborted ? new Error('the SSH login got no answer within 30 s') : failure;
      this.#noteFailure(error);
      if (this.#busy === 0 && !this.#agent.hasIdleConnection) this.#failQueue(error);
    }
    // Each successful login starts a queued request, even if a proxy has closed the connection after the ping.
    this.#advance(!failure && this.#started === started);
  }

  /** Reads the whole response even if the caller cancels, because aborting a request would drop its connection. */
  async #exchange(request: DialRequest): Promise<DialResponse> {
    const drop = new AbortController();
    let timer: NodeJS.Timeout | undefined;
    const dropLater = () => {
      timer = setTimeout(() => drop.abort(), loginPause).unref();
    };
    request.signal?.addEventListener('abort', dropLater);
    this.#busy++;
    const { answer, parts, failure } = await this.#readWhole({ ...request, signal: drop.signal });
    this.#busy--;
    request.signal?.removeEventListener('abort', dropLater);
    clearTimeout(timer);
    // Connections that break together count as one failure, so that the pool may still log in again.
    if (failure && !drop.signal.aborted && this.#busy === 0) this.#noteFailure(failure);
    this.#advance();
    if (!answer) throw failure;
    async function* chunks(): AsyncGenerator<Uint8Array> {
      yield* parts;
      if (failure) throw failure;
    }
    return { ...answer, chunks: chunks(), close: () => {} };
  }

  async #readWhole(request: DialRequest) {
    const parts: Uint8Array[] = [];
    let answer: DialResponse | undefined;
    let failure: Error | undefined;
    try {
      answer = await dial(this.to, this.#agent, request);
      for await (const chunk of answer.chunks) parts.push(chunk);
    } catch (error) {
      failure = error as Error;
    }
    // The HTTP agent marks the connection as idle only in a later tick.
    await new Promise(setImmediate);
    return { answer, parts, failure };
  }

  #noteFailure(failure: Error): void {
    this.#failures.push(failure);
    setTimeout(() => {
      this.#failures.shift();
      this.#advance();
    }, loginPause).unref();
  }
}

const pools = new Map<string, SshPool>();

/**
 * Returns a handle to the pooled SSH connections of a host. All steps of a command, and all plans of an editor, share
 * one pool.
 */
export function sshConnections(to: SshHost, program?: string): Connections {
  const key = JSON.stringify([to, program]);
  if (pools.size === 0)
    process.once('exit', () => {
      for (const pool of pools.values()) pool.destroy();
    });
  if (!pools.has(key)) pools.set(key, new SshPool(to, program));
  return pools.get(key)!.share();
}

/** Returns SSH connections that nobody else shares, and that end as soon as they are closed. */
export function privateSshConnections(to: SshHost, program?: string): Connections {
  const pool = new SshPool(to, program);
  return { dial: pool.share().dial, close: () => pool.destroy() };
}
