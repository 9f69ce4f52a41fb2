// Reads why a service's containers crash in a copy.
import type { Service, Task } from '../../api';
import { attachmentsOf } from '../../diagnosis/observation';
import { SwarmNames } from '../connections/names';
import { unknownHost } from '../fitting/neighbours';
import type { TrialCluster } from './trial-cluster';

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

/** True if a service crashes on the name of a service with which it shares no network. No waiting heals that. */
export function crashesOnDistantName(trial: TrialCluster, service: Service): boolean {
  const host = unknownHost.exec(failedContainer(trial, service)?.written.at(-1)?.text ?? '')?.[1];
  if (host === undefined) return false;

  const networks = new Set(attachmentsOf(service).map(({ Target }) => Target));
  const isDistant = (owner: Service) =>
    !owner.UpdateStatus && !attachmentsOf(owner).some(({ Target }) => networks.has(Target));
  const owners = new SwarmNames(trial.all('service')).meant(service, host);
  return owners.length > 0 && owners.every(isDistant);
}
