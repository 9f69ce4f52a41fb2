import type { Labels, NetworkResource, Node, Service, SwarmInfo, Task } from '../api';
import type { Message } from '../formats/message';
import { memoizeByObject } from '../simulation/runtime/once';
import { hostnameOf } from './swarm-problem';

/** A swarm's state as read from one manager. A list is absent if it couldn't be read. */
export interface Observation {
  /** The engine's time, in milliseconds since 1970. */
  readonly now: number;
  /** The `Swarm` field of the queried engine's `/info`. */
  readonly self?: SwarmInfo | undefined;
  /** The oldest API version that the queried engine accepts. */
  readonly minApiVersion?: string | undefined;
  /** The root certificate, in PEM. */
  readonly trustRoot?: string | undefined;
  readonly nodes?: readonly Node[] | undefined;
  readonly services?: readonly Service[] | undefined;
  /** The tasks of all services, including ended tasks. */
  readonly tasks?: readonly Task[] | undefined;
  /** The swarm's networks. A network has `Peers` only if its `Services` were read too. */
  readonly networks?: readonly NetworkResource[] | undefined;
  /** The queried engine's own networks, such as its bridges. */
  readonly localNetworks?: readonly NetworkResource[] | undefined;
  /** The last log lines of some of the tasks, by task ID. */
  readonly logs?: ReadonlyMap<string, readonly string[]> | undefined;
  /** The IDs of the nodes that have left a request for a log unanswered. */
  readonly silentNodes?: readonly string[] | undefined;
  /** The output of the last failed health check, by task ID. */
  readonly failedChecks?: ReadonlyMap<string, string> | undefined;
  /** What their own nodes show about the containers of some troubled tasks, by task ID. */
  readonly containerEnds?: ReadonlyMap<string, ContainerEnd> | undefined;
  /** The bytes that running tasks with a memory limit need, by task ID. */
  readonly memoryUse?: ReadonlyMap<string, number> | undefined;
  /** The sockets on which a task listens, by the ID of its service. Only a probe finds them. */
  readonly listeners?: ReadonlyMap<string, readonly Listener[]> | undefined;
  /** The questions that a node's own engine has left unanswered. */
  readonly unseen?: readonly UnseenNode[] | undefined;
  /** The program that the health check of a starting task lacks, by task ID. */
  readonly unrunnableChecks?: ReadonlyMap<string, string> | undefined;
  /** The hidden values of the images' own variables. No quoted output may show them. */
  readonly imageCredentials?: readonly string[] | undefined;
  /** True if the caller doesn't read the problems' evidence, which then needn't quote a task's error. Hiding credentials is slow. */
  readonly skipsQuotes?: boolean | undefined;
  /** The time at which the queried engine started. */
  readonly started?: string | undefined;
  /** The IDs of the powered-off nodes. Only a simulation knows of a power loss before the managers do. */
  readonly poweredOff?: ReadonlySet<string> | undefined;
  readonly unread?: readonly Unread[] | undefined;
  /** What earlier polls have seen of the tasks, by task ID. Only a deployment wait has them. */
  readonly sightings?: ReadonlyMap<string, Sighting> | undefined;
}

/** What was seen of a task before it ended, in milliseconds. The API keeps only a task's last state. */
export interface Sighting {
  /** The time at which its container started. */
  readonly startedAt: number;
  /** The time for which it was `starting`. A task keeps that state until its health check passes. */
  readonly starting: number;
  /** The time for which it was `running`. */
  readonly running: number;
}

export interface ContainerEnd {
  readonly isOutOfMemory: boolean;
  /** True if one of its last five health checks has failed. */
  readonly hasFailedCheck: boolean;
}

export interface Listener {
  readonly port: number;
  readonly isLoopback: boolean;
  readonly isUdp: boolean;
}

export type NodeTopic = 'health' | 'kill' | 'files' | 'memory' | 'volumes' | 'ports';

export interface NodeQuestion {
  readonly topic: NodeTopic;
  readonly serviceIDs: readonly string[];
}

export interface UnseenNode extends NodeQuestion {
  readonly nodeID: string;
  /** One sentence that names the node. */
  readonly reason: Message;
  /** True if the user could agree to a jump through the manager. */
  readonly mayJump?: boolean | undefined;
  /** True if Swarmscope gave up waiting for the node. */
  readonly hangs: boolean;
}

/** A request that failed. */
export interface Unread {
  /** The docker command that sends the same request. */
  readonly command: string;
  readonly why: Message;
  /** True if Swarmscope gave up waiting for the answer. */
  readonly isTimeout?: boolean;
}

const indexOf = memoizeByObject(
  (list: readonly { readonly ID: string }[]) => new Map(list.map((object) => [object.ID, object])),
);

/** Finds an object in a list that never changes; the list is indexed once. */
export const byID = <T extends { readonly ID: string }>(list: readonly T[] | undefined, id = ''): T | undefined =>
  list && (indexOf(list).get(id) as T | undefined);

export const tasksByService = memoizeByObject(({ tasks = [] }: Observation) =>
  Map.groupBy(tasks, (task) => task.ServiceID),
);
export const tasksByNode = memoizeByObject(({ tasks = [] }: Observation) => Map.groupBy(tasks, (task) => task.NodeID));

export const isDown = (node: Node | undefined): boolean =>
  node?.Status.State === 'down' || node?.Status.State === 'disconnected';
export const takesTasks = ({ Status, Spec }: Node): boolean =>
  Status.State === 'ready' && Spec.Availability === 'active';

/** True if a task's state and desired state are `running`. The state alone stays `running` on a dead node. */
export const isRunning = (task: Task): boolean => task.Status.State === 'running' && task.DesiredState === 'running';

/** True if a task's container runs, as far as is known: the store keeps `running` for tasks of a lost node. */
export function runsNow({ Status, NodeID = '' }: Task, { nodes, poweredOff }: Observation): boolean {
  if (Status.State !== 'running') return false;
  return poweredOff ? !poweredOff.has(NodeID) : !nodes || byID(nodes, NodeID)?.Status.State === 'ready';
}

/** Returns the milliseconds from a timestamp to the engine's current time. */
export const millisecondsSince = ({ now }: Observation, time: string | undefined): number =>
  now - Date.parse(time ?? '');

/** The largest plausible lag of a node's clock behind the managers' clock, in milliseconds. */
const plausibleSkew = 5 * 60_000;

/**
 * Returns the time at which a task reached its state, on the managers' clock. `Status.Timestamp` comes from the node's
 * clock, so this normally returns `UpdatedAt`. The managers also rewrite old tasks when a node reconnects, so a much
 * earlier `Status.Timestamp` is used instead, unless it precedes the task's creation.
 */
export const stateSince = memoizeByObject(({ CreatedAt, UpdatedAt, Status: { Timestamp } }: Task): string => {
  const reported = Date.parse(Timestamp);
  const isRewritten = Date.parse(UpdatedAt) - reported > plausibleSkew && reported >= Date.parse(CreatedAt);
  return isRewritten ? Timestamp : UpdatedAt || Timestamp;
});

/** Returns the milliseconds for which a task has been in its state. */
export const timeInState = (task: Task, swarm: Observation): number => millisecondsSince(swarm, stateSince(task));

export function nodeNameOf({ nodes }: Pick<Observation, 'nodes'>, { NodeID = '' }: Task): string {
  const node = byID(nodes, NodeID);
  return node ? hostnameOf(node) : NodeID;
}

/** Returns a node's addresses. The Raft address comes first, because a manager's `Status.Addr` can be 0.0.0.0. */
export function addressesOf({ Status, ManagerStatus }: Node): string[] {
  const raft = ManagerStatus?.Addr?.replace(/:\d+$/, '').replace(/^\[|\]$/g, '');
  return [...new Set([raft, Status.Addr])].flatMap((address) => (address && address !== '0.0.0.0' ? [address] : []));
}

export const isEncrypted = (network: NetworkResource | undefined): boolean => 'encrypted' in (network?.Options ?? {});

export const attachmentsOf = ({ Spec }: Service) => Spec.TaskTemplate.Networks ?? Spec.Networks ?? [];
export const stackOf = ({ Spec }: { readonly Spec: { readonly Labels?: Labels } }): string | undefined =>
  Spec.Labels?.['com.docker.stack.namespace'];
export const isJob = ({ Spec: { Mode } }: Pick<Service, 'Spec'>): boolean =>
  Boolean(Mode?.ReplicatedJob || Mode?.GlobalJob);
export const isUpdating = ({ UpdateStatus }: Pick<Service, 'UpdateStatus'>): boolean =>
  UpdateStatus?.State === 'updating' || UpdateStatus?.State === 'rollback_started';
/**
 * True if the last update is being rolled back, or has been. An engine may mark an automatic rollback as `completed`,
 * but only such a rollback drops `PreviousSpec` (ORCH-91).
 */
export const isRolledBack = ({ UpdateStatus, PreviousSpec }: Service): boolean =>
  UpdateStatus?.State === 'completed' ? !PreviousSpec : Boolean(UpdateStatus?.State.startsWith('rollback'));
/** True if an update runs the old and the new task on the same files at once. */
export const sharesDataInUpdates = ({ Spec }: Service): boolean =>
  [Spec.UpdateConfig?.Order, Spec.RollbackConfig?.Order].includes('start-first') &&
  (Spec.TaskTemplate.ContainerSpec?.Mounts ?? []).some(
    ({ Type, Source, ReadOnly }) => Type !== 'tmpfs' && Source && !ReadOnly,
  );
export const isGlobal = ({ Spec: { Mode } }: Service): boolean => Boolean(Mode?.Global || Mode?.GlobalJob);
