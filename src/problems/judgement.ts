// A judgement holds the judge's decision about a problem. Exit statuses and headlines rest on nothing else.
import type { FileLine } from '../formats/file-line';
import type { Message } from '../formats/message';
import type { Problem } from './problem';

/** The levels of problems, worst first. `failure` and `harm` rest on evidence, and `doubt` on its lack. */
export const levels = ['failure', 'harm', 'doubt'] as const;
export type Level = (typeof levels)[number];

/** `old`: the earlier side has the problem too. `unknown`: it may, but it can't show that. */
export type Age = 'new' | 'old' | 'unknown';

/** The exceptions that make a problem milder than its cause. With `covered`, its effect is judged in its place. */
export type Excuse =
  | 'silenced'
  | 'in-base'
  | 'in-swarm'
  | 'guessed-owner'
  | 'untried'
  | 'leftover'
  | 'assumed-nodes'
  | 'note'
  | 'invented-nodes'
  | 'spare-node'
  | 'unusable-mount'
  | 'unknown-age'
  | 'unsure'
  | 'only-in-files'
  | 'covered';

/** It is plain data, because it crosses threads. */
export interface Judgement<One extends Problem = Problem> {
  readonly problem: One;
  readonly age: Age;
  /** A problem without a level stops a deployment only with `--fail-on warning`. */
  readonly level?: Level | undefined;
  readonly outcome: 'stops' | 'accepted' | 'silenced' | 'passes';
  /** Why it doesn't stop the deployment. */
  readonly reason?: Message | undefined;
  readonly excuse?: Excuse | undefined;
  /** False if a report gives it no entry, except among the reasons of `--verbose`. */
  readonly isListed: boolean;
  /** The problems in the files that are known to cause it. */
  readonly fileProblems?: readonly Problem[] | undefined;
  /** The comment that would accept just this harm. */
  readonly acceptingComment?: string | undefined;
  /** The line of the comment that has accepted it. */
  readonly acceptedAt?: FileLine | undefined;
}

export const stops = ({ outcome }: Judgement): boolean => outcome === 'stops';

/** Returns a level's position, the worst first. No level is milder than all. */
export const positionOfLevel = (level: Level | undefined): number => (level ? levels.indexOf(level) : levels.length);

/** Sorts by level, and keeps the order within one. */
export const worstLevelFirst = <One extends Judgement>(judgements: readonly One[]): One[] =>
  judgements.toSorted((a, b) => positionOfLevel(a.level) - positionOfLevel(b.level));
