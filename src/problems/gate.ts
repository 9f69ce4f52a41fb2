// Decides which problems stop a deployment, for every command.
import type { Level, Problem } from './problem';
import { codesOf, levels } from './problem';

/** The user's choice of the problems that stop a deployment. */
export interface Gate {
  /** The mildest level that stops it. `warning` takes every level, and the new warnings without one. */
  readonly failOn: Level | 'warning';
  /** The accepted problems, each as `CODE` or `CODE:SERVICE`. */
  readonly accept: readonly string[];
  /** Returns the codes that the user means by one. The default is that code alone. */
  readonly codesMeantBy?: (code: string) => readonly string[];
  /** The option as the user wrote it, for messages. */
  readonly option?: string | undefined;
}

export const defaultGate: Gate = { failOn: 'failure', accept: [] };

export const isAccepted = (problem: Problem, gate: Gate): boolean =>
  subjectsOf(problem).every((subject) => gate.accept.some((text) => accepts(text, problem, subject, gate)));

/** True if some gate would stop a deployment for this problem. */
const isObjection = ({ level, severity, isOld, isMerged }: Problem): boolean =>
  !isMerged && (level !== undefined || (severity !== 'note' && !isOld));

/** True for a problem that gives the exit status 1. */
export function isBlocking(problem: Problem, gate: Gate): boolean {
  const { level } = problem;
  const { failOn } = gate;
  const isSevere = failOn === 'warning' || (level !== undefined && levels.indexOf(level) <= levels.indexOf(failOn));
  return isSevere && isObjection(problem) && !isAccepted(problem, gate);
}

/** Returns the values of `--accept` that match no problem. */
export const idleAcceptances = (problems: readonly Problem[], gate: Gate): string[] =>
  [...new Set(gate.accept)].filter(
    (text) => !problems.some((problem) => subjectsOf(problem).some((subject) => accepts(text, problem, subject, gate))),
  );

/** Returns the lines for standard error: why the gate stops deployments that Docker would make, and idle acceptances. */
export function gateMessages(problems: readonly Problem[], gate: Gate): string[] {
  const blocking = problems.filter((problem) => isBlocking(problem, gate));
  const failing = new Set(blocking.filter(({ level }) => level === 'failure').map(({ stack }) => stack));
  const reasons = new Set(blocking.filter(({ stack }) => !failing.has(stack)).map(clauseOf));

  const { option = `--fail-on ${gate.failOn}` } = gate;
  const messages = idleAcceptances(problems, gate).map((text) => `--accept ${text} matches no problem`);
  if (reasons.size > 0) messages.unshift(`${option}: ${[...reasons].join('; ')}`);
  return messages;
}

export const clauseOf = ({ clause = 'the plan has a warning' }: Pick<Problem, 'clause'>): string => clause;

/** A problem of more services than this is accepted under the name of the one that causes it. */
const maxServices = 3;

/** Returns the value for `--accept` that accepts these problems. A bare code would also pass those of other stacks. */
export function acceptanceOf(problems: readonly Problem[]): string {
  const isLong = problems.flatMap(subjectsOf).length > maxServices;
  const values = problems.flatMap((problem) => {
    const names = isLong && problem.subject ? [problem.subject.name] : subjectsOf(problem);
    return names.map((name) => [problem.code, name].filter(Boolean).join(':'));
  });
  return [...new Set(values)].join(',');
}

/** A problem without services goes by the name of its subject, or else of its stack. */
const subjectsOf = ({ services = [], subject, stack = '' }: Problem) =>
  services.length > 0 ? services : [subject?.name ?? stack];

/** True if `CODE[:SERVICE]` accepts a problem for one of its subjects. The stack's prefix may be left out. */
function accepts(text: string, problem: Problem, subject: string, { codesMeantBy }: Gate): boolean {
  const [code = '', name = subject] = text.split(':');
  const isNamed = [subject, problem.subject?.name].some((own) => own === name || own === `${problem.stack}_${name}`);
  if (!isNamed || !isObjection(problem) || problem.kind === 'refusal') return false;

  return (codesMeantBy?.(code) ?? [code]).some((spelling) => codesOf(problem).includes(spelling));
}
