// Compares the tasks of a copy before and after a change.
import type { Task } from '../../api';
import { shortList } from '../../diagnosis/finding';
import { isGlobal, isRunning } from '../../diagnosis/observation';
import { isLive } from '../../diagnosis/slots';
import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { StoredTask } from '../../simulation/swarm/objects';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import type { ClusterView } from '../../stack/checks';
import { slotOf } from '../copy/failures';
import type { TrialCluster } from '../copy/trial-cluster';
import { portDoubts, settingDoubts, writerDoubts } from '../plan/doubts';
import { nodesFor, provenSettings } from '../plan/evidence';
import { dataLeftBy } from './local-data';

/** The copy's tasks before the change, by ID. */
export type OldTasks = ReadonlyMap<string, StoredTask>;

/** Names the services in which the managers stopped a task or filled an empty slot. Crashes don't count. */
export function movedServices(trial: TrialCluster, old: OldTasks): string[] {
  const keyOf = (task: Task) => `${task.ServiceID} ${slotOf(task)}`;
  const filled = new Set(
    [...old.values()].filter((task) => isLive(task) && task.Status.State !== 'pending').map(keyOf),
  );
  const isStopped = (task: StoredTask) => {
    const now = trial.swarm.store.get('task', task.ID);
    return isRunning(task) && !(now && (isRunning(now) || /failed|complete/.test(now.Status.State)));
  };
  const started = trial.all('task').filter((task) => isLive(task) && task.NodeID && !filled.has(keyOf(task)));
  return [...[...old.values()].filter(isStopped), ...started].map(({ ServiceAnnotations }) => ServiceAnnotations.Name);
}

/**
 * Returns the data that the stopped tasks leave behind, and the unchecked assumptions about the new tasks. `after` is
 * the original swarm with the copy's nodes.
 */
export function compareTasks(
  { swarm: { store } }: TrialCluster,
  cluster: ClusterView,
  after: ClusterView,
  services: ReadonlySet<string>,
  old: OldTasks,
): { readonly dataLeft: Message[]; readonly doubts: Message[] } {
  const originals = new Map(cluster.services?.map((service) => [service.Spec.Name, service]));
  const tasks = groupBy(
    cluster.tasks?.filter(({ Status }) => Status.ContainerStatus?.ContainerID) ?? [],
    (task) => task.ServiceID,
  );
  const evidence = provenSettings(cluster);
  const pulled = new Set(
    [...tasks.values()].flat().map(({ NodeID, Spec }) => `${NodeID} ${Spec.ContainerSpec?.Image}`),
  );
  const [dataLeft, doubts]: [Message[], Message[]] = [[], []];
  const [programs, images]: [string[], string[]] = [[], []];
  for (const name of services) {
    const [before, service] = [originals.get(name), store.named('service', name)];
    const history = tasks.get(before?.ID) ?? [];
    if (!service) {
      dataLeft.push(...dataLeftBy({ name, stopped: history }, cluster));
      continue;
    }
    const running = history.filter(isRunning);
    const live = [...store.tasksOfService(service.ID).values()].filter((task) => isLive(task) && task.NodeID);
    const isKept = ({ ID }: Task) =>
      store.get('task', ID)?.DesiredState === 'running' && store.get('task', ID)?.Status.State === 'running';
    const started = live.filter(({ ID }) => !old.get(ID)?.NodeID);
    const wanted = service.Spec;
    const nodes = nodesFor(wanted, after).map(({ ID }) => ID);
    const [stopped, kept] = [running.filter((task) => !isKept(task)), running.filter(isKept)];
    // If a service was down, its data is on the node where its last task ran.
    if (running.length === 0 && started.length > 0)
      stopped.push(...history.toSorted((a, b) => Date.parse(a.CreatedAt) - Date.parse(b.CreatedAt)).slice(-1));
    dataLeft.push(...dataLeftBy({ name, stopped, kept, started, choices: isGlobal(service) ? [] : nodes }, cluster));
    if (started.length === 0) continue;
    const { ContainerSpec } = wanted.TaskTemplate;
    const image = ContainerSpec?.Image ?? '';
    const tried = { name, image: image.replace(/@.*/, ''), before, running, wanted };
    for (const { message } of [
      ...writerDoubts(tried, { cluster: after }, stopped.length > 0),
      ...settingDoubts(tried, { cluster: after }, evidence, false),
      ...portDoubts(tried, { cluster: after }),
    ])
      doubts.push(message);
    if (!running.some(({ ID }) => sameSpec(old.get(ID)?.Spec.ContainerSpec, ContainerSpec))) programs.push(name);
    if (!image.includes('@') && nodes.some((id) => !pulled.has(`${id} ${image}`))) images.push(image);
  }
  if (images.length > 0) doubts.push(say('whether each node can get {0}, which has no digest', shortList(images)));
  if (programs.length > 0)
    doubts.push(say('whether the new tasks of {0} work: the copy only imitates programs', shortList(programs)));
  return { dataLeft, doubts };
}
