import type { ServiceChange } from '../../stack/compare/compare-stack';
import type { ComposeConfig } from '../../stack/compose/types';
import { scopedName } from '../../stack/convert/namespace';
import type { PlannedRollout } from './plan';

export interface ServicePlan {
  readonly service: string;
  /**
   * `update` keeps the service's tasks, and `replace` replaces them. `leave` marks a service that is missing from the
   * files but stays without `--prune`.
   */
  readonly change: 'none' | 'update' | 'replace' | 'create' | 'remove' | 'leave';
  /** The changed fields, in stack file notation. */
  readonly fields: ServiceChange['fields'];
  /** A reason for replacing tasks that the files don't show. */
  readonly reason?: string;
}

/** Returns a plan for each service, in file order. Services that are missing from the files come last. */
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
  const names = [
    ...Object.keys(services),
    ...changes.flatMap((change) => (change.change === 'remove' ? [change.service] : [])),
  ];
  return names.map((name) => {
    const service = scopedName(stack, name);
    const { change = 'none', fields = [] } = byName.get(name) ?? {};
    if (change === 'remove') return { service, change: prune ? 'remove' : 'leave', fields };
    const rollout = courses.get(service);
    const replaces = change !== 'create' && rollout && replacesTasks(rollout, oldTasks);
    return { service, change: replaces ? 'replace' : change, fields };
  });
}

/** True if a rollout replaces old tasks. Restarts and added replicas don't count. */
export function replacesTasks({ tasks, updates, isJob }: PlannedRollout, oldTasks: ReadonlySet<string>): boolean {
  if (tasks.every(({ id }) => oldTasks.has(id))) return false;
  const stopsOld = tasks.some(({ id, states }) => oldTasks.has(id) && states.at(-1)!.state === 'shutdown');
  return isJob || updates.length > 0 || stopsOld;
}
