// Examines a stack whose tasks are steady, as a plain `doctor` does.
import type { EngineClient } from '../../client/engine-client';
import type { Finding } from '../../diagnosis';
import { mergeByCause } from '../../diagnosis/diagnose';
import { shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import { logReader } from '../logs/read';
import { fullReport, readForReport } from './examine';
import { isHarm } from './harm';
import type { Report } from './report';

export interface Examination {
  readonly harms: readonly Finding[];
  readonly unchecked: readonly Message[];
  /** False if the swarm couldn't be read or copied. */
  readonly isComplete: boolean;
  readonly isSettling: boolean;
}

export async function examineStack(client: EngineClient, stack: string, host: HostTimers): Promise<Examination> {
  try {
    const swarm = await readForReport(client, { stack });
    const { findings, examined, connections } = await fullReport({ swarm, stack, host, readLogs: logReader(client) });
    if (!examined) return notExamined(swarm.unread?.slice(0, 1).map(({ why }) => why) ?? []);

    const { failure, unchecked = [], isSettling = false } = connections ?? {};
    return { harms: findings.filter(isHarm), unchecked, isComplete: !failure, isSettling };
  } catch (error) {
    return notExamined(shownText((error as Error).message));
  }
}

function notExamined(why: string | readonly Message[]): Examination {
  const line = say("The stack's connections, data and logs weren't examined: {0}", why);
  return { harms: [], unchecked: [line], isComplete: false, isSettling: false };
}

/** Adds an examination to the report of a successful wait. Its findings are warnings, so the wait's status stays. */
export function withExamination(report: Report, { harms, unchecked, isComplete }: Examination): Report {
  const isRepeated = ({ code, subject }: Finding) =>
    harms.some((harm) => harm.code === code && harm.subject.id === subject.id);
  const warnings = harms.map((finding): Finding => ({ ...finding, severity: 'warning' }));

  return {
    ...report,
    steady: report.steady && { ...report.steady, isUnexamined: !isComplete },
    findings: mergeByCause([...warnings, ...report.findings.filter((finding) => !isRepeated(finding))]),
    unchecked: [...unchecked, ...report.unchecked],
  };
}
