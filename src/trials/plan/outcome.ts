// Names the services that have failed at a trial's end.

import type { Service } from '../../api';
import type { ServiceProblem, ServiceState } from '../../diagnosis';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isJob } from '../../observation/observation';
import type { Rollout } from '../../observation/rollout';
import { verbatim } from '../../observation/swarm-problem';
import type { Problem, Symptom } from '../../problems/problem';
import { tasksMissing } from '../../rules/tasks/tasks-missing';
import { rolledBack } from '../../rules/updates/rolled-back';
import { updatePaused } from '../../rules/updates/update-paused';
import { updateStuck } from '../../rules/updates/update-stuck';
import { isFailure, precedentFor } from '../../simulation/swarm/precedent';
import type { ServiceNameFilter } from '../copy/settled';
import { statesOf } from '../copy/sick-services';
import type { TrialCluster } from '../copy/trial-cluster';
import type { TaskEnd, WaitingTask } from '../copy/waiting-tasks';
import { containerExitOf, stripRuntimePrefix } from '../copy/waiting-tasks';

/** The main reason why a service makes the deployment fail. */
export interface Failure extends Pick<ServiceProblem, 'code' | 'message' | 'evidence'> {
  readonly service: string;
  readonly fix?: Message;
  readonly symptom?: Symptom;
  /** The end of a new task. The real swarm's tasks end the same way if `isProven`, and once did if `isPast`. */
  readonly end?: TaskEnd & { readonly isProven: boolean; readonly isPast?: boolean };
}

export interface Outcome {
  readonly failures: readonly Failure[];
  readonly warnings: readonly (ServiceProblem & { readonly service: string })[];
}

/**
 * Returns the failed services and the warnings about the others. A deployment succeeds only if every service is
 * in the state "well". `askedBack` names the services whose rollback the user asked for.
 */
export async function outcomeOf(
  trial: TrialCluster,
  isOwn: ServiceNameFilter,
  rollouts: readonly Rollout[],
  pending: readonly WaitingTask[],
  askedBack: ReadonlySet<string>,
): Promise<Outcome> {
  const courses = new Map(rollouts.map((rollout) => [rollout.service, rollout]));
  const failures: Failure[] = [];
  const unfinished: Failure[] = [];
  const warnings: Outcome['warnings'][number][] = [];
  for (const { service, state } of await statesOf(trial, isOwn)) {
    const name = service.Spec.Name;
    const rollout = courses.get(name);
    const waiting = pending.find((task) => task.service === name);
    const problems = state.problems.filter(({ code }) => code !== rolledBack.code || !askedBack.has(name));
    const stopped = rollout?.updates.length
      ? problems.find(({ code }) => code === updatePaused.code || code === rolledBack.code)
      : undefined;
    const problem = stopped ?? (state.kind === 'sick' ? state.problems[0] : undefined);
    // A job may run for days, so a job that still runs is listed as unchecked, not as failed.
    // Between two runs of periodic work the state is unknown, and `pending` shows whether a health check ended the run.
    const isFine =
      state.kind === 'well' ||
      (state.kind === 'unknown' && state.completed > 0) ||
      (isJob(service) && state.running > 0);
    if (!problem && !waiting && isFine) {
      for (const warning of problems)
        if (warning.level !== 'note' && warning.level !== 'failure') warnings.push({ ...warning, service: name });
      continue;
    }
    const end = waiting?.state === 'pending' ? undefined : await firstEnd(trial, service, rollout);
    const { code, message, evidence } = problem ?? unready(service, state);
    const cause = end?.message ?? waiting?.message;
    (problem || end ? failures : unfinished).push({
      service: name,
      code,
      message,
      evidence: cause === undefined ? evidence : [cause, ...(waiting?.remedies ?? [])].map(verbatim),
      fix: fixOf(service, problem, end),
      symptom: end ? symptomsOfEnds[end.reason] : symptomOfWaiting(rollout, waiting),
      end,
    });
  }
  return { failures: [...failures, ...unfinished], warnings };
}

const symptomsOfEnds: Readonly<Record<TaskEnd['reason'], Symptom>> = {
  'engine-error': 'no-container',
  unhealthy: 'unhealthy',
  exit: 'exit',
  'out-of-memory': 'exit',
};

const symptomsOfStates: Readonly<Record<string, Symptom>> = {
  new: 'no-container',
  pending: 'no-node',
  starting: 'unhealthy',
};

function symptomOfWaiting(rollout: Rollout | undefined, waiting: WaitingTask | undefined): Symptom | undefined {
  const states = [waiting?.state, ...(rollout?.tasks ?? []).map((task) => task.states.at(-1)?.state)];
  return states.map((state) => symptomsOfStates[state ?? '']).find(Boolean);
}

function unready({ Spec: { Name }, UpdateStatus }: Service, { reason }: ServiceState): Omit<Failure, 'service'> {
  const evidence = reason ? [reason] : [];
  return /updating|started/.test(UpdateStatus?.State ?? '')
    ? { code: updateStuck.code, message: say('The update of {0} doesn’t finish.', Name), evidence }
    : { code: tasksMissing.code, message: say('Not all tasks of {0} would run.', Name), evidence };
}

/** Returns the error of a rollout's first ended task that is still in the history, or else the first recorded error. */
async function firstEnd(trial: TrialCluster, { JobStatus }: Service, rollout?: Rollout): Promise<Failure['end']> {
  const { store } = trial.swarm;
  // The copy may repeat a job's earlier run while the new one waits for its prerequisites.
  const isOfEarlierRun = ({ id }: { readonly id: string }) =>
    (store.get('task', id)?.JobIteration?.Index ?? Infinity) < (JobStatus?.JobIteration?.Index ?? 0);
  const tasks = rollout?.tasks.filter((task) => !isOfEarlierRun(task)) ?? [];
  const ended = tasks.filter(({ states }) => /^(failed|rejected|complete)$/.test(states.at(-1)!.state));
  const failed = ended.filter(({ error }) => error);
  const task = [...failed, ...ended].map(({ id }) => store.get('task', id)).find(Boolean);
  const end = task && (await containerExitOf(trial, task, await trial.client.nodes.list()));
  const error = stripRuntimePrefix(task?.Status.Err ?? failed[0]?.error ?? '');
  if (!end && !error) return undefined;
  const precedent = task && precedentFor(task, store.get('service', task.ServiceID ?? '')?.Precedents);
  const isPast = precedent?.IsPast === true;
  const isProven = !!precedent && isFailure(precedent) && !isPast;
  return { ...(end ?? { reason: 'engine-error', output: error, message: error }), isProven, isPast };
}

/**
 * Chooses the fix for a failure. The doctor's advice about ended tasks isn't used, because a plan's tasks have no logs
 * to inspect.
 */
function fixOf({ Spec }: Service, problem: ServiceProblem | undefined, end: Failure['end']): Message | undefined {
  if (!end) return problem?.fix;
  if (end.reason !== 'exit') return undefined;
  if (end.isProven) return say('docker service logs {0} shows why the tasks exit.', Spec.Name);
  const isMeantToEnd =
    end.exitCode === 0 && /^(none|on-failure)$/.test(Spec.TaskTemplate.RestartPolicy?.Condition ?? '');
  return isMeantToEnd
    ? say('If the service’s tasks are meant to exit, set update_config.failure_action to continue, or make it a job.')
    : undefined;
}

/** The problem of a service whose tasks wouldn't run. */
export const failureOf = (service: string, code: string, message: Message): Problem => ({
  kind: 'task',
  code,
  level: 'failure',
  clause: 'the deployment would fail',
  services: [service],
  message,
});
