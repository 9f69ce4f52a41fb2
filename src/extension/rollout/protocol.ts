import { isRecord, isText } from '../../formats/collections';
import type { KnobName, Knobs } from './model/knob-names';
import { knobNames } from './model/knob-names';
import type { RolloutChart } from './model/rollout-chart';

/** Messages between the rollout player's page and the extension. The page's messages are untrusted. */

/** The index of one of the two configurations that are compared side by side. */
export type Side = 0 | 1;

export type View = 'plan' | 'past';

/** The page's state, which survives a reload. */
export interface SavedState {
  /** The service's ID. */
  readonly service: string;
  readonly view: View;
  readonly form: 'picture' | 'table';
}

export function readSavedState(value: unknown): SavedState | undefined {
  const { service, view, form } = (value ?? {}) as Record<string, unknown>;
  if (!isText(service, 100)) return undefined;
  return { service, view: view === 'past' ? 'past' : 'plan', form: form === 'table' ? 'table' : 'picture' };
}

export interface PastUpdate {
  readonly at: string;
  readonly label: string;
}

/** The texts that say to what a rollback would return the service. */
export interface RollbackOffer {
  readonly label: string;
  readonly effect: string;
}

export type ToPage =
  | {
      readonly kind: 'begin';
      readonly strings: Readonly<Record<string, string>>;
      readonly id: string;
      readonly service: string;
      /** The real cluster's name; empty for the simulation. */
      readonly real: string;
      readonly readOnly: boolean;
      readonly knobs: Knobs;
      readonly past: boolean;
      readonly view: View;
    }
  /** The predicted update for some settings. `asked` is the request's sequence number. */
  | {
      readonly kind: 'plan';
      readonly side: Side;
      readonly asked: number;
      readonly rolloutChart: RolloutChart;
      readonly command: string;
      readonly outage: string | undefined;
      readonly notes: readonly string[];
    }
  | {
      readonly kind: 'wrong';
      readonly side: Side;
      readonly asked: number;
      readonly message: string;
      readonly fields: Partial<Record<KnobName, string>>;
    }
  /** The running or last update, or an older one if `earlier` is set. */
  | { readonly kind: 'past'; readonly rolloutChart: RolloutChart; readonly earlier?: boolean }
  /** A service without a previous spec has no offer. */
  | { readonly kind: 'rollback'; readonly offer: RollbackOffer | undefined }
  /** All recorded updates, newest first. Their start time `at` identifies them. */
  | { readonly kind: 'updates'; readonly updates: readonly PastUpdate[] }
  | { readonly kind: 'outage'; readonly text: string; readonly title: string }
  | { readonly kind: 'gone'; readonly message: string };

export type FromPage =
  | { readonly kind: 'ready' }
  | { readonly kind: 'diagnose' }
  /** Requests the update that started at `at`, or the list of updates if `at` is absent. */
  | { readonly kind: 'past'; readonly at?: string }
  | {
      readonly kind: 'try' | 'apply' | 'keep' | 'copy';
      readonly side: Side;
      readonly asked: number;
      readonly knobs: Knobs;
      readonly fails: boolean;
    }
  | { readonly kind: 'rollback' };

/** Validates a message from the page. Returns undefined if it is invalid. */
export function readFromPage(message: unknown): FromPage | undefined {
  if (!isRecord(message)) return undefined;
  const { kind, at, side, asked, knobs, fails } = message;
  if (kind === 'ready' || kind === 'rollback') return { kind };
  if (kind === 'past') return isText(at, 40) ? { kind, at } : { kind };
  if (kind !== 'try' && kind !== 'apply' && kind !== 'keep' && kind !== 'copy') return undefined;
  if ((side !== 0 && side !== 1) || typeof asked !== 'number' || typeof fails !== 'boolean') return undefined;
  if (!isRecord(knobs)) return undefined;
  const texts = knobNames.map((name) => [name, knobs[name]] as const);
  if (!texts.every(([, text]) => isText(text, 500))) return undefined;
  return { kind, side, asked, fails, knobs: Object.fromEntries(texts) as unknown as Knobs };
}
