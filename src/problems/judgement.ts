// A judgement holds the judge's decision about a problem. Reports, underlines and exit statuses rest on nothing else.
import type { FileLine } from '../formats/file-line';
import type { Message } from '../formats/message';
import type { Level } from './level';
import type { Problem } from './problem';

/** `old`: the earlier side has the problem too. `unknown`: it may, but it can't show that. */
export type Age = 'new' | 'old' | 'unknown';

/** The exceptions that make a problem milder than its rule says. With `covered`, its effect is judged in its place. */
export type Excuse =
  | 'silenced'
  | 'in-base'
  | 'in-swarm'
  | 'guessed-owner'
  | 'untried'
  | 'leftover'
  | 'assumed-nodes'
  | 'note'
  | 'one-node'
  | 'invented-nodes'
  | 'spare-node'
  | 'unusable-mount'
  | 'unknown-age'
  | 'unsure'
  | 'unproven'
  | 'other-stack'
  | 'spare-port'
  | 'simulated-swarm'
  | 'only-in-files'
  | 'settled'
  | 'evidence'
  | 'only-in-spec'
  | 'outlasted'
  | 'elsewhere'
  | 'new-volume'
  | 'passed-in-plan'
  | 'covered';

/** The words that every surface shows for a problem. An effect has the code, the line and the fix of its known cause. */
export type Wording = Pick<Problem, 'code' | 'services' | 'places' | 'message' | 'evidence' | 'fix' | 'clause'>;

/** It is plain data, because it crosses threads. */
export interface Judgement<One extends Problem = Problem> extends Wording {
  readonly problem: One;
  readonly age: Age;
  readonly level: Level;
  readonly outcome: 'stops' | 'accepted' | 'silenced' | 'passes';
  /** Why it is milder than its rule says, or is accepted. */
  readonly reason?: Message | undefined;
  readonly excuse?: Excuse | undefined;
  /** False if a report gives it no entry, except among the reasons of `--verbose`. */
  readonly isListed: boolean;
  /** True if any edit of its service would get it, so that the short report of a change leaves it out. */
  readonly isUsual?: boolean;
  /** The problems in the files or specs that are known to cause it. */
  readonly fileProblems?: readonly Problem[] | undefined;
  /** The comment that would accept just this harm. */
  readonly acceptingComment?: string | undefined;
  /** The line of the comment that has accepted it. */
  readonly acceptedAt?: FileLine | undefined;
}

export type Decision = Pick<Judgement, 'level' | 'outcome'>;

export const stops = ({ outcome }: Partial<Decision>): boolean => outcome === 'stops';

/** Returns the word that compilers, SARIF and code hosts have for a decision. Only what stops is an error. */
export function toSeverity(decision: Partial<Decision>): 'error' | 'warning' | 'note' {
  if (stops(decision)) return 'error';
  return decision.level === 'note' ? 'note' : 'warning';
}
