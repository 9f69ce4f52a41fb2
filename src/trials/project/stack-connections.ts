// The connections of stack files, for `swarmscope connections` and the editor's preview.
import { scopedName } from '../../stack/convert/namespace';
import type { TriedConnection } from '../connections/connection';
import type { MapService } from '../map/connection-map';
import type { PlanFailure, PlanOptions } from '../plan/plan';
import { planStacks } from '../plan/plan';
import type { UnreadStack } from './complete-stacks';
import type { Declaration } from './declaration';
import { declarationOf } from './declaration';

export interface DeclaredConnection extends TriedConnection {
  readonly declaration?: Declaration | undefined;
}

export interface StackConnections {
  readonly connections: readonly DeclaredConnection[];
  readonly services: readonly MapService[];
  /** The stacks that Docker would refuse. Their connections are unknown. */
  readonly refused: readonly UnreadStack[];
  /** The services that wouldn't run. */
  readonly failures: readonly PlanFailure[];
  readonly assumed: readonly string[];
}

/** Deploys stacks to one copy of a swarm, as a plan does, and returns their connections afterwards. */
export async function connectionsOfStacks(stacks: readonly PlanOptions[]): Promise<StackConnections> {
  const plans = await planStacks(stacks);
  const compared = plans.flatMap((plan) => plan.compared ?? []);
  const owners = new Map(
    stacks.flatMap((own) =>
      Object.keys(own.loaded.config.services).map((key) => [scopedName(own.stack, key), own] as const),
    ),
  );

  const connections: DeclaredConnection[] = [];
  for (const { before: _, ...connection } of compared.flatMap((part) => part.connections)) {
    const owner = owners.get(connection.service);
    connections.push({ ...connection, declaration: owner && (await declarationOf(connection, owner)) });
  }

  const services = new Map(compared.flatMap((part) => part.services).map((service) => [service.name, service]));
  return {
    connections,
    services: [...services.values()],
    refused: plans.flatMap(({ stack, refusal }) => (refusal === undefined ? [] : { stack, error: refusal.trim() })),
    failures: plans.flatMap(({ failures = [] }) => failures),
    assumed: [...new Set(plans.flatMap(({ assumed = [] }) => assumed))],
  };
}
