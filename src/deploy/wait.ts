// Waits for a stack, and lets the judge decide about it. `deploy`, `doctor --wait` and the editor all wait here.
import type { Service } from '../api';
import type { EngineClient } from '../client/engine-client';
import type { Verdict } from '../diagnosis/wait';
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
import { hasRunningTasks, waitForStack } from '../trials/doctor/wait';
import type { WaitRequest } from './run';
import { watchSites } from './sites';

export interface WaitSettings
  extends Omit<StackWaitOptions, 'excuses' | 'onPoll'>,
    Partial<Pick<WaitRequest, 'goesOn'>> {
  /** The sites that have to answer. */
  readonly urls?: readonly (URL | string)[] | undefined;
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
  const { gate, ignored, planned, earlierJobs = [], urls = [], only, goesOn } = settings;
  const isSilenced = async (problem: Problem) => isOnlyAbout(earlierJobs, problem) || settings.isSilenced(problem);
  const decide = async (found: Examination) =>
    judgeSwarm(await markIgnored(await markSilenced(found, isSilenced), ignored), gate, stack, planned);

  const wait = { stack, outcome: 'open', took: '', excused: '' } as const;
  const excuses: Excuse = async (problem) =>
    !(await decide({ problems: [problem], unchecked: [], wait })).judgements.some(stops);

  function onPoll(services: readonly Service[], verdict: Verdict): void {
    if (goesOn?.(services, verdict.services.every(hasRunningTasks)) === false)
      throw new Error('another client has changed the stack');
  }

  await using siteWatch = urls.length > 0 ? watchSites(urls.map((url) => new URL(url))) : undefined;
  // A wait for some of the services needs only their tasks.
  const host = only ? undefined : settings.host;
  return decide(await waitForStack(client, stack, { siteWatch, ...settings, host, excuses, onPoll }));
}

function isOnlyAbout(names: readonly string[], { services = [], subject }: Problem): boolean {
  const own = subject ? [...services, subject.name] : services;
  return own.length > 0 && own.every((name) => names.includes(name));
}
