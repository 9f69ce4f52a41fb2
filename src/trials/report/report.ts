// What people read about files, a trial or a swarm. A report decides the order and what is folded, and a presenter only draws it.

import type { FileLine } from '../../formats/file-line';
import type { Message } from '../../formats/message';
import type { Decision, Judgement } from '../../problems/judgement';
import type { ProblemKind } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import type { ConnectionQuestion } from '../connections/connection';
import type { ArrowStatus } from '../connections/map/connection-map';
import { isConnectionProblem } from '../plan/connection-problem';

/** Puts a message into the reader's language. */
export type Words = (message: Message) => string;

/** One fact in the reader's language. Its texts contain the user's words unescaped. */
export interface Entry extends Partial<Decision> {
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
  /** The value for `--accept`, if it stops the deployment or is accepted. */
  readonly acceptance?: string | undefined;
  /** The service in whose containers the paths in the texts are. */
  readonly service?: string | undefined;
  readonly question?: ConnectionQuestion | undefined;
  /** The buttons that a page with a script shows below it. */
  readonly buttons?: readonly { readonly id: string; readonly label: string }[];
  /** If true, a page shows only its message until the user opens it. */
  readonly isFolded?: boolean;
}

/** The entry for all problems with one cause. */
export interface ReportedProblem extends Entry {
  readonly kind?: ProblemKind | undefined;
  readonly services?: readonly string[];
  /** A shorter form of the message, for a dialog. */
  readonly summary?: string | undefined;
  readonly clause?: string | undefined;
  /** True if the swarm has it without the change too. */
  readonly isOld?: boolean;
  /** True if it is about data that is sure to stay behind. */
  readonly isCertain?: boolean;
  /** The comments that would accept it, if each of its problems has one. */
  readonly comments?: readonly string[];
}

export function entryOf(judgement: Judgement, words: Words): Entry & Decision {
  const { problem, code, level, outcome, message, places = [], evidence, fix, reason, excuse } = judgement;
  const needsReason = judgement.acceptedAt || (problem.kind === 'file' && excuse && excuse !== 'unsure');
  return {
    code,
    level,
    outcome,
    message: words(message),
    places,
    evidence: evidence?.map(words),
    affects: needsReason && reason ? [{ message: words(reason) }] : [],
    fix: fix && words(fix),
    service: firstService(judgement),
    question: isConnectionProblem(problem) ? (problem.change ?? problem.connection).question : undefined,
  };
}

/** Returns an entry without its line, for a list of remarks or open questions. */
export const remarkOf = (judgement: Judgement, words: Words): Entry => ({
  ...entryOf(judgement, words),
  places: undefined,
});

export interface Verdict {
  /** True if nothing needs attention. */
  readonly isClear?: boolean | undefined;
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

export interface ReportCell<Text = string> {
  readonly lines: readonly Text[];
  readonly isBad?: boolean;
}

export interface ReportTable<Text = string> {
  readonly title: Text;
  readonly header: readonly Text[];
  readonly rows: readonly (readonly ReportCell<Text>[])[];
  readonly legend: Text;
}

export const wordTable = ({ title, header, rows, legend }: ReportTable<Message>, words: Words): ReportTable => ({
  title: words(title),
  header: header.map(words),
  rows: rows.map((cells) => cells.map((cell) => ({ ...cell, lines: cell.lines.map(words) }))),
  legend: words(legend),
});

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
  /** If true, the text marks problems with the words "error" and "warning", and not with signs. */
  readonly usesWords?: boolean;
  /** If true, a text has the title and its basis after the problems. */
  readonly startsWithProblems?: boolean;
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

/** Names an entry's level. A passing warning or note needs no name, because its section or its first word says so. */
export function nameLevel({ level, outcome }: Partial<Decision>): string | undefined {
  if (outcome === 'accepted') return `accepted ${level}`;
  return outcome === 'passes' && (level === 'warning' || level === 'note') ? undefined : level;
}

/** Returns what a plan prints in brackets: the level, and the code or the value that accepts the entry. */
export const markOf = (entry: Entry): string | undefined =>
  entry.code && [nameLevel(entry), entry.acceptance ?? entry.code].filter(Boolean).join(': ');
