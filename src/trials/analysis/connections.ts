// The connections of stack files, for `swarmscope connections` and the editor's preview.

import type { FileLine } from '../../formats/file-line';
import type { Message } from '../../formats/message';
import { english } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { isFileProblem } from '../../stack/checks/file-problem';
import type { Assumption } from '../complete/fitting/assumption';
import { distinctAssumptions } from '../complete/fitting/assumption';
import type { UnreadStack } from '../complete/repository/complete-stacks';
import type { TriedConnection } from '../connections/connection';
import { connectionKey } from '../connections/connection';
import type { MapService } from '../connections/map/connection-map';
import { describeFix, explainsConnection } from '../judge/links';
import { planOf } from '../judge/present';
import type { JudgedPlan, PlanOptions } from '../plan/plan';
import { countSilenced, doubtsAndLimits, listedProblems } from '../plan/verdict';
import { unreadInputDoubts } from '../run/change/unread-inputs';
import type { AnalysedStack } from './analysis';
import type { Declaration } from './declaration';
import { declarationAt, declarationOf } from './declaration';
import { ownersOfServices, PlaceFinder } from './places';
import type { Silencer } from './silence';

export interface DeclaredConnection extends TriedConnection {
  readonly declaration?: Declaration | undefined;
  /** True if a problem of the rules reports this failure, and so underlines it already. */
  readonly isExplained?: boolean | undefined;
}

export interface StackConnections {
  readonly connections: readonly DeclaredConnection[];
  readonly services: readonly MapService[];
  /** The stacks that Docker would refuse, if only for an example value. Their connections are unknown. */
  readonly refused: readonly UnreadStack[];
  /** The services that wouldn't run. */
  readonly failures: readonly Problem[];
  /** The first lines of the services that wouldn't run, or that make connections fail. */
  readonly serviceLines?: ReadonlyMap<string, FileLine>;
  readonly stackLines?: ReadonlyMap<string, FileLine>;
  readonly silencedCount?: number;
  /** A sentence for each input that the trial had to go without, such as a mounted folder above the limit. */
  readonly unreadInputs?: readonly Message[];
  readonly assumed: readonly string[];
  /** The same assumptions as data. */
  readonly assumptions?: readonly Assumption[];
}

/** Lists the connections of the plans and of the crashing services, each with the line that declares it. */
export async function listConnections(
  analysed: readonly AnalysedStack[],
  ofCrashed: readonly TriedConnection[],
  stacks: readonly PlanOptions[],
  silencer: Silencer,
): Promise<StackConnections> {
  const plans = analysed.flatMap((stack) => planOf(stack) ?? []);
  const compared = plans.flatMap((plan) => plan.compared ?? []);
  const services = new Map(compared.flatMap((part) => part.services).map((service) => [service.name, service]));
  const tried = compared.flatMap((part) => part.connections);
  for (const connection of ofCrashed)
    if (services.has(connection.service) && !(await silencer.silences(connection))) tried.push(connection);

  const owners = ownersOfServices(stacks);
  const connections: DeclaredConnection[] = [];
  for (const { before: _, ...connection } of new Map(tried.map((one) => [connectionKey(one), one])).values()) {
    const owner = owners.get(connection.service);
    const checked = analysed.find(({ stack }) => stack === owner?.stack);
    const ofRule = checked && placeAndFixOfFileProblem(connection, checked);
    const declaration = ofRule?.declaration ?? (owner && (await declarationOf(connection, owner)));
    connections.push({ ...connection, ...ofRule, declaration });
  }

  const failures = plans.flatMap(listedProblems).filter(({ kind }) => kind === 'task');
  const culprits = [...failures.map(firstService), ...tried.map(({ fault }) => fault?.service)];
  const places = new PlaceFinder(stacks);

  return {
    connections,
    silencedCount: countSilenced(plans),
    unreadInputs: stacks
      .filter(({ isNeighbour }) => !isNeighbour)
      .flatMap(unreadInputDoubts)
      .map(({ message }) => message),
    serviceLines: places.serviceLines(culprits),
    stackLines: places.stackLines(plans),
    services: [...services.values()],
    refused: plans.flatMap(refusalOf),
    failures,
    assumed: [...new Set(plans.flatMap(({ assumed = [] }) => assumed))],
    assumptions: distinctAssumptions(plans.flatMap(({ assumptions = [] }) => assumptions)),
  };
}

/** Returns the place at which a rule reports the same failure, so that all commands point to one line. */
function placeAndFixOfFileProblem(connection: TriedConnection, { judgements, written }: AnalysedStack) {
  if (connection.result !== 'fails') return undefined;

  const heard = judgements.filter(({ outcome }) => outcome !== 'silenced').map(({ problem }) => problem);
  const [fileProblem, another] = heard
    .filter(isFileProblem)
    .filter((one) => firstService(one) === connection.service && explainsConnection(one, connection));
  const source = written.sources.find(({ name }) => name === fileProblem?.file);
  if (!fileProblem || another || !source) return fileProblem && { isExplained: true };

  const declaration = declarationAt(source, fileProblem.range);
  return { isExplained: true, declaration, fix: describeFix(fileProblem) ?? connection.fix };
}

export const joinConnections = (parts: readonly StackConnections[]): StackConnections => ({
  connections: parts.flatMap(({ connections }) => connections),
  services: parts.flatMap(({ services }) => services),
  refused: parts.flatMap(({ refused }) => refused),
  failures: parts.flatMap(({ failures }) => failures),
  serviceLines: new Map(parts.flatMap(({ serviceLines = [] }) => [...serviceLines])),
  stackLines: new Map(parts.flatMap(({ stackLines = [] }) => [...stackLines])),
  silencedCount: parts.reduce((sum, { silencedCount = 0 }) => sum + silencedCount, 0),
  unreadInputs: parts.flatMap(({ unreadInputs = [] }) => unreadInputs),
  assumed: [...new Set(parts.flatMap(({ assumed }) => assumed))],
  assumptions: distinctAssumptions(parts.flatMap(({ assumptions = [] }) => assumptions)),
});

function refusalOf(plan: JudgedPlan): UnreadStack[] {
  const { stack, refusal, isUntried } = plan;
  const doubts = doubtsAndLimits(plan).map(({ message }) => english(message));
  const error = isUntried ? `Not checked: ${doubts.join(' ')}` : refusal?.trim();
  return error === undefined ? [] : [{ stack, error, isUntried }];
}
