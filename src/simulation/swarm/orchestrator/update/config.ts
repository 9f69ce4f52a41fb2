import type { Service, UpdateConfig, UpdateFailureAction, UpdateOrder } from '../../../../api';
import type { Micros } from '../../../runtime';
import { fromNanoseconds, second } from '../../../runtime';

/** An update's settings, with defaults filled in (ORCH-85). */
export interface EffectiveUpdateConfig {
  /** The number of slots updated at a time; 0 means all at once. */
  readonly parallelism: number;
  readonly delay: Micros;
  readonly monitor: Micros;
  readonly maxFailureRatio: number;
  readonly failureAction: UpdateFailureAction;
  readonly order: UpdateOrder;
}

/** The default period for which new tasks are monitored (ORCH-85). */
const defaultMonitor: Micros = 5 * second;

/** The settings of a service without an update config: one slot at a time, pause on failure (ORCH-85). */
const defaultConfig: UpdateConfig = { Parallelism: 1 };

/** Returns a service's update settings, or its rollback settings during a rollback (ORCH-85). */
export function updateConfigOf(service: Service): EffectiveUpdateConfig {
  const rollingBack = service.UpdateStatus?.State === 'rollback_started';
  const config = (rollingBack ? service.Spec.RollbackConfig : service.Spec.UpdateConfig) ?? defaultConfig;
  return {
    parallelism: config.Parallelism ?? 0,
    delay: fromNanoseconds(config.Delay ?? 0),
    monitor: config.Monitor ? fromNanoseconds(config.Monitor) : defaultMonitor,
    maxFailureRatio: config.MaxFailureRatio ?? 0,
    failureAction: config.FailureAction || 'pause',
    order: config.Order || 'stop-first',
  };
}
