import type { Service } from '../../api';
import type { TrialCluster } from './trial-cluster';

/**
 * Why a service has not come to rest: it has fewer or more tasks than it wants, or an update is on its way. Undefined when it
 * has. Jobs have when all of their tasks are complete.
 */
export function unrest({ Spec, ServiceStatus, UpdateStatus }: Service): string | undefined {
  const state = UpdateStatus?.State;
  if (state === 'updating' || state === 'rollback_started') return UpdateStatus!.Message;
  const { RunningTasks = 0, DesiredTasks = 0, CompletedTasks = 0 } = ServiceStatus ?? {};
  const { ReplicatedJob, GlobalJob } = Spec.Mode ?? {};
  if (ReplicatedJob) {
    const total = ReplicatedJob.TotalCompletions ?? ReplicatedJob.MaxConcurrent ?? 1;
    return CompletedTasks >= total ? undefined : `${CompletedTasks} of ${total} tasks are complete`;
  }
  if (GlobalJob) return DesiredTasks === 0 ? undefined : `${DesiredTasks} tasks are not complete`;
  return RunningTasks === DesiredTasks ? undefined : `${RunningTasks} of ${DesiredTasks} tasks run`;
}

/** How long services must stay at rest, as the docker command verifies it (API-110): tasks that fail soon are not at rest. */
const stable = 5_000;

/** Whose time passes. */
export type Passing = Pick<TrialCluster, 'client' | 'now' | 'pass'>;

/** How long, in milliseconds, the services of a copy may take to run: those that still don't are in trouble in the swarm as well. */
export const patienceWithCopy = 2 * 60_000;

/** Whether somebody waits for a service of this name. */
export type Counts = (service: string) => boolean;

/**
 * Lets time pass until all services that count are at rest and stay so. Gives the trial's time at which they came to rest;
 * undefined when they have not within `limit` milliseconds, or when `stop` says so.
 */
export async function settle(
  trial: Passing,
  limit: number,
  stop?: { readonly aborted: boolean },
  counts: Counts = () => true,
): Promise<number | undefined> {
  const end = trial.now + limit;
  // Services that were on their way at the last look at all. While one of them still is, nobody asks for the others.
  let moving: string[] = [];
  const isMoving = async (id: string) => {
    const [service] = await trial.client.services.list({ status: true, filters: { id: [id] } });
    return service !== undefined && unrest(service) !== undefined;
  };
  const restless = async () => {
    for (; moving.length > 0; moving.pop()) if (await isMoving(moving.at(-1)!)) return true;
    const services = (await trial.client.services.list({ status: true })).filter(({ Spec }) => counts(Spec.Name));
    moving = services.filter((one) => unrest(one) !== undefined).map(({ ID }) => ID);
    if (moving.length > 0) return true;
    // A global service wants no task while all of them wait for their restart.
    const idle = services.filter(({ Spec, ServiceStatus }) => Spec.Mode?.Global && ServiceStatus?.DesiredTasks === 0);
    if (idle.length === 0) return false;
    const waiting = await trial.client.tasks.list({ service: idle.map(({ ID }) => ID), 'desired-state': ['ready'] });
    return waiting.length > 0;
  };
  while (trial.now < end && !stop?.aborted) {
    const rests = await trial.pass(end - trial.now, async () => stop?.aborted || !(await restless()));
    const since = trial.now;
    if (!rests || stop?.aborted) return undefined;
    if (!(await trial.pass(stable, restless))) return since;
  }
  return undefined;
}
