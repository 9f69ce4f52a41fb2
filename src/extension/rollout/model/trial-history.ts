import type { UpdateTrial } from '../../../trials/run/forecast/try-update';
import type { UpdateHistory } from './rollout-chart';

/**
 * Converts a trial on a copy to an update history. A task is new if its spec version differs from those that ran
 * before.
 */
export function historyOfTrial({ rollout, end, ended }: UpdateTrial): UpdateHistory {
  const tasks = rollout?.tasks ?? [];
  const old = new Set(
    tasks.filter(({ states }) => states[0]?.at === 0 && states[0].state === 'running').map(versionOf),
  );
  return {
    tasks: tasks.map((task) => ({ ...task, fresh: !old.has(versionOf(task)) })),
    updates: rollout?.updates ?? [],
    end: Math.max(1, end),
    live: !ended,
  };
}

const versionOf = ({ version }: { readonly version?: number }): number | undefined => version;
