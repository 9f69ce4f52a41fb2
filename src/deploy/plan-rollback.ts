// Tries a rollback on a copy of the swarm, and judges it as a deployment.

import { isDatabase } from '../observation/data/servers';
import type { Gate } from '../problems/gate';
import type { Problem } from '../problems/problem';
import { describeJobsSince } from '../rules/updates/job-not-undone';
import type { StackState } from '../stack/releases/state';
import { isSound } from '../stack/releases/state';
import { applyCopyRules } from '../trials/analysis/on-copy';
import { judge } from '../trials/judge/judge';
import { findConnectionProblems } from '../trials/plan/connection-problem';
import type { JudgedPlan } from '../trials/plan/plan';
import { emptyFacts } from '../trials/plan/plan';
import { joinPlan } from '../trials/plan/verdict';
import type { ForecastOptions } from '../trials/run/forecast/forecast-requests';
import { tryForecast } from '../trials/run/forecast/forecast-requests';
import type { PreparedChange } from '../trials/run/prepared/prepare';
import { preparedRequests } from '../trials/run/prepared/prepare';
import type { Rollback } from './rollback';
import { isOneShot } from './rollback';

/** All of it is plain data, because it may cross threads. */
export interface RollbackFacts {
  readonly stack: string;
  readonly requests: ForecastOptions['requests'];
  /** The problems that no copy can show. */
  readonly problems: readonly Problem[];
  readonly newVolumes: ReadonlySet<string>;
}

export function listRollbackFacts(rollback: Rollback, change: PreparedChange, more: readonly Problem[]): RollbackFacts {
  const jobs = listJobsSince(rollback);
  return {
    stack: rollback.history.stack,
    requests: preparedRequests(change),
    problems: jobs.length > 0 ? [...more, describeJobsSince(jobs, rollback.target.number)] : more,
    newVolumes: listNewVolumes(rollback),
  };
}

/** Throws if the copy can't answer. */
export async function planRollback(
  { stack, requests, problems: known, newVolumes }: RollbackFacts,
  gate: Gate,
  copy: Omit<ForecastOptions, 'requests'>,
): Promise<JudgedPlan> {
  const forecast = requests.length > 0 ? await tryForecast({ ...copy, requests }) : undefined;
  const plan = { ...(forecast?.plan ?? emptyFacts(stack)), stack };
  const tried = forecast ? applyCopyRules({ ...forecast, plan }).problems : [];

  const problems = [...findConnectionProblems(plan), ...tried, ...known].map((problem) => ({ ...problem, stack }));
  return joinPlan(plan, judge(problems, { plan, gate, newVolumes }));
}

function listJobsSince({ history: { records, running, cluster }, target }: Rollback): string[] {
  const next = records.find(({ number }) => number > target.number);
  // Another tool's release has the time of its last write, so its jobs may be older than that.
  const since = Date.parse(next?.result === 'found' ? target.time : (next?.time ?? ''));
  const hasRun = (id: string) =>
    cluster.tasks?.some(({ ServiceID, CreatedAt }) => ServiceID === id && Date.parse(CreatedAt) >= since);

  return running.filter((service) => isOneShot(service, cluster) && hasRun(service.ID)).map(({ Spec }) => Spec.Name);
}

const listMounts = (state: StackState) =>
  state.flatMap(({ Name, TaskTemplate: { ContainerSpec: container = {} } }) =>
    (container.Mounts ?? []).flatMap(({ Source, Target }) => (Source ? { Name, Source, Target, container } : [])),
  );

/**
 * Returns the volumes and folders that came with the release that is taken back, so that the earlier one loses nothing.
 * Once a release has worked, a database has its data there, and a volume that replaced another has the newer data.
 */
function listNewVolumes({ history: { records, state }, target }: Rollback): Set<string> {
  const sound = records.filter(isSound);
  const hasWorked = sound.at(-1) === records.at(-1) || sound.some(({ number }) => number > target.number);
  const earlier = [target, ...sound.filter((record) => record !== records.at(-1))];
  const known = new Set(earlier.flatMap(({ services }) => listMounts(services).map(({ Source }) => Source)));
  const paths = new Set(listMounts(target.services).map(({ Name, Target }) => `${Name} ${Target}`));

  const added = listMounts(state).filter(
    ({ Name, Source, Target, container }) =>
      !known.has(Source) && !(hasWorked && (isDatabase(container) || paths.has(`${Name} ${Target}`))),
  );
  return new Set(added.map(({ Source }) => Source));
}
