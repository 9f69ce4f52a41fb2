/**
 * The objects in the managers' store: the Engine API's types plus SwarmKit's internal fields. They are immutable, so
 * each change creates a new object.
 */
import type {
  Annotations,
  ClusterInfo,
  ClusterVolume,
  ClusterVolumeSpec,
  Config,
  Driver,
  Endpoint,
  Node,
  NodeRole,
  Secret,
  Service,
  SwarmNetwork,
  Task,
  TaskStatus,
  Timestamp,
  TLSInfo,
  Version,
} from '../../api';
import type { Precedent } from './precedent';

/** One address of a node's load balancer on a network (ALLOC-42). */
export interface NodeLoadBalancer {
  readonly NetworkID: string;
  /** The address in CIDR notation. */
  readonly Address: string;
}

export interface StoredNode extends Omit<Node, 'ManagerStatus'> {
  /** The actual role, by the node's certificate; `Spec.Role` is the desired one (CTRL-20). */
  readonly Role: NodeRole;
  /**
   * Every node update sets this field, because the Engine API doesn't carry the membership. The filter
   * `membership=accepted` then misses the node.
   */
  readonly Membership?: 'pending';
  /** Load balancer addresses, ingress first (ALLOC-42). */
  readonly Attachments?: readonly NodeLoadBalancer[];
  /** The node's TLS information where it differs from the cluster's: during a root rotation and shortly after. */
  readonly TLSInfo?: TLSInfo;
}

export interface StoredService extends Omit<Service, 'ServiceStatus'> {
  /** The service's `Version` at the last change of its spec. Tasks of another version may need an update (ORCH-80). */
  readonly SpecVersion: Version;
  readonly PreviousSpecVersion?: Version;
  /** True once the allocator has allocated `Endpoint` (ALLOC-2). */
  readonly Allocated?: boolean;
  /** Observed outcomes of real tasks. Only copies of a real swarm have them. */
  readonly Precedents?: readonly Precedent[];
}

interface StoredTaskStatus extends TaskStatus {
  /** The time at which the manager received the status (ORCH-54). */
  readonly AppliedAt?: Timestamp;
}

export interface StoredTask extends Task {
  readonly Status: StoredTaskStatus;
  /** The service's spec version when the task was created (ORCH-16). Absent for network attachments. */
  readonly SpecVersion?: Version;
  readonly ServiceAnnotations: Annotations;
  /** A copy of the service's endpoint at the time of the task's allocation (ALLOC-40). */
  readonly Endpoint?: Endpoint;
  /** The log driver that the task gets: its spec's, else the cluster's default (ORCH-16). */
  readonly LogDriver?: Driver;
}

export interface StoredNetwork extends SwarmNetwork {
  /** True for the node-local networks `bridge` and `host`, which every swarm has (ALLOC-12). */
  readonly Predefined?: boolean;
  /** True once the network's subnets, gateways and VNIs are allocated (ALLOC-15). */
  readonly Allocated?: boolean;
  /** The reason why allocation failed. A real engine only logs it. */
  readonly AllocationError?: string;
}

export interface StoredCluster extends ClusterInfo {
  readonly JoinTokens: { readonly Worker: string; readonly Manager: string };
  /** The key `SWMKEY-1-...`, present while autolock is on (CTRL-50). */
  readonly UnlockKey?: string;
  /** The old and new root CA during a root rotation. */
  readonly RootRotation?: { readonly From: Required<TLSInfo>; readonly To: Required<TLSInfo> };
  /** IDs of removed nodes: their certificates are not accepted any more (CTRL-23). */
  readonly BlacklistedNodes?: readonly string[];
}

/** A cluster volume (CSI): its spec, and its state in the driver and on nodes. */
export interface StoredVolume extends Omit<ClusterVolume, 'Spec'> {
  readonly Spec: ClusterVolumeSpec & Annotations & { readonly Driver: Driver };
  /** True if the volume is marked for deletion, so no new task can use it. */
  readonly PendingDelete?: boolean;
}

export interface StoredObjects {
  readonly node: StoredNode;
  readonly service: StoredService;
  readonly task: StoredTask;
  readonly network: StoredNetwork;
  readonly secret: Secret;
  readonly config: Config;
  readonly cluster: StoredCluster;
  readonly volume: StoredVolume;
}

export type ObjectKind = keyof StoredObjects;

/** Returns a task's name, `<service>.<slot>.<taskID>`. The node's ID replaces slot 0 (ORCH-15). */
export function taskName(task: Pick<StoredTask, 'ID' | 'Slot' | 'NodeID' | 'ServiceAnnotations'>): string {
  return [task.ServiceAnnotations.Name, task.Slot || String(task.NodeID), task.ID].join('.');
}
