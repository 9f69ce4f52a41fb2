// Finds the tasks for which a node couldn't create or start a container.
import type { Task } from '../../api';
import type { Observation } from '../../observation/observation';
import { nodeNameOf } from '../../observation/observation';
import type { ServiceView } from '../../observation/slots';
import { shortList } from '../../observation/swarm-problem';
import type { Failures } from './failures';
import { failuresByEnd } from './failures';

export interface Rejection extends Failures {
  readonly error: string;
}

export function rejectionOf(view: ServiceView): Rejection | undefined {
  const found = failuresByEnd('rejected', view);
  return found && { ...found, error: found.last.Status.Err ?? '' };
}

/** Names the nodes of some tasks. */
export const listNodesOf = (tasks: readonly Task[], swarm: Observation): string =>
  shortList(tasks.map((task) => nodeNameOf(swarm, task)).sort());
