// Examines a stack whose tasks are steady, as a plain `doctor` does.

import type { EngineClient } from '../../client/engine-client';
import type { SwarmProblem } from '../../diagnosis';
import { mergeByCause } from '../../diagnosis/diagnose';
import { shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isHarm } from '../../rules/codes';
import type { Site } from '../../rules/routes/site-failed';
import { findFailingSites } from '../../rules/routes/site-failed';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import { countAnswers } from '../connections/logs/answers';
import { logReader } from '../connections/logs/read';
import { fullReport, readForReport } from './examine';
import type { Report } from './report';
import { describeSite } from './sites';

export interface Examination {
  readonly harms: readonly SwarmProblem[];
  readonly unchecked: readonly Message[];
  /** What the proxies' access logs show. */
  readonly requests: readonly Message[];
  /** False if the swarm couldn't be read or copied. */
  readonly isComplete: boolean;
  readonly isSettling: boolean;
}

export async function examineStack(client: EngineClient, stack: string, host: HostTimers): Promise<Examination> {
  try {
    const swarm = await readForReport(client, { stack });
    const { findings, examined, connections } = await fullReport({ swarm, stack, host, readLogs: logReader(client) });
    if (!examined) return notExamined(swarm.unread?.slice(0, 1).map(({ why }) => why) ?? []);

    const { failure, unchecked = [], isSettling = false, statuses = [] } = connections ?? {};
    const requests = statuses.map((log) =>
      say('Answers in the access log of {0} since the last change: {1}.', log.proxy, countAnswers(log.statuses)),
    );
    return { harms: findings.filter(isHarm), unchecked, requests, isComplete: !failure, isSettling };
  } catch (error) {
    return notExamined(shownText((error as Error).message));
  }
}

function notExamined(why: string | readonly Message[]): Examination {
  const line = say("The stack's connections, data and logs weren't examined: {0}", why);
  return { harms: [], unchecked: [line], requests: [], isComplete: false, isSettling: false };
}

const noRequest = say("No request was seen. To judge what visitors get, add --url or turn on the proxy's access log.");

/** Adds the sites' answers to a wait's report, and the examination of a steady stack, whose findings are warnings. */
export function completeWaitReport(report: Report, sites: readonly Site[], examination?: Examination): Report {
  const { harms = [], unchecked = [], isComplete = true } = examination ?? {};
  const failingSites = findFailingSites(sites);
  const requests = [...sites.map(describeSite), ...(examination?.requests ?? [])];
  const lacksRequests = examination && isComplete && harms.length + requests.length === 0;

  const isRepeated = ({ code, subject }: SwarmProblem) =>
    harms.some((harm) => harm.code === code && harm.subject.id === subject.id);
  const warnings = harms.map((finding): SwarmProblem => ({ ...finding, severity: 'warning' }));

  return {
    ...report,
    steady: report.steady && { ...report.steady, isUnexamined: !isComplete },
    findings: mergeByCause([
      ...warnings,
      ...report.findings.filter((finding) => !isRepeated(finding)),
      ...failingSites,
    ]),
    requests: lacksRequests ? [noRequest] : requests,
    unchecked: [
      ...unchecked,
      ...report.unchecked.filter((line) => failingSites.length === 0 || line !== report.steady?.basis),
    ],
  };
}
