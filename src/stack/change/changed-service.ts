// A service before and after a change, and what the running tasks prove about its new spec.
import type { Node, Service, ServiceSpec, Task, TaskSpec } from '../../api';
import { isRunning, takesTasks } from '../../observation/observation';
import type { PlannedRollout } from '../../observation/rollout';
import { nodeMeetsConstraints } from '../../observation/slots';
import type { StoredService } from '../../simulation/swarm/objects';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import type { ClusterView } from '../checks/cluster/cluster-view';
import { riskyChangesBetween, uncertainSettings } from './fields';
import type { RiskyChange } from './risky-changes';

export interface ChangedService {
  readonly name: string;
  /** The image as written in the files. */
  readonly image: string;
  readonly before: Service | undefined;
  /** The tasks that were running before the trial. */
  readonly running: readonly Task[];
  /** The spec that the deployment sent. After a rollback, the service has a different spec. */
  readonly wanted: ServiceSpec;
}

export interface TrialService extends ChangedService {
  readonly after: StoredService;
  readonly rollout: PlannedRollout | undefined;
  /** True if the deployment starts tasks of this service. */
  readonly starts: boolean;
  /** True if new tasks take the place of old ones. Restarts and added replicas don't count. */
  readonly isReplaced: boolean;
  /** True if the service has a failing spec, and returns to an earlier one that isn't known to fail. */
  readonly isRevert: boolean;
  /** True if the service has recovered from its failures, and the new spec brings back nothing that was special to them. */
  readonly avoidsFailures: boolean;
  /** The tasks of `running` that the change ends. `kept` has the others. */
  readonly stopped: readonly Task[];
  readonly kept: readonly Task[];
  /** The copy's new tasks that got a node. */
  readonly started: readonly Task[];
}

/** Maps each setting's key to the IDs of the nodes on which a task runs with that setting. */
export type Evidence = ReadonlyMap<string, ReadonlySet<string | undefined>>;

export function provenSettings(cluster: ClusterView | undefined): Evidence {
  const evidence = new Map<string, Set<string | undefined>>();
  for (const { Spec, NodeID } of cluster?.tasks?.filter(isRunning) ?? [])
    for (const { key } of uncertainSettings(Spec)) evidence.set(key, (evidence.get(key) ?? new Set()).add(NodeID));
  return evidence;
}

export const distinctSpecs = (tasks: readonly Task[]): TaskSpec[] => [
  ...new Map(tasks.map(({ Spec }) => [JSON.stringify(Spec), Spec])).values(),
];

/** Returns the risky changes of a service, without those that one of its running tasks has already survived. */
export function openRisks(
  { before, running, wanted }: Omit<ChangedService, 'name' | 'image'>,
  images?: string,
): RiskyChange[] {
  const specs = running.length > 0 ? distinctSpecs(running) : before ? [before.Spec.TaskTemplate] : [];
  const [first = [], ...others] = specs.map((spec) => riskyChangesBetween(spec, wanted.TaskTemplate, images));
  return first.filter((risk) => others.every((risks) => risks.some((other) => sameSpec(other, risk))));
}

/** Returns all nodes eligible for a spec's new tasks, not just the nodes that the trial picked. */
export const nodesFor = ({ TaskTemplate }: ServiceSpec, cluster: ClusterView | undefined): Node[] =>
  cluster?.nodes?.filter(
    (node) => takesTasks(node) && nodeMeetsConstraints(TaskTemplate.Placement?.Constraints, node),
  ) ?? [];
