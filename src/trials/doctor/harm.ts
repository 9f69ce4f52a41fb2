// Says which of the doctor's findings are harm, and lets `--fail-on harm` turn them into errors.
import type { Finding } from '../../diagnosis';
import type { FindingCode } from '../../diagnosis/causes';
import { causeCodesFor } from '../../diagnosis/causes';
import { bySeverity } from '../../diagnosis/finding';
import { scopedName } from '../../stack/convert/namespace';
import type { Gate } from '../plan/objections';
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

/** True if `CODE[:SERVICE]` accepts a finding for one service. The stack's prefix may be left out. */
function accepts(text: string, finding: Finding, service: string, stack: string | undefined): boolean {
  const [code = '', name = service] = text.split(':');
  const names = stack === undefined ? [name] : [name, scopedName(stack, name)];
  if (!names.includes(service) && !names.includes(finding.subject.name)) return false;

  const spellings = [code, ...causeCodesFor('doctor', code), ...causeCodesFor('check', code)];
  return [finding.code, ...(finding.otherCodes ?? [])].some((own) => spellings.includes(own));
}

/** Returns the report in which the harm that isn't accepted is an error, and the acceptances that match nothing. */
export function withGate(report: Report, { failOn, accept }: Gate, stack: string | undefined) {
  const harms = report.findings.filter(isHarm);
  const isAccepted = (finding: Finding) =>
    subjectsOf(finding).every((service) => accept.some((text) => accepts(text, finding, service, stack)));
  const isUsed = (text: string) =>
    harms.some((finding) => subjectsOf(finding).some((service) => accepts(text, finding, service, stack)));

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
