// The connections of stack files, for `swarmscope connections` and the editor's preview.

import type { FileLine } from '../../formats/file-line';
import { scopedName } from '../../stack/convert/namespace';
import type { TriedConnection } from '../connections/connection';
import { connectionKey } from '../connections/connection';
import type { TrialCluster } from '../copy/trial-cluster';
import type { Assumption } from '../fitting/assumption';
import { distinctAssumptions } from '../fitting/assumption';
import type { MapService } from '../map/connection-map';
import type { Plan, PlanFailure, PlanOptions } from '../plan/plan';
import { planStacks } from '../plan/plan-stacks';
import { PlaceFinder } from '../prepared/places';
import type { UnreadStack } from './complete-stacks';
import { connectionsOfCrashed } from './crashed-clients';
import type { Declaration } from './declaration';
import { declarationOf } from './declaration';

export interface DeclaredConnection extends TriedConnection {
  readonly declaration?: Declaration | undefined;
}

export interface StackConnections {
  readonly connections: readonly DeclaredConnection[];
  readonly services: readonly MapService[];
  /** The stacks that Docker would refuse, if only for an example value. Their connections are unknown. */
  readonly refused: readonly UnreadStack[];
  /** The services that wouldn't run. */
  readonly failures: readonly PlanFailure[];
  /** The first lines of the services that wouldn't run, or that make connections fail. */
  readonly serviceLines?: ReadonlyMap<string, FileLine>;
  readonly stackLines?: ReadonlyMap<string, FileLine>;
  /** The nodes of the simulated swarm. */
  readonly nodeCount?: number | undefined;
  readonly assumed: readonly string[];
  /** The same assumptions as data. */
  readonly assumptions?: readonly Assumption[];
}

/** Deploys stacks to one copy of a swarm, as a plan does, and returns their connections afterwards. */
export async function connectionsOfStacks(stacks: readonly PlanOptions[]): Promise<StackConnections> {
  const owners = new Map(
    stacks.flatMap((own) =>
      Object.keys(own.loaded.config.services).map((key) => [scopedName(own.stack, key), own] as const),
    ),
  );

  let ofCrashed: TriedConnection[] = [];
  let nodeCount: number | undefined;
  const afterTrial = async (trial: TrialCluster, plans: readonly Plan[]) => {
    await stacks[0]?.afterTrial?.(trial, plans);
    nodeCount = trial.all('node').length;
    ofCrashed = await connectionsOfCrashed(trial, owners);
  };
  const plans = await planStacks(stacks.map((stack) => ({ ...stack, afterTrial })));

  const compared = plans.flatMap((plan) => plan.compared ?? []);
  const services = new Map(compared.flatMap((part) => part.services).map((service) => [service.name, service]));
  const tried = [
    ...compared.flatMap((part) => part.connections),
    ...ofCrashed.filter(({ service }) => services.has(service)),
  ];

  const connections: DeclaredConnection[] = [];
  for (const { before: _, ...connection } of new Map(tried.map((one) => [connectionKey(one), one])).values()) {
    const owner = owners.get(connection.service);
    connections.push({ ...connection, declaration: owner && (await declarationOf(connection, owner)) });
  }

  const failures = plans.flatMap((plan) => plan.failures ?? []);
  const culprits = [...failures.map(({ service }) => service), ...tried.map(({ fault }) => fault?.service)];
  const places = new PlaceFinder(stacks);

  return {
    connections,
    nodeCount,
    serviceLines: places.serviceLines(culprits),
    stackLines: places.stackLines(plans),
    services: [...services.values()],
    refused: plans.flatMap(refusalOf),
    failures,
    assumed: [...new Set(plans.flatMap(({ assumed = [] }) => assumed))],
    assumptions: distinctAssumptions(plans.flatMap(({ assumptions = [] }) => assumptions)),
  };
}

function refusalOf({ stack, refusal, isUntried, doubts }: Plan): UnreadStack[] {
  const error = isUntried ? `Not checked: ${doubts.join(' ')}` : refusal?.trim();
  return error === undefined ? [] : [{ stack, error, isUntried }];
}
