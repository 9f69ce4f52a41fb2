// What people read about a trial. A report decides the order and what is folded, and a presenter only draws it.

import type { Message } from '../../formats/message';
import type { Entry, Problem } from '../../problems/problem';

export type Mood = 'good' | 'warn' | 'bad';

/** Puts a message into the reader's language. */
export type Words = (message: Message) => string;

/** A problem, with the gate's decision. */
export interface ReportedProblem extends Problem {
  readonly mood: Mood;
  /** Set if the gate stops the deployment for this problem, or accepts it. `acceptance` is the value for `--accept`. */
  readonly gate?: { readonly isAccepted: boolean; readonly acceptance: string } | undefined;
}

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
  return gate ? `${gate.isAccepted ? 'accepted' : level}: ${gate.acceptance}` : code;
}
