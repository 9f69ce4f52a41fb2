// Finds tasks that have moved to another node, away from the data in their local volumes.
import type { Mount, Node, Service, Task } from '../../api';
import type { Finding } from '../../diagnosis';
import { causeOf } from '../../diagnosis/causes';
import { minute, restartDelayOf, taskLifetime } from '../../diagnosis/ends';
import { aboutService, hostnameOf, shortList } from '../../diagnosis/finding';
import type { Advice } from '../../diagnosis/fixes';
import { changeFix, joinSentences } from '../../diagnosis/fixes';
import {
  byID,
  isGlobal,
  isJob,
  millisecondsSince,
  nodeNameOf,
  takesTasks,
  tasksByService,
} from '../../diagnosis/observation';
import type { ServiceView, Slot } from '../../diagnosis/slots';
import { isLive, nodeMeetsConstraints, serviceViewOf } from '../../diagnosis/slots';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import { dataMountsOf, isLocalVolume } from '../plan/left-data';
import type { ExaminedSwarm } from './report';

/** After this many milliseconds, the user has probably accepted a move, and the warning becomes a note. */
const acceptedAfter = 7 * 24 * 60 * minute;

interface Move {
  /** The slot's first task that wrote to the volumes. `to` is its first task on the current node. */
  readonly from: Task;
  readonly to: Task;
  readonly volumes: readonly string[];
}

export function movedFromData(swarm: ExaminedSwarm, services: readonly Service[]): Finding[] {
  return services.flatMap((service): Finding[] => {
    if (isGlobal(service) || isJob(service)) return [];
    const volumes = dataVolumes(service, swarm);
    if (volumes.length === 0) return [];
    const view = serviceViewOf(service, tasksByService(swarm).get(service.ID) ?? [], swarm);
    const moves = view.slots.flatMap((slot) => moveOf(slot, volumes, view) ?? []);
    const [move] = moves;
    if (!move) return [];
    const nameOf = (task: Task) => nodeNameOf(swarm, task);
    const cause = causeOf('data-left-behind', view.name, shortList(move.volumes), nameOf(move.from), nameOf(move.to));
    return [
      {
        ...cause,
        ...returnFix(view, cause.fix, nameOf(move.from)),
        severity: moves.every(({ to }) => millisecondsSince(swarm, to.CreatedAt) > acceptedAfter) ? 'note' : 'warning',
        subject: aboutService(service),
        evidence: moves
          .slice(0, 3)
          .map(({ from, to }) =>
            say(
              'Task {0} ran on {1}, and task {2} followed it on {3}.',
              from.ID.slice(0, 12),
              nameOf(from),
              to.ID.slice(0, 12),
              nameOf(to),
            ),
          ),
        services: [service.ID],
      },
    ];
  });
}

/** Returns the names of the local volumes that a service writes to, and whose data a new task needs. */
function dataVolumes({ Spec }: Service, swarm: ExaminedSwarm): string[] {
  const holdsData = (mount: Mount) => mount.Type === 'volume' && !mount.ReadOnly && isLocalVolume(mount, swarm);
  // Skip a volume whose name contains a task or node template, because it is meant to change when the task moves.
  return dataMountsOf(Spec.TaskTemplate)
    .filter(holdsData)
    .flatMap(({ Source }) => (Source && !/\.(Task\.(ID|Name)|Node\.)/.test(Source) ? Source : []));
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
  // Skip tasks that crashed at their start, because they have left no data.
  const from = started.findLast(
    (task) => task.Status.State !== 'failed' || taskLifetime(task) > 10_000 + restartDelayOf(task),
  );
  const here = nodeOf(started[0] ?? current);
  if (!from || !isLive(current) || nodeOf(from) === here) return undefined;
  // Replicas on one node share a volume, unless the volume's name contains their slot.
  const isInUse = slots.some((other) => isLive(other.current) && nodeOf(other.current) === nodeOf(from));
  const left = mounted(from).filter((name) => !isInUse || name.includes('.Task.Slot'));
  return left.length > 0 ? { from, to: started.findLast((task) => nodeOf(task) === here)!, volumes: left } : undefined;
}

/**
 * Advises pinning the service to the node with its data, but only if the task could start there. Otherwise the change
 * would take the service down.
 */
function returnFix(view: ServiceView, fix: Message, home: string): Advice {
  const { service, wanted, swarm } = view;
  if (wanted > 1)
    return {
      fix: say('Copy the data from {0}, or give each replica a service that is constrained to its node.', home),
    };
  const entries: readonly Node[] = (swarm.nodes ?? []).filter((node) => hostnameOf(node) === home && takesTasks(node));
  if (entries.length === 0) return { fix: joinSentences(say('First let {0} take tasks again.', home), fix) };
  if (!entries.some((node) => nodeMeetsConstraints(service.Spec.TaskTemplate.Placement?.Constraints, node)))
    return { fix: joinSentences(say('Its constraints exclude {0} now.', home), fix) };
  const constraint = `node.hostname==${home}`;
  return changeFix(view, fix, {
    flags: `--constraint-add ${quoteIfNeeded(constraint)}`,
    key: 'deploy.placement.constraints',
    value: `[${[...(service.Spec.TaskTemplate.Placement?.Constraints ?? []), constraint].join(', ')}]`,
    pins: true,
  });
}
