import type { Film } from './model/film';
import type { KnobName, Knobs } from './model/knob-names';
import { knobNames } from './model/knob-names';

/** Messages between the rollout player's page and the extension. What comes from the page is treated as hostile. */

/** One of the two settings that are looked at side by side. */
export type Side = 0 | 1;

export type View = 'plan' | 'past';

/** What the page keeps for the time after a reload. */
export interface Kept {
  /** ID of the service. */
  readonly service: string;
  readonly view: View;
  readonly form: 'picture' | 'table';
}

/** Reads what was kept; undefined for anything else. */
export function readKept(value: unknown): Kept | undefined {
  const { service, view, form } = (value ?? {}) as Record<string, unknown>;
  if (typeof service !== 'string' || service.length > 100) return undefined;
  return { service, view: view === 'past' ? 'past' : 'plan', form: form === 'table' ? 'table' : 'picture' };
}

export interface PastUpdate {
  readonly at: string;
  readonly label: string;
}

export type ToPage =
  | {
      readonly kind: 'begin';
      readonly strings: Readonly<Record<string, string>>;
      readonly id: string;
      readonly service: string;
      /** Name of a real cluster; empty for the simulation. */
      readonly real: string;
      /** The swarm can only be looked at. */
      readonly readOnly: boolean;
      readonly knobs: Knobs;
      readonly past: boolean;
      readonly view: View;
    }
  /** What an update with some settings would do. `asked` is the number of the question. */
  | {
      readonly kind: 'plan';
      readonly side: Side;
      readonly asked: number;
      readonly film: Film;
      /** The docker command that makes this update. */
      readonly command: string;
      readonly notes: readonly string[];
    }
  | {
      readonly kind: 'wrong';
      readonly side: Side;
      readonly asked: number;
      readonly message: string;
      readonly fields: Partial<Record<KnobName, string>>;
    }
  /** The running update, or the last one; `earlier`: one before that. */
  | { readonly kind: 'past'; readonly film: Film; readonly earlier?: boolean }
  /** All updates that are remembered, the last one first. `at` names them. */
  | { readonly kind: 'updates'; readonly updates: readonly PastUpdate[] }
  | { readonly kind: 'gone'; readonly message: string };

export type FromPage =
  | { readonly kind: 'ready' }
  /** The update that began then is wanted; without a time all of them are asked for. */
  | { readonly kind: 'past'; readonly at?: string }
  | {
      readonly kind: 'try' | 'apply' | 'keep' | 'copy';
      readonly side: Side;
      readonly asked: number;
      readonly knobs: Knobs;
      readonly fails: boolean;
    }
  | { readonly kind: 'rollback' };

/** Reads a message of the page; undefined for anything that is not one. */
export function readFromPage(message: unknown): FromPage | undefined {
  if (typeof message !== 'object' || message === null) return undefined;
  const { kind, side, asked, knobs, fails } = message as Record<string, unknown>;
  if (kind === 'ready' || kind === 'rollback') return { kind };
  if (kind === 'past') {
    const { at } = message as Record<string, unknown>;
    return typeof at === 'string' && at.length <= 40 ? { kind, at } : { kind };
  }
  if (kind !== 'try' && kind !== 'apply' && kind !== 'keep' && kind !== 'copy') return undefined;
  if ((side !== 0 && side !== 1) || typeof asked !== 'number' || typeof fails !== 'boolean') return undefined;
  if (typeof knobs !== 'object' || knobs === null) return undefined;
  const texts = knobNames.map((name) => [name, (knobs as Record<string, unknown>)[name]] as const);
  if (!texts.every(([, text]) => typeof text === 'string' && text.length <= 500)) return undefined;
  return { kind, side, asked, fails, knobs: Object.fromEntries(texts) as unknown as Knobs };
}
