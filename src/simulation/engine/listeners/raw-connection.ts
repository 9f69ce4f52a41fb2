import type { Duplex, Writable } from 'node:stream';
import type { StreamSink } from '../http';

/** The bytes that may be buffered for a client that doesn't read, before its connection is closed. */
export const maxBufferedBytes = 16 * 1024 * 1024;

/** Returns a sink that writes to the client of a raw connection. */
export function rawSink(line: Writable): StreamSink {
  return {
    write: (chunk) => {
      if (!line.writable || line.writableEnded || line.destroyed) return;
      line.write(chunk);
      if (line.writableLength > maxBufferedBytes) line.destroy();
    },
    end: () => line.end(),
    onClose: (listener) => {
      if (line.destroyed) listener();
      else line.once('close', listener);
    },
  };
}

/** Resolves when a connection can take more, or is closed. */
export function drained(socket: Duplex): Promise<void> {
  if (!socket.writableNeedDrain) return Promise.resolve();

  return new Promise((resolve) => {
    const done = () => {
      socket.off('drain', done).off('close', done);
      resolve();
    };
    socket.on('drain', done).on('close', done);
  });
}

/** A client's input on a raw connection. Reading starts once the connection is raw and has a listener. */
export class RawInput {
  readonly #data: ((chunk: Uint8Array) => void)[] = [];
  readonly #end: (() => void)[] = [];
  #socket: Duplex | undefined;
  #rest: Buffer = Buffer.alloc(0);

  /** Attaches the socket once it is raw. `rest` holds the bytes that were already read from it. */
  open(socket: Duplex, rest: Buffer = Buffer.alloc(0)): void {
    this.#socket = socket;
    this.#rest = rest;
    for (const listener of this.#data.splice(0)) this.onData(listener);
    for (const listener of this.#end.splice(0)) this.onEnd(listener);
  }

  onData(listener: (chunk: Uint8Array) => void): void {
    const socket = this.#socket;
    if (!socket) {
      this.#data.push(listener);
      return;
    }
    if (this.#rest.length > 0) listener(this.#rest);
    this.#rest = Buffer.alloc(0);
    socket.on('data', listener);
    socket.resume();
  }

  onEnd(listener: () => void): void {
    if (this.#socket?.readableEnded) listener();
    else if (this.#socket) this.#socket.once('end', listener);
    else this.#end.push(listener);
  }
}
