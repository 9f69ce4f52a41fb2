// Lists the problems of a trial's result.

import type { Problem } from '../../problems/problem';
import { identityOf, levels, refusedCode } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import type { ConnectionChange } from '../connections/compare';
import type { BrokenConnection } from '../plan/connections';
import { lineOfService } from '../plan/places';
import type { Plan } from '../plan/plan';
import { brokenConnectionsOf, isLostValue, otherConnectionChanges } from '../plan/verdict';

/** Returns the problems that aren't silenced, worst first. Those without a level come last, and stop nothing. */
export function problemsOfPlan(plan: Plan): Problem[] {
  const rankOf = ({ level }: Problem) => (level ? levels.indexOf(level) : levels.length);

  return [...ofTasks(plan), ...ofConnections(plan), ...ofSettings(plan)]
    .filter((problem) => !plan.silenced?.includes(identityOf(problem)))
    .map((problem): Problem => (plan.isGuess && problem.level ? { ...problem, level: 'doubt' } : problem))
    .sort((a, b) => rankOf(a) - rankOf(b));
}

export const sumOfSilenced = (results: readonly Pick<Plan, 'silencedCount'>[]): number =>
  results.reduce((sum, { silencedCount = 0 }) => sum + silencedCount, 0);

type Source = Pick<Problem, 'message' | 'service' | 'fix'> & {
  readonly services?: readonly string[] | undefined;
  readonly place?: ConnectionChange['place'];
};

/** Returns the fields that all entries of a plan give in the same way. */
function factsOf(source: Source, plan: Plan) {
  const { service, services = service === undefined ? [] : [service], message, fix } = source;
  const place = source.place ?? lineOfService(plan, services[0]);
  const places = place ? [place] : [];

  return { source, stack: plan.stack, service: services[0], services, places, message, fix: fix || undefined };
}

function* ofTasks(plan: Plan): Generator<Problem> {
  const { refusal, failures = [], leftData = [] } = plan;

  if (refusal !== undefined) {
    const clause = 'the deployment would be refused';
    yield { ...factsOf({ message: refusal }, plan), kind: 'refusal', level: 'failure', code: refusedCode, clause };
  }

  for (const failure of failures) {
    const { code, evidence, fix } = failure;
    const cause = evidence.length > 0 ? JSON.stringify([code, evidence, fix]) : undefined;
    const clause = 'the deployment would fail';
    yield { ...factsOf(failure, plan), kind: 'failure', level: 'failure', code, evidence, cause, clause };
  }

  for (const data of leftData) {
    const level = data.level === 'doubt' ? 'doubt' : 'harm';
    const clause = data.isCertain && level === 'harm' ? 'data stays behind' : 'data may stay behind';
    yield { ...factsOf(data, plan), kind: 'data', level, code: 'data-left-behind', clause, summary: data.summary };
  }
}

const changeClauses: Partial<Record<ConnectionChange['kind'], string>> = {
  lost: 'a connection loses its server',
  shifted: 'a connection leaves the port that it used',
  unserved: 'a host name is no longer served',
  mismatched: 'a port no longer matches its server',
};

function* ofConnections(plan: Plan): Generator<Problem> {
  const connectionFacts = (broken: BrokenConnection) => ({
    ...factsOf(broken, plan),
    code: broken.code ?? ('broken-connection' as const),
    places: broken.place ? [broken.place] : [],
    otherCodes: broken.codes,
    subject: broken.host,
    culprit: broken.fault?.service,
    cause: broken.causeKey,
    question: broken.question,
    isConnection: true,
  });

  for (const broken of brokenConnectionsOf(plan, true)) {
    const { level = 'harm' } = broken;
    const kind = level === 'failure' ? 'failure' : 'connection';
    yield { ...connectionFacts(broken), kind, level, clause: 'a connection would fail' };
  }
  for (const broken of brokenConnectionsOf(plan, false)) yield { ...connectionFacts(broken), kind: 'old-connection' };

  for (const change of otherConnectionChanges(plan)) {
    const { level, code, question, host } = change;
    const clause = changeClauses[change.kind] ?? 'a connection is no longer checked';
    if (level) yield { ...factsOf(change, plan), kind: level, level, code, question, subject: host, clause };
  }
}

function* ofSettings(plan: Plan): Generator<Problem> {
  const { warnings = [], flaws = [], notChecked = [] } = plan;

  for (const warning of warnings) {
    const { code } = warning;
    const cause = causeOf(warning);
    if (code === 'reverted-change') yield { ...factsOf(warning, plan), kind: 'revert', code };
    if (!cause?.level) continue;

    const { level, clause = cause.page.title.toLowerCase() } = cause;
    yield { ...factsOf(warning, plan), kind: isLostValue(warning) ? 'value' : level, level, code, clause };
  }

  for (const flaw of flaws.filter(({ isRepeated }) => !isRepeated)) {
    const { file, line, code, isNew, severity } = flaw;
    const facts = { ...factsOf(flaw, plan), code, places: [{ file, line }] };
    if (isNew) yield { ...facts, kind: 'harm', level: 'harm', clause: 'the change brings in an error of check' };
    else if (severity === 'error') yield { ...facts, kind: 'error' };
  }

  for (const doubt of notChecked.filter(({ kind }) => kind === 'specific')) {
    const clause = 'the plan has a specific doubt';
    yield { ...factsOf(doubt, plan), kind: 'doubt', level: 'doubt', code: doubt.code, clause };
  }
}
