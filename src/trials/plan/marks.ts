// Marks the lines of a plan that decide its status, in text and in Markdown.
import type { Gate, Objection } from './objections';
import { rulingsOn } from './objections';
import type { Plan } from './plan';

/** An objection about more services than this is named by its code alone. */
const maxServices = 3;

/** Returns the value for `--accept` that accepts an objection. */
export function acceptanceOf({ code, services }: Objection): string {
  if (services.length === 0 || services.length > maxServices) return code;
  return services.map((service) => `${code}:${service}`).join(',');
}

/** Maps the entries of a plan that block it, or that are accepted, to marks such as `[harm: lost-server:shop_api]`. */
export function marksOf(plan: Plan, gate: Gate): ReadonlyMap<object, string> {
  const marks = new Map<object, string>();
  for (const { entry, objection, isAccepted, isBlocking } of rulingsOn(plan, gate)) {
    if (isAccepted) marks.set(entry, `[accepted: ${acceptanceOf(objection)}]`);
    if (isBlocking) marks.set(entry, `[${objection.level}: ${acceptanceOf(objection)}]`);
  }
  return marks;
}

/** Returns the values for `--accept` of the accepted objections, and of those that only a chosen gate stops. */
export function gateSummary(plan: Plan, gate: Gate): Record<'accepted' | 'blocking', string[]> {
  const accepted = new Set<string>();
  const blocking = new Set<string>();
  let fails = false;

  for (const { objection, isAccepted, isBlocking } of rulingsOn(plan, gate)) {
    fails ||= isBlocking && objection.level === 'failure';
    if (isAccepted) accepted.add(acceptanceOf(objection));
    if (isBlocking && !fails) blocking.add(acceptanceOf(objection));
  }
  return { accepted: [...accepted], blocking: [...blocking] };
}
