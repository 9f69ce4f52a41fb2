import type { Cause } from '../dns/protocol';
import type { NetworkLook, NodeLook, ServiceLook } from './model/look';

/** Messages between the topology's page and the extension. What comes from the page is treated as hostile. */

/** How the picture is laid out. */
const views = ['nodes', 'networks', 'table'] as const;
export type View = (typeof views)[number];

/** What is to be done with a thing that was dragged. */
const drops = ['active', 'pause', 'drain'] as const;
export type Drop = (typeof drops)[number];

/** A line of the details: a name and its text. */
export interface Fact {
  readonly name: string;
  readonly text: string;
  /** Another thing of the picture that the text speaks of. */
  readonly key?: number;
}

/** A button of the details; the command is found again by its ID among those that were offered. */
export interface Action {
  readonly id: string;
  readonly title: string;
  /** It changes the swarm, which can only be looked at. */
  readonly disabled?: boolean;
}

/** What is shown beside the picture of the thing that is selected. */
export interface Details {
  readonly key: number;
  readonly kind: string;
  readonly title: string;
  readonly facts: readonly Fact[];
  readonly actions: readonly Action[];
}

/** A place that a question or request came by, with the things of the picture that it stands for. */
export interface Stop {
  readonly title: string;
  readonly detail: string;
  readonly outcome: 'step' | 'hit' | 'miss';
  readonly keys: readonly number[];
  /** Network on whose rail services are meant; -1 for their published ports, 0 for any place. */
  readonly on: number;
}

/** A DNS question or an HTTP request, as it went through the cluster. */
export interface Path {
  readonly title: string;
  readonly outcome: string;
  readonly good: boolean;
  readonly causes: readonly Cause[];
  readonly stops: readonly Stop[];
}

/** What the page has instead of a picture, when there is none. */
export interface Emptiness {
  readonly text: string;
  readonly action?: Action;
}

export type ToPage =
  /** A cluster from its beginning: what the page knew before is over. */
  | {
      readonly kind: 'begin';
      readonly strings: Readonly<Record<string, string>>;
      /** Name of a real cluster; empty for the simulation. */
      readonly real: string;
      /** Whether questions can be traced. */
      readonly traces: boolean;
      readonly empty?: Emptiness;
    }
  | {
      readonly kind: 'things';
      readonly nodes: readonly NodeLook[];
      readonly services: readonly ServiceLook[];
      readonly networks: readonly NetworkLook[];
      readonly gone: readonly number[];
    }
  /** `tasks` as of `packTasks`. */
  | { readonly kind: 'tasks'; readonly tasks: Int32Array; readonly gone: Int32Array; readonly more: boolean }
  /** Another moment is on show. Unless it is `played`, what differs there did not happen. */
  | { readonly kind: 'moment'; readonly played: boolean }
  | { readonly kind: 'details'; readonly details?: Details }
  /** `context` is what menus look at; the menu opens where it was asked for. */
  | { readonly kind: 'menu'; readonly key: number; readonly context: string }
  | { readonly kind: 'path'; readonly path?: Path }
  | { readonly kind: 'select'; readonly key: number }
  | { readonly kind: 'told'; readonly message: string }
  /** A command of the palette that the page has to do. */
  | { readonly kind: 'do'; readonly what: 'find' | 'svg' | 'png' };

export type FromPage =
  | { readonly kind: 'ready' }
  /** The last message with tasks was taken; the next may come. */
  | { readonly kind: 'taken' }
  | { readonly kind: 'select'; readonly key: number }
  | { readonly kind: 'menu'; readonly key: number }
  | { readonly kind: 'run'; readonly key: number; readonly action: string }
  | { readonly kind: 'empty' }
  | { readonly kind: 'drop'; readonly key: number; readonly on: Drop }
  | { readonly kind: 'attach'; readonly service: number; readonly network: number }
  | { readonly kind: 'trace'; readonly from: number; readonly question: string }
  | { readonly kind: 'save'; readonly format: 'svg' | 'png'; readonly data: string };

/** A picture of 60 million characters is more than any editor opens. */
const longestPicture = 60_000_000;

function isKey(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < 2 ** 31;
}

function isText(value: unknown, longest: number): value is string {
  return typeof value === 'string' && value.length <= longest;
}

/** Reads a message of the page; undefined for anything that is not one. */
export function readFromPage(message: unknown): FromPage | undefined {
  if (typeof message !== 'object' || message === null) return undefined;
  const { kind, key, action, on, service, network, from, question, format, data } = message as Record<string, unknown>;
  switch (kind) {
    case 'ready':
    case 'taken':
    case 'empty':
      return { kind };
    case 'select':
    case 'menu':
      return isKey(key) ? { kind, key } : undefined;
    case 'run':
      return isKey(key) && isText(action, 100) ? { kind, key, action } : undefined;
    case 'drop': {
      const known = drops.find((drop) => drop === on);
      return isKey(key) && known ? { kind, key, on: known } : undefined;
    }
    case 'attach':
      return isKey(service) && isKey(network) ? { kind, service, network } : undefined;
    case 'trace':
      return isKey(from) && isText(question, 300) ? { kind, from, question: question.trim() } : undefined;
    case 'save':
      if (!isText(data, longestPicture)) return undefined;
      if (format === 'svg' && data.startsWith('<svg ')) return { kind, format, data };
      return format === 'png' && /^[A-Za-z0-9+/]+={0,2}$/.test(data) ? { kind, format, data } : undefined;
    default:
      return undefined;
  }
}
