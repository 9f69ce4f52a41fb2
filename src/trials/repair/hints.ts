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

    const hasIdea = count++ < maxProposals ? proposeSteps(swarm, connection).length > 0 : connection.result === 'fails';
    return hasIdea ? { ...connection, mayBeRepaired: true } : connection;
  });
}
