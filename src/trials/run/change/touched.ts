// Finds the services and nodes that a change has touched in the copy, and the services that the copy can't speak for.
import type { Node, Task } from '../../../api';
import { byID, isDown, isJob, isRunning } from '../../../observation/observation';
import { isLive } from '../../../observation/slots';
import type { StoredService, StoredTask } from '../../../simulation/swarm/objects';
import { isFailure } from '../../../simulation/swarm/precedent';
import type { ClusterView } from '../../../stack/checks';
import { slotOf } from '../../copy/failures';
import type { TrialCluster } from '../../copy/trial-cluster';

/** The copy's services by name, and its tasks by ID, before the change. */
export interface Baseline {
  readonly services: ReadonlyMap<string, StoredService>;
  readonly tasks: ReadonlyMap<string, StoredTask>;
  readonly poweredOff: ReadonlySet<string>;
}

export const servicesByName = (trial: TrialCluster): Map<string, StoredService> =>
  new Map(trial.all('service').map((service) => [service.Spec.Name, service]));

export const baselineOf = (trial: TrialCluster): Baseline => ({
  services: servicesByName(trial),
  tasks: new Map(trial.all('task').map((task) => [task.ID, task])),
  poweredOff: trial.poweredOff,
});

/** In simulated milliseconds: the managers react to a request, and notice that a node has lost power. */
const reactionTime = { request: 10_000, powerLoss: 5 * 60_000 };

/** Lets the managers react to a change, and names the services whose specs or tasks it has changed. */
export async function touchedServices(trial: TrialCluster, old: Baseline): Promise<Set<string>> {
  const now = servicesByName(trial);
  const written = [...old.services.keys(), ...now.keys()].filter(
    (name) => now.get(name)?.SpecVersion?.Index !== old.services.get(name)?.SpecVersion?.Index,
  );

  const lost = [...trial.poweredOff].filter((id) => !old.poweredOff.has(id));
  const isNoticed = (id: string) => trial.swarm.store.get('node', id)?.Status.State === 'down';
  await trial.pass(reactionTime.powerLoss, () => lost.every(isNoticed));
  await trial.pass(reactionTime.request);

  return new Set([...written, ...movedServices(trial, old)]);
}

/** Names the services in which the managers stopped a task or filled an empty slot. Crashes don't count. */
function movedServices(trial: TrialCluster, old: Baseline): string[] {
  const oldTasks = [...old.tasks.values()];
  const stopped = oldTasks.filter(isRunning).filter(({ ID }) => {
    const now = trial.swarm.store.get('task', ID);
    return !now || !(isRunning(now) || ['failed', 'complete'].includes(now.Status.State));
  });

  const keyOf = (task: Task) => `${task.ServiceID} ${slotOf(task)}`;
  const filled = new Set(oldTasks.filter((task) => isLive(task) && task.Status.State !== 'pending').map(keyOf));
  const started = trial.all('task').filter((task) => isLive(task) && task.NodeID && !filled.has(keyOf(task)));

  // A task that was still starting counts too, unless its service is known to fail.
  const prevented = oldTasks.filter((task) => {
    const now = trial.swarm.store.get('task', task.ID);
    const isFailing = old.services.get(task.ServiceAnnotations.Name)?.Precedents?.some(isFailure);
    return isLive(task) && !isRunning(task) && now?.Status.State === 'shutdown' && !isFailing;
  });

  return [...stopped, ...prevented, ...started].map(({ ServiceAnnotations }) => ServiceAnnotations.Name);
}

/** Names the services whose running tasks don't run in the copy, although they aren't known to fail. */
export function servicesOutsideCopy(old: Baseline, { services = [], tasks = [], nodes }: ClusterView): string[] {
  const missing = tasks
    .filter((task) => isRunning(task) && !isDown(byID(nodes, task.NodeID)))
    .filter(({ ID }) => old.tasks.get(ID)?.Status.State !== 'running');
  const ids = new Set(missing.map(({ ServiceID }) => ServiceID));

  return services
    .filter((service) => ids.has(service.ID) && !isJob(service))
    .map(({ Spec }) => Spec.Name)
    .filter((name) => !old.services.get(name)?.Precedents?.some(isFailure));
}

/** Returns the original nodes as the change leaves them. A removed node stays in the list, as a worker that is down. */
export async function nodesAfterChange(trial: TrialCluster, originals: readonly Node[]): Promise<Node[]> {
  const copies = await trial.client.nodes.list();
  const { poweredOff } = trial;

  return originals.map((node): Node => {
    const copy = byID(copies, node.ID);
    const down = { ...node.Status, State: 'down' } as const;
    if (!copy) return { ...node, Status: down, ManagerStatus: undefined };
    if (poweredOff.has(node.ID)) return { ...node, Spec: copy.Spec, Status: down, ManagerStatus: copy.ManagerStatus };

    // A ready manager may be unreachable in the original, which the copy doesn't show.
    return {
      ...node,
      Spec: copy.Spec,
      ManagerStatus: copy.ManagerStatus && (node.ManagerStatus ?? copy.ManagerStatus),
    };
  });
}
