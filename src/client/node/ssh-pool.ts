import type { Dialler, DialRequest, DialResponse } from '../dial-transport';
import { dial } from './dial';
import type { SshHost } from './ssh-agent';
import { SshAgent } from './ssh-agent';

/** Short requests share this many connections. `ufw limit ssh` blocks an address at its sixth login in 30 seconds. */
const connections = 3;
/**
 * The milliseconds until a new login replaces a connection that failed, or that still waits for a cancelled request.
 */
const loginPause = 30_000;
/** Unused connections close after this many milliseconds. */
const idleTimeout = 60_000;

type Connections = Pick<Dialler, 'dial' | 'close'>;

/** Returns true for a request that ends quickly, including a request for the tail of a task's log. */
const isShort = ({ lasting, path }: DialRequest): boolean =>
  !lasting || (/\/tasks\/[^/]+\/logs\?.*\btail=\d/.test(path) && !/\bfollow=(?:1|true)/.test(path));

interface QueuedRequest {
  start(): void;
  fail(error: unknown): void;
}

/**
 * Limits the SSH logins to a host. Short requests queue for shared connections; a stream takes an idle connection or
 * opens its own.
 */
class SshPool {
  readonly #agent: SshAgent;
  readonly #queue = new Set<QueuedRequest>();
  #busy = 0;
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
   * Returns a handle to the pool; closing it ends its streams. Without open handles, the connections don't keep the
   * process alive, and time out.
   */
  share(): Connections {
    const closed = new AbortController();
    this.#shares++;
    clearTimeout(this.#idle);
    closed.signal.addEventListener('abort', () => {
      if (--this.#shares > 0) return;
      for (const socket of Object.values(this.#agent.sockets).flat()) socket?.unref();
      this.#idle = setTimeout(() => this.destroy(), idleTimeout).unref();
    });
    return {
      dial: (request) => {
        if (isShort(request)) return this.#enqueue(request);
        const signal = AbortSignal.any([closed.signal, ...(request.signal ? [request.signal] : [])]);
        return dial(this.to, this.#agent, { ...request, signal });
      },
      close: () => closed.abort(),
    };
  }

  destroy(): void {
    this.#agent.destroy();
  }

  #enqueue(request: DialRequest): Promise<DialResponse> {
    const { signal } = request;
    return new Promise((resolve, fail) => {
      signal?.throwIfAborted();
      const waiting = { start: () => void this.#exchange(request).then(resolve, fail), fail };
      signal?.addEventListener('abort', () => {
        this.#queue.delete(waiting);
        fail(signal.reason);
      });
      this.#queue.add(waiting);
      this.#advance();
    });
  }

  #advance(): void {
    for (const waiting of this.#queue) {
      const isPaused = this.#failures.length === connections;
      if (!isPaused && this.#busy + this.#failures.length >= connections) return;
      this.#queue.delete(waiting);
      if (isPaused) waiting.fail(new Error(`${this.#failures.at(-1)!.message} (SSH logins pause for up to 30 s)`));
      else waiting.start();
    }
  }

  /** Reads the whole response even if the caller cancels, because aborting a request would drop its connection. */
  async #exchange(request: DialRequest): Promise<DialResponse> {
    const drop = new AbortController();
    let timer: NodeJS.Timeout | undefined;
    const dropLater = () => {
      timer = setTimeout(() => drop.abort(), loginPause).unref();
    };
    request.signal?.addEventListener('abort', dropLater);
    const parts: Uint8Array[] = [];
    let answer: DialResponse | undefined;
    let failure: Error | undefined;
    this.#busy++;
    try {
      answer = await dial(this.to, this.#agent, { ...request, signal: drop.signal });
      for await (const chunk of answer.chunks) parts.push(chunk);
    } catch (error) {
      failure = error as Error;
    }
    request.signal?.removeEventListener('abort', dropLater);
    clearTimeout(timer);
    // The agent takes the connection back in a later tick.
    await new Promise(setImmediate);
    this.#busy--;
    if (failure && !drop.signal.aborted) this.#pause(failure);
    this.#advance();
    if (!answer) throw failure;
    async function* chunks(): AsyncGenerator<Uint8Array> {
      yield* parts;
      if (failure) throw failure;
    }
    return { ...answer, chunks: chunks(), close: () => {} };
  }

  #pause(failure: Error): void {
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
