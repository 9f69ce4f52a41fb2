// Examines a stack at the end of a wait, as a plain `doctor` does.

import type { EngineClient } from '../../client/engine-client';
import type { SwarmProblem } from '../../diagnosis';
import { mergeByCause } from '../../diagnosis/diagnose';
import { findRecentDeployment } from '../../diagnosis/wait-scope';
import { shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { causeOf, isHarm } from '../../rules/codes';
import type { Site } from '../../rules/routes/site-failed';
import { findFailingSites } from '../../rules/routes/site-failed';
import { repeatedError } from '../../rules/tasks/repeated-error';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import { countAnswers } from '../connections/logs/answers';
import { logReader } from '../connections/logs/read';
import { inStack } from '../connections/try-all';
import { fullReport, readForReport } from './examine';
import type { Report } from './report';
import { describeProxyAnswers, describeSite } from './sites';

export interface Examination {
  /** The errors and warnings. */
  readonly faults: readonly SwarmProblem[];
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
    const deployedAt = findRecentDeployment(swarm.services?.filter(inStack(stack)) ?? [], swarm.now);
    const readLogs = logReader(client);
    const { findings, examined, connections } = await fullReport({ swarm, stack, host, readLogs, deployedAt });
    if (!examined) return notExamined(swarm.unread?.slice(0, 1).map(({ why }) => why) ?? []);

    const { failure, unchecked = [], isSettling = false, statuses = [] } = connections ?? {};
    const requests = statuses.map((log) =>
      say('Answers in the access log of {0} since the last change: {1}.', log.proxy, countAnswers(log.statuses)),
    );
    const faults = findings.filter(({ severity }) => severity !== 'note');
    return { faults, unchecked, requests, isComplete: !failure, isSettling };
  } catch (error) {
    return notExamined(shownText((error as Error).message));
  }
}

function notExamined(why: string | readonly Message[]): Examination {
  const line = say("The stack's connections, data and logs weren't examined: {0}", why);
  return { faults: [], unchecked: [line], requests: [], isComplete: false, isSettling: false };
}

const noRequest = say("No request was seen. To judge what visitors get, add --url or turn on the proxy's access log.");

/** Adds the sites' answers and the examination to a wait's report. The examination's findings are warnings. */
export function completeWaitReport(report: Report, sites: readonly Site[], examination?: Examination): Report {
  const { faults = [], unchecked = [], isComplete = true } = examination ?? {};
  const failingSites = findFailingSites(sites);
  const requests = [...sites.map(describeSite), ...(examination?.requests ?? [])];
  const lacksRequests = examination && report.steady && isComplete && requests.length === 0 && !faults.some(isHarm);
  const findings = report.steady ? addHarms(report.findings, faults) : addFaults(report.findings, faults);

  return {
    ...report,
    steady: report.steady && { ...report.steady, isUnexamined: !isComplete },
    findings: mergeByCause([...findings, ...failingSites]),
    requests: lacksRequests ? [noRequest] : requests,
    unchecked: [
      ...sites.flatMap(describeProxyAnswers),
      ...unchecked,
      ...report.unchecked.filter((line) => failingSites.length === 0 || line !== report.steady?.basis),
    ],
  };
}

const asWarning = (finding: SwarmProblem): SwarmProblem => ({ ...finding, severity: 'warning' });
const isSame = (a: SwarmProblem, b: SwarmProblem): boolean => a.code === b.code && a.subject.id === b.subject.id;

/** An old error in a log is no harm of this deployment, but "well" must not hide it. */
function addHarms(own: readonly SwarmProblem[], faults: readonly SwarmProblem[]): SwarmProblem[] {
  const harms = faults.filter((fault) => isHarm(fault) || fault.code === repeatedError.code);
  return [...harms.map(asWarning), ...own.filter((finding) => !harms.some((harm) => isSame(harm, finding)))];
}

/** Adds what else is wrong with a stack that has failed. The wait has seen more of the tasks, so its words stay. */
function addFaults(own: readonly SwarmProblem[], faults: readonly SwarmProblem[]): SwarmProblem[] {
  const isAboutTasks = (finding: SwarmProblem) => causeOf(finding)?.isTaskFailure;
  const repeats = (fault: SwarmProblem, finding: SwarmProblem) =>
    isSame(fault, finding) || (fault.subject.id === finding.subject.id && isAboutTasks(fault) && isAboutTasks(finding));

  const completed = own.map((finding) => {
    const hints = faults.find((fault) => repeats(fault, finding))?.hints ?? [];
    return { ...finding, evidence: [...finding.evidence, ...hints] };
  });
  const concernsStack = ({ severity, serviceIDs }: SwarmProblem) => severity === 'error' || serviceIDs !== undefined;
  const others = faults.filter((fault) => concernsStack(fault) && !own.some((finding) => repeats(fault, finding)));
  return [...completed, ...others.map(asWarning)];
}
