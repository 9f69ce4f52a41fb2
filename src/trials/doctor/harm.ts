// Says which of the doctor's findings are harm, and lets `--fail-on harm` turn them into errors.
import type { Finding } from '../../diagnosis';
import type { FindingCode } from '../../diagnosis/causes';
import { bySeverity } from '../../diagnosis/finding';
import type { Gate } from '../problems/gate';
import { accepts } from '../problems/gate';
import type { Report } from './report';

const harmCodes: ReadonlySet<string> = new Set<FindingCode>([
  'broken-connection',
  'ambiguous-name',
  'proxy-stopped',
  'data-left-behind',
  'split-data',
  'old-task',
]);

/** True for a finding that makes steady tasks useless: requests that fail or go astray, or data that is out of reach. */
export const isHarm = ({ code, severity }: Finding): boolean => severity !== 'note' && harmCodes.has(code);

const subjectsOf = ({ affects, subject }: Finding): readonly string[] =>
  affects?.map(({ service }) => service) ?? [subject.name];

/** An acceptance may also name the finding's subject, such as the proxy that breaks several routes. */
function acceptsFinding(text: string, finding: Finding, service: string, stack: string | undefined): boolean {
  const codes = [finding.code, ...(finding.otherCodes ?? [])];
  return [service, finding.subject.name].some((name) => accepts(text, codes, name, stack));
}

/** Returns the report in which the harm that isn't accepted is an error, and the acceptances that match nothing. */
export function withGate(report: Report, { failOn, accept }: Gate, stack: string | undefined) {
  const harms = report.findings.filter(isHarm);
  const isAccepted = (finding: Finding) =>
    subjectsOf(finding).every((service) => accept.some((text) => acceptsFinding(text, finding, service, stack)));
  const isUsed = (text: string) =>
    harms.some((finding) => subjectsOf(finding).some((service) => acceptsFinding(text, finding, service, stack)));

  const blocking = failOn === 'failure' ? [] : harms.filter((finding) => !isAccepted(finding));
  const findings = report.findings.map(
    (finding): Finding => (blocking.includes(finding) ? { ...finding, severity: 'error' } : finding),
  );
  const unchecked = report.unchecked.filter((line) => blocking.length === 0 || line !== report.steady?.basis);

  return {
    report: { ...report, findings: findings.sort(bySeverity), unchecked },
    idle: accept.filter((text) => !isUsed(text)),
  };
}
