import { say } from '../../formats/message';
import { evidenceOf } from '../failures';
import { verbatim } from '../finding';
import { byID, isDown, isGlobal, isJob, since } from '../observation';
import type { ServiceRule } from '../slots';
import { isLive, meets, replicasOf } from '../slots';

/** The swarm doesn't even try to run a replica: its task was stopped, and the restart policy allows no other. */
export const missingTasks: ServiceRule = ({ service, name, slots, swarm }) => {
  if (isJob(service) || isGlobal(service) || since(swarm, service.UpdatedAt) < 5_000) return undefined;
  const stopped = slots.filter(
    ({ current, failures }) => !isLive(current) && current.Status.State !== 'complete' && failures.length === 0,
  );
  const missing = replicasOf(service) - slots.length + stopped.length;
  if (missing <= 0) return undefined;
  const task = stopped[0]?.current;
  return {
    code: 'tasks-missing',
    severity: 'error',
    reason: say('not restarted'),
    message: say('{0} has no task for {1} of its replicas.', name, missing),
    evidence: task ? [...evidenceOf(task, swarm), say('The restart policy starts no further task.')] : [],
    fix: say('Start its tasks again, and check its restart policy.'),
    command: `docker service update --force ${name}`,
    cause: isDown(byID(swarm.nodes, task?.NodeID)) ? task?.NodeID : undefined,
  };
};

/** A global service whose constraints fit no node has no task that could be pending. */
export const runsNowhere: ServiceRule = ({ service, name, slots, swarm: { nodes } }) => {
  const constraints = service.Spec.TaskTemplate.Placement?.Constraints ?? [];
  if (!isGlobal(service) || slots.length > 0 || !nodes?.length || nodes.some((node) => meets(constraints, node)))
    return undefined;
  return {
    code: 'runs-nowhere',
    // Stacks often bring one agent for each platform.
    severity: isJob(service) || constraints.some((one) => one.includes('node.platform.')) ? 'note' : 'warning',
    reason: say('no node meets {0}', constraints.join(', ')),
    message: say('The global service {0} runs nowhere: no node meets its constraints.', name),
    evidence: constraints.map(verbatim),
    fix: say('Change the constraint, or add a node that meets it.'),
    command: `docker service update --constraint-rm CONSTRAINT ${name}`,
  };
};
