import { EventEmitter, once } from 'node:events';
import type { IncomingHttpHeaders } from 'node:http';
import http2 from 'node:http2';
import { Duplex } from 'node:stream';
import { ClientSession } from './client-session';
import type { Call } from './grpc';
import { frame, maxSessionMemory } from './grpc';

/** The milliseconds that a build waits for its session, which arrives on another connection. */
const sessionTimeout = 10_000;
/** The HTTP/2 flow control window: the bytes that a client may send ahead. */
const window = 2 ** 20;

/** The open BuildKit sessions of one node's clients. */
export class Sessions {
  readonly #open = new Map<string, http2.ClientHttp2Session>();
  readonly #arrivals = new EventEmitter().setMaxListeners(0);

  /** Registers a session until its connection closes. */
  keep(line: Duplex, headers: IncomingHttpHeaders): void {
    const id = String(headers['x-docker-expose-session-uuid']);
    const settings = { initialWindowSize: window, enablePush: false };
    const connection = http2.connect('http://localhost', { createConnection: () => line, maxSessionMemory, settings });
    connection.on('error', () => {});
    connection.once('connect', () => connection.destroyed || connection.setLocalWindowSize(window));
    connection.once('close', () => {
      line.destroy();
      if (this.#open.get(id) === connection) this.#open.delete(id);
    });
    if (!this.#open.has(id)) this.#open.set(id, connection);
    this.#arrivals.emit(`session ${id}`);
  }

  /**
   * Serves `Control.Session`, which tunnels a session through a call's messages. Builds that share a folder receive it
   * this way.
   */
  async tunnel({ requests, stream, headers, signal }: Call): Promise<undefined> {
    let wanted = () => {};
    const line = new Duplex({
      read: () => wanted(),
      write: (chunk: Buffer, _encoding, done) => void stream.write(frame({ 1: chunk }), done),
      signal,
    });
    line.on('error', () => {}).once('close', () => wanted());
    this.keep(line, headers);
    try {
      for await (const message of requests) {
        if (line.destroyed) break;
        if (!line.push(message.bytes(1))) await new Promise<void>((resolve) => (wanted = resolve));
      }
    } finally {
      line.destroy();
    }
  }

  /**
   * Returns the BuildKit session with an ID, for use by one build; `signal` aborts when that build ends. Throws if the
   * session doesn't arrive in time.
   */
  async get(id: string, signal: AbortSignal): Promise<ClientSession> {
    if (!this.#open.has(id))
      await once(this.#arrivals, `session ${id}`, { signal: AbortSignal.timeout(sessionTimeout) }).catch(() => {});
    const connection = this.#open.get(id);
    if (!connection) throw new Error(`no active session for ${id}`);
    return new ClientSession(connection, signal);
  }
}
