// Waits for a stack, and lets the judge decide about it. `deploy`, `doctor --wait` and the editor all wait here.
import type { EngineClient } from '../client/engine-client';
import type { Gate } from '../problems/gate';
import type { Judgement } from '../problems/judgement';
import type { Problem } from '../problems/problem';
import { dataLeftBehind } from '../rules/data/data-left-behind';
import type { JudgedSwarm } from '../trials/doctor/judged';
import { judgeSwarm } from '../trials/doctor/judged';
import type { Excuse } from '../trials/doctor/known-faults';
import { markIgnored, markSilenced } from '../trials/doctor/report';
import type { StackWaitOptions } from '../trials/doctor/wait';
import { waitForStack } from '../trials/doctor/wait';
import { isAccepted } from '../trials/judge/acceptance';
import type { WaitOutcome } from './deploy';

export interface WaitSettings extends Omit<StackWaitOptions, 'excuses'> {
  readonly gate: Gate;
  /** The codes that the user has silenced. */
  readonly ignored: readonly string[];
  /** True if a comment or the project file silences a problem. */
  readonly isSilenced: (problem: Problem) => Promise<boolean>;
  /** The judgements of the release's plan. */
  readonly planned?: readonly Judgement[] | undefined;
}

/** The project silences only standing problems: not the failures of this deployment, nor data that it left behind. */
export async function awaitStack(client: EngineClient, stack: string, settings: WaitSettings): Promise<JudgedSwarm> {
  const { gate, ignored, isSilenced, planned } = settings;
  const excuses: Excuse = async (problem, wasFailing) =>
    isAccepted({ ...problem, stack }, gate.accept) || (wasFailing && isSilenced(problem));

  const waited = await waitForStack(client, stack, { ...settings, excuses });
  const heard = await markSilenced(waited, (problem) => problem.code !== dataLeftBehind.code && isSilenced(problem));
  return judgeSwarm(await markIgnored(heard, ignored), gate, stack, planned);
}

export const outcomeOf = ({ status }: JudgedSwarm): WaitOutcome => (['well', 'failed', 'unchecked'] as const)[status];
