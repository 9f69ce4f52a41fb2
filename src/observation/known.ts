import type { Task } from '../api';
import type { CredentialContext } from '../formats/credentials';
import { credentialContextOf, namesIn } from '../formats/credentials';
import type { Observation } from './observation';
import { byID } from './observation';

/** Successive observations share the lists that haven't changed. */
const namesByList = new WeakMap<object, readonly string[]>();

function namesOf(list: readonly object[] = []): readonly string[] {
  const names = namesByList.get(list) ?? [...namesIn(list)];
  namesByList.set(list, names);
  return names;
}

/**
 * Returns the context for redacting a task's output: the values to hide, and the names of swarm objects, which may
 * stay.
 */
export function taskCredentialContext(task: Task, swarm: Observation): CredentialContext {
  const names = new Set([swarm.nodes, swarm.services, swarm.networks].flatMap(namesOf));
  return credentialContextOf(
    [{ ...task, Status: task.Status.ContainerStatus }, byID(swarm.services, task.ServiceID)?.Spec],
    {
      names,
      values: new Set(swarm.imageCredentials),
    },
  );
}
