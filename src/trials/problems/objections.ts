import type { Gate } from '../../problems/gate';
import { defaultGate, isAccepted, isBlocking } from '../../problems/gate';
import { lineOfService } from '../plan/places';
import type { Plan } from '../plan/plan';
import { problemsOfPlan } from './of-plan';

/** Returns the problems that have a level, in the form of a plan's JSON. */
export function objectionsTo(plan: Plan, gate: Gate = defaultGate) {
  return problemsOfPlan(plan).flatMap((problem) => {
    const {
      code,
      level,
      service,
      services,
      places: [place = lineOfService(plan, service)] = [],
      message,
      fix,
    } = problem;
    const decision = { isAccepted: isAccepted(problem, gate), isBlocking: isBlocking(problem, gate) };
    return level ? { code, level, service, services, place, message, fix, ...decision } : [];
  });
}
