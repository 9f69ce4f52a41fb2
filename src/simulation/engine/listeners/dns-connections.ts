import type net from 'node:net';
import type { QueryQueue } from '../dns/query-queue';

/**
 * The timeouts, in milliseconds, for a connection's first query and for each later one, as recorded from a real engine.
 */
const firstWait = 2_000;
const idleWait = 8_000;
/** A connection is closed after this many queries. */
const mostQuestions = 128;
/** The maximum number of concurrent connections. Further ones are refused. */
const mostConnections = 256;

/** Serves DNS over TCP (RFC 1035, 4.2.2). Each message is prefixed by its length, and queries are answered in order. */
export class DnsConnections {
  readonly #questions: QueryQueue;
  readonly #sockets = new Set<net.Socket>();

  constructor(questions: QueryQueue) {
    this.#questions = questions;
  }

  add(socket: net.Socket): void {
    if (this.#sockets.size >= mostConnections) {
      socket.destroy();
      return;
    }
    this.#sockets.add(socket);
    const gone = () => {
      this.#sockets.delete(socket);
      socket.destroy();
    };
    socket.on('close', gone);
    socket.on('error', gone);
    socket.setNoDelay(true);
    void this.#serve(socket).catch(gone);
  }

  end(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  async #serve(socket: net.Socket): Promise<void> {
    const reader = new Reader(socket);
    for (let count = 0; count < mostQuestions; count++) {
      const message = await reader.next(count === 0 ? firstWait : idleWait);
      if (!message) break;
      const reply = await new Promise<Uint8Array | undefined>((resolve) => {
        this.#questions.ask(message, 'tcp', resolve);
      });
      if (socket.destroyed) return;
      if (!reply) continue;
      const size = Buffer.from([reply.length >> 8, reply.length & 0xff]);
      // Apply backpressure if the client doesn't read.
      if (!socket.write(Buffer.concat([size, reply]))) await drained(socket);
    }
    socket.end();
  }
}

function drained(socket: net.Socket): Promise<void> {
  return new Promise((resolve) => {
    socket.once('drain', resolve);
    socket.once('close', () => resolve());
  });
}

/** Reads DNS messages from a connection, without reading further ahead than the next message needs. */
class Reader {
  readonly #socket: net.Socket;
  #have = Buffer.alloc(0);

  constructor(socket: net.Socket) {
    this.#socket = socket;
    socket.pause();
  }

  /** Returns the next message, or undefined on a timeout or when the client has closed. */
  async next(milliseconds: number): Promise<Uint8Array | undefined> {
    const deadline = performance.now() + milliseconds;
    for (;;) {
      if (this.#have.length >= 2) {
        const end = 2 + this.#have.readUInt16BE(0);
        if (this.#have.length >= end) {
          const message = Uint8Array.from(this.#have.subarray(2, end));
          this.#have = this.#have.subarray(end);
          return message;
        }
      }
      const chunk = await this.#chunk(deadline - performance.now());
      if (!chunk) return undefined;
      this.#have = Buffer.concat([this.#have, chunk]);
    }
  }

  #chunk(milliseconds: number): Promise<Buffer | undefined> {
    const socket = this.#socket;
    if (socket.destroyed || socket.readableEnded || milliseconds <= 0) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      const done = (chunk: Buffer | undefined) => {
        clearTimeout(timer);
        socket.pause();
        socket.off('data', onData);
        socket.off('end', onEnd);
        socket.off('close', onEnd);
        resolve(chunk);
      };
      const onData = (chunk: Buffer) => done(chunk);
      const onEnd = () => done(undefined);
      const timer = setTimeout(onEnd, milliseconds);
      socket.on('data', onData);
      socket.on('end', onEnd);
      socket.on('close', onEnd);
      socket.resume();
    });
  }
}
