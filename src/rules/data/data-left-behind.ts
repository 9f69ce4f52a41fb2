import type { Node, Service, Task } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import { isPerSlot } from '../../observation/data/mounts';
import { hasWrittenData } from '../../observation/data/writers';
import { minute } from '../../observation/ends';
import type { Advice } from '../../observation/fixes';
import { changeFix, joinSentences } from '../../observation/fixes';
import type { Observation } from '../../observation/observation';
import {
  byID,
  isGlobal,
  isJob,
  millisecondsSince,
  nodeNameOf,
  takesTasks,
  tasksByService,
} from '../../observation/observation';
import type { ServiceView, Slot } from '../../observation/slots';
import { isLive, nodeMeetsConstraints, serviceViewOf } from '../../observation/slots';
import type { SwarmProblem } from '../../observation/swarm-problem';
import { aboutService, hostnameOf, shortList } from '../../observation/swarm-problem';
import { storedDataOn } from '../../stack/data/node-volumes';
import type { StoredData } from '../../stack/data/stored-data';
import { storedDataOf } from '../../stack/data/stored-data';
import type { Cause } from '../cause';
import type { ExaminedSwarm } from '../in-swarm';
import type { ChangeFacts } from '../on-copy';
import type { DataProblem } from './left-data';
import { findLeftData, mountsSource } from './left-data';
import type { Separation } from './separation';
import { separationMessage } from './separation';

export const dataLeftBehind: Cause = {
  code: 'data-left-behind',
  level: 'harm',
  decidedBy: ['mode', 'placement', 'replicas', 'volume', 'volumes'],
  page: {
    title: 'A new task would start without its data',
    what: 'A new task would not, or might not, get the volume or folder that the service has written to. For example, the task moves to another node, or the volume gets another name. This is only a doubt if Swarmscope can’t tell whether the nodes share the storage.',
    details: [
      'A service that is scaled up from 0 can start on any node, because Docker has forgotten where it ran. A plan then asks the nodes which of them has the volume, as it does for a stack that was removed. If that leaves several, it is harm if several nodes can run the service, and a doubt if you now constrain it to one.',

      '`doctor` sees a move or another volume only while the old task is still in the history. Before you move the service back, save any data that it has written on the new node.',
    ],
    sample:
      'The service shop_db has moved from node-1 to node-2, and its data in shop_data stayed behind. On node-2 the volume or folder was empty, or had other data.',
    fix: 'Keep the mount, and constrain the service to the node that has the data. Or copy the data before you deploy. If you don’t need the data, add `--accept data-left-behind:SERVICE`.',
    manual: 'doctor.md#problems',
  },
  onCopy: findDataOfChange,
  inReport: (swarm, { services }) => movedFromData(swarm, services),
};

/** After this many milliseconds, the user has probably accepted a move, and the warning becomes a note. */
const acceptedAfter = 7 * 24 * 60 * minute;

interface Move {
  /** The slot's first task that wrote to the volumes. `to` is its first task on the current node. */
  readonly from: Task;
  readonly to: Task;
  readonly volumes: readonly string[];
}

/** Finds tasks that have left the data in their volumes and folders, unless they did before `since`. */
export const movedFromData = (swarm: ExaminedSwarm, services: readonly Service[], since = 0): SwarmProblem[] => [
  ...findMoves(swarm, services, since),
  ...services.flatMap((service) => findOtherMount(swarm, service, since) ?? []),
];

/** Finds a service whose tasks no longer mount what its first known task wrote to. A return to that data is no loss. */
function findOtherMount(swarm: ExaminedSwarm, service: Service, since: number): SwarmProblem | undefined {
  if (isJob(service)) return undefined;

  const started = (tasksByService(swarm).get(service.ID) ?? [])
    .filter(hasWrittenData)
    .sort((a, b) => Date.parse(a.CreatedAt) - Date.parse(b.CreatedAt));
  const [from] = started;
  const current = started.findLast(isLive);
  if (!from || !current) return undefined;

  const lacks = ({ Spec }: Task, { mount }: StoredData) => !mountsSource({ TaskTemplate: Spec }, mount);
  const data = storedDataOf(from.Spec.ContainerSpec, swarm.volumes).find(
    (one) => one.mount.Source && lacks(current, one) && !mountsSource(service.Spec, one.mount),
  );
  if (!data) return undefined;

  const to = started.find((task) => lacks(task, data)) ?? current;
  if (Date.parse(to.CreatedAt) < since) return undefined;

  const nodes = [nodeNameOf(swarm, from)];
  const next = current.Spec.ContainerSpec?.Mounts?.find(({ Target }) => Target === data.mount.Target)?.Source;
  const separation: Separation = next ? { kind: 'exchanged', nodes, next } : { kind: 'dropped', nodes };
  return {
    code: dataLeftBehind.code,
    level: millisecondsSince(swarm, to.CreatedAt) > acceptedAfter ? 'note' : 'harm',
    subject: aboutService(service),
    message: separationMessage(service.Spec.Name, data, separation),
    evidence: [say('Task {0} mounted {1} on {2}.', from.ID.slice(0, 12), data.name, nodeNameOf(swarm, from))],
    fix: say('Mount {0} there again, or copy its data. First save what the service has written since.', data.name),
    serviceIDs: [service.ID],
  };
}

function findMoves(swarm: ExaminedSwarm, services: readonly Service[], since: number): SwarmProblem[] {
  return services.flatMap((service): SwarmProblem[] => {
    if (isGlobal(service) || isJob(service)) return [];
    const writers = (tasksByService(swarm).get(service.ID) ?? []).filter(
      (task) => isLive(task) || hasWrittenData(task),
    );
    const nodes = new Set(writers.map((task) => nodeNameOf(swarm, task)));
    if (nodes.size < 2) return [];

    const stored = [...nodes]
      .flatMap((node) => storedDataOn(node, service.Spec.TaskTemplate.ContainerSpec, swarm))
      .filter(({ mount, place }) => mount.Source && place !== 'shared');
    const local = stored.filter(({ place }) => place === 'node');
    const isSure = local.length > 0;
    const volumes = [...new Set((isSure ? local : stored).map(({ name }) => name))];
    if (volumes.length === 0) return [];
    const view = serviceViewOf(service, tasksByService(swarm).get(service.ID) ?? [], swarm);
    const moves = view.slots
      .flatMap((slot) => moveOf(slot, volumes, view) ?? [])
      .filter(({ to }) => Date.parse(to.CreatedAt) >= since);
    const [move] = moves;
    if (!move) return [];
    const nameOf = (task: Task) => nodeNameOf(swarm, task);
    const home = nameOf(move.from);
    const node = nameOf(move.to);
    const fix = say(
      'Constrain the service to {0}, or copy the data to {1}. If you move the service back, the data that it has written on {1} stays there.',
      home,
      node,
    );
    const isAccepted = moves.every(({ to }) => millisecondsSince(swarm, to.CreatedAt) > acceptedAfter);
    return [
      {
        code: dataLeftBehind.code,
        message: say(
          'The service {0} has moved from {2} to {3}, and its data in {1} stayed behind. On {3} the volume or folder was empty, or had other data.',
          view.name,
          shortList(move.volumes),
          home,
          node,
        ),
        ...(isSure ? returnFix(view, fix, home) : unknownStorage(view, move, fix)),
        level: isSure && !isAccepted ? 'harm' : 'note',
        subject: aboutService(service),
        evidence: moves
          .slice(0, 3)
          .map(({ from, to }) =>
            say(
              'Task {0} ran on {1}, and task {2} replaced it on {3}.',
              from.ID.slice(0, 12),
              nameOf(from),
              to.ID.slice(0, 12),
              nameOf(to),
            ),
          ),
        serviceIDs: [service.ID],
      },
    ];
  });
}

/** Returns the texts for a move that did no harm if the nodes share the storage. They offer no command. */
function unknownStorage({ name, swarm }: ServiceView, { from, to, volumes }: Move, fix: Message) {
  return {
    message: say(
      'The service {0} has moved from {1} to {2}. Its data in {3} stayed behind, unless the nodes share that storage.',
      name,
      nodeNameOf(swarm, from),
      nodeNameOf(swarm, to),
      shortList(volumes),
    ),
    fix: say('Compare the data on both nodes. If the data differs, do this: {0}', [fix]),
  };
}

function findDataOfChange(facts: ChangeFacts): DataProblem[] {
  return findLeftData(facts, facts.services, facts.removed).map((left) => ({ ...left, code: dataLeftBehind.code }));
}

/**
 * Returns a slot's move away from the node with its data, if any. Compares nodes by name, because a node that rejoins
 * keeps its disk.
 */
function moveOf({ current, tasks }: Slot, volumes: readonly string[], { slots, swarm }: ServiceView): Move | undefined {
  const nodeOf = (task: Task) => nodeNameOf(swarm, task);
  const mounted = ({ Spec }: Task) =>
    volumes.filter((name) => Spec.ContainerSpec?.Mounts?.some(({ Source }) => Source === name));
  const started = tasks.filter(
    (task) => task.Status.ContainerStatus?.ContainerID && byID(swarm.nodes, task.NodeID) && mounted(task).length > 0,
  );
  const from = started.findLast(hasWrittenData);
  const here = nodeOf(started[0] ?? current);
  if (!from || !isLive(current) || nodeOf(from) === here) return undefined;
  // Replicas on one node share a volume, unless the volume's name contains their slot.
  const isInUse = slots.some((other) => isLive(other.current) && nodeOf(other.current) === nodeOf(from));
  const left = mounted(from).filter((name) => !isInUse || isPerSlot({ Source: name }));
  return left.length > 0 ? { from, to: started.findLast((task) => nodeOf(task) === here)!, volumes: left } : undefined;
}

/** Says what a node needs before it takes tasks again. */
function stepsToReturn(name: string, { nodes = [] }: Observation): [Message, Message?] {
  const entries = nodes.filter((node) => hostnameOf(node) === name);
  if (entries.some(({ Status }) => Status.State === 'ready'))
    return [say('First set the availability of {0} to active.', name)];

  const start = say('First start the node {0} and its engine.', name);
  const isActive = entries.some(({ Spec }) => Spec.Availability === 'active');
  return isActive ? [start] : [start, say('Then set its availability to active.')];
}

/**
 * Advises pinning the service to the node with its data, but only if the task could start there. Otherwise the change
 * would take the service down.
 */
function returnFix(view: ServiceView, fix: Message, home: string): Advice {
  const { service, wanted, swarm } = view;
  if (wanted > 1)
    return {
      fix: say(
        'Copy the data from {0} to the task’s new node. To keep replicas from moving again, run each one as a separate service that is constrained to its node.',
        home,
      ),
    };
  const entries: readonly Node[] = (swarm.nodes ?? []).filter((node) => hostnameOf(node) === home && takesTasks(node));
  if (entries.length === 0) return { fix: joinSentences(...stepsToReturn(home, swarm), fix) };
  if (!entries.some((node) => nodeMeetsConstraints(service.Spec.TaskTemplate.Placement?.Constraints, node)))
    return { fix: joinSentences(say("The service's constraints now exclude the node {0}.", home), fix) };
  const constraint = `node.hostname==${home}`;
  return changeFix(view, fix, {
    flags: `--constraint-add ${quoteIfNeeded(constraint)}`,
    edit: { addsConstraint: constraint },
    key: 'deploy.placement.constraints',
    value: `[${[...(service.Spec.TaskTemplate.Placement?.Constraints ?? []), constraint].join(', ')}]`,
    pins: true,
  });
}
