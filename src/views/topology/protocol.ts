import { isRecord, isText } from '../../formats/collections';
import type { MapConnection, MapService } from '../../trials/connections/map/connection-map';
import type { Cause } from '../dns/protocol';
import type { NetworkItem, NodeItem, ServiceItem } from './model/items';

/** Messages between the topology's webview and its host. The webview's messages are untrusted. */

export const views = ['connections', 'nodes', 'networks', 'table'] as const;
export type View = (typeof views)[number];

/** What a map can show: the running swarm, or the project's files. The files have only the map and its table. */
export const mapSources = ['swarm', 'files'] as const;
export type MapSource = (typeof mapSources)[number];

/** The availabilities that a dragged node can be dropped on. */
const drops = ['active', 'pause', 'drain'] as const;
export type Drop = (typeof drops)[number];

/** A line of the details pane: a name and its text. */
export interface Fact {
  readonly name: string;
  readonly text: string;
  /** The key of the object that the text links to. */
  readonly key?: number;
}

/** A button of the details pane. The host looks its ID up among the offered actions. */
export interface Action {
  readonly id: string;
  readonly title: string;
  /** True if the action would change a read-only swarm. */
  readonly disabled?: boolean;
}

export interface Details {
  readonly key: number;
  readonly kind: string;
  readonly title: string;
  readonly facts: readonly Fact[];
  readonly actions: readonly Action[];
}

/** A step of a traced query or request, with the keys of its objects in the diagram. */
export interface Stop {
  readonly title: string;
  readonly detail: string;
  readonly outcome: 'step' | 'hit' | 'miss';
  readonly keys: readonly number[];
  /**
   * The place where this step's services are drawn: a network's key, -1 for the row of published ports, or 0 for
   * anywhere.
   */
  readonly on: number;
}

/** The path of a DNS query or HTTP request through the cluster. */
export interface Path {
  readonly title: string;
  readonly outcome: string;
  readonly good: boolean;
  readonly causes: readonly Cause[];
  readonly stops: readonly Stop[];
}

/** The message and action that the webview shows instead of a diagram. */
export interface EmptyState {
  readonly text: string;
  readonly action?: Action;
}

/** A connection with translated texts. */
export interface ShownConnection extends MapConnection {
  readonly id: number;
  readonly title: string;
  readonly cause?: string | undefined;
  readonly fix?: string | undefined;
}

/** A repair that has worked on a copy. */
export interface ShownRepair {
  readonly title: string;
  readonly note: string;
}

/** One cause in the list beside a map, with translated texts. */
export interface MapProblem {
  readonly title: string;
  readonly cause: string;
  readonly fix?: string | undefined;
  /** The services that have to change. */
  readonly services: readonly string[];
  /** The IDs of the connections that fail for this cause. */
  readonly connections: readonly number[];
  /** The line of a file that the problem is about, such as `stack.yml:7`, with its ID for the host. */
  readonly line?: { readonly id: number; readonly text: string } | undefined;
}

/** The notes and settings of a map. */
export interface MapState {
  readonly note?: string | undefined;
  /** More sentences, which stay folded behind the note together with the actions. */
  readonly details?: readonly string[];
  /** The buttons beside the note. */
  readonly actions?: readonly Action[] | undefined;
  /** True if the results may no longer hold. The map fades, and its note becomes a warning. */
  readonly isOld?: boolean | undefined;
  /** True while the first results are on their way. */
  readonly isPending?: boolean | undefined;
  /** The version of Docker that the results hold for. */
  readonly engine?: string | undefined;
  /** The stack that the map opens on, with its neighbours. */
  readonly openStack?: string | undefined;
  /** True if the host can't open the line that declares a connection. */
  readonly hasNoFiles?: boolean | undefined;
  /** True if the host answers `findRepair`. */
  readonly hasRepairs?: boolean | undefined;
}

export type ToPage =
  /** Resets the webview for a new cluster. */
  | {
      readonly kind: 'begin';
      readonly strings: Readonly<Record<string, string>>;
      /** The name of a real swarm; empty for a simulation. */
      readonly real: string;
      /** True if queries and requests can be traced. */
      readonly traces: boolean;
      readonly empty?: EmptyState;
      /** Absent if the map has nothing to switch to, as on the website. */
      readonly source?: MapSource | undefined;
    }
  /** A slice of the next map's connections. */
  | { readonly kind: 'connections'; readonly start: number; readonly connections: readonly ShownConnection[] }
  /** Shows the connections that were sent. Without `services`, only the state changes. */
  | {
      readonly kind: 'map';
      readonly state: MapState;
      readonly services?: readonly MapService[];
      readonly problems?: readonly MapProblem[];
    }
  /** Answers `findRepair`. */
  | { readonly kind: 'repair'; readonly id: number; readonly repair?: ShownRepair | undefined }
  /** Switches the view. A default applies only until the user has done something in the webview. */
  | { readonly kind: 'view'; readonly view: View; readonly isDefault?: boolean }
  | {
      readonly kind: 'things';
      readonly nodes: readonly NodeItem[];
      readonly services: readonly ServiceItem[];
      readonly networks: readonly NetworkItem[];
      readonly gone: readonly number[];
    }
  /** `tasks` is packed by `packTasks`. */
  | { readonly kind: 'tasks'; readonly tasks: Int32Array; readonly gone: Int32Array; readonly more: boolean }
  /**
   * Says that the views now show another point in time. The differences are announced as events only during playback
   * (`played`).
   */
  | { readonly kind: 'moment'; readonly played: boolean }
  /** The cause of an outage and the data's age. The text is empty while the data is current. */
  | { readonly kind: 'outage'; readonly text: string; readonly action?: Action }
  | { readonly kind: 'details'; readonly details?: Details }
  /** Opens the requested context menu. `context` holds the keys for its `when` clauses. */
  | { readonly kind: 'menu'; readonly key: number; readonly context: string }
  | { readonly kind: 'path'; readonly path?: Path }
  | { readonly kind: 'select'; readonly key: number }
  | { readonly kind: 'told'; readonly message: string }
  /** A palette command for the webview to run. */
  | { readonly kind: 'do'; readonly what: 'find' | 'svg' | 'png' };

export type FromPage =
  | { readonly kind: 'ready' }
  /** Acknowledges a message with objects or tasks, so that the host sends the next. */
  | { readonly kind: 'taken' }
  | { readonly kind: 'select'; readonly key: number }
  | { readonly kind: 'menu'; readonly key: number }
  | { readonly kind: 'run'; readonly key: number; readonly action: string }
  /** Opens the line that declares a connection. */
  | { readonly kind: 'declaration'; readonly id: number }
  /** Opens the line of a problem. */
  | { readonly kind: 'problemLine'; readonly id: number }
  /** Asks for a connection's repair, or applies it. */
  | { readonly kind: 'findRepair' | 'repair'; readonly id: number }
  | { readonly kind: 'mapAction'; readonly action: string }
  /** Replaces the map of the swarm with that of the files, or the other way round. */
  | { readonly kind: 'switchSource' }
  | { readonly kind: 'empty' }
  | { readonly kind: 'diagnose' }
  | { readonly kind: 'drop'; readonly key: number; readonly on: Drop }
  | { readonly kind: 'attach'; readonly service: number; readonly network: number }
  | { readonly kind: 'trace'; readonly from: number; readonly question: string }
  | { readonly kind: 'save'; readonly format: 'svg' | 'png'; readonly data: string };

/** The size limit for an exported image, in characters. No editor opens a larger file. */
const longestPicture = 60_000_000;

function isKey(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < 2 ** 31;
}

/** Validates a message from the webview. Returns undefined if it is invalid. */
export function readFromPage(message: unknown): FromPage | undefined {
  if (!isRecord(message)) return undefined;
  const { kind, id, key, action, on, service, network, from, question, format, data } = message;
  switch (kind) {
    case 'ready':
    case 'taken':
    case 'switchSource':
    case 'empty':
    case 'diagnose':
      return { kind };
    case 'select':
    case 'menu':
      return isKey(key) ? { kind, key } : undefined;
    case 'run':
      return isKey(key) && isText(action, 100) ? { kind, key, action } : undefined;
    case 'declaration':
    case 'problemLine':
    case 'findRepair':
    case 'repair':
      return isKey(id) ? { kind, id } : undefined;
    case 'mapAction':
      return isText(action, 100) ? { kind, action } : undefined;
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

/** The code of a connection in a map's outline. Its proxy and servers are only guessed from the specs. */
export const untriedCode = 'untried';
