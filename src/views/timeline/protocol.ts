import { isRecord, isText } from '../../formats/collections';
import type { Column } from './model/axis';

/** Messages between the timeline's webview and its host. `readFromPage` validates the webview's messages. */

/** An event as the timeline shows it. */
export interface EventRow {
  readonly id: number;
  readonly moment: string;
  /** The event's time, as `hh:mm:ss`. */
  readonly time: string;
  /** The event's time, in milliseconds since the epoch. */
  readonly at: number;
  readonly who: string;
  readonly text: string;
  readonly why: string;
  readonly tone: 'asked' | 'bad' | 'plain';
  /** True if the event has an object that the views can show. */
  readonly object: boolean;
}

export interface HistoryChoice {
  readonly id: string;
  readonly label: string;
}

export type ToPage =
  | {
      readonly kind: 'state';
      readonly strings: Readonly<Record<string, string>>;
      /** The present, and the displayed moment if it is earlier, in milliseconds since the epoch. */
      readonly now: number;
      readonly past?: number;
      /** True if another window owns the cluster, and this window can only read it. */
      readonly guest: boolean;
      /** True if the cluster's clock is running, or the past is being played back. */
      readonly running: boolean;
      readonly speed: number;
      /** True while a chosen moment is loading. */
      readonly going: boolean;
      /** True if the moment's nodes, services and tasks are shown, and the rest is still loading. */
      readonly following: boolean;
      /** The reason why only nodes, services and tasks are shown. */
      readonly limit?: string;
      /** The fraction of the history that has been read. */
      readonly read: number;
      readonly columns: readonly Column[];
      readonly events: readonly EventRow[];
      readonly total: number;
      /** The displayed moment, in the format of an event's `moment`. */
      readonly moment?: string;
      readonly detail: boolean;
      /** The name of the object that the events are filtered to. */
      readonly only?: string;
      readonly branches: readonly HistoryChoice[];
    }
  | { readonly kind: 'failed'; readonly message: string };

const plain = ['ready', 'now', 'fork', 'play', 'pause', 'next', 'previous', 'all', 'share', 'tidy'] as const;

export type FromPage =
  | { readonly kind: (typeof plain)[number] }
  /** Goes to a time, in milliseconds since the epoch. */
  | { readonly kind: 'go'; readonly time: number }
  | { readonly kind: 'moment'; readonly moment: string }
  | { readonly kind: 'speed'; readonly speed: number }
  | { readonly kind: 'detail'; readonly on: boolean }
  /** Shows the object of an event. */
  | { readonly kind: 'show'; readonly id: number }
  | { readonly kind: 'return'; readonly branch: string };

/** Validates a message from the webview. Returns undefined if it is invalid. */
export function readFromPage(message: unknown): FromPage | undefined {
  if (!isRecord(message)) return undefined;
  const { kind, time, moment, speed, on, id, branch } = message;
  const known = plain.find((candidate) => candidate === kind);
  if (known) return { kind: known };
  if (kind === 'go' && typeof time === 'number' && Number.isFinite(time) && Math.abs(time) < 8e15)
    return { kind, time };
  if (kind === 'moment' && isText(moment, 100)) return { kind, moment };
  if (kind === 'speed' && typeof speed === 'number' && speed >= 0 && speed <= 100_000) return { kind, speed };
  if (kind === 'detail' && typeof on === 'boolean') return { kind, on };
  if (kind === 'show' && typeof id === 'number') return { kind, id };
  if (kind === 'return' && isText(branch, 100)) return { kind, branch };
  return undefined;
}
