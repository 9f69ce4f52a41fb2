import type { Duplex, Writable } from 'node:stream';
import type { StreamSink } from '../http';

/** Bytes that wait for a client that does not read; then its line is cut. */
export const mostWaiting = 16 * 1024 * 1024;

/** What is said to the client on a raw line. */
export function rawSink(line: Writable): StreamSink {
  return {
    write: (chunk) => {
      if (!line.writable || line.writableEnded || line.destroyed) return;
      line.write(chunk);
      if (line.writableLength > mostWaiting) line.destroy();
    },
    end: () => line.end(),
    onClose: (listener) => {
      if (line.destroyed) listener();
      else line.once('close', listener);
    },
  };
}

/** The client's bytes on a raw line. They are read once the line is raw and somebody listens. */
export class RawInput {
  readonly #data: ((chunk: Uint8Array) => void)[] = [];
  readonly #end: (() => void)[] = [];
  #socket: Duplex | undefined;
  #rest: Buffer = Buffer.alloc(0);

  /** The line has turned raw; `rest` was read of it already. */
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
