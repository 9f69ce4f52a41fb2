// Orders problems so that the reader meets a cause before its effects.

import type { Service } from '../api';
import { byLevel } from '../problems/level';
import { memoizeByObject } from '../simulation/runtime/once';
import { writtenSources } from './fixes';
import type { Observation } from './observation';
import { byID } from './observation';
import { peersUsedBy } from './peers';
import type { SwarmProblem } from './swarm-problem';

/**
 * Sorts problems about services: the worst first, and a service before those that name it in their settings or their
 * log. Otherwise a service with data comes first, because its clients may have its name only in their image.
 */
export function dependenciesFirst<Found extends SwarmProblem>(problems: readonly Found[], swarm: Observation): Found[] {
  const serviceOf = ({ subject }: SwarmProblem) => byID(swarm.services, subject.id);
  const hasData = (service: Service | undefined) => Number(service !== undefined && writtenSources(service).length > 0);
  const byService = Map.groupBy(problems, ({ subject }) => subject.id);
  const causesOf = memoizeByObject((problem: Found): Found[] => {
    const service = serviceOf(problem);
    const peers = service ? peersUsedBy(service, problem.task, swarm) : [];
    return peers.flatMap(({ ID }) => byService.get(ID) ?? []);
  });

  const visited = new Set<Found>();
  const ordered: Found[] = [];

  function visit(problem: Found): void {
    if (visited.has(problem)) return;
    visited.add(problem);

    // Two services that name each other keep their order.
    for (const cause of causesOf(problem)) if (!causesOf(cause).includes(problem)) visit(cause);
    ordered.push(problem);
  }

  for (const problem of problems.toSorted((a, b) => hasData(serviceOf(b)) - hasData(serviceOf(a)))) visit(problem);
  return ordered.sort(byLevel);
}
