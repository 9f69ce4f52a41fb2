// Waits for a stack, and lets the judge decide about it. `deploy`, `doctor --wait` and the editor all wait here.
import type { EngineClient } from '../client/engine-client';
import type { Gate } from '../problems/gate';
import type { Judgement } from '../problems/judgement';
import { stops } from '../problems/judgement';
import type { Problem } from '../problems/problem';
import type { JudgedSwarm } from '../trials/doctor/judged';
import { judgeSwarm } from '../trials/doctor/judged';
import type { Excuse } from '../trials/doctor/known-faults';
import type { Examination } from '../trials/doctor/report';
import { markIgnored, markSilenced } from '../trials/doctor/report';
import type { StackWaitOptions } from '../trials/doctor/wait';
import { waitForStack } from '../trials/doctor/wait';
import type { WaitOutcome, WaitRequest } from './deploy';

export interface WaitSettings extends Omit<StackWaitOptions, 'excuses'>, Partial<Pick<WaitRequest, 'earlierJobs'>> {
  readonly gate: Gate;
  /** The codes that the user has silenced. */
  readonly ignored: readonly string[];
  /** True if a comment or the project file silences a problem. */
  readonly isSilenced: (problem: Problem) => Promise<boolean>;
  /** The judgements of the release's plan. */
  readonly planned?: readonly Judgement[] | undefined;
}

/** The same judge decides which failing services the wait may leave out, and what its end means. */
export async function awaitStack(client: EngineClient, stack: string, settings: WaitSettings): Promise<JudgedSwarm> {
  const { gate, ignored, planned, earlierJobs = [] } = settings;
  const isSilenced = async (problem: Problem) => isOnlyAbout(earlierJobs, problem) || settings.isSilenced(problem);
  const decide = async (found: Examination) =>
    judgeSwarm(await markIgnored(await markSilenced(found, isSilenced), ignored), gate, stack, planned);

  const wait = { stack, outcome: 'open', took: '', excused: '' } as const;
  const excuses: Excuse = async (problem) =>
    !(await decide({ problems: [problem], unchecked: [], wait })).judgements.some(stops);

  return decide(await waitForStack(client, stack, { ...settings, excuses }));
}

function isOnlyAbout(names: readonly string[], { services = [], subject }: Problem): boolean {
  const own = subject ? [...services, subject.name] : services;
  return own.length > 0 && own.every((name) => names.includes(name));
}

export const outcomeOf = ({ status }: JudgedSwarm): WaitOutcome => (['well', 'failed', 'unchecked'] as const)[status];
