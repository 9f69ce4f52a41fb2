import type { Micros } from './time';

/** A scheduled event. A cancelled event has no `run` callback and is skipped. */
export class QueuedEvent {
  run: (() => void) | undefined;
  readonly #queue: EventQueue;

  constructor(
    queue: EventQueue,
    readonly at: Micros,
    readonly sequence: number,
    run: () => void,
  ) {
    this.#queue = queue;
    this.run = run;
  }

  /** Cancels the event. Does nothing if it already ran. */
  cancel(): void {
    this.#queue.cancel(this);
  }
}

/** A binary heap of events, ordered by time and then by the order in which they were pushed. */
export class EventQueue {
  readonly #heap: QueuedEvent[] = [];
  /**
   * The times of the heap's events, kept in a parallel array because in a large swarm each access to an event misses
   * the CPU cache.
   */
  readonly #times: Micros[] = [];
  #sequence = 0;
  #live = 0;

  get size(): number {
    return this.#live;
  }

  push(at: Micros, run: () => void): QueuedEvent {
    const event = new QueuedEvent(this, at, this.#sequence++, run);
    this.#times.push(at);
    let index = this.#heap.push(event) - 1;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (at >= this.#times[parent]!) break;
      this.#swap(index, parent);
      index = parent;
    }
    this.#live++;
    return event;
  }

  /** Cancels an event. Does nothing if it already ran. */
  cancel(event: QueuedEvent): void {
    if (!event.run) return;
    event.run = undefined;
    this.#live--;
    if (this.#heap.length > 64 && this.#live * 2 < this.#heap.length) this.#compact();
  }

  peek(): QueuedEvent | undefined {
    while (this.#heap.length > 0 && !this.#heap[0]!.run) this.#take();
    return this.#heap[0];
  }

  pop(): QueuedEvent | undefined {
    const event = this.peek();
    if (!event) return undefined;
    this.#take();
    this.#live--;
    return event;
  }

  #take(): void {
    this.#swap(0, this.#heap.length - 1);
    this.#heap.pop();
    this.#times.pop();
    this.#sink(0);
  }

  #sink(start: number): void {
    const { length } = this.#heap;
    for (let index = start, child = 2 * start + 1; child < length; index = child, child = 2 * child + 1) {
      if (child + 1 < length && this.#isBefore(child + 1, child)) child++;
      if (!this.#isBefore(child, index)) break;
      this.#swap(child, index);
    }
  }

  #isBefore(a: number, b: number): boolean {
    return (this.#times[a]! - this.#times[b]! || this.#heap[a]!.sequence - this.#heap[b]!.sequence) < 0;
  }

  #swap(a: number, b: number): void {
    const event = this.#heap[a]!;
    const time = this.#times[a]!;
    this.#heap[a] = this.#heap[b]!;
    this.#times[a] = this.#times[b]!;
    this.#heap[b] = event;
    this.#times[b] = time;
  }

  /** Drops cancelled events, so that many cancelled timers do not pile up. */
  #compact(): void {
    const live = this.#heap.filter((event) => event.run);
    this.#heap.length = this.#times.length = 0;
    for (const event of live) {
      this.#heap.push(event);
      this.#times.push(event.at);
    }
    for (let index = (live.length >> 1) - 1; index >= 0; index--) this.#sink(index);
  }
}
