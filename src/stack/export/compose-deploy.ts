import type { GenericResource, ServiceSpec, UpdateConfig } from '../../api';
import { interpolateService } from '../../simulation/swarm/controlapi/service-defaults';
import { comparable, hasDefaults } from '../compare/comparable';
import type { NamesByID } from '../compare/predefined';
import type { ComposeDeploy, ComposeGenericResource, ComposeUpdate } from '../compose/types';
import { nonEmptyList, withoutUndefined } from '../convert/container';

/** Converts a spec to a service's `deploy` section, or undefined if the section would be empty. */
export function composeDeploy(spec: ServiceSpec, ids: NamesByID): ComposeDeploy | undefined {
  const { TaskTemplate: task, Labels, Mode = {}, EndpointSpec } = comparable(spec, ids);
  const { Limits, Reservations } = task.Resources ?? {};
  const { Constraints, Preferences, MaxReplicas } = task.Placement ?? {};
  const mode = Object.keys(Mode)[0]!;
  const replicas = Mode.Replicated?.Replicas ?? Mode.ReplicatedJob?.MaxConcurrent ?? 1;
  return nonEmptyObject(
    withoutUndefined<ComposeDeploy>({
      mode: modes[mode],
      replicas: mode.startsWith('Global') ? undefined : replicas,
      labels: nonEmptyObject(Labels),
      update_config: composeUpdate(spec, 'UpdateConfig'),
      rollback_config: composeUpdate(spec, 'RollbackConfig'),
      resources: nonEmptyObject(
        withoutUndefined({
          limits: nonEmptyObject(withoutUndefined({ ...amounts(Limits), pids: Limits?.Pids || undefined })),
          reservations: nonEmptyObject(
            withoutUndefined({
              ...amounts(Reservations),
              generic_resources: nonEmptyList(discrete(Reservations?.GenericResources)),
            }),
          ),
        }),
      ),
      restart_policy: restartPolicy(spec),
      placement: nonEmptyObject(
        withoutUndefined({
          constraints: nonEmptyList(Constraints),
          preferences: nonEmptyList(
            (Preferences ?? []).map(({ Spread }) => ({ spread: Spread?.SpreadDescriptor ?? '' })),
          ),
          max_replicas_per_node: MaxReplicas || undefined,
        }),
      ),
      endpoint_mode: EndpointSpec?.Mode === 'vip' ? undefined : EndpointSpec?.Mode || undefined,
    }),
  );
}

const modes: Readonly<Record<string, string | undefined>> = {
  Global: 'global',
  ReplicatedJob: 'replicated-job',
  GlobalJob: 'global-job',
};

export function nonEmptyObject<T extends object>(object: T | null | undefined): T | undefined {
  return object && Object.keys(object).length > 0 ? object : undefined;
}

function amounts(of: { readonly NanoCPUs?: number; readonly MemoryBytes?: number } = {}) {
  return { cpus: of.NanoCPUs ? String(of.NanoCPUs / 1e9) : undefined, memory: of.MemoryBytes || undefined };
}

function discrete(resources: readonly GenericResource[] = []): ComposeGenericResource[] {
  return resources.flatMap((resource) => {
    if (!('DiscreteResourceSpec' in resource)) return [];
    const { Kind, Value } = resource.DiscreteResourceSpec;
    return [{ discrete_resource_spec: { kind: Kind, value: Value } }];
  });
}

/** Converts the restart policy, omitting the default that `docker service inspect` prints. */
function restartPolicy(spec: ServiceSpec): ComposeDeploy['restart_policy'] {
  const { RestartPolicy: policy } = spec.TaskTemplate;
  if (!policy) return undefined;
  const { Condition, Delay, MaxAttempts, Window } = policy;
  if (hasDefaults(spec) && Condition === 'any' && Delay === 5e9 && !MaxAttempts && !Window) return undefined;
  return withoutUndefined({
    condition: Condition || undefined,
    delay: Delay,
    max_attempts: MaxAttempts || undefined,
    window: Window || undefined,
  });
}

/** Converts an update or rollback config, omitting default values. */
function composeUpdate(spec: ServiceSpec, kind: 'UpdateConfig' | 'RollbackConfig'): ComposeUpdate | undefined {
  const usual = interpolateService({ ...spec, UpdateConfig: undefined, RollbackConfig: undefined })[kind]!;
  const given = interpolateService(spec)[kind]!;
  const other = <Key extends keyof UpdateConfig>(key: Key) => (given[key] === usual[key] ? undefined : given[key]);
  return nonEmptyObject(
    withoutUndefined<ComposeUpdate>({
      parallelism: other('Parallelism'),
      delay: given.Delay || undefined,
      failure_action: other('FailureAction'),
      monitor: other('Monitor'),
      max_failure_ratio: other('MaxFailureRatio'),
      order: other('Order'),
    }),
  );
}
