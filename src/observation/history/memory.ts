// Remembers from poll to poll what the API forgets: the earlier states of tasks, and the tasks that the swarm prunes.
import type { Task } from '../../api';
import { isTerminal } from '../../api';
import type { Observation, Sighting } from '../observation';
import { byID, isDown } from '../observation';
import { hasSpec, newestFirst, prunedError, sightingOf } from './tasks';

/** The engine's default limit for the tasks of a slot (ORCH-70). */
const slotHistory = 5;

const slotOf = ({ ServiceID, Slot, NodeID }: Task): string => `${ServiceID} ${Slot || NodeID}`;

/** Adds to a poll what the earlier polls have seen. `earlier` is this function's previous result. */
export function withMemory(earlier: Observation, swarm: Observation): Observation {
  const listed = swarm.tasks ?? [];
  const pruned = Map.groupBy(
    (earlier.tasks ?? []).filter(({ ID }) => !byID(listed, ID)),
    slotOf,
  );
  const tasks = [...Map.groupBy(listed, slotOf)].flatMap(([slot, own]) =>
    withPruned(own, pruned.get(slot) ?? [], swarm),
  );

  const sightings = new Map<string, Sighting>();
  for (const task of tasks) {
    const seen = sightingOf(task, { now: swarm.now, sightings: earlier.sightings });
    if (seen) sightings.set(task.ID, seen);
  }
  return { ...swarm, tasks, sightings };
}

/** Restores the last pruned tasks of each spec in a slot, so that a crash loop can't push out the version before. */
function withPruned(listed: Task[], pruned: readonly Task[], swarm: Observation): Task[] {
  const all = [...listed, ...pruned].sort(newestFirst);
  return all.flatMap((task, index) => {
    if (!pruned.includes(task)) return task;

    const successor = all[index - 1];
    const newer = all.slice(0, index).filter((other) => hasSpec(other, task.Spec));
    if (!successor || task.DesiredState === 'remove' || newer.length >= slotHistory) return [];
    return asEnded(task, successor, swarm);
  });
}

/** Marks a pruned task as ended. It has failed, unless an update, a drain or a lost node may have ended it. */
function asEnded(task: Task, successor: Task, { nodes }: Observation): Task {
  if (isTerminal(task.Status.State)) return task;

  const node = byID(nodes, task.NodeID);
  const isStopped = !node || isDown(node) || node.Spec.Availability === 'drain' || !hasSpec(task, successor.Spec);
  const end = isStopped ? ({ State: 'shutdown' } as const) : ({ State: 'failed', Err: prunedError } as const);
  const Timestamp = successor.CreatedAt;
  return { ...task, UpdatedAt: Timestamp, DesiredState: 'shutdown', Status: { ...task.Status, ...end, Timestamp } };
}
