import type { Command } from './commands';

/** Returns a command's `enablement` condition, including the restrictions of a read-only swarm. */
export function enablementOf({ enablement, changes }: Command): string | undefined {
  const writable =
    changes === 'swarm'
      ? '!swarmscope.readOnly'
      : changes === 'time'
        ? '(!swarmscope.guest || swarmscope.time == past)'
        : undefined;
  if (!writable || !enablement) return writable ?? enablement;
  return enablement.includes('||') ? `(${enablement}) && ${writable}` : `${enablement} && ${writable}`;
}
