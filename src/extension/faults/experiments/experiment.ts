import type { LabFaultRequest, Node, Service, Task } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { hostname } from '../../../views/model/rows/node-rows';

export interface ClusterSnapshot {
  readonly nodes: readonly Node[];
  readonly services: readonly Service[];
  /** The tasks whose desired state is running. */
  readonly tasks: readonly Task[];
  /** The time of the snapshot, in milliseconds since 1970. */
  readonly time: number;
}

/** An experiment's node, service and task, chosen before anything breaks. */
export interface ExperimentTarget extends ClusterSnapshot {
  /** The node's host name. */
  readonly node: string;
  readonly nodeID: string;
  readonly service: Service;
  /** One of the service's tasks on the node. */
  readonly task: Task;
}

export interface Expectation {
  readonly text: string;
  /** The deadline, in virtual milliseconds after the fault. */
  readonly within: number;
  /** True if the condition must hold until the deadline, not just once. */
  readonly lasting?: boolean;
  readonly holds: (now: ClusterSnapshot, target: ExperimentTarget, client: EngineClient) => boolean | Promise<boolean>;
}

/** The faults that an experiment injects, and an optional service update. */
interface Disruption {
  readonly faults: readonly LabFaultRequest[];
  /** The image that the service is updated to. Healing rolls the update back. */
  readonly image?: string;
}

export interface Experiment {
  readonly id: string;
  readonly title: string;
  /** Descriptions for the user: the experiment's action, and the things to watch. */
  readonly does: string;
  readonly watch: string;
  /** Returns the reason why the experiment can't run on this cluster, if any. */
  readonly missing?: (snapshot: ClusterSnapshot) => string | undefined;
  /** The node that the experiment breaks. The default is a worker with tasks. */
  readonly about?: 'leader';
  readonly breaks: (target: ExperimentTarget) => Disruption;
  readonly expects: readonly Expectation[];
}

export async function takeSnapshot(client: EngineClient): Promise<ClusterSnapshot> {
  const [nodes, services, tasks] = await Promise.all([
    client.nodes.list(),
    client.services.list({ status: true }),
    client.tasks.list({ 'desired-state': ['running'] }),
  ]);
  return { nodes, services, tasks, time: Date.parse((await client.lab.clock()).now) };
}

/**
 * Chooses the eligible node with the most tasks, and a service with a task there. Returns undefined if there is none.
 */
export function chooseTarget(snapshot: ClusterSnapshot, about?: 'leader'): ExperimentTarget | undefined {
  const running = snapshot.tasks.filter(({ Status }) => Status.State === 'running');
  const count = ({ ID }: Node) => running.filter(({ NodeID }) => NodeID === ID).length;
  const wanted = snapshot.nodes.filter((node) =>
    about === 'leader' ? node.ManagerStatus?.Leader === true : node.Spec.Role === 'worker' && count(node) > 0,
  );
  const node = wanted.sort((a, b) => count(b) - count(a) || (hostname(a) < hostname(b) ? -1 : 1))[0];
  if (!node) return undefined;
  const size = ({ ServiceStatus }: Service) => ServiceStatus?.DesiredTasks ?? 0;
  const chosen = running
    .flatMap((task) => {
      const service = snapshot.services.find(({ ID }) => ID === task.ServiceID);
      const near = about === 'leader' || task.NodeID === node.ID;
      return service?.Spec.Mode?.Replicated && near ? [{ task, service }] : [];
    })
    .sort((a, b) => size(b.service) - size(a.service))[0];
  return chosen && { ...snapshot, node: hostname(node), nodeID: node.ID, service: chosen.service, task: chosen.task };
}
