import type { BrokenConnection } from './connections';
import type { Plan, PlanFlaw, PlanWarning } from './plan';

/**
 * True if the engine refuses the deployment, an update doesn't complete, a task doesn't run, or another stack's service
 * answers in place of its own.
 */
export const planFails = ({ refusal, settledAt, connectionChanges = [] }: Plan): boolean =>
  refusal !== undefined || settledAt === undefined || connectionChanges.some(({ level }) => level === 'failure');

/** True if the deployment was tried and didn't fail. An untried plan neither succeeds nor fails. */
export const planSucceeds = (plan: Plan): boolean => !plan.isUntried && !planFails(plan);

/** True if the copy can't show what happens to a service, so that outages and lost data may be missing. */
export const isPartial = ({ notChecked = [], isUntried = false }: Plan): boolean =>
  isUntried || notChecked.some(({ code }) => code === 'uncopied' || code === 'event-limit');

/** True if the refusal depends on the random order in which Docker deploys services. */
export const isRefusedByChance = ({ notChecked = [] }: Plan): boolean =>
  notChecked.some(({ code }) => code === 'service-order');

/** Returns the stack file problems of one severity that the plan doesn't report elsewhere. */
export const flawsOf = ({ flaws = [] }: Plan, severity: PlanFlaw['severity']): PlanFlaw[] =>
  flaws.filter((flaw) => flaw.severity === severity && !flaw.isRepeated);

/** Returns the waiting tasks of services that have no reported failure. */
export const unexplainedTasks = ({ pending, failures = [] }: Plan): Plan['pending'] =>
  pending.filter((task) => !failures.some(({ service }) => service === task.service));

/**
 * Returns the connections that the deployment breaks or adds broken if `areNew` is true, and otherwise those that
 * already fail.
 */
export const brokenConnectionsOf = ({ brokenConnections = [] }: Plan, areNew: boolean): BrokenConnection[] =>
  brokenConnections.filter(({ isNew }) => isNew === areNew);

/** Returns the changes of connections that aren't among the broken connections. */
export const otherConnectionChanges = ({ connectionChanges = [] }: Plan) =>
  connectionChanges.filter(({ kind }) => kind !== 'broken' && kind !== 'taken');

/** Returns the lost names that no broken connection reports. */
export function unexplainedNames({ lostNames, brokenConnections = [] }: Plan): Plan['lostNames'] {
  const reported = new Set(brokenConnections.map(({ service, host }) => `${service} ${host}`));
  return lostNames.filter(({ from, name }) => !reported.has(`${from} ${name}`));
}

export const hasChanges = ({ objects, services = [] }: Plan): boolean =>
  objects.length > 0 || services.some(({ change }) => change !== 'none' && change !== 'leave');

export const emptiedCode = 'emptied-value';
export const defaultedCode = 'defaulted-value';

export const isLostValue = ({ code }: PlanWarning): boolean => code === emptiedCode || code === defaultedCode;

export const losesQuorum = ({ quorum }: Plan): boolean => quorum !== undefined && quorum.after.spare < 0;
