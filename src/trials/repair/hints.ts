import type { TriedConnection } from '../connections/connection';
import { needsRepair, proposeSteps } from './propose';
import type { SwarmSpecs } from './swarm-specs';

/** A proposal looks at all services. So beyond this many connections, every failure counts as worth a search. */
const maxProposals = 100;

/** Marks the connections for which the search for a repair has something to try. It runs no trial. */
export function withRepairHints<Tried extends TriedConnection>(swarm: SwarmSpecs, tried: readonly Tried[]): Tried[] {
  let count = 0;

  return tried.map((connection) => {
    if (!needsRepair(connection)) return connection;

    if (count++ >= maxProposals)
      return connection.result === 'fails' ? { ...connection, mayBeRepaired: true } : connection;

    const [step] = proposeSteps(swarm, connection, tried);
    return step ? { ...connection, mayBeRepaired: true, toChange: step.service } : connection;
  });
}
