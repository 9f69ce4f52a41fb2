// Decides whether planned changes go ahead: first the gate, and then the user.
import type { Gate } from '../../problems/gate';
import { stops } from '../../problems/judgement';
import { gateMessages } from '../../trials/judge/gate-messages';
import type { JudgedPlan } from '../../trials/plan/plan';
import { ask } from '../ask';
import { printError, UsageError } from '../usage';
import type { Run } from './run';
import { canAsk, tell } from './run';

export interface Proposal {
  readonly plans: readonly JudgedPlan[];
  readonly gate: Gate;
  readonly question: string;
  /** True if an option stands for the user's yes. */
  readonly isAgreed: boolean;
}

/** Returns false if the gate or the user stops the plans. Throws UsageError without a terminal and without --yes. */
export async function getConsent({ values }: Run, { plans, gate, question, isAgreed }: Proposal): Promise<boolean> {
  const judgements = plans.flatMap((plan) => plan.judgements);
  if (judgements.some(stops)) {
    // A value of --accept may be meant for the wait, so it isn't idle yet.
    for (const message of gateMessages(judgements, { ...gate, accept: [] })) printError(message);
    return false;
  }

  if (isAgreed) return true;
  if (!canAsk(values)) throw new UsageError('deploy writes to the swarm. Without a terminal, agree with --yes');

  const removed = plans.flatMap(({ services = [] }) => services).filter(({ change }) => change === 'remove');
  tell(...removed.map(({ service }) => `This removes the service ${service}.`));
  return ask(question);
}
