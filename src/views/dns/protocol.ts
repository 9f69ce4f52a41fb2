import type { LabAddress } from '../../api';
import { isRecord, isText } from '../../formats/collections';
import type { NetworkStep } from '../../problems/fix';
import type { ClientCache } from './model/client-cache';
import { clientCaches } from './model/client-cache';
import { isAddress, parseQueryInput } from './model/query-input';

/** Messages between the DNS panel's webview and its host. Both sides treat messages as untrusted. */

export const recordTypes = ['A', 'AAAA', 'PTR', 'MX', 'SRV', 'TXT', 'ANY'] as const;
const maxQueries = 1_000;

/** A DNS query as the user enters it. */
export interface Question {
  /** The ID of the container that sends the query. */
  readonly from: string;
  readonly name: string;
  /** The port and path, if the user typed `web:80` or a URL. */
  readonly port?: number;
  readonly path?: string;
  readonly type: string;
  readonly times: number;
  readonly cache: ClientCache;
}

/** A running container that can send DNS queries. */
export interface Asker {
  readonly id: string;
  readonly name: string;
  readonly node: string;
  readonly networks: readonly string[];
  /** Set for a container without a service. */
  readonly addresses?: readonly LabAddress[];
}

export interface Target {
  readonly address: string;
  readonly kind: 'vip' | 'old-vip' | 'task' | 'container' | 'gone' | 'unknown';
  readonly owner: string;
  readonly node?: string;
  /** A VIP's network, and the tasks behind the VIP. */
  readonly network?: string;
  readonly behind?: readonly Target[];
}

/** A button that fixes the cause of a DNS failure. A command's service is given by ID. */
export type Fix = { readonly label: string } & (
  | { readonly kind: 'ask'; readonly change: Partial<Question> }
  /** Ends the silence of the views in a mystery. */
  | { readonly kind: 'explain' }
  /** Adds services to a network, so that `name` resolves for `client`. */
  | { readonly kind: 'join'; readonly steps: readonly NetworkStep[]; readonly client: string; readonly name: string }
  /** Offers the map's repair. Only its trial decides which service changes. */
  | ({ readonly kind: 'repair'; readonly client: string } & Pick<Question, 'name' | 'port'>)
  | {
      readonly kind: 'command';
      readonly command: 'showLogs' | 'scaleService' | 'updateService';
      readonly service: string;
    }
);

export interface Cause {
  readonly text: string;
  /** The failure's cause in a few words, for the history list. */
  readonly brief?: string;
  /** Causes with the same topic are cases of one fault. The default is `brief`, or else the text. */
  readonly topic?: string;
  readonly advice?: string;
  /** Explains a term that the text rests on. */
  readonly hover?: string;
  readonly fixes?: readonly Fix[];
  /** True if this is only a note, and nothing fails. */
  readonly isNote?: boolean;
}

/** A DNS answer, explained for the user. */
export interface Explanation {
  readonly name: string;
  /** The container that sent the query, with its node. */
  readonly from: string;
  readonly sentence: string;
  readonly isGood: boolean;
  /** True if nothing listens on the query's port. */
  readonly isRefused?: boolean;
  /** Set if the answer lacks some of a service's running tasks. `names` lists those. */
  readonly lack?: { readonly service: string; readonly known: number; readonly all: number; readonly names: string };
  readonly targets: readonly Target[];
  readonly causes: readonly Cause[];
}

export interface TraceLine {
  readonly title: string;
  readonly detail: string;
  readonly outcome: 'step' | 'hit' | 'miss';
  /**
   * The place of a lookup step: the container, its node's engine, or outside the swarm. Each change of place gets a
   * heading.
   */
  readonly place?: string;
}

/** A service, or a container without one, and the nodes on which it asked. */
export interface Client {
  readonly name: string;
  readonly nodes: readonly string[];
}

/** An answer, and all that got it. */
export interface AnswerRow {
  readonly clients: readonly Client[];
  /** The answer in two or three words. */
  readonly result: string;
  readonly finding: Explanation;
  /** True if the answer isn't the expected one, or one of the row's services gets a better one on another node. */
  readonly differs: boolean;
  /** True if the answer has changed since the user asked. */
  readonly isChanged?: boolean;
}

/** The answers to one DNS query from each service on each of its nodes. */
export interface AnswerTable {
  readonly question: Question;
  readonly at: string;
  /** The wall time of the answers, in milliseconds. */
  readonly answeredAt: number;
  readonly rows: readonly AnswerRow[];
  /** True if a real swarm's own tasks have answered. */
  readonly isReal?: boolean;
  /** The causes of all rows, each once. */
  readonly causes: readonly Cause[];
  /** The services without a running task, and those that a cancelled query didn't reach. */
  readonly unasked: readonly string[];
}

/** A log line of a watched name, added when its answer changes. */
export interface WatchLine {
  /** The cluster's time, as `hh:mm:ss`. */
  readonly at: string;
  readonly text: string;
  readonly bad: boolean;
  readonly added: readonly Target[];
  readonly removed: readonly Target[];
}

export interface WatchState {
  readonly question: Question;
  readonly finding?: Explanation;
  readonly lines: readonly WatchLine[];
}

/** A container's DNS resolver that real programs on the user's computer can query. */
export interface OpenResolver {
  readonly id: string;
  readonly container: string;
  /** The `dig` command that queries the resolver. */
  readonly command: string;
}

/** The counts of the answers to a repeated DNS query. */
export interface Distribution {
  readonly asked: number;
  /** For each address, the number of answers that had it first, and that had it at all. */
  readonly addresses: readonly { readonly address: string; readonly first: number; readonly present: number }[];
  /** The counts of replies without an address, by outcome, such as NXDOMAIN. */
  readonly others: readonly { readonly outcome: string; readonly count: number }[];
}

/** An answered DNS query, as stored in the panel's history. */
export interface Answer {
  readonly question: Question;
  /** The name of the container that sent the query; empty if there was none. */
  readonly asker: string;
  /**
   * The ID of the service whose tree row the query was started from. Any task that shares a network with that service
   * may repeat the query.
   */
  readonly service?: string;
  /** The wall time of the answer, in milliseconds, if it is known. */
  readonly answeredAt?: number;
  /** The original result, set once the answer has been updated after a change in the swarm. */
  readonly first?: { readonly result: string; readonly ends: readonly Target[] };
  readonly finding: Explanation;
  /** The name of the real swarm, if the answer came from its simulated copy. */
  readonly expectedOn?: string;
  /** The real swarm's own answer, and its comparison with the expected answer. */
  readonly real?: { readonly finding: Explanation; readonly verdict: Cause; readonly text: string };
  /** The first reply as dig prints it. */
  readonly text: string;
  readonly trace: readonly TraceLine[];
  readonly outcome: string;
  readonly distribution?: Distribution;
  readonly note?: string;
  /** True if the client still uses an outdated answer from its cache. */
  readonly stale?: boolean;
}

export type ToPage =
  | { readonly kind: 'declared'; readonly names: readonly string[] }
  | {
      readonly kind: 'state';
      readonly askers: readonly Asker[];
      readonly selected: string;
      /** The names that the selected container's service declares. */
      readonly declared: readonly string[];
      readonly names: readonly string[];
      /** What the panel says while no container runs. Its button sends `start`. */
      readonly start: { readonly text: string; readonly button?: string };
      readonly history: readonly (Answer & { readonly result: string })[];
      /** The reason why the displayed answer isn't being updated at present. */
      readonly halted?: string;
      /** True while a query is running. */
      readonly busy: boolean;
      readonly everywhere?: AnswerTable;
      readonly watch?: WatchState;
      /** The name of the current real swarm; empty for a simulation. */
      readonly real: string;
      readonly readOnly: boolean;
      /** True if a container's resolver can be opened to programs on this machine. */
      readonly opensResolvers: boolean;
      readonly resolvers: readonly OpenResolver[];
      readonly strings: Readonly<Record<string, string>>;
    }
  | { readonly kind: 'busy'; readonly done: number; readonly of: number }
  /** Displays the newest result of this kind. */
  | { readonly kind: 'show'; readonly what: 'answer' | 'everywhere' | 'watch' }
  /** A status message, shown beside the buttons and announced by screen readers. */
  | { readonly kind: 'told'; readonly message: string }
  | { readonly kind: 'failed'; readonly message: string }
  /** The banner about a swarm that doesn't answer. An empty text removes it. */
  | { readonly kind: 'outage'; readonly text: string; readonly title: string }
  | { readonly kind: 'fill'; readonly from?: string; readonly name?: string; readonly type?: string };

export type PanelState = Extract<ToPage, { kind: 'state' }>;

const aboutQuestion = ['ask', 'askForReal', 'everywhere', 'watch', 'copyDig', 'openResolver'] as const;

export type FromPage =
  | { readonly kind: 'ready' }
  | { readonly kind: 'select'; readonly from: string }
  | { readonly kind: (typeof aboutQuestion)[number]; readonly question: Question }
  /** The user pressed the button of a fix. The host runs only fixes that it has offered. */
  | { readonly kind: 'fix'; readonly label: string }
  | { readonly kind: 'unwatch' }
  /** The user selected this answer in the history. */
  | { readonly kind: 'front'; readonly index: number }
  /** Asks for a service's name from a task that shares a network with it. */
  | { readonly kind: 'askNear'; readonly name: string }
  | { readonly kind: 'closeResolver' | 'copyResolver'; readonly id: string }
  | { readonly kind: 'start' }
  | { readonly kind: 'cancel' }
  | { readonly kind: 'clear' };

/** Validates a message from the webview. Returns undefined if it is invalid. */
export function readFromPage(message: unknown): FromPage | undefined {
  if (!isRecord(message)) return undefined;
  const { kind, from, question, id, label, index, name } = message;
  if (kind === 'ready' || kind === 'cancel' || kind === 'clear' || kind === 'unwatch') return { kind };
  if (kind === 'start') return { kind };
  if (kind === 'select' && isText(from, 200)) return { kind, from };
  if ((kind === 'closeResolver' || kind === 'copyResolver') && isText(id, 200)) return { kind, id };
  if (kind === 'fix' && isText(label, 1_000)) return { kind, label };
  if (kind === 'front' && Number.isInteger(index)) return { kind, index: index as number };
  if (kind === 'askNear' && isText(name, 300)) return { kind, name };
  const about = aboutQuestion.find((known) => known === kind);
  if (about) {
    const read = readQuestion(question);
    return read && { kind: about, question: read };
  }
  return undefined;
}

/** Validates a query from the webview, a command or the stored history. Returns undefined if it is invalid. */
export function readQuestion(value: unknown): Question | undefined {
  if (!isRecord(value)) return undefined;
  const { from, name, type = 'A', times = 1, cache = 'none' } = value;
  if (!isText(from, 200) || !isText(name, 300) || !isText(type, 20)) return undefined;
  if (typeof times !== 'number' || !Number.isInteger(times) || times < 1 || times > maxQueries) return undefined;
  const kept = clientCaches.find((known) => known === cache);
  if (!kept) return undefined;
  const { host, ...request } = parseQueryInput(name);
  const wanted = type.trim().toUpperCase();
  return { from, cache: kept, name: host, ...request, type: isAddress(host) ? 'PTR' : wanted, times };
}
