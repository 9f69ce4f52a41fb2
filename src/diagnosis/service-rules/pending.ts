import type { Task } from '../../api';
import { say } from '../../formats/message';
import { formatCpus, formatSize } from '../../formats/size';
import { quoted } from '../../formats/words';
import { freeCPUs, freeMemory } from '../../swarm/scheduler/node-info';
import type { Requirements } from '../../swarm/scheduler/requirements';
import { causeOf } from '../causes';
import { hostnameOf, verbatim } from '../finding';
import { labelCommand, lostLabels, successorOf } from '../nodes';
import { byID, isDown } from '../observation';
import type { Candidate } from '../room';
import { candidatesFor, suitsWhenEmpty } from '../room';
import type { ServiceRule, ServiceView, Slot, Symptom } from '../slots';
import { isLive, meets } from '../slots';

type Obstacle = Pick<Symptom, 'reason'> & Partial<Pick<Symptom, 'fix' | 'command' | 'cause' | 'evidence'>>;

/** Finds tasks for which the scheduler has no node. */
export const pending: ServiceRule = (view) => {
  // A stopping task will release its port and its reservation for the next task.
  const isHandingOver = ({ tasks }: Slot) =>
    tasks.some(
      (task) => task.Status.State === 'running' && !isLive(task) && !isDown(byID(view.swarm.nodes, task.NodeID)),
    );
  const waiting = view.slots.filter(
    (slot) =>
      isLive(slot.current) &&
      slot.current.Status.State === 'pending' &&
      slot.current.Status.Err &&
      !isHandingOver(slot),
  );
  const task = waiting[0]?.current;
  if (!task) return undefined;
  const { needs, candidates } = candidatesFor(task, view);
  const obstacle = obstacleOf(task, needs, candidates, view);
  const verdicts = candidates
    .filter(({ failed }) => failed.size > 0)
    .slice(0, 3)
    .map(({ node, failed }) => verbatim(`${hostnameOf(node)}: ${[...failed.values()].join('; ')}`));
  return {
    ...causeOf('no-suitable-node', view.name, waiting.length, obstacle.reason),
    ...obstacle,
    severity: 'error',
    needsRoom: candidates.some(({ info }) => suitsWhenEmpty(needs, info)),
    evidence: [...(obstacle.evidence ?? verdicts), verbatim(task.Status.Err ?? '')],
  };
};

function obstacleOf(
  task: Task,
  needs: Requirements,
  candidates: readonly Candidate[],
  { name, wanted, swarm }: ServiceView,
): Obstacle {
  const constraints = task.Spec.Placement?.Constraints;
  for (const { node } of candidates) {
    const successor = meets(constraints, node) && successorOf(node, swarm);
    const labels = successor && !meets(constraints, successor) ? lostLabels(node, successor) : [];
    if (!successor || labels.length === 0) continue;
    return {
      reason: say('{0} has lost its labels', hostnameOf(node)),
      fix: say('Give the new entry its labels again.'),
      command: labelCommand(labels, successor),
      cause: node.ID,
    };
  }
  const other = {
    reason: say('no suitable node'),
    command: `docker service ps --no-trunc ${name}`,
  };
  const [nearest] = candidates;
  if (!nearest) return other;
  const { node, failed } = nearest;
  const hostname = hostnameOf(node);
  if (failed.has('Constraint')) {
    const all = constraints ?? [];
    const unmet = all.find((constraint) => !candidates.some((candidate) => meets([constraint], candidate.node)));
    const label = /^\s*node\.labels\.(\S+?)\s*==\s*(.+)/.exec(unmet ?? '');
    return {
      reason: say('no node meets {0}', unmet ?? all.join(', ')),
      fix: label
        ? say('Give a node the label, or remove the constraint.')
        : say('Change the constraint, or add a node that meets it.'),
      command: label
        ? `docker node update --label-add ${quoted(`${label[1]}=${label[2]}`)} NODE`
        : `docker service update --constraint-rm ${quoted(unmet ?? all[0] ?? '')} ${name}`,
    };
  }
  if (failed.has('Ready') && failed.size === 1) {
    const reason = say('waits for {0}', hostname);
    return node.Status.State === 'ready'
      ? {
          reason,
          fix: say('Let {0} take tasks again.', hostname),
          command: `docker node update --availability active ${quoted(hostname)}`,
        }
      : { reason, fix: say('Start {0} and its engine.', hostname), cause: node.ID };
  }
  if (failed.has('HostPort')) {
    return {
      ...other,
      reason: say('host port {0} in use', needs.footprint.hostPorts.join(', ')),
      fix: say('A host-mode port allows one task on each node. Run fewer tasks, or publish the port in ingress mode.'),
    };
  }
  if (failed.has('MaxReplicas')) {
    const nodes =
      candidates.filter((other) => [...other.failed.keys()].every((filter) => filter === 'MaxReplicas')).length || 1;
    return {
      reason: say('at most {0} per node', needs.maxReplicas),
      fix: say('Allow more replicas per node, or add a node.'),
      command: `docker service update --replicas-max-per-node ${Math.max(needs.maxReplicas + 1, Math.ceil(wanted / nodes))} ${name}`,
    };
  }
  const short = candidates.filter((candidate) => candidate.failed.size === 1 && candidate.failed.has('Resource'));
  return shortage(task, needs, short, name) ?? other;
}

/** Describes the resource that all given nodes lack. */
function shortage(
  task: Task,
  { footprint }: Requirements,
  nodes: readonly Candidate[],
  name: string,
): Obstacle | undefined {
  const resources = [
    { need: footprint.memoryBytes, free: freeMemory, text: formatSize, flag: '--reserve-memory SIZE' },
    {
      need: footprint.nanoCPUs,
      free: freeCPUs,
      text: (nano: number) => `${formatCpus(nano)} CPU`,
      flag: '--reserve-cpu CPUS',
    },
  ];
  for (const { need, free, text, flag } of resources) {
    const [best] = nodes.toSorted((a, b) => free(b.info) - free(a.info));
    if (!best || free(best.info) >= need) continue;
    const hostname = hostnameOf(best.node);
    return {
      ...(task.NodeID
        ? { reason: say("{0} doesn't have {1} free", hostname, text(need)) }
        : {
            reason: say('no node has {0}', text(need)),
            evidence: [
              say(
                'It needs {0}; {1} has the most, {2} free.',
                text(need),
                hostname,
                text(Math.max(0, free(best.info))),
              ),
            ],
          }),
      fix: say('Reserve less, or add a node with enough resources.'),
      command: `docker service update ${flag} ${name}`,
    };
  }
  return undefined;
}
