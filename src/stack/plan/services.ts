import type { ServiceChange } from '../compare/compare-stack';
import type { ComposeConfig } from '../compose/types';
import { scopedName } from '../convert/namespace';
import type { PlannedRollout } from './plan';

/** What a deployment does to one service. */
export interface ServicePlan {
  /** Its name in the swarm. */
  readonly service: string;
  /**
   * `update`: its tasks stay. `replace`: new tasks take the place of the old ones. `leave`: the files don't have it, and without
   * `--prune` it stays.
   */
  readonly change: 'none' | 'update' | 'replace' | 'create' | 'remove' | 'leave';
  /** What differs, in the words of the stack file. */
  readonly fields: ServiceChange['fields'];
  /** A reason for new tasks that the files don't show. */
  readonly reason?: string;
}

/** All services of a stack, in the order of its files; what the files no longer have comes last. */
export function servicePlans(
  { services }: ComposeConfig,
  stack: string,
  changes: readonly ServiceChange[],
  rollouts: readonly PlannedRollout[],
  oldTasks: ReadonlySet<string>,
  prune = false,
): ServicePlan[] {
  const byName = new Map(changes.map((change) => [change.service, change]));
  const courses = new Map(rollouts.map((rollout) => [rollout.service, rollout]));
  const names = [...Object.keys(services), ...changes.flatMap((one) => (one.change === 'remove' ? [one.service] : []))];
  return names.map((name) => {
    const service = scopedName(stack, name);
    const { change = 'none', fields = [] } = byName.get(name) ?? {};
    if (change === 'remove') return { service, change: prune ? 'remove' : 'leave', fields };
    const rollout = courses.get(service);
    const replaces = change !== 'create' && rollout && replacesTasks(rollout, oldTasks);
    return { service, change: replaces ? 'replace' : change, fields };
  });
}

/** Whether new tasks come in the place of old ones. Restarts after a task's own end, and further replicas, don't count. */
function replacesTasks({ tasks, updates, isJob }: PlannedRollout, oldTasks: ReadonlySet<string>): boolean {
  if (tasks.every(({ id }) => oldTasks.has(id))) return false;
  const stopsOld = tasks.some(({ id, states }) => oldTasks.has(id) && states.at(-1)!.state === 'shutdown');
  return isJob || updates.length > 0 || stopsOld;
}
