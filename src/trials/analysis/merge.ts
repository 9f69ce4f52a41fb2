// Makes one problem of a mistake in the files and of its effect on the copy. The deeper evidence wins.

import { fileLineText } from '../../formats/file-line';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { lostServer } from '../../rules/connections/lost-server';
import { ambiguousName } from '../../rules/names/ambiguous-name';
import { unknownName } from '../../rules/names/unknown-name';
import { portNotServed } from '../../rules/ports/port-not-served';
import type { FileProblem } from '../../stack/checks/diagnostic';
import { bareName } from '../../stack/checks/discovery/names';
import type { TriedConnection } from '../connections/connection';
import { connectionCodes } from '../connections/words';
import { findConnectionProblems, isBrokenConnection, isConnectionProblem } from '../plan/connection-problem';
import type { PlannedConnections } from '../plan/connections';
import { failureOf } from '../plan/outcome';
import type { JudgedPlan, Plan } from '../plan/plan';
import { failingServices } from '../plan/verdict';

/** True if a mistake in the files is the cause of a connection's result. */
export function explainsConnection(mistake: Problem, connection: TriedConnection): boolean {
  const { kind, code, preciseCode, service, host, fault, leadsTo = [] } = connection;
  const cause = causeOf(mistake);
  const leadsToIt = code !== undefined && preciseCode === undefined && cause?.leadsTo?.code === code;
  const isCause = leadsToIt || connectionCodes(connection).includes(mistake.code);
  if (!isCause || (kind !== 'port' && kind !== 'route' && !isAboutHost(mistake, host))) return false;

  const owner = firstService(mistake) ?? '';
  const isCulprit = owner === fault?.service && mistake.code === fault.kind;
  return owner === service || isCulprit || (cause === ambiguousName && leadsTo.includes(owner));
}

export const isAboutHost = (mistake: Problem, host = ''): boolean =>
  mistake.host !== undefined && bareName(mistake.host.toLowerCase()) === bareName(host.toLowerCase());

/** Words a mistake's fix for a report, so that every command names the edit that the underline offers. */
export function describeFix(mistake: FileProblem | undefined): Message | undefined {
  const [fix] = mistake?.fixes ?? [];
  // The advice for a port already names the same edit, and its alternative too.
  return mistake?.code === portNotServed.code ? undefined : fix && say('{0}.', [fix.title]);
}

/** Lets a new connection fail that the trial left open, if an error in the files decides it. No spec has a `container_name`. */
export function decideConnections(plan: JudgedPlan, mistakes: readonly FileProblem[]): JudgedPlan {
  const deciding = mistakes.filter(
    (mistake) => mistake.severity !== 'note' && causeOf(mistake)?.leadsTo === unknownName,
  );
  if (!plan.compared || deciding.length === 0) return plan;

  const connections = plan.compared.connections.map((connection): TriedConnection => {
    const isOpen = connection.result === 'not checked' && connection.before === undefined;
    const mistake = isOpen && deciding.find((one) => explainsConnection(one, connection));
    return mistake
      ? { ...connection, result: 'fails', cause: mistake.message, fix: mistake.fixes[0]?.title }
      : connection;
  });
  return replaceConnections(plan, { ...plan.compared, connections });
}

export function replaceConnections(plan: JudgedPlan, compared: PlannedConnections): JudgedPlan {
  const others = plan.problems.filter((problem) => !isConnectionProblem(problem));
  const found = findConnectionProblems(compared).map((problem) => ({ ...problem, stack: plan.stack }));
  return { ...plan, compared, problems: [...found, ...others] };
}

/** Adds the mistakes in the files to a plan's problems. Those that explain one of them are marked as merged. */
export function mergeMistakes(plan: JudgedPlan, mistakes: readonly FileProblem[]): JudgedPlan {
  const hidden = findHiddenFailures(plan, mistakes);
  const merged = new Set<Problem>();

  const explained = [...plan.problems, ...hidden].map((problem) => {
    const same = mistakes.filter((mistake) => explains(mistake, problem));
    // The mistake of the service that has to change comes first.
    const isOfCulprit = (mistake: Problem) => Number(firstService(mistake) === problem.subject?.name);
    same.sort((a, b) => isOfCulprit(b) - isOfCulprit(a));
    for (const mistake of same) merged.add(mistake);
    return same.length > 0 ? absorb(problem, same) : problem;
  });

  return {
    ...plan,
    ...(hidden.length > 0 && { settledAt: undefined }),
    problems: [
      ...explained,
      ...mistakes.map((mistake) => (merged.has(mistake) ? { ...mistake, isMerged: true } : mistake)),
    ],
  };
}

function explains(mistake: FileProblem, problem: Problem): boolean {
  if (isBrokenConnection(problem)) return explainsConnection(mistake, problem.connection);
  if (firstService(mistake) !== firstService(problem) || !problem.level) return false;

  if (problem.kind === 'task') return isStartError(mistake);
  if (problem.code === lostServer.code) return isAboutHost(mistake, problem.host);
  return causeOf(mistake)?.leadsTo?.code === problem.code;
}

/** A problem of several causes takes none of their codes, so that accepting one doesn't pass the others. */
function preciseCodes(problem: Problem, mistakes: readonly Problem[]): string[] {
  const codes = new Set(mistakes.map(({ code }) => code));
  return [...new Set([...(problem.otherCodes ?? []), ...(codes.size === 1 ? codes : [])])];
}

function absorb(problem: Problem, mistakes: readonly FileProblem[]): Problem {
  const [first] = mistakes;
  const placed = { ...problem, places: first?.places, otherCodes: preciseCodes(problem, mistakes) };
  if (isBrokenConnection(problem)) return { ...placed, fix: describeFix(first) ?? problem.fix };
  // Data that a move leaves behind is a new loss, whatever the user thinks of the standing risk.
  if (problem.kind !== 'task') return problem.kind === 'data' ? { ...problem, places: first?.places } : placed;

  const quotes = mistakes.map(({ places, message }) => say('{0}  {1}', fileLineText(places[0]), [message]));
  const [title] = mistakes.flatMap(({ fixes }) => fixes[0]?.title ?? []);
  return { ...placed, evidence: [...(problem.evidence ?? []), ...quotes], fix: problem.fix ?? title };
}

export const isStartError = (mistake: Problem): boolean =>
  mistake.severity === 'error' && causeOf(mistake)?.stopsTasks !== undefined;

/** Finds the errors that the deployment brings in and that stop a real task, although the simulated task runs. */
function findHiddenFailures(plan: JudgedPlan, mistakes: readonly FileProblem[]): Problem[] {
  const failing = failingServices(plan);
  const failures: Problem[] = [];

  for (const mistake of plan.refusal === undefined ? mistakes.filter(isStartError) : []) {
    const [service] = mistake.services;
    if (service === undefined || failing.has(service) || !bringsIn(mistake, service, plan)) continue;

    failing.add(service);
    const message = say('The new tasks of {0} wouldn’t run.', service);
    failures.push({ ...failureOf(service, mistake.code, message), stack: plan.stack });
  }
  return failures;
}

function bringsIn(mistake: FileProblem, name: string, { services = [], rollouts }: Plan): boolean {
  const keys = causeOf(mistake)?.stopsTasks?.keys;
  const { change, fields = [] } = services.find(({ service }) => service === name) ?? {};
  if (!keys || !rollouts.some(({ service }) => service === name)) return false;

  return change === 'create' || fields.some(({ path }) => keys.includes(String(path[0])));
}
