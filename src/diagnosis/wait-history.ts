// Remembers the tasks that the engine prunes during a deployment wait when the task history limit is low.
import type { Task } from '../api';
import { isTerminal } from '../api';
import { groupBy } from '../formats/collections';
import { prunedError } from './failures';
import type { Observation } from './observation';
import { byID, isDown } from './observation';
import { hasSpec } from './slots';

/** The engine's default limit for the tasks of a slot (ORCH-70). */
const slotHistory = 5;

const slotOf = ({ ServiceID, Slot, NodeID }: Task): string => `${ServiceID} ${Slot || NodeID}`;

/** Returns the tasks of `swarm`, and those of the previous poll that the engine has pruned from a slot since. */
export function withPrunedTasks(previous: readonly Task[], swarm: Observation): Task[] {
  const { tasks = [] } = swarm;
  const gone = groupBy(
    previous.filter(({ ID }) => !byID(tasks, ID)),
    slotOf,
  );
  if (gone.size === 0) return [...tasks];
  return [...groupBy(tasks, slotOf)].flatMap(([slot, listed]) => {
    const all = [...listed, ...(gone.get(slot) ?? [])].sort(
      (a, b) => Date.parse(b.CreatedAt) - Date.parse(a.CreatedAt),
    );
    return all.flatMap((task, index) => {
      if (byID(tasks, task.ID)) return task;
      return index > 0 && index < slotHistory ? (asEnded(task, all[index - 1]!, swarm) ?? []) : [];
    });
  });
}

/** Returns a pruned task, marked as ended. Returns undefined if an update, a drain or a lost node may have ended it. */
function asEnded(task: Task, successor: Task, { nodes }: Observation): Task | undefined {
  if (isTerminal(task.Status.State)) return task;
  const node = byID(nodes, task.NodeID);
  const isEvicted = !node || isDown(node) || node.Spec.Availability === 'drain';
  if (isEvicted || task.DesiredState === 'remove' || !hasSpec(task, successor.Spec)) return undefined;
  const end = successor.CreatedAt;
  return {
    ...task,
    UpdatedAt: end,
    DesiredState: 'shutdown',
    Status: { State: 'failed', Err: prunedError, Timestamp: end },
  };
}
