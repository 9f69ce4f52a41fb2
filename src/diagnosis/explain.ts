import type { Task, TaskExplanation } from '../api';
import { english } from '../formats/message';
import { compareNatural } from '../formats/natural';
import type { Observation } from '../observation/observation';
import { byID, isGlobal, tasksByNode, tasksByService } from '../observation/observation';
import { nodeInfosOf, taskRequirements } from '../observation/room';
import { isLive } from '../observation/slots';
import { noAddress } from '../rules/networks/no-address';
import { explainNode } from '../simulation/swarm/scheduler/explain';
import { remediesFor } from '../simulation/swarm/scheduler/remedies';
import { diagnoseService } from './state';

/**
 * Runs the scheduler's filters for a task, on the nodes as they are now without that task. A real engine doesn't keep
 * its decisions, so the explanation has no ranking, and `chosen.by` is `tie` whenever other nodes would do.
 */
export function explainTask(swarm: Observation, id: string): TaskExplanation {
  if (!swarm.nodes || !swarm.tasks)
    throw new Error(
      `the swarm can't be read: ${swarm.unread?.map(({ why }) => english(why)).at(-1) ?? 'this engine is not a manager'}`,
    );
  const task = byID(swarm.tasks, id);
  const service = byID(swarm.services, task?.ServiceID);
  if (!task || !service) throw new Error(`task ${id} not found`);
  const { State, Err, Message = '' } = task.Status;
  const common = { taskID: id, serviceID: service.ID, at: new Date(swarm.now).toISOString(), message: Err ?? '' };
  if (State === 'new' || (State === 'pending' ? !Err : !task.NodeID)) {
    const finding = diagnoseService(service, tasksByService(swarm).get(service.ID)!, swarm).find(
      ({ code }) => code === noAddress.code,
    );
    return {
      ...common,
      outcome: 'not scheduled',
      message: finding ? english(finding.reason) : Message,
      nodes: [],
      remedies: finding ? [english(finding.fix)] : [],
    };
  }
  const others = { ...swarm, tasks: swarm.tasks?.filter((other) => other !== task) };
  const needs = taskRequirements(task, service);
  const isSibling = (other: Task) => other.ServiceID === service.ID && isLive(other);
  const views = [...nodeInfosOf(others).values()]
    .filter(({ node }) => !isGlobal(service) || node.ID === task.NodeID)
    .map((info) => ({
      ...info,
      serviceTasks: tasksByNode(others).get(info.node.ID)?.filter(isSibling).length ?? 0,
      totalTasks: 0,
      recentFailures: 0,
    }));
  const nodes = views
    .map((view) => ({ ...explainNode(needs, view, undefined), rank: undefined }))
    .sort((a, b) => compareNatural(a.hostname, b.hostname));
  if (State === 'pending') return { ...common, outcome: 'pending', nodes, remedies: remediesFor(needs, views) };
  const by = isGlobal(service)
    ? 'preassigned'
    : nodes.every(({ nodeID, eligible }) => eligible === (nodeID === task.NodeID))
      ? 'only node'
      : 'tie';
  return {
    ...common,
    outcome: isGlobal(service) ? 'confirmed' : 'assigned',
    nodes,
    chosen: { nodeID: task.NodeID!, by },
    remedies: [],
  };
}
