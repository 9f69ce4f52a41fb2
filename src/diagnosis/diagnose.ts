import type { Service } from '../api';
import { groupBy } from '../formats/collections';
import { say } from '../formats/message';
import { compareNatural } from '../formats/natural';
import type { Diagnosis, Finding } from '../observation/finding';
import { bySeverity, shortList } from '../observation/finding';
import type { Observation } from '../observation/observation';
import { tasksByService } from '../observation/observation';
import { dependenciesFirst } from '../observation/order';
import { ambiguousName } from './rules/ambiguous-name';
import { certificate } from './rules/certificate';
import { engineFaults, uncheckedEngines } from './rules/engine-faults';
import { gossip } from './rules/gossip';
import { leftovers, probeLabel } from './rules/leftovers';
import { managerCount } from './rules/manager-count';
import { noIngress } from './rules/no-ingress';
import { noManager } from './rules/no-manager';
import { nodeDown } from './rules/node-down';
import { quorum } from './rules/quorum';
import { staleName } from './rules/stale-name';
import { subnetFull } from './rules/subnet-full';
import { subnetOverlap } from './rules/subnet-overlap';
import { diagnoseService } from './state';
import { uncheckedMessages } from './unchecked';

/** The diagnosis rules for the swarm as a whole. Rules for causes come before rules for their effects. */
const rules: readonly ((swarm: Observation) => Finding[])[] = [
  quorum,
  noManager,
  nodeDown,
  gossip,
  engineFaults,
  certificate,
  managerCount,
  noIngress,
  subnetFull,
  subnetOverlap,
  ambiguousName,
  staleName,
  leftovers,
];

/**
 * Diagnoses a swarm. If the filter `counts` is passed, omits findings that affect only services that the filter
 * rejects.
 */
export function diagnose(swarm: Observation, counts?: (service: Service) => boolean): Diagnosis {
  const services = (swarm.services ?? [])
    .filter((service) => !service.Spec.Labels?.[probeLabel] && (counts?.(service) ?? true))
    .sort((a, b) => compareNatural(a.Spec.Name, b.Spec.Name));
  // Skip plugin services, because the engine's task list omits their tasks.
  const judged = swarm.tasks ? services.filter(({ Spec }) => !Spec.TaskTemplate.PluginSpec) : [];
  const ids = new Set(services.map(({ ID }) => ID));
  const ofServices = judged.flatMap((service) =>
    diagnoseService(service, tasksByService(swarm).get(service.ID) ?? [], swarm),
  );
  const findings = mergeByCause([
    ...rules.flatMap((rule) => rule(swarm)),
    ...dependenciesFirst(ofServices, swarm),
  ]).filter((finding) => !counts || (finding.services?.some((id) => ids.has(id)) ?? true));
  return { findings, unchecked: [...uncheckedMessages(swarm, services), ...uncheckedEngines(swarm)] };
}

/** Merges findings with the same cause: later findings become evidence of the first. Sorts the worst first. */
export function mergeByCause(findings: readonly Finding[]): Finding[] {
  return [...groupBy(findings, (finding) => finding.cause || finding).values()]
    .map((group): Finding => {
      const [first, ...effects] = group as [Finding, ...Finding[]];
      if (effects.length === 0) return first;
      const more = effects.slice(3).map(({ subject }) => subject.name);
      const shown = effects
        .slice(0, 3)
        .flatMap((effect) =>
          effect.code === first.code && effect.subject.id === first.subject.id ? effect.evidence : [effect.message],
        );
      return {
        ...first,
        severity: group.toSorted(bySeverity)[0]!.severity,
        evidence: [
          ...first.evidence,
          ...shown,
          ...(more.length > 0 ? [say('Also affected: {0}', shortList(more, 20))] : []),
        ],
        services: first.services && [...new Set(group.flatMap(({ services = [] }) => services))],
      };
    })
    .sort(bySeverity);
}
