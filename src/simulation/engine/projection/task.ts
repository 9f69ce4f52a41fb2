import type { NetworkAttachment, Task } from '../../../api';
import { memoizeByObject } from '../../runtime/once';
import type { StoredTask } from '../../swarm/objects';
import { projectSwarmNetwork } from './network';
import { compact, nonEmptyMap } from './omit';
import { projectPort } from './service';
import { taskSpec } from './task-spec';

const specOf = memoizeByObject(taskSpec);
const networkOf = memoizeByObject(projectSwarmNetwork);

/**
 * Converts a task to its form in `GET /tasks` (ORCH-6). With `volumes`, the `Volumes` field is included even when it is
 * null.
 */
export function projectTask(task: StoredTask, volumes: boolean): Task {
  const { Status } = task;
  const ports = Status.PortStatus?.Ports?.map(projectPort);
  return {
    ID: task.ID,
    Version: task.Version,
    CreatedAt: task.CreatedAt,
    UpdatedAt: task.UpdatedAt,
    Labels: task.ServiceID ? {} : (task.Labels ?? {}),
    Spec: task.Spec.NetworkAttachmentSpec ? { ...specOf(task.Spec), Runtime: 'attachment' } : specOf(task.Spec),
    ...compact({ ServiceID: task.ServiceID, Slot: task.Slot, NodeID: task.NodeID }),
    Status: {
      Timestamp: Status.Timestamp,
      State: Status.State,
      ...compact({
        Message: Status.Message,
        Err: Status.Err,
        ContainerStatus: Status.ContainerStatus && {
          ContainerID: Status.ContainerStatus.ContainerID,
          PID: Status.ContainerStatus.PID,
          ExitCode: Status.ContainerStatus.ExitCode,
        },
      }),
      PortStatus: ports && ports.length > 0 ? { Ports: ports } : {},
    },
    DesiredState: task.DesiredState,
    ...compact({
      NetworksAttachments: task.NetworksAttachments?.map(attachment),
      GenericResources: task.GenericResources,
      JobIteration: task.JobIteration && compact(task.JobIteration),
    }),
    ...(volumes ? { Volumes: task.Volumes ?? null } : {}),
  };
}

function attachment(given: NetworkAttachment): NetworkAttachment {
  return {
    Network: networkOf(given.Network),
    ...compact({ Addresses: given.Addresses, DriverOpts: nonEmptyMap(given.DriverOpts) }),
  };
}
