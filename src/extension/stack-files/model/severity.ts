import type { Judgement } from '../../../problems/judgement';
import { causeOf } from '../../../rules/codes';
import type { FileProblem } from '../../../stack/checks';
import { isBrokenConnection } from '../../../trials/plan/connection-problem';

export type UnderlineSeverity = 'error' | 'warning' | 'information' | 'hint';

/**
 * Returns a problem's severity in the editor. Information becomes a hint, which stays out of the Problems panel. A
 * problem about the simulated cluster becomes information, because the file may be meant for another cluster, unless
 * the deployment would fail.
 */
export function severityOf({ isAboutCluster, severity, code }: FileProblem, isSimulated: boolean): UnderlineSeverity {
  if (severity === 'note') return 'hint';
  return isAboutCluster && isSimulated && !causeOf({ code })?.clashesWithSwarm ? 'information' : severity;
}

/** A question that a copy can't decide is only a hint, unless an edit settles it. */
export function severityOfJudgement({ problem, level }: Judgement, hasFix: boolean): UnderlineSeverity {
  if (problem.kind === 'doubt') return hasFix ? 'warning' : 'hint';
  if (problem.severity === 'note') return 'hint';
  if (level === 'doubt') return 'information';

  // The map draws it in red.
  return isBrokenConnection(problem) ? 'error' : problem.severity;
}
