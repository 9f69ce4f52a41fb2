// Collects what the tasks of the real swarm prove, for each service of the files.
import type { Node, Service, ServiceSpec, Task } from '../../api';
import { isRunning, takesTasks } from '../../diagnosis/observation';
import { meets } from '../../diagnosis/slots';
import { groupBy } from '../../formats/collections';
import type { StoredService } from '../../swarm/objects';
import type { ClusterView } from '../checks';
import { scopedName } from '../convert/namespace';
import type { TrialCluster } from '../trial/trial-cluster';
import { settingsOf } from './fields';
import type { PlannedRollout, PlanOptions } from './plan';

/** A service of the files, before and after the trial. */
export interface Tried {
  readonly name: string;
  /** Its image as the files name it. */
  readonly image: string;
  readonly before: Service | undefined;
  /** Its tasks that ran before. */
  readonly running: readonly Task[];
  /** The spec that was deployed. After a rollback, `after` has another one. */
  readonly wanted: ServiceSpec;
  readonly after: StoredService;
  readonly rollout: PlannedRollout | undefined;
  /** The deployment starts tasks of it. */
  readonly starts: boolean;
}

export function triedServices(
  trial: TrialCluster,
  { stack, loaded, cluster }: PlanOptions,
  sent: ReadonlyMap<string, ServiceSpec>,
  rollouts: readonly PlannedRollout[],
  oldTasks: ReadonlySet<string>,
): Tried[] {
  const services = new Map(cluster?.services?.map((service) => [service.Spec.Name, service]));
  const tasks = groupBy(cluster?.tasks?.filter(isRunning) ?? [], ({ ServiceID }) => ServiceID);
  const courses = new Map(rollouts.map((rollout) => [rollout.service, rollout]));
  return Object.entries(loaded.config.services).flatMap(([key, { image = '' }]) => {
    const name = scopedName(stack, key);
    const [before, after, rollout] = [services.get(name), trial.swarm.store.named('service', name), courses.get(name)];
    if (!after) return [];
    const starts = rollout?.tasks.some(({ id }) => !oldTasks.has(id)) ?? false;
    const running = (before && tasks.get(before.ID)) ?? [];
    return { name, image, before, running, wanted: sent.get(name) ?? after.Spec, after, rollout, starts };
  });
}

/** The IDs of the nodes on which a task runs with a setting, by the setting's key. */
export type Evidence = ReadonlyMap<string, ReadonlySet<string | undefined>>;

export function evidenceOf(cluster: ClusterView | undefined): Evidence {
  const evidence = new Map<string, Set<string | undefined>>();
  for (const { Spec, NodeID } of cluster?.tasks?.filter(isRunning) ?? [])
    for (const { key } of settingsOf(Spec)) evidence.set(key, (evidence.get(key) ?? new Set()).add(NodeID));
  return evidence;
}

/** The nodes that may get a new task of a spec. The trial's own choice among them is only one of the possible ones. */
export const nodesFor = ({ TaskTemplate }: ServiceSpec, cluster: ClusterView | undefined): Node[] =>
  cluster?.nodes?.filter((node) => takesTasks(node) && meets(TaskTemplate.Placement?.Constraints, node)) ?? [];
