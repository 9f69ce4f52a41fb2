// Decides which problems stop a deployment, for every command.

import { codesMeantBy } from '../rules/codes';
import { scopedName } from '../stack/convert/namespace';
import type { Level, Problem } from './problem';
import { codesOf, levels, refusedCode } from './problem';

/** The user's choice of the problems that stop a deployment. */
export interface Gate {
  /** The mildest level that stops it. */
  readonly failOn: Level;
  /** The accepted problems, each as `CODE` or `CODE:SERVICE`. */
  readonly accept: readonly string[];
  /** True if the user wrote `--strict`, so that messages name that option. */
  readonly isStrict?: boolean | undefined;
}

export const defaultGate: Gate = { failOn: 'failure', accept: [] };

const acceptance = /^[a-z][a-z\d-]*(:[^\s:]+)?$/;

/** Reads the options `--fail-on`, `--strict` and `--accept`. Throws an Error if they are wrong. */
export function gateOf(options: { failOn?: string; strict?: boolean; accept?: readonly string[] }): Gate {
  const { strict, failOn = strict ? 'doubt' : 'failure' } = options;
  const level = levels.find((name) => name === failOn);
  if (!level) throw new Error(`--fail-on takes failure, harm or doubt, not "${failOn}"`);
  if (strict && level !== 'doubt')
    throw new Error(`--strict means --fail-on doubt, and contradicts --fail-on ${level}`);

  const accept = (options.accept ?? []).flatMap((list) => list.split(',')).map((text) => text.trim());
  for (const text of accept) {
    if (!acceptance.test(text))
      throw new Error(`--accept takes CODE or CODE:SERVICE, such as data-left-behind:shop_db, not "${text}"`);
    if (text.split(':')[0] === refusedCode) throw new Error("--accept can't accept a deployment that Docker refuses");
  }

  return { failOn: level, accept, isStrict: strict };
}

export const isAccepted = (problem: Problem, { accept }: Gate): boolean =>
  subjectsOf(problem).every((subject) => accept.some((text) => acceptsFor(text, problem, subject)));

/** True for a problem that gives the exit status 1. */
export function isBlocking(problem: Problem, gate: Gate): boolean {
  const { level } = problem;
  return level !== undefined && levels.indexOf(level) <= levels.indexOf(gate.failOn) && !isAccepted(problem, gate);
}

/** Returns the values of `--accept` that match no problem. */
export const idleAcceptances = (problems: readonly Problem[], { accept }: Gate): string[] =>
  [...new Set(accept)].filter(
    (text) => !problems.some((problem) => subjectsOf(problem).some((subject) => acceptsFor(text, problem, subject))),
  );

/** Returns the lines for standard error: why the gate stops deployments that Docker would make, and idle acceptances. */
export function gateMessages(problems: readonly Problem[], gate: Gate): string[] {
  const blocking = problems.filter((problem) => isBlocking(problem, gate));
  const failing = new Set(blocking.filter(({ level }) => level === 'failure').map(({ stack }) => stack));
  const reasons = new Set(blocking.flatMap(({ stack, clause = [] }) => (failing.has(stack) ? [] : clause)));

  const option = gate.isStrict ? '--strict' : `--fail-on ${gate.failOn}`;
  const messages = idleAcceptances(problems, gate).map((text) => `--accept ${text} matches no problem`);
  if (reasons.size > 0) messages.unshift(`${option}: ${[...reasons].join('; ')}`);
  return messages;
}

/** A problem of more services than this is accepted under the name of the one that causes it. */
const maxServices = 3;

/** Returns the value for `--accept` that accepts these problems. A bare code would also pass those of other stacks. */
export function acceptanceOf(problems: readonly Problem[]): string {
  const isLong = problems.flatMap(subjectsOf).length > maxServices;
  const values = problems.flatMap((problem) => {
    const names = isLong && problem.culprit ? [problem.culprit] : subjectsOf(problem);
    return names.map((name) => [problem.code, name].filter(Boolean).join(':'));
  });
  return [...new Set(values)].join(',');
}

/** A problem without services goes by the name of its stack. */
const subjectsOf = ({ services, stack = '' }: Problem) => (services.length > 0 ? services : [stack]);

const acceptsFor = (text: string, problem: Problem, subject: string): boolean =>
  problem.level !== undefined &&
  [subject, problem.culprit ?? subject].some((name) => accepts(text, codesOf(problem), name, problem.stack));

/** True if `CODE[:SERVICE]` accepts a problem with these codes for one service. The stack's prefix may be left out. */
export function accepts(text: string, codes: readonly string[], service: string, stack: string | undefined): boolean {
  const [code = '', name = service] = text.split(':');
  if (name !== service && (stack === undefined || scopedName(stack, name) !== service)) return false;

  const spellings = codesMeantBy(code);
  return spellings.some((spelling) => codes.includes(spelling));
}
