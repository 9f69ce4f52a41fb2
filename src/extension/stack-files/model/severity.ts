import { causeOf } from '../../../rules/codes';
import type { FileProblem } from '../../../stack/checks';

/**
 * Returns a finding's severity in the editor. Information becomes a hint, which stays out of the Problems panel. A
 * finding about the simulated cluster becomes information, because the file may be meant for another cluster, unless
 * the deployment would fail.
 */
export function severityOf(
  { isAboutCluster, severity, code }: FileProblem,
  isSimulated: boolean,
): 'error' | 'warning' | 'information' | 'hint' {
  if (severity === 'note') return 'hint';
  return isAboutCluster && isSimulated && !causeOf({ code })?.clashesWithSwarm ? 'information' : severity;
}
