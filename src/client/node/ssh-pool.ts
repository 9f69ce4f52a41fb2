import type { Dialled, Dialler, DialRequest } from '../dial-transport';
import { dial } from './dial';
import type { SshHost } from './ssh-agent';
import { SshAgent } from './ssh-agent';

/** Short requests share this many connections. `ufw limit ssh` locks an address out at its sixth login in 30 seconds. */
const connections = 3;
/** Milliseconds until a new login replaces a connection that failed, or that still waits for an unwanted answer. */
const loginPause = 30_000;
/** Milliseconds for which unused connections stay open. */
const idleTime = 60_000;

type Connections = Pick<Dialler, 'dial' | 'close'>;

/** The last lines of a task's log end as soon as any other answer. */
const isShort = ({ lasting, path }: DialRequest): boolean =>
  !lasting || (/\/tasks\/[^/]+\/logs\?.*\btail=\d/.test(path) && !/\bfollow=(?:1|true)/.test(path));

interface Waiting {
  start(): void;
  fail(error: unknown): void;
}

/** Keeps the logins at a host few. Short requests take turns; a stream takes an idle connection, or else logs in for itself. */
class SshPool {
  readonly #agent: SshAgent;
  readonly #queue = new Set<Waiting>();
  #busy = 0;
  #shares = 0;
  #idle: NodeJS.Timeout | undefined;
  /** The errors of the connections that failed within the last pause. */
  readonly #failures: Error[] = [];

  constructor(
    private readonly to: SshHost,
    program?: string,
  ) {
    this.#agent = new SshAgent(to, program);
  }

  /** Closing the share ends its streams. Without any share, the connections let the process end, and go after a while. */
  share(): Connections {
    const closed = new AbortController();
    this.#shares++;
    clearTimeout(this.#idle);
    closed.signal.addEventListener('abort', () => {
      if (--this.#shares > 0) return;
      for (const socket of Object.values(this.#agent.sockets).flat()) socket?.unref();
      this.#idle = setTimeout(() => this.destroy(), idleTime).unref();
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

  #enqueue(request: DialRequest): Promise<Dialled> {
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

  /** Reads the whole answer, also when the caller gives up: the only way to abort a request is to drop its connection. */
  async #exchange(request: DialRequest): Promise<Dialled> {
    const drop = new AbortController();
    let timer: NodeJS.Timeout | undefined;
    const dropLater = () => {
      timer = setTimeout(() => drop.abort(), loginPause).unref();
    };
    request.signal?.addEventListener('abort', dropLater);
    const parts: Uint8Array[] = [];
    let answer: Dialled | undefined;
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

/** Takes a share of the connections to a host. The steps of a command, and an editor's plans, all use the same ones. */
export function sshConnections(to: SshHost, program?: string): Connections {
  const key = JSON.stringify([to, program]);
  if (pools.size === 0)
    process.once('exit', () => {
      for (const pool of pools.values()) pool.destroy();
    });
  if (!pools.has(key)) pools.set(key, new SshPool(to, program));
  return pools.get(key)!.share();
}
