// What the judge knows besides the problems.

import type { Matched } from '../../problems/compare';
import type { Gate } from '../../problems/gate';
import type { Judgement } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import type { AcceptingComment } from '../../rules/check/accepting';
import type { ImageFacts } from '../../simulation/daemon/images/facts';
import type { Plan } from '../plan/plan';

export interface Facts {
  readonly gate?: Gate | undefined;
  /** The facts of the trial, if there was one. */
  readonly plan?: Plan | undefined;
  /** Without an earlier side, every problem of the files is new. */
  readonly earlier?: EarlierSide | undefined;
  /** The problems that a comment or `ignore` silences. */
  readonly silenced?: ReadonlySet<Problem>;
  /** The comments of the stack's files that accept a harm. */
  readonly comments?: readonly AcceptingComment[];
  /** What is known about the images of the stack's services, by the services' full names. */
  readonly images?: ReadonlyMap<string, ImageFacts> | undefined;
  /** True if the stack's files may not be deployed. */
  readonly isUnsure?: boolean | undefined;
  /** True if nothing suggests that the swarm has several nodes. */
  readonly isOneNode?: boolean | undefined;
  /** True if the project file says that it has one. */
  readonly isOneNodeStated?: boolean | undefined;
  /** True if the rules have compared the files with the editor's simulated swarm. */
  readonly isSimulated?: boolean | undefined;
  /** True if the problems are those at the end of a wait. */
  readonly isWait?: boolean | undefined;
  /** The judgements of the plan that came before that wait. */
  readonly planned?: readonly Judgement[] | undefined;
  /** The volumes and folders that came with the release that a rollback takes back. */
  readonly newVolumes?: ReadonlySet<string>;
}

/** A commit or a running stack, with its problems paired against the present ones. */
export interface EarlierSide extends Matched<Problem> {
  readonly kind: 'base' | 'swarm';
  /** The added problems in the files that no running spec could show, such as a key that Docker ignores. */
  readonly unseen?: readonly Problem[];
  /** The judgements of a commit alone. Undefined if it lacks the stack. */
  readonly judgements?: readonly Judgement[] | undefined;
  /** The comments that a commit has too. They have accepted an earlier change. */
  readonly comments?: readonly AcceptingComment[];
  /** True if Docker refuses a commit's stack too, and nothing shows a new reason. */
  readonly isStillRefused?: boolean;
  /** True if Docker refuses the change only if our guess about the owner of a network holds. */
  readonly isRefusedByGuess?: boolean;
  /** True if both sides ran on nodes that we invented. */
  readonly hasInventedNodes?: boolean;
  /** The values that we invented for the unset variables of both sides. */
  readonly exampleValues?: readonly string[];
}
