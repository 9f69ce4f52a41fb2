// The connections of stack files, for `swarmscope connections` and the editor's preview.

import type { FileLine } from '../../formats/file-line';
import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import type { Judgement } from '../../problems/judgement';
import { firstService } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { unknownName } from '../../rules/names/unknown-name';
import { oldClient } from '../../rules/routes/old-client';
import { otherPassword } from '../../rules/secrets/other-password';
import { untriedLogin } from '../../rules/secrets/untried-login';
import type { FileProblem } from '../../stack/checks/file-problem';
import { isFileProblem } from '../../stack/checks/file-problem';
import type { Assumption } from '../complete/fitting/assumption';
import type { UnreadStack } from '../complete/repository/complete-stacks';
import type { TriedConnection } from '../connections/connection';
import { connectionKey } from '../connections/connection';
import type { MapService } from '../connections/map/connection-map';
import { describeFix, explainsConnection } from '../judge/links';
import type { StackInput } from '../plan/inputs';
import type { JudgedPlan, Plan } from '../plan/plan';
import { allOfKind, assumptionsOf, countSilenced, doubtsAndLimits, listTaskFailures, planOf } from '../plan/verdict';
import type { AnalysedStack } from './analysis';
import type { Declaration } from './declaration';
import { declarationAt, declarationOf } from './declaration';
import { ownersOfServices } from './places';

export interface DeclaredConnection extends TriedConnection {
  readonly declaration?: Declaration | undefined;
}

type RefusedStack = UnreadStack & { readonly place?: FileLine | undefined };

export interface StackConnections {
  readonly connections: readonly DeclaredConnection[];
  readonly services: readonly MapService[];
  /** The stacks that Docker would refuse, if only for an example value. Their connections are unknown. */
  readonly refused: readonly RefusedStack[];
  /** The services that wouldn't run. */
  readonly failures: readonly Judgement[];
  /** The first lines of the services that wouldn't run, or that make connections fail. */
  readonly serviceLines?: ReadonlyMap<string, FileLine>;
  readonly silencedCount?: number;
  /** A sentence for each input that the trial had to go without, such as a mounted folder above the limit. */
  readonly unreadInputs?: readonly Message[];
  readonly assumptions?: readonly Assumption[];
}

/** Puts the connections of a plan's crashing services in the place of those that the trial couldn't try. */
export function addConnections(
  { compared, services = [] }: Plan,
  ofCrashed: readonly TriedConnection[],
): Plan['compared'] {
  const own = ofCrashed.filter((connection) => services.some(({ service }) => service === connection.service));
  if (!compared || own.length === 0) return compared;

  const connections = new Map([...compared.connections, ...own].map((one) => [connectionKey(one), one]));
  return { ...compared, connections: [...connections.values()] };
}

/** Lets a new connection fail that the trial left open, if a mistake in the files decides it. No spec has a `container_name`. */
export function decideConnections(compared: Plan['compared'], fileProblems: readonly FileProblem[]): Plan['compared'] {
  const deciding = fileProblems.filter((one) => one.level !== 'note' && causeOf(one)?.leadsTo === unknownName);
  const passwords = fileProblems.filter(({ code, level }) => code === otherPassword.code && level === 'harm');
  if (!compared || deciding.length + passwords.length === 0) return compared;

  const connections = compared.connections.map((connection): TriedConnection => {
    // Only the files have the contents of a secret.
    const isUntried = connection.code === untriedLogin.code && connection.before === undefined;
    const refused = {
      ...connection,
      result: 'fails',
      code: otherPassword.code,
      isPartial: undefined,
      nextStep: undefined,
    } as const;
    const password = isUntried && passwords.find((one) => explainsConnection(one, refused));
    if (password) return { ...refused, cause: password.message, fix: say('Give both services the same secret.') };

    const isOpen = connection.result === 'not checked' && connection.before === undefined;
    const mistake = isOpen && deciding.find((one) => explainsConnection(one, connection));
    return mistake
      ? { ...connection, result: 'fails', cause: mistake.message, fix: mistake.fixes[0]?.title }
      : connection;
  });
  return { ...compared, connections };
}

/** Gives each of a stack's connections the line that declares it, or that of its mistake, as all commands do. */
export async function declareConnections(
  { plan, judgements, written }: AnalysedStack,
  stacks: readonly Pick<StackInput, 'stack' | 'loaded' | 'read'>[],
): Promise<DeclaredConnection[]> {
  const owners = ownersOfServices(stacks);
  const heard = judgements
    .flatMap(({ problem, outcome }) => (outcome === 'silenced' ? [] : problem))
    .filter(isFileProblem);

  const connections: DeclaredConnection[] = [];
  for (const { before: _, ...connection } of plan?.compared?.connections ?? []) {
    const { service, result, fix } = connection;
    const [mistake, another] = heard.filter(
      (one) => firstService(one) === service && explainsConnection(one, connection),
    );
    const source = result === 'fails' && !another && written.sources.find(({ name }) => name === mistake?.file);
    const owner = owners.get(service);

    if (mistake && source)
      connections.push({
        ...connection,
        declaration: declarationAt(source, mistake.range),
        fix: describeFix(mistake) ?? fix,
      });
    else connections.push({ ...connection, declaration: owner && (await declarationOf(connection, owner)) });
  }
  return connections;
}

export function listConnections(stacks: readonly AnalysedStack[]): StackConnections {
  const plans = stacks.flatMap((stack) => planOf(stack) ?? []);
  const services = plans.flatMap(({ compared }) => compared?.services ?? []);

  return {
    connections: stacks.flatMap(({ connections = [] }) => connections),
    services: [...new Map(services.map((service) => [service.name, service])).values()],
    refused: plans.flatMap(refusalOf),
    failures: plans.flatMap(listTaskFailures).filter(({ isListed }) => isListed),
    serviceLines: new Map(plans.flatMap(({ places }) => [...(places?.services ?? [])])),
    silencedCount: countSilenced(plans),
    unreadInputs: stacks.flatMap(listUnknowns).map(({ message }) => message),
    assumptions: assumptionsOf(plans),
  };
}

/** The trial lets an old proxy have its routes if the version of Docker is unknown, so that doubt belongs to them. */
const listUnknowns = ({ unreadInputs = [], judgements }: AnalysedStack) => [
  ...unreadInputs,
  ...judgements.filter(({ code, level, isListed }) => code === oldClient.code && level === 'doubt' && isListed),
];

function refusalOf(plan: JudgedPlan): RefusedStack[] {
  const { stack, refusal, isUntried } = plan;
  const doubts = doubtsAndLimits(plan).map(({ message }) => english(message));
  const error = isUntried ? `Not checked: ${doubts.join(' ')}` : refusal?.trim();
  return error === undefined ? [] : [{ stack, error, isUntried, place: allOfKind(plan, 'refusal')[0]?.places?.[0] }];
}
