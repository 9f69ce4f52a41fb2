import type { Task } from '../../api';
import { say } from '../../formats/message';
import { minute } from '../../observation/ends';
import { resendFix } from '../../observation/fixes';
import {
  byID,
  isJob,
  isRunning,
  isUpdating,
  millisecondsSince,
  nodeNameOf,
  runsNow,
  timeInState,
} from '../../observation/observation';
import type { ServiceRule } from '../../observation/slots';
import { isLive } from '../../observation/slots';
import { describeOldTask } from '../../rules/updates/old-task';

/** Returns the milliseconds for which a task may run beside its replacement. */
const handoverTime = ({ Spec }: Task): number => 2 * minute + (Spec.ContainerSpec?.StopGracePeriod ?? 0) / 1e6;

/** Finds a task that still runs long after its replacement has taken over. */
export const oldTask: ServiceRule = (view) => {
  const { service, name, slots, swarm } = view;
  if (isJob(service) || isUpdating(service) || service.UpdateStatus?.State.endsWith('paused')) return undefined;

  // A node that has just come back still has its old tasks for a moment.
  const hasBeenReady = ({ NodeID }: Task) => millisecondsSince(swarm, byID(swarm.nodes, NodeID)?.UpdatedAt) > minute;
  const [old] = slots.flatMap(({ current, tasks }) => {
    const others = tasks.filter((task) => task !== current && runsNow(task, swarm));
    const isOverdue = (task: Task) =>
      timeInState(current, swarm) > handoverTime(task) && (isLive(task) || hasBeenReady(task));
    return isRunning(current) ? others.filter(isOverdue) : [];
  });
  if (!old) return undefined;

  const node = nodeNameOf(swarm, old);
  const cause = describeOldTask(name, node);
  const container = old.Status.ContainerStatus?.ContainerID?.slice(0, 12) || 'CONTAINER';
  const stop = {
    fix: say("The swarm has told {0} to stop the task, but it hasn't. Stop the task's container on that node.", node),
    command: `docker stop ${container}`,
  };
  return {
    ...cause,
    ...(isLive(old) ? resendFix(view, cause.fix) : stop),
    severity: 'warning',
    reason: say('an old task still runs'),
    evidence: [say('Task {0} on {1}: {2}', old.ID.slice(0, 12), node, old.Status.State)],
  };
};
