// Orders findings so that the reader meets a cause before its effects.

import type { Service } from '../api';
import { groupBy } from '../formats/collections';
import { memoizeByObject } from '../simulation/runtime/once';
import { writtenSources } from './fixes';
import type { Observation } from './observation';
import { byID } from './observation';
import { peersUsedBy } from './peers';
import type { SwarmProblem } from './swarm-problem';
import { bySeverity } from './swarm-problem';

/**
 * Sorts findings about services: the worst first, and a service before those that name it in their settings or their
 * log. Otherwise a service with data comes first, because its clients may have its name only in their image.
 */
export function dependenciesFirst<Found extends SwarmProblem>(findings: readonly Found[], swarm: Observation): Found[] {
  const serviceOf = ({ subject }: SwarmProblem) => byID(swarm.services, subject.id);
  const hasData = (service: Service | undefined) => Number(service !== undefined && writtenSources(service).length > 0);
  const byService = groupBy(findings, ({ subject }) => subject.id);
  const causesOf = memoizeByObject((finding: Found): Found[] => {
    const service = serviceOf(finding);
    const peers = service ? peersUsedBy(service, finding.task, swarm) : [];
    return peers.flatMap(({ ID }) => byService.get(ID) ?? []);
  });

  const visited = new Set<Found>();
  const ordered: Found[] = [];

  function visit(finding: Found): void {
    if (visited.has(finding)) return;
    visited.add(finding);

    // Two services that name each other keep their order.
    for (const cause of causesOf(finding)) if (!causesOf(cause).includes(finding)) visit(cause);
    ordered.push(finding);
  }

  for (const finding of findings.toSorted((a, b) => hasData(serviceOf(b)) - hasData(serviceOf(a)))) visit(finding);
  return ordered.sort(bySeverity);
}
