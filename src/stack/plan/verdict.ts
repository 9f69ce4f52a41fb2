import type { TaskCourse } from '../trial/rollout';
import type { Plan, PlanFlaw } from './plan';

/** Whether the engine takes a deployment, its updates complete, and all of its tasks come to run. */
export const isSound = ({ refusal, settledAt }: Plan): boolean => refusal === undefined && settledAt !== undefined;

/** Whether a plan has no specific doubt, and leaves no data behind. */
export const isCertain = ({ notChecked = [], leftData = [] }: Plan): boolean =>
  leftData.length === 0 && notChecked.every(({ kind }) => kind === 'standing');

/** Whether the order in which Docker takes the services decides about the refusal. */
export const isRefusedByChance = ({ notChecked = [] }: Plan): boolean =>
  notChecked.some(({ code }) => code === 'service-order');

/** The flaws of one severity that the plan doesn't name in another place. */
export const flawsOf = ({ flaws = [] }: Plan, severity: PlanFlaw['severity']): PlanFlaw[] =>
  flaws.filter((flaw) => flaw.severity === severity && !flaw.isRepeated);

/** The waiting tasks of the services for which the plan names no failure. */
export const unexplainedTasks = ({ pending, failures = [] }: Plan): Plan['pending'] =>
  pending.filter((task) => !failures.some(({ service }) => service === task.service));

/** Whether a deployment changes anything in the cluster. */
export const hasChanges = ({ objects, services = [] }: Plan): boolean =>
  objects.length > 0 || services.some(({ change }) => change !== 'none' && change !== 'leave');

/** The code of the warning that an unset variable empties a value. */
export const emptiedCode = 'emptied-value';

/** A plan's warnings as texts. Those about emptied values belong right below the verdict. */
export function warningTexts({ warnings = [] }: Plan): { emptied: string[]; others: string[] } {
  const texts = (isEmptied: boolean) =>
    warnings.filter(({ code }) => (code === emptiedCode) === isEmptied).map(({ message }) => message);
  return { emptied: texts(true), others: texts(false) };
}

/** A service that runs now, and has no running task at some time. */
export interface Outage {
  readonly service: string;
  /** Absent if it doesn't come back. */
  readonly milliseconds?: number;
  /** An old task uses its grace period meanwhile, and serves its open connections (DISC-110). */
  readonly keepsConnections?: true;
}

export const outagesOf = ({ rollouts, pending }: Plan): Outage[] =>
  rollouts
    .filter(({ before, lowest, isJob }) => before > 0 && lowest === 0 && !isJob)
    .map(({ service, capacity, tasks }) => {
      // A task that crashes again and again may run at the last moment.
      const failing = new Set(pending.flatMap((one) => (one.service === service ? one.slot : [])));
      const isBack = capacity.at(-1)!.running > 0 && tasks.some(({ slot }) => !failing.has(slot));
      if (!isBack) return { service };
      const milliseconds = silentTime(tasks, leavesAfter);
      const keepsConnections = milliseconds - silentTime(tasks, Infinity) > promptStop;
      return { service, milliseconds, ...(keepsConnections && { keepsConnections }) };
    });

/** A task gets no new connections this many milliseconds after it was told to stop, however long it then runs (ORCH-120). */
const leavesAfter = 1_000;

/** A task that heeds its stop signal has ended within this many milliseconds. */
const promptStop = 3_000;

/** The milliseconds in which no task serves, if each does so for `lasts` after it was told to stop. */
function silentTime(tasks: readonly TaskCourse[], lasts: number): number {
  const spans = tasks.flatMap(({ states, stopAt = Infinity }) => {
    const at = states.findIndex(({ state }) => state === 'running');
    return at < 0 ? [] : { from: states[at]!.at, to: Math.min(states[at + 1]?.at ?? Infinity, stopAt + lasts) };
  });
  let [sum, served] = [0, 0];
  for (const { from, to } of spans.sort((a, b) => a.from - b.from)) {
    sum += Math.max(0, from - served);
    served = Math.max(served, to);
  }
  return Math.round(sum);
}

/** A plan as JSON has it: the verdict, the outages and the assumptions come first. */
export function planReport(plan: Plan): object {
  const { stack, refusal, failures, leftData = [], doubts, notChecked = [], assumed, assumedImages, ...rest } = plan;
  const verdict = isSound(plan) ? 'works' : 'fails';
  const outages = outagesOf(plan);
  return { stack, verdict, refusal, failures, leftData, outages, doubts, notChecked, assumed, assumedImages, ...rest };
}
