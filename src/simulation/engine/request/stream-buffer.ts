import type { StreamSink } from '../http';

/**
 * Buffers a handler's output until the client's connection is ready. So a stream starts at its request's virtual time,
 * however late the socket is ready.
 */
export class StreamBuffer implements StreamSink {
  readonly #held: (string | Uint8Array)[] = [];
  readonly #listeners: (() => void)[] = [];
  #target: StreamSink | undefined;
  #ended = false;
  #closed = false;

  write(chunk: string | Uint8Array): void {
    if (this.#ended || this.#closed) return;
    if (this.#target) this.#target.write(chunk);
    else this.#held.push(chunk);
  }

  end(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#target?.end();
    this.close();
  }

  onClose(listener: () => void): void {
    if (this.#closed) listener();
    else this.#listeners.push(listener);
  }

  /** Closes the buffer after a disconnect or the stream's end, and calls the listeners once. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    for (const listener of this.#listeners.splice(0)) listener();
  }

  /** Attaches the client's sink. Its disconnect calls `gone`, which by default closes the buffer. */
  connect(target: StreamSink, gone: () => void = () => this.close()): void {
    this.#target = target;
    for (const chunk of this.#held.splice(0)) target.write(chunk);
    if (this.#ended) target.end();
    else target.onClose(gone);
  }
}
