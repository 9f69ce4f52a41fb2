import type { FromSimulation, ListPart } from './messages';
import { batchSize } from './messages';

/**
 * The most JSON characters and new items in one part of a list, so that reading the part takes a millisecond or two.
 */
const maxPartCharacters = 50_000;
const maxNewItems = 200;
/** The most items in one part of a list that the receiver already has. */
const maxKnownItems = 10_000;

export interface PartChannel {
  send(message: FromSimulation): void;
  /** Resolves when another message may be sent. */
  room(): Promise<void>;
}

/**
 * The list items that were first sent together in one part. A batch stays in memory as long as any of its items does.
 */
interface Batch {
  readonly number: number;
}

interface BatchPosition {
  readonly batch: Batch;
  readonly index: number;
}

/**
 * Sends lists in parts, so that the receiving thread never blocks. Immutable items are sent once; later lists refer to
 * them by number.
 */
export class ListSender {
  readonly #lane: PartChannel;
  /**
   * The private symbol under which each item stores its batch position. A WeakMap isn't used, because with some 100,000
   * items it caused garbage collection pauses of seconds.
   */
  readonly #place = Symbol('place');
  /** Tracks batches instead of items, because hundreds of thousands of items may be collected at once. */
  readonly #finalizer = new FinalizationRegistry<number>((batch) => this.#forget(batch));
  #forgotten: number[] = [];
  #last = 0;

  constructor(lane: PartChannel) {
    this.#lane = lane;
  }

  async send(id: number, list: readonly unknown[], lasting: boolean): Promise<void> {
    let at = 0;
    while (at < list.length) {
      await this.#lane.room();
      const made = lasting ? this.#members(list as readonly object[], at) : texts(list, at);
      at = made.end;
      this.#lane.send({ kind: 'part', id, part: made.part });
    }
  }

  #members(list: readonly object[], from: number): { readonly part: ListPart; readonly end: number } {
    const numbers: number[] = [];
    const fresh: object[] = [];
    let batch: Batch | undefined;
    let end = from;
    for (; end < list.length && fresh.length < maxNewItems && numbers.length < maxKnownItems; end++) {
      const member = list[end] as { readonly [place: symbol]: BatchPosition | undefined };
      let place = member[this.#place];
      if (!place) {
        batch ??= this.#newBatch();
        place = { batch, index: fresh.length };
        Object.defineProperty(member, this.#place, { value: place });
        fresh.push(member);
      }
      numbers.push(place.batch.number * batchSize + place.index);
    }
    return { part: { numbers, fresh }, end };
  }

  #newBatch(): Batch {
    const batch = { number: this.#last++ };
    this.#finalizer.register(batch, batch.number);
    return batch;
  }

  /** Reports garbage-collected batches in one message, since many are collected at once. */
  #forget(batch: number): void {
    if (this.#forgotten.push(batch) > 1) return;
    setImmediate(() => {
      // Uses the side channel, so that this message arrives after the queued parts that still refer to these batches.
      this.#lane.send({ kind: 'forget', batches: this.#forgotten });
      this.#forgotten = [];
    });
  }
}

function texts(list: readonly unknown[], from: number): { readonly part: ListPart; readonly end: number } {
  const parts: string[] = [];
  let end = from;
  for (let letters = 0; end < list.length && letters < maxPartCharacters; end++) {
    const text = JSON.stringify(list[end]) ?? 'null';
    letters += text.length;
    parts.push(text);
  }
  return { part: { text: `[${parts.join(',')}]` }, end };
}
