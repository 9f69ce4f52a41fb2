import type { MessagePort } from 'node:worker_threads';
import { receiveMessageOnPort } from 'node:worker_threads';
import type { FromSimulation } from './messages';

/** The limit of unread messages: about half a second of reading. */
const maxInFlight = 256;
/** The reader yields to the event loop after this many wall milliseconds. */
const maxTurnMilliseconds = 1;

/**
 * A second channel between two threads, for long lists. The writer needn't wait for the reader, and the reader takes
 * only a few messages in each turn of its event loop.
 */
export class SideChannelWriter {
  readonly #port: Pick<MessagePort, 'postMessage'>;
  readonly #notify: () => void;
  #inFlight = 0;
  readonly #waiting: (() => void)[] = [];

  /** `notify` is called for each message, to announce it on the main channel. */
  constructor(port: Pick<MessagePort, 'postMessage'>, notify: () => void) {
    this.#port = port;
    this.#notify = notify;
  }

  send(message: FromSimulation): void {
    this.#inFlight++;
    this.#port.postMessage(message);
    this.#notify();
  }

  /** Resolves when another message may be sent. */
  async room(): Promise<void> {
    while (this.#inFlight >= maxInFlight) await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  /** Records that the reader has processed `count` messages. */
  acknowledge(count: number): void {
    this.#inFlight -= count;
    for (const resolve of this.#waiting.splice(0)) resolve();
  }
}

export class SideChannelReader {
  readonly #port: MessagePort;
  readonly #take: (message: FromSimulation) => void;
  readonly #taken: (count: number) => void;
  #reading = false;

  /** `take` handles each message, and `taken` acknowledges the handled messages to the writer. */
  constructor(port: MessagePort, take: (message: FromSimulation) => void, taken: (count: number) => void) {
    this.#port = port;
    this.#take = take;
    this.#taken = taken;
  }

  read(): void {
    if (this.#reading) return;
    this.#reading = true;
    setImmediate(() => this.#turn());
  }

  close(): void {
    this.#port.close();
  }

  #turn(): void {
    const began = performance.now();
    let count = 0;
    let next = receiveMessageOnPort(this.#port);
    this.#reading = next !== undefined;
    while (next) {
      this.#take(next.message as FromSimulation);
      count++;
      next = performance.now() - began < maxTurnMilliseconds ? receiveMessageOnPort(this.#port) : undefined;
    }
    if (count === 0) return;
    this.#taken(count);
    setImmediate(() => this.#turn());
  }
}
