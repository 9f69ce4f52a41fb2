// Makes one problem of the routes that fail for one cause, and of the errors behind them.
import { english, say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import type { Advice } from '../../observation/fixes';
import { levelOfBrokenConnection } from '../../rules/connections/broken-connection';
import { errorResponses } from '../../rules/routes/error-responses';
import { offerRollback } from '../../rules/updates/rollback-advice';
import type { TriedConnection } from '../connections/connection';
import { connectionKey } from '../connections/connection';
import type { Outage } from '../connections/logs/outages';
import type { ExaminedProblem } from './report';

/** `problems` has one for each cause of broken connections. */
export function joinOutages(
  problems: readonly ExaminedProblem[],
  outageOf: (connection: TriedConnection) => Outage | undefined,
): ExaminedProblem[] {
  const listOutages = ({ connections = [] }: ExaminedProblem) => connections.flatMap((one) => outageOf(one) ?? []);
  const ofRoutes = problems.filter((problem) => listOutages(problem).length > 0);
  const others = new Set(problems.filter((problem) => !ofRoutes.includes(problem)));

  // Routes fail for one cause if the deepest error behind them is the same.
  const byCause = Map.groupBy(ofRoutes, (problem) => {
    const [deepest] = listOutages(problem)[0]?.evidence ?? [];
    return deepest && isUnexplained(problem) ? english(deepest) : problem;
  });

  const joined = [...byCause.values()].flatMap((routes) => {
    const outages = routes.flatMap(listOutages);
    const blamed = new Set(outages.flatMap(({ connections }) => connections));
    const causes = [...others].filter(({ connections }) => connections?.every((one) => blamed.has(connectionKey(one))));
    for (const cause of causes) others.delete(cause);

    return describeOutages(routes, causes, outages) ?? [];
  });
  return [...joined, ...others];
}

/** True if only the access log shows that a route fails. */
const isUnexplained = ({ connections }: ExaminedProblem): boolean => connections?.[0]?.code === errorResponses.code;

/** `causes` are the broken connections of the services behind the routes. */
function describeOutages(
  routes: readonly ExaminedProblem[],
  causes: readonly ExaminedProblem[],
  outages: readonly Outage[],
): ExaminedProblem | undefined {
  const [first, ...more] = routes;
  if (!first) return undefined;

  const parts = [...routes, ...causes];
  const sites = outages.flatMap((outage) => outage.sites);
  const errors = new Map(outages.flatMap(({ evidence }) => evidence).map((line) => [english(line), line]));
  const changed = new Set(outages.flatMap((outage) => outage.changed));
  const { fix, command, repair } = offerRollback(adviseOn(first, causes, outages), [...changed]);

  return {
    ...first,
    level: levelOfBrokenConnection(sites),
    sites,
    evidence: [
      ...errors.values(),
      ...[...causes, ...more].map(({ message }) => message),
      ...(isUnexplained(first) ? [] : first.evidence),
    ],
    fix,
    command,
    repair,
    otherCodes: [...new Set(parts.flatMap(({ otherCodes = [] }) => otherCodes))],
    affects: parts.flatMap(({ affects = [] }) => affects),
    services: [...new Set(routes.flatMap(({ services = [] }) => services))],
    connections: parts.flatMap(({ connections = [] }) => connections),
    serviceIDs: [...new Set(parts.flatMap(({ serviceIDs = [] }) => serviceIDs))],
  };
}

/** The deepest error decides the next step, unless it is about a connection whose fix is known. */
function adviseOn(route: ExaminedProblem, causes: readonly ExaminedProblem[], [outage]: readonly Outage[]): Advice {
  if (!isUnexplained(route)) return route;

  const culprit = outage?.culprit;
  if (culprit === undefined) return { fix: route.connections?.[0]?.fix ?? route.fix };

  return (
    causes.find(({ services }) => services?.includes(culprit)) ?? {
      fix: say('Correct the error that the log of {0} shows.', culprit),
      command: `docker service logs --tail 20 ${quoteIfNeeded(culprit)}`,
    }
  );
}
