// Runs a trial until its outcome is known, and names the services that fail.

import type { Service } from '../../api';
import type { ServiceFinding, ServiceState } from '../../diagnosis';
import { verbatim } from '../../diagnosis/finding';
import { isJob } from '../../diagnosis/observation';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { StoredService } from '../../simulation/swarm/objects';
import { isTaskDirty } from '../../simulation/swarm/orchestrator/dirty';
import { isLive } from '../../simulation/swarm/orchestrator/slot';
import { isFailure, precedentFor } from '../../simulation/swarm/precedent';
import type { Rollout, RolloutRecorder } from '../copy/rollout';
import type { ServiceNameFilter } from '../copy/settled';
import { settle } from '../copy/settled';
import { statesOf } from '../copy/sick-services';
import type { TrialCluster } from '../copy/trial-cluster';
import type { TaskEnd, WaitingTask } from '../copy/waiting-tasks';
import { containerExitOf, stripRuntimePrefix } from '../copy/waiting-tasks';

/**
 * Thresholds for abandoning a trial: a service has made more than `tasks` tasks after `after` milliseconds, or is stuck
 * with more than `ends` tasks.
 */
export const giveUpLimits = { after: 5 * 60_000, tasks: 25, ends: 3 };
/** The interval, in simulated milliseconds, between checks for permanently rejected tasks. */
const stuckCheckInterval = 15_000;
/** The time allowed for a deployment, on top of the delays that its services configure. */
const deployTimeout = 30 * 60_000;

/** Advances the clock until the services settle or stop progressing. Returns the time at which they settled. */
export async function waitForServices(
  trial: TrialCluster,
  recorder: RolloutRecorder,
  isOwn: ServiceNameFilter,
  signal?: { readonly aborted: boolean },
) {
  const nodes = trial.all('node').length;
  const own = trial.all('service').filter(({ Spec }) => isOwn(Spec.Name));
  const longest = own.reduce((most, service) => Math.max(most, updateTime(service, nodes)), 0);
  const isHopeless = () =>
    trial.now - recorder.began > giveUpLimits.after && recorder.maxTasksPerSlot(isOwn) > giveUpLimits.tasks;
  let look = recorder.began + stuckCheckInterval;
  let isStuck = false;
  const stop = {
    get aborted(): boolean {
      if (trial.now >= look) {
        look = trial.now + stuckCheckInterval;
        isStuck ||= recorder.maxTasksPerSlot(isOwn) > giveUpLimits.ends && recorder.isStuck(isOwn);
      }
      return signal?.aborted || isStuck || isHopeless();
    },
  };
  // Resending the same spec clears the status of a running update, but the update continues (ORCH-83).
  const { store } = trial.swarm;
  const goesOn = ({ ID }: StoredService): boolean => {
    const service = store.get('service', ID);
    if (!service || service.UpdateStatus) return false;
    return [...store.tasksOfService(ID).values()].some((task) => {
      const node = store.get('node', task.NodeID ?? '');
      if (!isLive(task) || node?.Spec.Availability === 'pause') return false;
      return task.DesiredState === 'ready' || isTaskDirty(service, task, node);
    });
  };
  const unseen = own.filter(goesOn);
  await trial.pass(longest, () => stop.aborted || !unseen.some(goesOn));
  const restedAt = await settle(trial, deployTimeout + longest, stop, isOwn);
  // Wait for the tasks of removed services, which may still be stopping.
  const leaving = trial
    .all('task')
    .filter((task) => task.DesiredState === 'remove' && isOwn(task.ServiceAnnotations.Name));
  await trial.pass(deployTimeout, () =>
    leaving.every(({ ID }) => trial.swarm.store.get('task', ID)?.Status.State !== 'running'),
  );
  return restedAt;
}

/** Returns an upper bound, in milliseconds, for a service's successful update. */
function updateTime({ Spec: { Mode, UpdateConfig, TaskTemplate } }: StoredService, nodes: number): number {
  const { Parallelism = 1, Delay = 0, Monitor = 0 } = UpdateConfig ?? {};
  const { Healthcheck, StopGracePeriod = 0 } = TaskTemplate.ContainerSpec ?? {};
  const step = Delay + StopGracePeriod + (Healthcheck?.StartPeriod ?? 0) + (Healthcheck?.Interval ?? 0) + 60e9;
  const steps = Parallelism ? Math.ceil((Mode?.Replicated?.Replicas ?? nodes) / Parallelism) : 1;
  return ((steps + 1) * step + Monitor) / 1e6;
}

/** The main reason why a service makes the deployment fail. */
export interface Failure extends Pick<ServiceFinding, 'code' | 'message' | 'evidence'> {
  readonly service: string;
  readonly fix?: Message;
  /** The end of a new task. `isProven` is true if the real swarm's tasks ended the same way. */
  readonly end?: TaskEnd & { readonly isProven: boolean };
}

/**
 * Returns the failed services and the warnings about the others. A deployment succeeds only if every service is
 * in the state "well".
 */
export async function outcomeOf(
  trial: TrialCluster,
  isOwn: ServiceNameFilter,
  rollouts: readonly Rollout[],
  pending: readonly WaitingTask[],
): Promise<{ failures: Failure[]; warnings: ServiceFinding[] }> {
  const courses = new Map(rollouts.map((rollout) => [rollout.service, rollout]));
  const failures: Failure[] = [];
  const unfinished: Failure[] = [];
  const warnings: ServiceFinding[] = [];
  for (const { service, state } of await statesOf(trial, isOwn)) {
    const name = service.Spec.Name;
    const rollout = courses.get(name);
    const waiting = pending.find((task) => task.service === name);
    const stopped = rollout?.updates.length
      ? state.findings.find(({ code }) => code === 'update-paused' || code === 'rolled-back')
      : undefined;
    const finding = stopped ?? (state.kind === 'sick' ? state.findings[0] : undefined);
    // A job may run for days, so a job that still runs is listed as unchecked, not as failed.
    const isFine = state.kind === 'well' || (isJob(service) && state.running > 0);
    if (!finding && !waiting && isFine) {
      warnings.push(...state.findings.filter(({ severity }) => severity === 'warning'));
      continue;
    }
    const end = waiting?.state === 'pending' ? undefined : await firstEnd(trial, rollout);
    const { code, message, evidence } = finding ?? unready(service, state);
    const cause = end?.message ?? waiting?.message;
    (finding || end ? failures : unfinished).push({
      service: name,
      code,
      message,
      evidence: cause === undefined ? evidence : [cause, ...(waiting?.remedies ?? [])].map(verbatim),
      fix: fixOf(service, finding, end),
      end,
    });
  }
  // Report unfinished updates only if nothing failed: the trial stops early at a failure, so they may just have lacked
  // time.
  return { failures: failures.length > 0 ? failures : unfinished, warnings };
}

function unready({ Spec: { Name }, UpdateStatus }: Service, { reason }: ServiceState): Omit<Failure, 'service'> {
  const evidence = reason ? [reason] : [];
  return /updating|started/.test(UpdateStatus?.State ?? '')
    ? { code: 'update-stuck', message: say('The update of {0} doesn’t end.', Name), evidence }
    : { code: 'tasks-missing', message: say('Not all tasks of {0} would run.', Name), evidence };
}

/** Returns the error of a rollout's first ended task that is still in the history, or else the first recorded error. */
async function firstEnd(trial: TrialCluster, { tasks = [] }: Partial<Rollout> = {}): Promise<Failure['end']> {
  const { store } = trial.swarm;
  const ended = tasks.filter(({ states }) => /^(failed|rejected|complete)$/.test(states.at(-1)!.state));
  const failed = ended.filter(({ error }) => error);
  const task = [...failed, ...ended].map(({ id }) => store.get('task', id)).find(Boolean);
  const end = task && (await containerExitOf(trial, task, await trial.client.nodes.list()));
  const error = stripRuntimePrefix(task?.Status.Err ?? failed[0]?.error ?? '');
  if (!end && !error) return undefined;
  const precedent = task && precedentFor(task, store.get('service', task.ServiceID ?? '')?.Precedents);
  const isProven = !!precedent && isFailure(precedent);
  return { ...(end ?? { reason: 'engine-error', output: error, message: error }), isProven };
}

/**
 * Chooses the fix for a failure. The doctor's advice about ended tasks isn't used, because a plan's tasks have no logs
 * to inspect.
 */
function fixOf({ Spec }: Service, finding: ServiceFinding | undefined, end: Failure['end']): Message | undefined {
  if (!end) return finding?.fix;
  if (end.reason !== 'exit') return undefined;
  if (end.isProven) return say('docker service logs {0} shows why they end.', Spec.Name);
  const isMeantToEnd =
    end.exitCode === 0 && /^(none|on-failure)$/.test(Spec.TaskTemplate.RestartPolicy?.Condition ?? '');
  return isMeantToEnd
    ? say('If its tasks are meant to end, set update_config.failure_action to continue, or make it a job.')
    : undefined;
}
