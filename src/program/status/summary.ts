// Sums up one reading of a swarm. The result is also the JSON of `swarmscope status`.
import type { Node, Service, Task } from '../../api';
import { attempt } from '../../api/errors';
import { nodeLabel } from '../../client/engines/node-engines';
import { readHistory } from '../../deploy/history';
import { english } from '../../formats/message';
import type { Observation } from '../../observation/observation';
import { nodeNameOf, stackOf, tasksByService } from '../../observation/observation';
import { listSites } from '../../observation/sites';
import { isLive } from '../../observation/slots';
import type { ClusterView } from '../../stack/checks';
import { summarizeFacts } from '../../stack/releases/facts';
import { toObservation } from '../../stack/releases/lifetime';
import { runsRelease } from '../../stack/releases/state';
import { quickStateOf } from '../../views/model/health';
import { countSteadyTasks, findShortCause, findWorstProblem } from '../../views/model/state-words';
import type { Usage } from '../../views/model/usage';

export type SwarmSummary = ReturnType<typeof sumUpSwarm>;
export type StackSummary = SwarmSummary['stacks'][number];
export type ServiceSummary = StackSummary['services'][number];

export interface Focus {
  readonly stack: string;
  /** By the task's ID. */
  readonly usage: ReadonlyMap<string, Usage>;
}

const byName = (a: { readonly name?: string | undefined }, b: { readonly name?: string | undefined }): number =>
  Number(!a.name) - Number(!b.name) || (a.name ?? '').localeCompare(b.name ?? '', 'en', { numeric: true });

/** With a focus, the result has only that stack, and also its tasks. The services without a stack come last. */
export function sumUpSwarm(cluster: ClusterView, focus?: Focus) {
  const swarm = toObservation(cluster);
  const shown = (cluster.services ?? []).filter((service) => !focus || stackOf(service) === focus.stack);

  const stacks = [...Map.groupBy(shown, (service) => stackOf(service) || undefined)].map(([name, services]) => ({
    name,
    release: name === undefined ? undefined : sumUpRelease(cluster, name),
    services: services.map((service) => sumUpService(service, swarm, focus)).sort(byName),
  }));
  return { nodes: (cluster.nodes ?? []).map(sumUpNode).sort(byName), stacks: stacks.sort(byName) };
}

function sumUpNode(node: Node) {
  const { Status, Spec, ManagerStatus } = node;
  const causes = [
    Status.State !== 'ready' && Status.State,
    Spec.Availability !== 'active' && Spec.Availability,
    Status.State === 'ready' && ManagerStatus?.Reachability === 'unreachable' && 'unreachable',
  ];
  return { name: nodeLabel(node), role: Spec.Role, cause: causes.filter(Boolean).join(', ') || undefined };
}

/** Another tool's change has no number yet. Returns undefined if a record can't be read. */
function sumUpRelease(cluster: ClusterView, stack: string) {
  const history = attempt(() => readHistory(cluster, stack));
  const newest = history?.records.at(-1);
  if (!history || !newest) return undefined;

  const { number, time, sender, restores, commit } = newest;
  const isRecorded = history.unwritten.length === 0;
  return {
    number: isRecorded ? number : undefined,
    time,
    sender,
    commit: commit?.hash,
    restores,
    result: summarizeFacts(newest),
    isRunning: runsRelease(history.state, newest),
  };
}

function sumUpService(service: Service, swarm: Observation, focus: Focus | undefined) {
  const tasks = tasksByService(swarm).get(service.ID) ?? [];
  const state = quickStateOf(service, tasks, swarm);
  const worst = findWorstProblem(state);
  const cause = findShortCause(service, state, worst);
  const [image = ''] = (service.Spec.TaskTemplate.ContainerSpec?.Image ?? '').split('@');

  const sumUpTask = (task: Task) => ({
    name: `${service.Spec.Name}.${task.Slot || nodeNameOf(swarm, task)}`,
    id: task.ID,
    node: task.NodeID ? nodeNameOf(swarm, task) : undefined,
    state: task.Status.State,
    memory: focus?.usage.get(task.ID)?.memory,
    memoryLimit: task.Spec.Resources?.Limits?.MemoryBytes || undefined,
  });
  return {
    name: service.Spec.Name,
    state: state.kind,
    code: worst?.code,
    cause: cause && english(cause),
    ...countSteadyTasks(state),
    image,
    hosts: [...new Set(listSites(service.Spec))],
    tasks: focus && tasks.filter(isLive).map(sumUpTask).sort(byName),
  };
}
