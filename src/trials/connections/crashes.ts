// Reads why a service's containers crash in a copy.
import type { Service, Task } from '../../api';
import type { TrialCluster } from '../copy/trial-cluster';

/** Finds a service's tasks by its name, because the service may have another ID in the copy. */
export function tasksInCopy({ swarm: { store } }: TrialCluster, { Spec }: Service): Task[] {
  return [...store.tasksOfService(store.named('service', Spec.Name)?.ID ?? '').values()];
}

/** Returns the container of the service's last failed task. */
export function failedContainer(trial: TrialCluster, service: Service) {
  const failed = tasksInCopy(trial, service).findLast(({ Status }) => Status.State === 'failed');
  return (
    failed &&
    trial.engines.flatMap(({ daemon }) => [...daemon.containers.list()]).find(({ task }) => task?.taskID === failed.ID)
  );
}
