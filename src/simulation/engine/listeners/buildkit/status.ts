import { createHash } from 'node:crypto';
import type { Writable } from 'node:stream';
import type { StepDisplay } from '../../../daemon/build/buildkit-progress';
import { maxBufferedBytes } from '../raw-connection';
import { frame } from './grpc';
import type { Fields } from './protobuf';

/** Returns the current time with microsecond precision, because clients order steps by it. */
function now(): Fields {
  const microseconds = Math.floor((performance.timeOrigin + performance.now()) * 1_000);
  return { 1: Math.floor(microseconds / 1e6), 2: (microseconds % 1e6) * 1_000 };
}

/** Sends a build's progress as `Control.Status` messages, and buffers them until the client calls that method. */
export class Status implements StepDisplay {
  readonly #early: Buffer[] = [];
  #earlyBytes = 0;
  #reader: Writable | undefined;
  #steps = 0;
  /** The current step: its digest, name and start time, and whether it was cached. */
  #vertex: { readonly 1: string; readonly 3: string; readonly 4?: number; readonly 5: Fields } | undefined;

  constructor(private readonly ref: string) {}

  attach(reader: Writable): void {
    if (this.#reader) throw new Error(`the progress of ${this.ref} has a reader already`);
    this.#reader = reader;
    for (const message of this.#early.splice(0)) reader.write(message);
  }

  #send(fields: Fields): void {
    const message = frame(fields);
    if (this.#reader) {
      if (this.#reader.writable) this.#reader.write(message);
      return;
    }
    this.#early.push(message);
    this.#earlyBytes += message.length;
  }

  begin(step: string): void {
    // Digests must be unique, because a client that builds several images merges steps with the same digest.
    const digest = createHash('sha256')
      .update(`${this.ref} ${this.#steps++}`)
      .digest('hex');
    this.#vertex = { 1: `sha256:${digest}`, 3: step.slice(0, 65_536), 5: now() };
    this.#send({ 1: this.#vertex });
  }

  note(text: string, bytes = 0): void {
    const time = now();
    this.#send({ 2: { 1: text, 2: this.#vertex?.[1], 4: bytes, 6: time, 7: time, 8: time } });
  }

  /** Sends a line of a step's output. Lines are dropped while the client doesn't read. */
  printed(line: string): void {
    if ((this.#reader?.writableLength ?? this.#earlyBytes) > maxBufferedBytes) return;
    this.#send({ 3: { 1: this.#vertex?.[1], 2: now(), 3: 1, 4: `${line.slice(0, 2 ** 20)}\n` } });
  }

  cached(): void {
    this.#vertex &&= { ...this.#vertex, 4: 1 };
  }

  /** Ends the current step, if there is one. */
  end(error?: string): void {
    if (this.#vertex) this.#send({ 1: { ...this.#vertex, 6: now(), 7: error } });
    this.#vertex = undefined;
  }
}
