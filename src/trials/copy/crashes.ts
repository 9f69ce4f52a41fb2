// Reads why a service's containers crash in a copy.
import type { Service } from '../../api';
import { attachmentsOf } from '../../diagnosis/observation';
import { SwarmNames } from '../connections/names';
import { unknownHost } from '../fitting/neighbours';
import type { TrialCluster } from './trial-cluster';

/** Returns the container of the service's last failed task. */
export function failedContainer({ swarm, engines }: TrialCluster, { ID }: Service) {
  const failed = [...swarm.store.tasksOfService(ID).values()].findLast(({ Status }) => Status.State === 'failed');
  return (
    failed &&
    engines.flatMap(({ daemon }) => [...daemon.containers.list()]).find(({ task }) => task?.taskID === failed.ID)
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
