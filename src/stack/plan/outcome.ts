// Lets a deployment take its course in the copy, and diagnoses the stack's services afterwards.

import type { Observation, ServiceFinding } from '../../diagnosis';
import { diagnoseService } from '../../diagnosis';
import { tasksByService } from '../../diagnosis/observation';
import { say } from '../../formats/message';
import type { StoredService } from '../../swarm/objects';
import { isTaskDirty } from '../../swarm/orchestrator/dirty';
import { isLive } from '../../swarm/orchestrator/slot';
import type { Rollout, RolloutRecorder } from '../trial/rollout';
import type { Counts } from '../trial/settled';
import { settle } from '../trial/settled';
import type { TrialCluster } from '../trial/trial-cluster';
import type { WaitingTask } from '../trial/waiting-tasks';

export const hopeless = { after: 5 * 60_000, tasks: 25, ends: 3 };
/** How often it is asked, in milliseconds of the trial, whether tasks are refused for good. */
const looksAgain = 15_000;
/** A deployment may take this long, beside the waits that its services ask for. */
const patience = 30 * 60_000;

/** Lets time pass until the services rest or won't get any further. Gives the time from which they rest. */
export async function waitFor(trial: TrialCluster, recorder: RolloutRecorder, isOwn: Counts, signal?: AbortSignal) {
  const nodes = trial.all('node').length;
  const own = trial.all('service').filter(({ Spec }) => isOwn(Spec.Name));
  const longest = own.reduce((most, service) => Math.max(most, updateTime(service, nodes)), 0);
  const isHopeless = () => trial.now - recorder.began > hopeless.after && recorder.mostTasks(isOwn) > hopeless.tasks;
  let look = recorder.began + looksAgain;
  let isStuck = false;
  const stop = {
    get aborted(): boolean {
      if (trial.now >= look) {
        look = trial.now + looksAgain;
        isStuck ||= recorder.mostTasks(isOwn) > hopeless.ends && recorder.isStuck(isOwn);
      }
      return signal?.aborted || isStuck || isHopeless();
    },
  };
  // The same spec again clears the status of a running update, which goes on unseen (ORCH-83).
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
  const restedAt = await settle(trial, patience + longest, stop, isOwn);
  // The tasks of a removed service may still be stopping.
  const leaving = trial
    .all('task')
    .filter((task) => task.DesiredState === 'remove' && isOwn(task.ServiceAnnotations.Name));
  await trial.pass(patience, () =>
    leaving.every(({ ID }) => trial.swarm.store.get('task', ID)?.Status.State !== 'running'),
  );
  return restedAt;
}

/** The most milliseconds that a sound update of a service takes. */
function updateTime({ Spec: { Mode, UpdateConfig, TaskTemplate } }: StoredService, nodes: number): number {
  const { Parallelism = 1, Delay = 0, Monitor = 0 } = UpdateConfig ?? {};
  const { Healthcheck, StopGracePeriod = 0 } = TaskTemplate.ContainerSpec ?? {};
  const step = Delay + StopGracePeriod + (Healthcheck?.StartPeriod ?? 0) + (Healthcheck?.Interval ?? 0) + 60e9;
  const steps = Parallelism ? Math.ceil((Mode?.Replicated?.Replicas ?? nodes) / Parallelism) : 1;
  return ((steps + 1) * step + Monitor) / 1e6;
}

export type Finding = Pick<ServiceFinding, 'code' | 'message' | 'evidence' | 'fix'> & {
  readonly service: string;
  /** It makes the deployment fail. */
  readonly fails: boolean;
};

export async function findingsOf(
  trial: TrialCluster,
  isOwn: Counts,
  rollouts: readonly Rollout[],
  pending: readonly WaitingTask[],
): Promise<Finding[]> {
  const { client } = trial;
  const services = await client.services.list();
  const swarm: Observation = {
    now: trial.clock,
    services,
    nodes: await client.nodes.list(),
    tasks: trial.all('task'),
    networks: await client.networks.list({ scope: ['swarm'] }),
  };
  const courses = new Map(rollouts.map((one) => [one.service, one]));
  const found: Finding[] = [];
  const unfinished: Finding[] = [];
  for (const one of services.filter(({ Spec }) => isOwn(Spec.Name))) {
    const service = one.Spec.Name;
    const { updates = [], tasks = [] } = courses.get(service) ?? {};
    for (const finding of diagnoseService(one, tasksByService(swarm).get(one.ID) ?? [], swarm)) {
      const hasStopped = updates.length > 0 && (finding.code === 'update-paused' || finding.code === 'rolled-back');
      if (hasStopped)
        found.push({
          ...finding,
          ...causeOf(tasks, one.Spec.TaskTemplate.RestartPolicy?.Condition),
          service,
          fails: true,
        });
      else if (finding.severity !== 'note') found.push({ ...finding, service, fails: finding.severity === 'error' });
    }
    // The copy also knows causes that the API doesn't show.
    const waiting = pending.find((task) => task.service === service);
    if (waiting) {
      const message = say('{0}', `${service}.${waiting.slot}: ${waiting.state}`);
      const [evidence, fix] = [[say('{0}', waiting.message)], say('Correct the cause before you deploy.')];
      unfinished.push({ service, code: 'tasks-missing', message, evidence, fix, fails: true });
    } else if (/updating|started/.test(one.UpdateStatus?.State ?? '')) {
      const [message, fix] = [
        say('The update of {0} doesn’t end.', service),
        say('Correct the cause before you deploy.'),
      ];
      unfinished.push({ service, code: 'update-stuck', message, evidence: [], fix, fails: true });
    }
  }
  // The trial ends early when a service fails, so another update may just not have had its time.
  return found.some(({ fails }) => fails) ? found : [...found, ...unfinished];
}

/** The first ends of tasks stopped the update. The copy's history may have lost them since. */
function causeOf(tasks: Rollout['tasks'], condition = 'any'): Pick<Finding, 'evidence' | 'fix'> {
  const errors = [...new Set(tasks.flatMap(({ error }) => error ?? []))].slice(0, 3);
  if (errors.length > 0)
    return { evidence: errors.map((error) => say('{0}', error)), fix: say('Correct the cause before you deploy.') };
  return {
    evidence: [say('A new task ended, or was stopped as unhealthy, while the update watched it.')],
    fix:
      condition === 'any'
        ? say('Correct the cause before you deploy.')
        : say('If its tasks are meant to end, set update_config.failure_action to continue, or make it a job.'),
  };
}
