import type net from 'node:net';
import type { QueryQueue } from '../dns/query-queue';
import { drained } from './raw-connection';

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
    const endAfter = (milliseconds: number) => setTimeout(() => socket.end(), milliseconds).unref();
    let timer = endAfter(firstWait);
    let count = 0;

    for await (const message of messagesOf(socket)) {
      clearTimeout(timer);
      if (socket.writableEnded) return;

      const reply = await new Promise<Uint8Array | undefined>((resolve) => {
        this.#questions.ask(message, 'tcp', resolve);
      });
      if (socket.destroyed) return;
      if (reply) socket.write(Buffer.concat([Buffer.from([reply.length >> 8, reply.length & 0xff]), reply]));

      // Apply backpressure if the client doesn't read.
      await drained(socket);
      if (++count === mostQuestions) break;
      timer = endAfter(idleWait);
    }
    socket.end();
  }
}

/** Yields the DNS messages of a connection, without reading further ahead than the next message needs. */
async function* messagesOf(socket: net.Socket): AsyncGenerator<Uint8Array> {
  let have = Buffer.alloc(0);
  for await (const chunk of socket.iterator({ destroyOnReturn: false })) {
    have = Buffer.concat([have, chunk]);
    while (have.length >= 2) {
      const end = 2 + have.readUInt16BE(0);
      if (have.length < end) break;

      yield Uint8Array.from(have.subarray(2, end));
      have = have.subarray(end);
    }
  }
}
