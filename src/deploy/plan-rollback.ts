// Tries a rollback on a copy of the swarm, and judges it as a deployment.

import type { ServiceSpec } from '../api';
import { profileFor } from '../api';
import { isDatabase } from '../observation/data/servers';
import type { Problem } from '../problems/problem';
import { describeReplacedSecret } from '../rules/secrets/replaced-secret';
import { describeJobsSince } from '../rules/updates/job-not-undone';
import { findIgnoredSettings } from '../stack/data/first-start';
import { hasFailed, isGood } from '../stack/releases/facts';
import { runsOnce, toObservation } from '../stack/releases/lifetime';
import type { StackState } from '../stack/releases/state';
import { specsByName } from '../stack/releases/state';
import { applyCopyRules } from '../trials/analysis/on-copy';
import { judge } from '../trials/judge/judge';
import { findConnectionProblems } from '../trials/plan/connection-problem';
import type { JudgedPlan } from '../trials/plan/plan';
import { emptyFacts } from '../trials/plan/plan';
import { joinPlan } from '../trials/plan/verdict';
import type { ForecastOptions } from '../trials/run/forecast/forecast-requests';
import { tryForecast } from '../trials/run/forecast/forecast-requests';
import { preparedRequests } from '../trials/run/prepared/prepare';
import type { Rollback } from './rollback';
import type { RollbackFacts } from './run';

/** Throws if the copy can't answer. */
export async function planRollback(
  release: Rollback,
  { change, problems: known, gate }: RollbackFacts,
  settings: Omit<ForecastOptions, 'requests' | 'cluster' | 'profile'>,
): Promise<JudgedPlan> {
  const { stack, cluster } = release.history;
  const requests = preparedRequests(change);
  const copy = { ...settings, cluster, profile: profileFor(cluster.engine ?? '') };
  const forecast = requests.length > 0 ? await tryForecast({ ...copy, requests }) : undefined;
  const plan = { ...(forecast?.plan ?? emptyFacts(stack)), stack };
  const tried = forecast ? applyCopyRules({ ...forecast, plan }).problems : [];

  const jobs = listJobsSince(release);
  const problems = [
    ...findConnectionProblems(plan),
    ...tried,
    ...known,
    ...findReplacedSecrets(release),
    ...(jobs.length > 0 ? [describeJobsSince(jobs, release.target.number)] : []),
  ].map((problem) => ({ ...problem, stack }));
  return joinPlan(plan, judge(problems, { plan, gate, newVolumes: listNewVolumes(release) }));
}

/** Maps the path of each secret of a service to its name. */
const mapSecrets = (spec: ServiceSpec | undefined) =>
  new Map(spec?.TaskTemplate.ContainerSpec?.Secrets?.map(({ File, SecretName }) => [File?.Name, SecretName]));

/** Finds the secrets that the rollback would mount again, although the last good release has others in their place. */
function findReplacedSecrets({ history, target, state }: Rollback): Problem[] {
  const later = history.records.filter((record) => isGood(record) && record.number > target.number);
  const states = later.map(({ services }) => specsByName(services));
  const running = specsByName(history.state);

  return state.flatMap((spec) =>
    [...mapSecrets(spec)].flatMap(([path, old]) => {
      const names = states.map((specs) => mapSecrets(specs.get(spec.Name)).get(path));
      const now = names.at(-1);
      const replacing = later[names.indexOf(now)];
      if (!replacing || now === undefined || now === old || mapSecrets(running.get(spec.Name)).get(path) === old)
        return [];

      // A release of 0.9.0 was sent with the promise that a rollback restores its secrets.
      const isExempt = !replacing.before && !replacing.isFound && !changesPassword(states.at(-1)?.get(spec.Name), spec);
      return isExempt ? [] : describeReplacedSecret(spec.Name, old, now, replacing.number);
    }),
  );
}

function changesPassword(from: ServiceSpec | undefined, to: ServiceSpec): boolean {
  const ignored = findIgnoredSettings(from?.TaskTemplate.ContainerSpec ?? {}, to.TaskTemplate.ContainerSpec ?? {});
  return Boolean(ignored?.passwords.length);
}

function listJobsSince({ history: { records, running, cluster }, target }: Rollback): string[] {
  const next = records.find(({ number }) => number > target.number);
  // Another tool's release has the time of its last write, so its jobs may be older than that.
  const since = Date.parse(next?.isFound ? target.time : (next?.time ?? ''));
  const hasRun = (id: string) =>
    cluster.tasks?.some(({ ServiceID, CreatedAt }) => ServiceID === id && Date.parse(CreatedAt) >= since);

  return running
    .filter((service) => runsOnce(service.Spec, toObservation(cluster)) && hasRun(service.ID))
    .map(({ Spec }) => Spec.Name);
}

const listMounts = (state: StackState) =>
  state.flatMap(({ Name, TaskTemplate: { ContainerSpec: container = {} } }) =>
    (container.Mounts ?? []).flatMap(({ Source, Target }) => (Source ? { Name, Source, Target, container } : [])),
  );

/**
 * Returns the volumes and folders that came with the release that is taken back, so that the earlier one loses nothing.
 * Once a release has worked, a database has its data there, and a volume that replaced another has the newer data.
 */
export function listNewVolumes({ history: { records, state }, target }: Rollback): Set<string> {
  const sound = records.filter((record) => !hasFailed(record));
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
