// Gives the doctor's findings the form that the gate judges.
import type { Finding } from '../../diagnosis';
import { english } from '../../formats/message';
import type { Level, Problem } from '../../problems/problem';
import { causeOf } from '../../rules/codes';

/** True for a finding that makes steady tasks useless: requests that fail or go astray, or data that is out of reach. */
export const isHarm = ({ code, severity }: Finding): boolean =>
  severity !== 'note' && causeOf({ code })?.level === 'harm';

const levelOfSeverity = { error: 'failure', warning: 'doubt', note: undefined } as const;

export function problemOfFinding(source: Finding, stack: string | undefined): Problem {
  const { code, otherCodes, severity, subject, affects, message } = source;
  const level: Level | undefined = severity === 'warning' && isHarm(source) ? 'harm' : levelOfSeverity[severity];

  return {
    source,
    stack,
    code,
    otherCodes,
    level,
    kind: level ?? 'doubt',
    services: affects?.map(({ service }) => service) ?? [subject.name],
    culprit: subject.name,
    message: english(message),
  };
}
