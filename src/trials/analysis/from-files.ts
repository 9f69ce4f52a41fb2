// Adds to a trial's result what only the files show, because no spec or imitation has it.

import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { unknownName } from '../../rules/names/unknown-name';
import type { FileProblem } from '../../stack/checks/file-problem';
import type { TriedConnection } from '../connections/connection';
import { explains, explainsConnection, isStartError } from '../judge/links';
import { failureOf } from '../plan/outcome';
import type { Plan } from '../plan/plan';
import { changeOf, changesKey } from '../plan/verdict';

/** Lets a new connection fail that the trial left open, if an error in the files decides it. No spec has a `container_name`. */
export function decideConnections({ compared }: Plan, fileProblems: readonly FileProblem[]): Plan['compared'] {
  const deciding = fileProblems.filter(
    (fileProblem) => fileProblem.severity !== 'note' && causeOf(fileProblem)?.leadsTo === unknownName,
  );
  if (!compared || deciding.length === 0) return compared;

  const connections = compared.connections.map((connection): TriedConnection => {
    const isOpen = connection.result === 'not checked' && connection.before === undefined;
    const fileProblem = isOpen && deciding.find((one) => explainsConnection(one, connection));
    return fileProblem
      ? { ...connection, result: 'fails', cause: fileProblem.message, fix: fileProblem.fixes[0]?.title }
      : connection;
  });
  return { ...compared, connections };
}

/** Finds the errors that the deployment brings in and that stop a real task, although the copy doesn't show that. */
export function findHiddenFailures(
  plan: Plan,
  shown: readonly Problem[],
  fileProblems: readonly FileProblem[],
): Problem[] {
  const failures: Problem[] = [];

  for (const fileProblem of plan.refusal === undefined ? fileProblems.filter(isStartError) : []) {
    const [service] = fileProblem.services;
    const isShown = [...shown, ...failures].some(
      (problem) => problem.kind === 'task' && explains(fileProblem, problem),
    );
    if (service === undefined || isShown || !bringsIn(fileProblem, service, plan)) continue;

    const message = say('The new tasks of {0} wouldn’t run.', service);
    failures.push({ ...failureOf(service, fileProblem.code, message), stack: plan.stack });
  }
  return failures;
}

function bringsIn(fileProblem: FileProblem, name: string, plan: Plan): boolean {
  const keys = causeOf(fileProblem)?.stopsTasks?.keys;
  if (!keys || !plan.rollouts.some(({ service }) => service === name)) return false;

  return changeOf(plan, name) === 'create' || changesKey(plan, name, keys);
}
