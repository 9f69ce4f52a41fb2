import type { Gate } from './objections';
import { defaultGate, rulingsOn } from './objections';
import type { Plan } from './plan';
import { outagesOf, planFails, planSucceeds } from './verdict';

/** Removes the fields that only maps and pages need. */
export function withoutPageData({ compared: _, lookups: __, mountedLines: ___, ...plan }: Plan): Plan {
  return plan.withExamples ? { ...plan, withExamples: withoutPageData(plan.withExamples) } : plan;
}

/** Returns the `verdict` of one plan's JSON, or of a folder's. */
export function jsonVerdict(plans: readonly Plan[]): 'works' | 'fails' | 'not checked' {
  if (plans.some(planFails)) return 'fails';

  return plans.every(planSucceeds) ? 'works' : 'not checked';
}

/** Returns a plan's JSON form, with the verdict, outages and assumptions first. */
export function planReport(plan: Plan, gate: Gate = defaultGate): object {
  const {
    stack,
    refusal,
    failures,
    leftData = [],
    doubts,
    notChecked = [],
    assumed,
    assumedImages,
    ...rest
  } = withoutPageData(plan);
  const { connections = [], brokenConnections: _, connectionNotes: __, ...details } = rest;
  const verdict = jsonVerdict([plan]);
  const outages = outagesOf(plan);
  const objections = rulingsOn(plan, gate).map(({ objection, isAccepted, isBlocking }) => ({
    ...objection,
    isAccepted,
    isBlocking,
  }));

  return {
    stack,
    verdict,
    refusal,
    failures,
    leftData,
    outages,
    doubts,
    notChecked,
    objections,
    assumed,
    assumedImages,
    connections,
    ...details,
  };
}
