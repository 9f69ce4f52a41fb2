import type { RestartCondition, TaskSpec } from '../../../../api';
import type { Micros } from '../../../runtime';
import { fromNanoseconds, second } from '../../../runtime';

/** The default delay before a replacement starts (ORCH-50). */
const defaultRestartDelay: Micros = 5 * second;

/** A task's restart policy with its defaults filled in (ORCH-50). */
export interface EffectivePolicy {
  readonly condition: Exclude<RestartCondition, ''>;
  readonly delay: Micros;
  /** The limit on restarts; 0 means unlimited. */
  readonly maxAttempts: number;
  /** The period in which restarts are counted; 0 counts all restarts. */
  readonly window: Micros;
}

export function restartPolicyOf(spec: TaskSpec): EffectivePolicy {
  const policy = spec.RestartPolicy;
  return {
    condition: policy?.Condition || 'any',
    delay: policy?.Delay === undefined || policy.Delay === null ? defaultRestartDelay : fromNanoseconds(policy.Delay),
    maxAttempts: policy?.MaxAttempts ?? 0,
    window: fromNanoseconds(policy?.Window ?? 0),
  };
}
