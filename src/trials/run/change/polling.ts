// Recognizes the moment from which a trial would only follow containers that poll in a loop.
import type { Service } from '../../../api';
import { isJob, isUpdating } from '../../../observation/observation';
import { isLive } from '../../../observation/slots';
import type { Container } from '../../../simulation/daemon';
import { mainProcessOf } from '../../../simulation/daemon/containers/processes/main-process';
import { isStarting } from '../../../simulation/daemon/containers/processes/unknown-work';
import type { Micros } from '../../../simulation/runtime';
import { second } from '../../../simulation/runtime';
import type { RolloutRecorder } from '../../copy/rollout';
import type { TrialCluster } from '../../copy/trial-cluster';

/** The milliseconds without a change of any task, after which a loop is taken to wait for ever. */
const patience = 2 * 60_000;
/** A script that starts no program for this long costs little to follow, and may be about to end. */
const longPause = 15 * second;

/** Returns true if a container's script still starts programs, long after its own start. */
export function polls(container: Container, now: Micros): boolean {
  const isBusy = container.processes?.list().some(({ started }) => now - started < longPause) ?? false;
  return isBusy && !container.shellServer && mainProcessOf(container).kind === 'program';
}

/**
 * Returns true if a container polls, and nothing is on its way that could end a job's loop or place a pending task.
 * `services` are those that may still make progress.
 */
export function isOnlyPolling(trial: TrialCluster, recorder: RolloutRecorder, services: readonly Service[]): boolean {
  const elapsed = trial.now - recorder.began;
  if (services.some((service) => isUpdating(service) || elapsed - recorder.progressOf(service.ID).changedAt < patience))
    return false;

  const now = trial.clock * 1_000;
  const containers = trial.engines.flatMap(({ daemon }) => daemon.containers.list().filter(({ running }) => running));
  const polling = new Set(containers.filter((container) => polls(container, now)).map(({ task }) => task?.taskID));
  if (polling.size === 0 || containers.some((container) => isStarting(container, now))) return false;

  return services.every((service) =>
    trial
      .tasksOf(service.ID)
      .filter(isLive)
      .every(({ ID, Status: { State } }) => {
        if (State === 'running') return !isJob(service) || polling.has(ID);
        return State === 'pending';
      }),
  );
}
