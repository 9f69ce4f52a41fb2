import type { MessagePort, Transferable } from 'node:worker_threads';
import type { Micros } from '../../sim';

/** What two threads say to each other: a simulation in one, those who use it in the other. Each request has a number. */

/** One end of a line between threads: a `MessagePort`, a `Worker`, or a worker's own port. */
export interface Port {
  postMessage(message: unknown, transfer?: readonly Transferable[]): void;
  on(event: 'message', listener: (message: unknown) => void): unknown;
}

/** How virtual time goes: what it is now, and virtual seconds a wall second. */
export interface Reading {
  readonly now: Micros;
  readonly speed: number;
}

/** What can be asked of a simulation as a whole. */
export type Deed = 'load' | 'follow' | 'checkpoint' | 'settle' | 'release' | 'sleep' | 'close';

export type ToSimulation =
  | {
      readonly kind: 'ask';
      readonly id: number;
      readonly node: string;
      readonly method: string;
      readonly path: string;
      readonly headers: Readonly<Record<string, string>>;
      readonly body: unknown;
      /** The client may say more. */
      readonly input: boolean;
      /** The answer's JSON is wanted as bytes. */
      readonly bytes: boolean;
    }
  /** `lines` for `load` and `follow`, `milliseconds` of virtual time for `sleep`. */
  | {
      readonly kind: 'do';
      readonly id: number;
      readonly deed: Deed;
      readonly lines?: readonly string[];
      readonly milliseconds?: number;
    }
  /** The answer's stream may begin. */
  | { readonly kind: 'begin'; readonly id: number }
  | { readonly kind: 'input'; readonly id: number; readonly chunk: Uint8Array }
  | { readonly kind: 'end'; readonly id: number }
  /** Nobody waits for this any more. */
  | { readonly kind: 'gone'; readonly id: number }
  /** So many messages of the lane were taken. */
  | { readonly kind: 'taken'; readonly count: number };

/** Members that never change are numbered in batches of up to so many: a member's number is its batch's times this, and its place there. */
export const batchSize = 256;

/** A part of a list: its JSON, or members that never change, by their numbers. */
export type Part =
  | { readonly text: string }
  /** `fresh` has the members whose numbers are new, in their order. */
  | { readonly numbers: readonly number[]; readonly fresh: readonly object[] };

export type FromSimulation =
  | {
      readonly kind: 'answer';
      readonly id: number;
      readonly reading: Reading;
      /** When they are others than before. */
      readonly names?: readonly string[];
      readonly status: number;
      readonly headers: Readonly<Record<string, string>>;
      /** JSON as text. */
      readonly json?: string;
      /** The JSON is the list whose parts came before. */
      readonly list?: boolean;
      readonly text?: string;
      readonly bytes?: Uint8Array;
      readonly stream: boolean;
      readonly hijack?: boolean;
      readonly bare?: boolean;
    }
  | { readonly kind: 'part'; readonly id: number; readonly part: Part }
  /** The members of these batches will never be named again. */
  | { readonly kind: 'forget'; readonly batches: readonly number[] }
  /** Somebody listens to what the client says. */
  | { readonly kind: 'listen'; readonly id: number }
  | { readonly kind: 'chunk'; readonly id: number; readonly chunk: string | Uint8Array }
  | { readonly kind: 'end'; readonly id: number }
  | { readonly kind: 'done'; readonly id: number; readonly reading: Reading; readonly names: readonly string[] }
  /** `node`: no engine answers there. */
  | { readonly kind: 'refused'; readonly id: number; readonly message: string; readonly node?: string }
  /** The journal cannot be kept (why), or it can again. */
  | { readonly kind: 'trouble'; readonly message?: string }
  /** The file was damaged, and is kept under this name; `whole`: nothing of it could be read. */
  | { readonly kind: 'damaged'; readonly aside: string; readonly whole: boolean }
  | { readonly kind: 'unrepeated'; readonly requests: readonly string[] }
  | { readonly kind: 'progress'; readonly share: number }
  | {
      readonly kind: 'open';
      readonly reading: Reading;
      readonly names: readonly string[];
      readonly damage?: string;
      /** Lists come here: see `LaneReader`. */
      readonly lane: MessagePort;
    }
  /** There is a message in the lane. */
  | { readonly kind: 'more' }
  /** `foreign`: the file isn't a stored swarm of this release or an earlier one, and stays as it is. */
  | { readonly kind: 'closed'; readonly message: string; readonly foreign?: boolean };
