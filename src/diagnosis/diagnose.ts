import type { Service } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { compareNatural } from '../formats/natural';
import type { Observation } from '../observation/observation';
import { tasksByService } from '../observation/observation';
import { dependenciesFirst } from '../observation/order';
import type { Diagnosis, SwarmProblem } from '../observation/swarm-problem';
import { shortList } from '../observation/swarm-problem';
import { isTemporary } from '../observation/temporary';
import { byLevel } from '../problems/level';
import { uncheckedEngines } from '../rules/nodes/engine-fault';
import { expiryOf } from '../simulation/swarm/ca/authority';
import { runSwarmRules } from './run-rules';
import { diagnoseService } from './state';
import { uncheckedMessages } from './unchecked';

/**
 * Diagnoses a swarm. If the filter `counts` is passed, omits problems that affect only services that the filter
 * rejects.
 */
export function diagnose(swarm: Observation, counts?: (service: Service) => boolean): Diagnosis {
  const services = (swarm.services ?? [])
    .filter((service) => !isTemporary(service) && (counts?.(service) ?? true))
    .sort((a, b) => compareNatural(a.Spec.Name, b.Spec.Name));
  // Skip plugin services, because the engine's task list omits their tasks.
  const judged = swarm.tasks ? services.filter(({ Spec }) => !Spec.TaskTemplate.PluginSpec) : [];
  const ids = new Set(services.map(({ ID }) => ID));
  const ofServices = judged.flatMap((service) =>
    diagnoseService(service, tasksByService(swarm).get(service.ID) ?? [], swarm),
  );
  const expiry = expiryOf(swarm.trustRoot ?? '');
  const problems = mergeByCause([
    ...runSwarmRules(swarm, { services, rootExpiry: expiry && expiry / 1_000 }),
    ...dependenciesFirst(ofServices, swarm),
  ]).filter((problem) => !counts || (problem.serviceIDs?.some((id) => ids.has(id)) ?? true));
  return { problems, unchecked: [...uncheckedMessages(swarm, services), ...uncheckedEngines(swarm)] };
}

/** Merges problems with the same cause: later problems become evidence of the first. Sorts the worst first. */
export function mergeByCause(problems: readonly SwarmProblem[]): SwarmProblem[] {
  return [...Map.groupBy(problems, (problem) => problem.cause || problem).values()]
    .map((group): SwarmProblem => {
      const [first, ...effects] = group as [SwarmProblem, ...SwarmProblem[]];
      if (effects.length === 0) return first;
      return {
        ...first,
        level: group.toSorted(byLevel)[0]!.level,
        evidence: [...first.evidence, ...describeEffects(first, effects)],
        serviceIDs: first.serviceIDs && [...new Set(group.flatMap(({ serviceIDs = [] }) => serviceIDs))],
      };
    })
    .sort(byLevel);
}

/** Returns the evidence that stands for the other problems with the cause of `first`. */
export function describeEffects(first: SwarmProblem, effects: readonly SwarmProblem[]): Message[] {
  const isRepeat = ({ code, subject }: SwarmProblem) => code === first.code && subject.id === first.subject.id;
  const shown = effects.slice(0, 3).flatMap((effect) => (isRepeat(effect) ? effect.evidence : [effect.message]));
  const more = effects.slice(3).map(({ subject }) => subject.name);
  return more.length > 0 ? [...shown, say('Also affected: {0}', shortList(more, 20))] : shown;
}
