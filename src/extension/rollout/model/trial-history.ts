import type { Rollout } from '../../../observation/rollout';
import type { UpdateHistory } from './rollout-chart';

/** Milliseconds that the chart goes on after an update has ended, while old tasks stop. */
const timeAfterUpdate = 2_000;

/** Converts a rollout on a copy to an update history. It ends with the update, although failed tasks keep restarting. */
export function historyOfTrial({ tasks, updates }: Pick<Rollout, 'tasks' | 'updates'>): UpdateHistory {
  const last = updates.at(-1);
  const live = last?.state === 'updating' || last?.state === 'rollback_started';
  const limit = last && !live ? last.at + timeAfterUpdate : Number.POSITIVE_INFINITY;

  const old = new Set(tasks.filter(ranBefore).map(({ version }) => version));
  const shown = tasks
    .map((task) => ({ ...task, states: task.states.filter(({ at }) => at <= limit), fresh: !old.has(task.version) }))
    .filter(({ states }) => states.length > 0);

  const end = shown.reduce((latest, { states }) => Math.max(latest, states.at(-1)?.at ?? 0), last?.at ?? 1);
  return { tasks: shown, updates, end, live };
}

const ranBefore = ({ states: [first] }: Rollout['tasks'][number]): boolean =>
  first?.at === 0 && first.state === 'running';
