import type { Driver, GenericResource, Labels, Limit, Meta, Nanoseconds, Resources, Timestamp } from './common';
import type { ContainerSpec } from './container-spec';
import type { SwarmNetwork } from './network';
import type { PortConfig } from './service';
import type { VolumeAttachment } from './volume';

/** The number of each task state, which defines the order of states (ORCH-10, ORCH-11). */
export const taskStateOrder = {
  new: 0,
  pending: 64,
  assigned: 192,
  accepted: 256,
  preparing: 320,
  ready: 384,
  starting: 448,
  running: 512,
  complete: 576,
  shutdown: 640,
  failed: 704,
  rejected: 768,
  remove: 800,
  orphaned: 832,
} as const;

export type TaskState = keyof typeof taskStateOrder;

/** Compares two task states by their order in a task's lifecycle (ORCH-10). */
export function compareTaskStates(a: TaskState, b: TaskState): number {
  return taskStateOrder[a] - taskStateOrder[b];
}

/** Returns true for states past RUNNING, in which a task will never run again (ORCH-11). */
export function isTerminal(state: TaskState): boolean {
  return taskStateOrder[state] > taskStateOrder.running;
}

export type RestartCondition = '' | 'none' | 'on-failure' | 'any';

export interface RestartPolicy {
  readonly Condition?: RestartCondition;
  readonly Delay?: Nanoseconds;
  readonly MaxAttempts?: number;
  readonly Window?: Nanoseconds;
}

export interface Platform {
  readonly Architecture?: string;
  readonly OS?: string;
}

export interface Placement {
  readonly Constraints?: readonly string[];
  readonly Preferences?: readonly { readonly Spread?: { readonly SpreadDescriptor: string } }[];
  readonly MaxReplicas?: number;
  readonly Platforms?: readonly Platform[];
}

export interface NetworkAttachmentConfig {
  /** Network ID in stored specs; clients may give a name or an ID prefix. */
  readonly Target?: string;
  readonly Aliases?: readonly string[];
  readonly DriverOpts?: Labels;
}

export interface ResourceRequirements {
  readonly Limits?: Limit;
  readonly Reservations?: Resources;
  /** Swap in bytes on top of the memory limit; -1 means unlimited. */
  readonly SwapBytes?: number;
  /** Swappiness from 0 to 100; -1 uses the machine's setting. */
  readonly MemorySwappiness?: number;
}

/** A service's `Spec.TaskTemplate`, and a task's `Spec` (ORCH-5). */
export interface TaskSpec {
  readonly ContainerSpec?: ContainerSpec;
  readonly PluginSpec?: Readonly<Record<string, unknown>>;
  readonly NetworkAttachmentSpec?: { readonly ContainerID: string };
  readonly Resources?: ResourceRequirements;
  readonly RestartPolicy?: RestartPolicy;
  readonly Placement?: Placement;
  readonly Networks?: readonly NetworkAttachmentConfig[];
  readonly LogDriver?: Driver;
  readonly ForceUpdate?: number;
  /** The task's runtime: `container` (also if empty), `plugin` or `attachment`. */
  readonly Runtime?: string;
}

export interface ContainerStatus {
  readonly ContainerID: string;
  readonly PID: number;
  readonly ExitCode: number;
}

export interface TaskStatus {
  readonly Timestamp: Timestamp;
  readonly State: TaskState;
  readonly Message?: string;
  readonly Err?: string;
  readonly ContainerStatus?: ContainerStatus;
  readonly PortStatus?: { readonly Ports?: readonly PortConfig[] };
}

/** A task's attachment to one network, with its addresses in CIDR notation (ALLOC-40). */
export interface NetworkAttachment {
  readonly Network: SwarmNetwork;
  readonly Addresses?: readonly string[];
  readonly Aliases?: readonly string[];
  readonly DriverOpts?: Labels;
}

/** A task as the Engine API shows it (ORCH-6). */
export interface Task extends Meta {
  readonly Labels?: Labels;
  readonly Spec: TaskSpec;
  readonly ServiceID?: string;
  /** The slot number, from 1, of a replicated service's task. Absent (0) for global services. */
  readonly Slot?: number;
  readonly NodeID?: string;
  readonly Status: TaskStatus;
  readonly DesiredState: TaskState;
  readonly NetworksAttachments?: readonly NetworkAttachment[];
  readonly GenericResources?: readonly GenericResource[];
  readonly JobIteration?: { readonly Index: number };
  /** The cluster volumes assigned to the task's mounts. */
  readonly Volumes?: readonly VolumeAttachment[] | null;
}
