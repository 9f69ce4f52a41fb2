import type { Micros } from '../../runtime';
import { millisecond } from '../../runtime';
import type { HostTimers, Pacer } from '../lifecycle/pacer';
import type { ContainerWire, DnsTransport } from './container-wire';

/** The maximum number of queued messages. Further ones are dropped, as by a full socket buffer. */
const mostWaiting = 1_024;
/** The maximum number of replies that wait for virtual time to pass. */
const mostLate = 4_096;
/** The longest time spent answering before yielding to the event loop. */
const sliceTarget = 4 * millisecond;
/** The interval, in milliseconds, at which a delayed reply polls a paused clock. */
const pausedPollInterval = 100;

type Reply = (message: Uint8Array | undefined) => void;

interface QueuedQuery {
  readonly message: Uint8Array;
  readonly transport: DnsTransport;
  readonly reply: Reply;
}

/** The clocks that time the replies: the cluster's and the host's. */
export interface QueryClocks {
  readonly pacer: Pacer;
  readonly host: HostTimers;
  now(): Micros;
}

/**
 * Queues the DNS messages of one open resolver. Cached answers are sent at once. Other messages are answered at the
 * cluster's current time, in time slices, so that a flood can't block the host.
 */
export class QueryQueue {
  readonly #wire: ContainerWire;
  readonly #pace: QueryClocks;
  #waiting: QueuedQuery[] = [];
  #draining = false;
  readonly #late = new Set<{ cancel: () => void }>();
  #closed = false;

  constructor(wire: ContainerWire, pace: QueryClocks) {
    this.#wire = wire;
    this.#pace = pace;
  }

  /** Returns the cached reply to a UDP message, or undefined if the caller must use `ask`. */
  quick(message: Uint8Array): Uint8Array | undefined {
    return this.#wire.quick(message);
  }

  /** Queues a message. `reply` is called once, with undefined if the message gets no reply. */
  ask(message: Uint8Array, transport: DnsTransport, reply: Reply): void {
    if (this.#closed || this.#waiting.length >= mostWaiting) {
      reply(undefined);
      return;
    }
    this.#waiting.push({ message, transport, reply });
    if (this.#draining) return;
    this.#draining = true;
    void this.#drain();
  }

  /** Drops all pending messages and stops answering. */
  close(): void {
    this.#closed = true;
    for (const late of this.#late) late.cancel();
    this.#late.clear();
    this.#waiting = [];
  }

  async #drain(): Promise<void> {
    const { host } = this.#pace;
    while (this.#waiting.length > 0) {
      await this.#pace.pacer.enter(() => this.#slice());
      if (this.#waiting.length > 0) await new Promise<void>((resolve) => void host.schedule(0, resolve));
    }
    this.#draining = false;
  }

  #slice(): void {
    const { host } = this.#pace;
    const began = host.now();
    let done = 0;
    const waiting = this.#waiting;
    while (done < waiting.length && host.now() - began < sliceTarget) this.#answer(waiting[done++]!);
    if (waiting === this.#waiting) this.#waiting = waiting.slice(done);
  }

  #answer({ message, transport, reply }: QueuedQuery): void {
    const { message: bytes, took } = this.#wire.answer(message, transport);
    if (took === 0 || this.#pace.pacer.speed === 0) reply(bytes);
    else if (this.#late.size < mostLate) this.#wait(this.#pace.now() + took, () => reply(bytes));
    else reply(undefined);
  }

  /** Calls `run` when the virtual time reaches `due`, even if the clock's speed changes meanwhile. */
  #wait(due: Micros, run: () => void): void {
    const late = { cancel: () => {} };
    this.#late.add(late);
    const look = (): void => {
      const { pacer, host } = this.#pace;
      pacer.catchUp();
      const left = due - this.#pace.now();
      if (left <= 0 || pacer.speed === 0) {
        this.#late.delete(late);
        run();
        return;
      }
      const wait = pacer.paused ? pausedPollInterval : Math.max(1, Math.ceil(left / pacer.speed / millisecond));
      late.cancel = host.schedule(wait, look);
    };
    look();
  }
}
