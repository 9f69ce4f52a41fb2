import type { ClientCache } from './model/client-cache';
import { clientCaches } from './model/client-cache';
import { isAddress, readTyped } from './model/typed';

/** Messages between the DNS panel's page and the extension. Both sides treat what comes as hostile. */

export const recordTypes = ['A', 'AAAA', 'PTR', 'MX', 'SRV', 'TXT', 'ANY'] as const;
const mostAsks = 1_000;

/** A question as a person puts it. */
export interface Question {
  /** Container ID of who asks. */
  readonly from: string;
  readonly name: string;
  /** The port and path, where the user typed `web:80` or a URL. */
  readonly port?: number;
  readonly path?: string;
  readonly type: string;
  readonly times: number;
  /** What the client that asks does with answers. */
  readonly cache: ClientCache;
}

/** Someone who can ask. */
export interface Asker {
  readonly id: string;
  readonly name: string;
  readonly node: string;
  readonly networks: readonly string[];
}

/** An address with its owner. */
export interface Target {
  readonly address: string;
  readonly kind: 'vip' | 'task' | 'container' | 'gone' | 'unknown';
  readonly owner: string;
  readonly node?: string;
  /** The network of a virtual address, and the tasks that it leads to. */
  readonly network?: string;
  readonly behind?: readonly Target[];
}

/** A button below a cause. Services and networks are named by their IDs. */
export type Fix = { readonly label: string } & (
  | { readonly kind: 'ask'; readonly change: Partial<Question> }
  | { readonly kind: 'connect'; readonly service: string; readonly network: string }
  /** Creates the overlay network `name`, and connects the services to it. */
  | { readonly kind: 'network'; readonly name: string; readonly services: readonly string[] }
  | {
      readonly kind: 'command';
      readonly command: 'showLogs' | 'scaleService' | 'updateService';
      readonly service: string;
    }
);

export interface Cause {
  readonly text: string;
  readonly advice?: string;
  readonly fixes?: readonly Fix[];
  /** It is worth knowing, and nothing fails. */
  readonly isNote?: boolean;
}

/** An answer as people read it. */
export interface Finding {
  readonly name: string;
  /** The container that asked, with its node. */
  readonly from: string;
  readonly sentence: string;
  readonly isGood: boolean;
  readonly targets: readonly Target[];
  readonly causes: readonly Cause[];
}

export interface TraceLine {
  readonly title: string;
  readonly detail: string;
  readonly outcome: 'step' | 'hit' | 'miss';
  /** Where this happens: the container, the engine of its node, outside. A heading stands where it changes. */
  readonly place?: string;
}

/** The answer that one node or service gets to a question that all of them ask. */
export interface NodeAnswer {
  /** The node or service that the row stands for. */
  readonly node: string;
  readonly finding?: Finding;
  /** Name of the container that asked; empty where none could. */
  readonly asker: string;
  readonly answer: string;
  readonly learned: string;
  /** Most nodes say something else. */
  readonly differs: boolean;
  /** The answer has changed since the user asked. */
  readonly isChanged?: boolean;
}

/** The same question from every node or from every service. */
export interface Everywhere {
  readonly by: 'node' | 'service';
  readonly question: Question;
  readonly at: string;
  /** Wall time in milliseconds. */
  readonly answeredAt: number;
  readonly answers: readonly NodeAnswer[];
}

/** A line each time the answer changed. */
export interface WatchLine {
  /** Time of the cluster, hours to seconds. */
  readonly at: string;
  readonly text: string;
  readonly bad: boolean;
  readonly added: readonly Target[];
  readonly removed: readonly Target[];
}

export interface Watched {
  readonly question: Question;
  /** The present answer. */
  readonly finding?: Finding;
  readonly lines: readonly WatchLine[];
}

/** A container's resolver that real programs can ask. */
export interface OpenResolver {
  readonly id: string;
  readonly container: string;
  /** Ready for a terminal. */
  readonly command: string;
}

/** How often each answer came when the same question was asked several times. */
export interface Distribution {
  readonly asked: number;
  /** Per address: how often it came first, and in how many answers it was at all. */
  readonly addresses: readonly { readonly address: string; readonly first: number; readonly present: number }[];
  /** Replies without any address, by what they were: NXDOMAIN, silence, ... */
  readonly others: readonly { readonly outcome: string; readonly count: number }[];
}

/** An answered question, as kept in the history. */
export interface Answer {
  readonly question: Question;
  /** Name of the container that asked; empty where none could. */
  readonly asker: string;
  /** ID of the service whose row the user asked on. Any task that shares a network with it may ask. */
  readonly service?: string;
  /** Wall time in milliseconds. Answers that earlier releases stored don't have it. */
  readonly answeredAt?: number;
  /** The result when the user asked, once the answer has followed the swarm. */
  readonly first?: { readonly result: string; readonly ends: readonly Target[] };
  /** Answers that earlier releases stored don't have it. */
  readonly finding?: Finding;
  /** The real swarm from whose copy the answer comes. */
  readonly expectedOn?: string;
  /** The real swarm's own answer, and how it compares. */
  readonly real?: { readonly finding: Finding; readonly verdict: Cause; readonly text: string };
  /** The first reply as dig prints it. */
  readonly text: string;
  readonly trace: readonly TraceLine[];
  readonly outcome: string;
  readonly distribution?: Distribution;
  /** What the client's cache had to do with it. */
  readonly note?: string;
  /** The client goes on with an answer that is no longer right. */
  readonly stale?: boolean;
}

export type ToPage =
  | {
      readonly kind: 'state';
      readonly askers: readonly Asker[];
      readonly selected: string;
      readonly names: readonly string[];
      readonly history: readonly (Answer & { readonly result: string })[];
      /** The reason why the answer in front doesn't follow the simulation at the moment. */
      readonly halted?: string;
      /** Whether a question is still being asked. */
      readonly busy: boolean;
      readonly everywhere?: Everywhere;
      readonly watch?: Watched;
      /** Name of the current real swarm; empty for a simulation. */
      readonly real: string;
      readonly readOnly: boolean;
      /** Whether a resolver can be opened to programs of this machine. */
      readonly opensResolvers: boolean;
      readonly resolvers: readonly OpenResolver[];
      readonly strings: Readonly<Record<string, string>>;
    }
  | { readonly kind: 'busy'; readonly done: number; readonly of: number }
  /** Brings the newest answer of this kind to the front. */
  | { readonly kind: 'show'; readonly what: 'answer' | 'everywhere' | 'watch' }
  /** Said aloud and shown beside the buttons. */
  | { readonly kind: 'told'; readonly message: string }
  | { readonly kind: 'failed'; readonly message: string }
  /** Fills the form. */
  | { readonly kind: 'fill'; readonly from?: string; readonly name?: string; readonly type?: string };

const aboutQuestion = ['ask', 'askForReal', 'everyNode', 'everyService', 'watch', 'copyDig', 'openResolver'] as const;

export type FromPage =
  | { readonly kind: 'ready' }
  | { readonly kind: 'select'; readonly from: string }
  | { readonly kind: (typeof aboutQuestion)[number]; readonly question: Question }
  /** The user pressed the button of a fix. The host runs only fixes that it has offered. */
  | { readonly kind: 'fix'; readonly label: string }
  | { readonly kind: 'unwatch' }
  /** The user brought this answer of the history to the front. */
  | { readonly kind: 'front'; readonly index: number }
  /** Asks for a service's name from a task that shares a network with it. */
  | { readonly kind: 'askNear'; readonly name: string }
  | { readonly kind: 'closeResolver' | 'copyResolver'; readonly id: string }
  | { readonly kind: 'createService' }
  | { readonly kind: 'cancel' }
  | { readonly kind: 'clear' };

function isText(value: unknown, longest: number): value is string {
  return typeof value === 'string' && value.length <= longest;
}

/** Reads a message of the page; undefined for anything that is not one. */
export function readFromPage(message: unknown): FromPage | undefined {
  if (typeof message !== 'object' || message === null) return undefined;
  const { kind, from, question, id, label, index, name } = message as Record<string, unknown>;
  if (kind === 'ready' || kind === 'cancel' || kind === 'clear' || kind === 'unwatch') return { kind };
  if (kind === 'createService') return { kind };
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

/** Reads a question from a page, a command's argument or stored history; undefined when it is none. */
export function readQuestion(value: unknown): Question | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const { from, name, type = 'A', times = 1, cache = 'none' } = value as Record<string, unknown>;
  if (!isText(from, 200) || !isText(name, 300) || !isText(type, 20)) return undefined;
  if (typeof times !== 'number' || !Number.isInteger(times) || times < 1 || times > mostAsks) return undefined;
  const kept = clientCaches.find((known) => known === cache);
  if (!kept) return undefined;
  const { host, ...request } = readTyped(name);
  const wanted = type.trim().toUpperCase();
  return { from, cache: kept, name: host, ...request, type: isAddress(host) ? 'PTR' : wanted, times };
}
