// What people read about files, a trial or a swarm. A report decides the order and what is folded, and a presenter only draws it.

import type { FileLine } from '../../formats/file-line';
import type { Message } from '../../formats/message';
import type { Level } from '../../problems/judgement';
import type { Problem, Severity } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import type { ConnectionQuestion } from '../connections/connection';
import type { ArrowStatus } from '../connections/map/connection-map';
import { isConnectionProblem } from '../plan/connection-problem';

export type Mood = 'good' | 'warn' | 'bad';

/** Puts a message into the reader's language. */
export type Words = (message: Message) => string;

/** One fact in the reader's language. Its texts contain the user's words unescaped. */
export interface Entry {
  readonly message: string;
  /** The line to look at comes first. */
  readonly places?: readonly FileLine[] | undefined;
  readonly evidence?: readonly string[] | undefined;
  /** The connections, services or lines that share this entry's cause. */
  readonly affects?: readonly Entry[];
  readonly fix?: string | undefined;
  readonly code?: string | undefined;
  /** The result, if the entry is a connection in a list of results. */
  readonly status?: ArrowStatus;
  readonly isCommand?: boolean;
  /** A command that applies the fix. */
  readonly command?: string | undefined;
  /** Set in the reports of `check` and `doctor`, whose released lines name it. */
  readonly severity?: Severity;
  /** The service in whose containers the paths in the texts are. */
  readonly service?: string | undefined;
  readonly question?: ConnectionQuestion | undefined;
}

/** The order of a report's problems, the worst first. `harm` and `doubt` take those that have no rank of their own. */
export const ranks = [
  'refusal',
  'quorum',
  'failure',
  'deletion',
  'data',
  'outage',
  'value',
  'connection',
  'harm',
  'revert',
  'doubt',
  'error',
  'old-connection',
] as const;
export type Rank = (typeof ranks)[number];

/** True for the problems that the swarm has without the change too. */
export const isOldFault = (rank: Rank): boolean => rank === 'error' || rank === 'old-connection';

/** The entry for all problems with one cause, with the gate's decision. */
export interface ReportedProblem extends Entry {
  readonly rank: Rank;
  readonly level?: Level | undefined;
  readonly services: readonly string[];
  /** A shorter form of the message, for a dialog. */
  readonly summary?: string;
  readonly clause?: string | undefined;
  readonly mood: Mood;
  /** Set if it stops the deployment, or is accepted. */
  readonly gate?: GateMark | undefined;
}

export interface GateMark {
  readonly isAccepted: boolean;
  /** The value for `--accept`. */
  readonly acceptance: string;
  /** The comments that would accept it, if each of its problems has one. */
  readonly comments?: readonly string[];
}

export function entryOf(problem: Problem, words: Words): Entry {
  const { code, message, places = [], evidence, fix } = problem;
  const question = isConnectionProblem(problem) ? (problem.change ?? problem.connection).question : undefined;
  const service = firstService(problem);
  return {
    code,
    message: words(message),
    places,
    evidence: evidence?.map(words),
    fix: fix && words(fix),
    service,
    question,
  };
}

/** Returns an entry without its line, for a list of remarks or open questions. */
export const remarkOf = (problem: Problem, words: Words): Entry => ({ ...entryOf(problem, words), places: undefined });

export interface Verdict {
  readonly mood: Mood;
  /** The end of the report's first line. Scripts read it, so it is always English. */
  readonly headline: string;
}

/** What a trial rests on. */
export interface Basis {
  /** Sentences about the swarm and its version of Docker. */
  readonly swarm: readonly string[];
  readonly stacks: readonly { readonly stack: string; readonly files: readonly string[]; readonly note?: string }[];
  /** A line that counts the stacks that aren't listed. */
  readonly moreStacks?: string | undefined;
}

export interface Section {
  readonly title: string;
  readonly entries: readonly Entry[];
}

export interface ReportTable {
  readonly title: string;
  readonly header: readonly string[];
  /** Each cell has its lines. */
  readonly rows: readonly (readonly (readonly string[])[])[];
  readonly legend: string;
}

export interface ChangeRow {
  readonly change: 'create' | 'update' | 'remove' | 'none';
  /** The kind of object, such as `service`. */
  readonly kind: string;
  readonly name: string;
  readonly effect?: string;
  readonly fields: readonly string[];
}

export interface Report {
  /** The start of the first line, such as "Plan for 3 stacks". */
  readonly title: string;
  /** The stack's name, if the report is the plan of one stack. */
  readonly stack?: string | undefined;
  readonly verdict?: Verdict;
  readonly basis: Basis;
  /** The worst comes first. */
  readonly problems: readonly ReportedProblem[];
  /** Sentences that count what needs no attention. */
  readonly counts: readonly string[];
  readonly tables?: readonly ReportTable[];
  readonly sections: readonly Section[];
  readonly changes?: { readonly rows: readonly ChangeRow[]; readonly note: string | undefined } | undefined;
  /** The lines that show each task of a rollout. */
  readonly steps?: readonly string[];
  /** Closing sentences: the assumptions, and the options that show more or accept a problem. */
  readonly advice: readonly string[];
}

export const noBasis: Basis = { swarm: [], stacks: [] };

export const withEntries = (sections: readonly Section[]): Section[] =>
  sections.filter(({ entries }) => entries.length > 0);

export const entriesOf = (messages: readonly string[]): Entry[] => messages.map((message) => ({ message }));

/** Returns an entry's code as a report prints it in brackets, with the gate's decision if there is one. */
export function markOf({ code, level, gate }: Entry & Partial<ReportedProblem>): string | undefined {
  return gate ? `${gate.isAccepted ? 'accepted' : (level ?? 'warning')}: ${gate.acceptance}` : code;
}
