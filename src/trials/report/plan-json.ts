import type { FileLine } from '../../formats/file-line';
import { fileLineText } from '../../formats/file-line';
import type { Gate } from '../../problems/gate';
import { defaultGate } from '../../problems/gate';
import { releasedSeverity } from '../../problems/problem';
import { outagesOf } from '../plan/outages';
import type { Plan } from '../plan/plan';
import { planFails, planSucceeds } from '../plan/verdict';
import { objectionsTo } from '../problems/objections';

/** Formats an entry's place as `file:line`. */
const withPlaceText = <Entry extends object>(entry: Entry & { readonly place?: FileLine | undefined }) => ({
  ...entry,
  place: entry.place && fileLineText(entry.place),
});

/** Returns a plan as programs get it: with places as text, and without the fields that only reports and maps need. */
export function planData(plan: Plan) {
  const { compared: _, lookups: __, places: ___, assumptions: ____, silenced: _____, withExamples, ...rest } = plan;
  const examples: { withExamples?: object } = withExamples ? { withExamples: planData(withExamples) } : {};

  return {
    ...rest,
    ...examples,
    failures: plan.failures?.map(withPlaceText),
    flaws: plan.flaws?.map((flaw) => ({ ...flaw, severity: releasedSeverity(flaw.severity) })),
    leftData: plan.leftData?.map(withPlaceText),
    brokenConnections: plan.brokenConnections?.map(withPlaceText),
    connectionChanges: plan.connectionChanges?.map(withPlaceText),
  };
}

/** Returns the `verdict` of one plan's JSON, or of a folder's. */
export function jsonVerdict(plans: readonly Plan[]): 'works' | 'fails' | 'not checked' {
  if (plans.some((plan) => planFails(plan) && !plan.isGuess)) return 'fails';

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
  } = planData(plan);
  const { connections = [], brokenConnections: _, connectionNotes: __, ...details } = rest;
  const verdict = jsonVerdict([plan]);
  const outages = outagesOf(plan);
  const objections = objectionsTo(plan, gate).map(withPlaceText);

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
