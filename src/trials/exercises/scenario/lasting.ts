import type { Service, Task } from '../../../api';
import { lastingTime } from '../../../diagnosis/state';
import { restartsAfterSuccess } from '../../../observation/ends';
import { historyOf } from '../../../observation/history';
import { isJob } from '../../../observation/observation';
import type { TrialCluster } from '../../copy/trial-cluster';
import { findService, needsTasks, steadyTasks } from './judge';
import type { Expectation } from './scenario';

/**
 * True if a task that was running has crashed since. With the restart condition `none`, only a crash soon after the
 * start counts.
 */
function hasEndedEarly(service: Service, before: Task, task: Task | undefined): boolean {
  if (task?.Status.State !== 'complete' && task?.Status.State !== 'failed') return false;

  const startedAt = Date.parse(before.Status.Timestamp);
  const now = Date.parse(task.Status.Timestamp);
  const ran = now - startedAt;
  const sightings = new Map([[task.ID, { startedAt, starting: 0, running: ran }]]);
  if (historyOf(service, [task], { now, sightings }).runOf(task).outcome === 'repeated') return false;

  if (task.Status.State === 'complete') return restartsAfterSuccess(task) && !isJob(service);
  return task.Spec.RestartPolicy?.Condition !== 'none' || ran < lastingTime;
}

/**
 * Lets time pass until the tasks that meet the `running` expectations are `age` milliseconds old. Returns the expectation
 * whose task ends before that.
 */
export async function awaitLasting(
  trial: TrialCluster,
  expectations: readonly Expectation[],
  age: number,
  pass: TrialCluster['pass'],
) {
  const watched: { expectation: Expectation & { check: 'running' }; service: Service; task: Task }[] = [];
  for (const expectation of expectations) {
    if (expectation.check !== 'running' || !needsTasks(expectation.amount)) continue;
    const service = await findService(trial, expectation.service);
    for (const task of await steadyTasks(trial, service)) watched.push({ expectation, service, task });
  }
  const left = watched.reduce(
    (most, { task }) => Math.max(most, Date.parse(task.Status.Timestamp) + age - trial.clock),
    0,
  );
  const ended = () =>
    watched.find(({ service, task }) => hasEndedEarly(service, task, trial.swarm.store.get('task', task.ID)));
  if (left > 0) await pass(left, () => ended() !== undefined);
  return ended()?.expectation;
}
