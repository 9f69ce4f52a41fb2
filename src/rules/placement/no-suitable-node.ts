import type { Node, Task } from '../../api';
import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { formatCpus, formatSize } from '../../formats/size';
import { quoteIfNeeded } from '../../formats/words';
import type { Advice, SpecChange } from '../../observation/fixes';
import { changeFix, localSources, restartFix, unpinFix, writtenSources } from '../../observation/fixes';
import { hadContainer } from '../../observation/history/tasks';
import { labelCommand, lostLabels, successorOf } from '../../observation/nodes';
import { byID, isDown, nodeNameOf, tasksByNode } from '../../observation/observation';
import { buildTargets, imagePlatforms } from '../../observation/platforms';
import type { Candidate } from '../../observation/room';
import { candidatesFor, holdsRoom, suitsWhenEmpty } from '../../observation/room';
import type { ServiceView, Slot } from '../../observation/slots';
import { isLive, nodeMeetsConstraints } from '../../observation/slots';
import { hostnameOf, shortList, verbatim } from '../../observation/swarm-problem';
import type { NodeChange } from '../../problems/fix';
import type { NodeView } from '../../simulation/swarm/scheduler/node-info';
import { describedGeneric, freeCPUs, freeGeneric, freeMemory } from '../../simulation/swarm/scheduler/node-info';
import type { Requirements } from '../../simulation/swarm/scheduler/requirements';
import type { NodeCapacity } from '../../stack/checks/cluster/capacity';
import type { Cause, UsualSymptom } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { Symptom } from '../in-swarm';
import { findShortages } from './room';

export const notStarting: UsualSymptom = {
  title: 'A task doesn’t start',
  text: /\breplicas:? 0\/\d|\b0\/\d+ replicas/i,
  question: /^(?:(?:task|service) )?(?:(?:is|stays|stuck in) )?(?:pending|0\/\d+)$/i,
  manual: 'doctor.md',
};

export const noSuitableNode: Cause = {
  code: 'no-suitable-node',
  provenBy: 'swarm',
  errorTexts: [/no suitable node/i],
  stopsTasks: { symptom: 'no-node' },
  differsByValue: true,
  whileRunning: 'settled',
  inFiles: checkNodes,
  page: {
    title: 'No node of this swarm can run the service',
    what: 'The engine creates the service, but its tasks stay pending until a suitable node is available. Swarmscope says why each node is unsuitable.',
    rule: 'A node must be active and ready, satisfy all constraints, and have enough free CPUs and memory.',
    details: [
      'In a running swarm, `doctor` names the requirement that no available node meets, such as a constraint, a reservation or a host port.',
      'The task’s error may be out of date, so `doctor` tests each node as it is now. If one fits, the scheduler has forgotten the task, as it does when a service is updated while its only node is away. `docker service update --force SERVICE` replaces that task.',
      '`doctor` suggests removing a constraint, or allowing more replicas on a node, only if that neither separates a task from its data nor lets two tasks write the same files.',
    ],
    sample: 'A task of shop_web is pending: no node has enough memory.',
    fix: 'Label a node (`docker node update --label-add zone=a NODE`), or lower the service’s reservations.',
    manual: 'doctor.md#problems',
  },
  layer: 'scheduling',
  inTasks: findPendingTasks,
};

function checkNodes(facts: FileFacts, report: Report): void {
  const { view } = facts;
  for (const { name, demand, rooms } of findShortages(facts).filter(({ room }) => room === 0)) {
    const deploy = ['services', name, 'deploy'];
    const placement = [...deploy, 'placement'];
    const asksConstraint = demand.constraints.length > 0;
    const resources = [...deploy, 'resources', 'reservations'];
    const path = asksConstraint ? [...placement, 'constraints'] : view.has(resources) ? resources : ['services', name];
    const message = say('No node can run "{0}": {1}.', name, reasonsByNode(rooms));
    report.add(view, path, 'failure', message, { key: true, isAboutCluster: true });
  }
}

/** Returns the reason why each node can't run the service, cutting a long list after six nodes. */
function reasonsByNode(rooms: readonly NodeCapacity[]): Message[] {
  const reasons = rooms.map(({ hostname, why }) => why ?? say('{0} has too few resources', hostname));
  const rest = reasons.length - 6;
  return rest > 1 ? [...reasons.slice(0, 6), say('and {0} more', rest)] : reasons;
}

type Obstacle = Pick<Symptom, 'reason'> &
  Partial<Pick<Symptom, 'fix' | 'command' | 'repair' | 'cause' | 'evidence'>> & {
    readonly holders?: readonly Message[];
  };

/** Finds tasks for which the scheduler has no node. */
function findPendingTasks(view: ServiceView): Symptom[] {
  // Don't report a slot whose old task is still stopping, because that task will free its port and its reservation.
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
  if (!task) return [];
  const { needs, candidates } = candidatesFor(task, view);
  const { holders = [], ...obstacle } = obstacleOf(task, needs, candidates, view);
  const verdicts = candidates
    .filter(({ failed }) => failed.size > 0)
    .slice(0, 3)
    .map(({ node, failed }) => verbatim(`${hostnameOf(node)}: ${[...failed.values()].join('; ')}`));
  return [
    {
      message:
        waiting.length > 1
          ? say('{0} tasks of {1} are pending: {2}.', waiting.length, view.name, [obstacle.reason])
          : say('A task of {0} is pending: {1}.', view.name, [obstacle.reason]),
      fix: say("Add a node that meets the task's requirements."),
      ...obstacle,
      cause: obstacle.cause ?? identifyNodeFix(obstacle),
      level: 'failure',
      holdsUpdate: true,
      needsRoom: candidates.some(({ info }) => suitsWhenEmpty(needs, info)),
      evidence: [...(obstacle.evidence ?? verdicts), ...holders, verbatim(task.Status.Err ?? '')],
    },
  ];
}

/** The services that wait for the same change of a node have one problem. */
const identifyNodeFix = ({ fix, command }: Obstacle): string | undefined =>
  fix && command?.startsWith('docker node update') ? `${english(fix)} ${command}` : undefined;

function obstacleOf(task: Task, needs: Requirements, candidates: readonly Candidate[], view: ServiceView): Obstacle {
  const { service, name, wanted, swarm } = view;
  const fitting = findFittingNode(task, candidates, view);
  if (fitting) {
    const fix = say('The task’s error is out of date. Force an update, so that the scheduler gets a new task.');
    const reason = say('{0} fits now, but the scheduler hasn’t tried again', hostnameOf(fitting));
    return { reason, evidence: [], ...restartFix(view, fix) };
  }

  const constraints = task.Spec.Placement?.Constraints;
  for (const { node } of candidates) {
    const successor = nodeMeetsConstraints(constraints, node) && successorOf(node, swarm);
    const labels = successor && !nodeMeetsConstraints(constraints, successor) ? lostLabels(node, successor) : [];
    if (!successor || labels.length === 0) continue;
    return {
      reason: say('{0} has lost its labels', hostnameOf(node)),
      ...nodeFix(view, say('Add the labels to the rejoined node again.'), successor, {
        Labels: { ...node.Spec.Labels, ...successor.Spec.Labels },
      }),
      command: labelCommand(labels, successor),
      cause: node.ID,
    };
  }
  const other = {
    reason: say('no suitable node'),
    command: `docker service ps --no-trunc ${quoteIfNeeded(name)}`,
  };
  const allowed = candidates.filter(({ failed }) => !failed.has('Constraint'));
  if (candidates.length === 0) return other;
  if (allowed.length === 0) return unmetConstraint(constraints ?? [], candidates, view);
  const nearest = allowed.find(({ failed }) => !failed.has('Platform'));
  if (!nearest) {
    const platforms = shortList(imagePlatforms(task));
    const targets = buildTargets(
      task,
      allowed.map(({ node }) => node),
    );
    return {
      reason: say('its image is built only for {0}', platforms),
      fix: say('Build the image for {0}, or add a node with the platform {1}.', targets, platforms),
    };
  }
  const { node, failed } = nearest;
  const hostname = hostnameOf(node);
  if (failed.has('Ready') && failed.size === 1) {
    const reason = say('waits for {0}', hostname);
    return node.Status.State === 'ready'
      ? {
          reason,
          ...nodeFix(view, say('Set the availability of {0} to active.', hostname), node, { Availability: 'active' }),
          command: `docker node update --availability active ${quoteIfNeeded(hostname)}`,
        }
      : { reason, fix: say('Start the node {0} and its engine.', hostname), cause: node.ID };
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
    const value = Math.max(needs.maxReplicas + 1, Math.ceil(wanted / nodes));
    const shared = shortList(writtenSources(service).filter((source) => !source.includes('{{.Task')));
    const reason = say('at most {0} per node', needs.maxReplicas);
    if (shared)
      return {
        reason,
        fix: say(
          "Add a node, or run fewer replicas. Don't allow more replicas per node, because several tasks would then write to {0} at once, which corrupts a database.",
          shared,
        ),
      };

    return {
      reason,
      ...changeFix(view, say('Allow more replicas per node, or add a node.'), {
        flags: `--replicas-max-per-node ${value}`,
        edit: { maxReplicas: value },
        key: 'deploy.placement.max_replicas_per_node',
        value,
      }),
    };
  }
  const short = candidates.filter((candidate) => candidate.failed.size === 1 && candidate.failed.has('Resource'));
  return shortage(task, needs, short, view) ?? other;
}

/** Returns a node that surely takes a task. That needs all tasks' reservations, and we don't read cluster volumes. */
function findFittingNode(task: Task, candidates: readonly Candidate[], { swarm }: ServiceView): Node | undefined {
  if (!swarm.tasks || task.Spec.ContainerSpec?.Mounts?.some(({ Type }) => Type === 'cluster')) return undefined;

  return candidates.find(({ failed }) => failed.size === 0)?.node;
}

function nodeFix({ name }: ServiceView, fix: Message, { ID }: Node, change: NodeChange): Advice {
  return { fix, repair: { title: fix, steps: [{ kind: 'node', service: name, nodeID: ID, change }] } };
}

function unmetConstraint(all: readonly string[], candidates: readonly Candidate[], view: ServiceView): Obstacle {
  const unmet = all.find((constraint) => !candidates.some(({ node }) => nodeMeetsConstraints([constraint], node)));
  const reason = say('no node meets the constraint {0}', unmet ?? all.join(', '));
  const [, key, value] = /^\s*node\.labels\.(\S+?)\s*==\s*(.+)/.exec(unmet ?? '') ?? [];
  if (!key)
    return {
      reason,
      ...unpinFix(view, say('Change the constraint, or add a node that meets it.'), unmet ?? all[0] ?? ''),
    };
  const label = (node: string) =>
    `docker node update --label-add ${quoteIfNeeded(`${key}=${value}`)} ${quoteIfNeeded(node)}`;
  const data = shortList(localSources(view.service));
  if (!data)
    return { reason, fix: say('Add the required label to a node, or remove the constraint.'), command: label('NODE') };
  const ran = view.slots.flatMap(({ tasks }) => tasks.find(hadContainer) ?? []);
  const homes = [...new Set(ran.map((task) => nodeNameOf(view.swarm, task)))];
  const home = homes.length === 1 ? byID(view.swarm.nodes, ran[0]?.NodeID) : undefined;
  const fix = say("Add the label to the node that has the data in {0}. The other nodes don't have that data.", data);
  return {
    reason,
    ...(home ? nodeFix(view, fix, home, { Labels: { [key]: value ?? '' } }) : { fix }),
    command: label(homes.length === 1 ? homes[0]! : 'NODE'),
  };
}

interface Resource extends Pick<SpecChange, 'flags' | 'key'> {
  readonly need: number;
  readonly free: (info: NodeView) => number;
  readonly text: (amount: number) => string;
  /** Returns the amount that a task reserves. */
  readonly held?: (task: Task) => number | undefined;
  /** The name of a generic resource. */
  readonly kind?: string;
}

/** Describes the resource that all given nodes lack. */
function shortage(
  task: Task,
  { footprint }: Requirements,
  nodes: readonly Candidate[],
  view: ServiceView,
): Obstacle | undefined {
  const resources: readonly Resource[] = [
    {
      need: footprint.memoryBytes,
      free: freeMemory,
      held: ({ Spec }) => Spec.Resources?.Reservations?.MemoryBytes,
      text: formatSize,
      flags: '--reserve-memory SIZE',
      key: 'memory',
    },
    {
      need: footprint.nanoCPUs,
      free: freeCPUs,
      held: ({ Spec }) => Spec.Resources?.Reservations?.NanoCPUs,
      text: (nano: number) => `${formatCpus(nano)} CPU`,
      flags: '--reserve-cpu CPUS',
      key: 'cpus',
    },
    ...footprint.generic.map(({ kind, value }) => ({
      need: Number.isFinite(value) ? Math.max(1, value) : 1,
      free: (info: NodeView) => freeGeneric(info, kind),
      text: (count: number) => `${count} ${kind}`,
      flags: `--generic-resource-add ${quoteIfNeeded(`${kind}=COUNT`)}`,
      key: 'generic_resources',
      kind,
    })),
  ];
  for (const resource of resources) {
    const { need, free, text, flags, key, kind } = resource;
    const [best] = nodes.toSorted((a, b) => free(b.info) - free(a.info));
    if (!best || free(best.info) >= need) continue;
    if (kind && nodes.every(({ info }) => describedGeneric(info.node, kind) === 0))
      return {
        reason: task.NodeID
          ? say("{0} doesn't offer the resource {1}", hostnameOf(best.node), kind)
          : say('no node offers the resource {0}', kind),
        fix: say(
          'On a node that has the resource {0}, list it under node-generic-resources in daemon.json. Or remove the reservation from the service.',
          kind,
        ),
      };
    const hostname = hostnameOf(best.node);
    return {
      holders: describeHolders(resource, best.node, view),
      ...(task.NodeID
        ? { reason: say("the node {0} doesn't have {1} free", hostname, text(need)) }
        : {
            reason: say('no node has {0}', text(need)),
            evidence: [
              say(
                'The task needs {0}, but even the node with the most room, {1}, has only {2} free.',
                text(need),
                hostname,
                text(Math.max(0, free(best.info))),
              ),
            ],
          }),
      ...changeFix(view, say('Lower the reservation, or add a node with enough resources.'), {
        flags,
        key: `deploy.resources.reservations.${key}`,
      }),
    };
  }
  return undefined;
}

/** Names the services that reserve a resource on a node, the largest first. */
function describeHolders({ held, text }: Resource, node: Node, { swarm }: ServiceView): Message[] {
  const tasks = (tasksByNode(swarm).get(node.ID) ?? []).filter((task) => holdsRoom(task) && held?.(task));
  const holders = [...Map.groupBy(tasks, ({ ServiceID }) => byID(swarm.services, ServiceID)?.Spec.Name)]
    .flatMap(([name, own]) => (name ? { name, amount: own.reduce((sum, task) => sum + (held?.(task) ?? 0), 0) } : []))
    .sort((a, b) => b.amount - a.amount || compareNatural(a.name, b.name))
    .map(({ name, amount }) => `${name} (${text(amount)})`);

  return holders.length > 0
    ? [say('These services hold reservations on {0}: {1}.', hostnameOf(node), shortList(holders))]
    : [];
}
