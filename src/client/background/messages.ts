import type { MessagePort, Transferable } from 'node:worker_threads';
import type { Micros } from '../../simulation/runtime';

/** Messages between the simulation's thread and its clients. Each request has a number. */

/** One end of a channel between threads: a `MessagePort`, a `Worker`, or a worker's own port. */
export interface Port {
  postMessage(message: unknown, transfer?: readonly Transferable[]): void;
  on(event: 'message', listener: (message: unknown) => void): unknown;
}

/** The current virtual time, and its speed in virtual seconds per wall second. */
export interface ClockReading {
  readonly now: Micros;
  readonly speed: number;
}

/** An operation on the whole simulation. */
export type SimulationCommand = 'load' | 'follow' | 'checkpoint' | 'settle' | 'release' | 'sleep' | 'close';

export type ToSimulation =
  | {
      readonly kind: 'ask';
      readonly id: number;
      readonly node: string;
      readonly method: string;
      readonly path: string;
      readonly headers: Readonly<Record<string, string>>;
      readonly body: unknown;
      /** True if the client may send input after the request. */
      readonly input: boolean;
      /** True if the response's JSON is wanted as bytes. */
      readonly bytes: boolean;
    }
  /**
   * A command for the whole simulation. `load` and `follow` take `lines`; `sleep` takes `milliseconds` of virtual time.
   */
  | {
      readonly kind: 'do';
      readonly id: number;
      readonly command: SimulationCommand;
      readonly lines?: readonly string[];
      readonly milliseconds?: number;
    }
  | { readonly kind: 'begin'; readonly id: number }
  | { readonly kind: 'input'; readonly id: number; readonly chunk: Uint8Array }
  | { readonly kind: 'end'; readonly id: number }
  /** The client cancelled the request. */
  | { readonly kind: 'gone'; readonly id: number }
  /** Acknowledges `count` messages of the side channel. */
  | { readonly kind: 'taken'; readonly count: number };

/** The most immutable items in a batch. An item's number is `batch * batchSize + index`. */
export const batchSize = 256;

/** A part of a list: either JSON text or the numbers of immutable items. */
export type ListPart =
  | { readonly text: string }
  /** A part made of item numbers. `fresh` holds the items that are sent for the first time, in order. */
  | { readonly numbers: readonly number[]; readonly fresh: readonly object[] };

export type FromSimulation =
  | {
      readonly kind: 'answer';
      readonly id: number;
      readonly reading: ClockReading;
      /** The machines' names, sent only when they have changed. */
      readonly names?: readonly string[];
      readonly status: number;
      readonly headers: Readonly<Record<string, string>>;
      readonly json?: string;
      /** True if the body is the list whose parts were sent before this message. */
      readonly list?: boolean;
      readonly text?: string;
      readonly bytes?: Uint8Array;
      readonly stream: boolean;
      readonly hijack?: boolean;
      readonly bare?: boolean;
    }
  | { readonly kind: 'part'; readonly id: number; readonly part: ListPart }
  /** Tells the receiver that it may drop the cached list items of these batches. */
  | { readonly kind: 'forget'; readonly batches: readonly number[] }
  /** The engine has started to read the client's input. */
  | { readonly kind: 'listen'; readonly id: number }
  | { readonly kind: 'chunk'; readonly id: number; readonly chunk: string | Uint8Array }
  | { readonly kind: 'end'; readonly id: number }
  | { readonly kind: 'done'; readonly id: number; readonly reading: ClockReading; readonly names: readonly string[] }
  /** The request failed. `node` is set if that node's engine is unreachable. */
  | { readonly kind: 'refused'; readonly id: number; readonly message: string; readonly node?: string }
  /** Reports why the journal can't be written. Without `message`, reports that writing works again. */
  | { readonly kind: 'trouble'; readonly message?: string }
  /**
   * The journal file was damaged, and was saved under the name in `aside`. `whole` is true if nothing could be read.
   */
  | { readonly kind: 'damaged'; readonly aside: string; readonly whole: boolean }
  | { readonly kind: 'unrepeated'; readonly requests: readonly string[] }
  | { readonly kind: 'progress'; readonly share: number }
  | {
      readonly kind: 'open';
      readonly reading: ClockReading;
      readonly names: readonly string[];
      readonly damage?: string;
      /** The port on which lists arrive: see `SideChannelReader`. */
      readonly lane: MessagePort;
    }
  | { readonly kind: 'more' }
  /**
   * Opening failed. `foreign` is true if the file isn't a swarm stored by this or an earlier release; it is left
   * unchanged.
   */
  | { readonly kind: 'closed'; readonly message: string; readonly foreign?: boolean };
