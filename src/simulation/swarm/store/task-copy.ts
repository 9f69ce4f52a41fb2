/**
 * Helpers that copy tasks by naming every field. All copies share one hidden class, so V8 compiles the control loops
 * once. A spread copy would have a class per call site and per task state.
 */
import type { TaskState, TaskStatus, Timestamp } from '../../../api';
import type { StoredTask } from '../objects';

export type Writable<T> = { -readonly [K in keyof T]: T[K] };
type EveryField<T> = Record<keyof T, unknown>;

/** Returns a copy of a task that the caller may change before storing it. */
export function copyOfTask(task: StoredTask): Writable<StoredTask> {
  return {
    ID: task.ID,
    Version: task.Version,
    CreatedAt: task.CreatedAt,
    UpdatedAt: task.UpdatedAt,
    Labels: task.Labels,
    ServiceAnnotations: task.ServiceAnnotations,
    Spec: task.Spec,
    SpecVersion: task.SpecVersion,
    ServiceID: task.ServiceID,
    Slot: task.Slot,
    NodeID: task.NodeID,
    Status: task.Status,
    DesiredState: task.DesiredState,
    Endpoint: task.Endpoint,
    NetworksAttachments: task.NetworksAttachments,
    GenericResources: task.GenericResources,
    JobIteration: task.JobIteration,
    LogDriver: task.LogDriver,
    Volumes: task.Volumes,
  } satisfies EveryField<StoredTask>;
}

type StoredStatus = StoredTask['Status'];

export function newStatus(Timestamp: Timestamp, State: TaskState, Message: string | undefined): Writable<StoredStatus> {
  return {
    Timestamp,
    State,
    Message,
    Err: undefined,
    ContainerStatus: undefined,
    PortStatus: undefined,
    AppliedAt: undefined,
  } satisfies EveryField<StoredStatus>;
}

/** Copies an agent's reported status and adds the time at which a manager received it (ORCH-54). */
export function appliedStatus(reported: TaskStatus, AppliedAt: Timestamp): StoredStatus {
  const status = newStatus(reported.Timestamp, reported.State, reported.Message);
  status.Err = reported.Err;
  status.ContainerStatus = reported.ContainerStatus;
  status.PortStatus = reported.PortStatus;
  status.AppliedAt = AppliedAt;
  return status;
}
