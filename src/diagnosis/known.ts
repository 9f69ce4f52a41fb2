import type { Task } from '../api';
import type { CredentialContext } from '../formats/credentials';
import { credentialContextOf, namesIn } from '../formats/credentials';
import type { Observation } from './observation';
import { byID } from './observation';

const namesBySwarm = new WeakMap<Observation, Set<string>>();

/**
 * Returns the context for redacting a task's output: the values to hide, and the names of swarm objects, which may
 * stay.
 */
export function taskCredentialContext(task: Task, swarm: Observation): CredentialContext {
  const names = namesBySwarm.get(swarm) ?? namesIn([swarm.nodes, swarm.services, swarm.networks]);
  namesBySwarm.set(swarm, names);
  return credentialContextOf(
    [{ ...task, Status: task.Status.ContainerStatus }, byID(swarm.services, task.ServiceID)?.Spec],
    {
      names,
      values: new Set(swarm.imageCredentials),
    },
  );
}
