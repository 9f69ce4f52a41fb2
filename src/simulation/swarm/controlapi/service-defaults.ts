import type { RestartPolicy, ServiceSpec, UpdateConfig } from '../../../api';

const fiveSeconds = 5_000_000_000;

/** The default settings of updates and rollbacks (ORCH-85). */
const defaultUpdateConfig: UpdateConfig = {
  Parallelism: 1,
  FailureAction: 'pause',
  Monitor: fiveSeconds,
  MaxFailureRatio: 0,
  Order: 'stop-first',
};

/** The default restart policy of tasks (ORCH-50). */
const defaultRestartPolicy: RestartPolicy = { Condition: 'any', Delay: fiveSeconds, MaxAttempts: 0 };

const defaultStopGracePeriod = 2 * fiveSeconds;

/** Returns a spec with its defaults filled in, as `insertDefaults=true` shows it (API-31). */
export function interpolateService(spec: ServiceSpec): ServiceSpec {
  const { TaskTemplate } = spec;
  const container = TaskTemplate.ContainerSpec;
  const restart = TaskTemplate.RestartPolicy;
  return {
    ...spec,
    TaskTemplate: {
      ...TaskTemplate,
      ...(container && {
        ContainerSpec: {
          ...container,
          StopGracePeriod: container.StopGracePeriod ?? defaultStopGracePeriod,
          DNSConfig: container.DNSConfig ?? {},
        },
      }),
      RestartPolicy: restart
        ? { ...restart, Condition: restart.Condition || 'any', Delay: restart.Delay ?? fiveSeconds }
        : defaultRestartPolicy,
      Resources: TaskTemplate.Resources ?? {},
      Placement: TaskTemplate.Placement ?? {},
    },
    UpdateConfig: completed(spec.UpdateConfig),
    RollbackConfig: completed(spec.RollbackConfig),
  };
}

function completed(config: UpdateConfig | undefined): UpdateConfig {
  if (!config) return defaultUpdateConfig;
  return {
    ...config,
    FailureAction: config.FailureAction || 'pause',
    Monitor: config.Monitor ?? fiveSeconds,
    MaxFailureRatio: config.MaxFailureRatio ?? 0,
    Order: config.Order || 'stop-first',
  };
}
