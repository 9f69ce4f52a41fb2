import type {
  ConfigReference,
  EndpointSpec,
  GenericResource,
  NetworkAttachmentConfig,
  PortConfig,
  ResourceRequirements,
  RestartPolicy,
  SecretReference,
  ServiceMode,
  ServiceSpec,
  UpdateConfig,
} from '../../api';
import { parseCpus } from '../../formats/size';
import type { ComposeConfig, ComposeDeploy, ComposeService, ComposeUpdate } from '../compose/types';
import { byBytes, convertContainer, nonEmptyList, withoutUndefined } from './container';
import { imageLabel, scopedName, withStackLabel } from './namespace';
import { defaultNetwork, networkName } from './objects';

/**
 * Builds the service spec that `docker stack deploy` sends (API-101, API-104), from already resolved secrets and
 * configs. Throws Docker's errors, without the service's name.
 */
export function convertService(
  name: string,
  config: ComposeConfig,
  stack: string,
  secrets: readonly SecretReference[] = [],
  configs: readonly ConfigReference[] = [],
): ServiceSpec {
  const service = config.services[name]!;
  const deploy = service.deploy ?? {};
  const { constraints, preferences = [], max_replicas_per_node: maximum } = deploy.placement ?? {};
  const Mode = convertMode(deploy);
  const container = convertContainer(service, config, stack, secrets, configs);
  return withoutUndefined<ServiceSpec>({
    Name: scopedName(stack, name),
    Labels: { ...withStackLabel(stack, deploy.labels), [imageLabel]: service.image ?? '' },
    TaskTemplate: withoutUndefined({
      ContainerSpec: container,
      Resources: convertResources(deploy.resources),
      RestartPolicy: convertRestart(service.restart, deploy.restart_policy),
      Placement: withoutUndefined({
        Constraints: nonEmptyList(constraints),
        Preferences: nonEmptyList(preferences.map(({ spread = '' }) => ({ Spread: { SpreadDescriptor: spread } }))),
        MaxReplicas: maximum,
      }),
      Networks: convertNetworks(name, service, config, stack),
      LogDriver:
        service.logging && withoutUndefined({ Name: service.logging.driver, Options: service.logging.options }),
      ForceUpdate: 0,
    }),
    Mode,
    UpdateConfig: deploy.update_config && convertUpdate(deploy.update_config),
    RollbackConfig: deploy.rollback_config && convertUpdate(deploy.rollback_config),
    EndpointSpec: convertEndpoint(service, deploy.endpoint_mode),
  });
}

function convertMode({ mode = '', replicas }: ComposeDeploy): ServiceMode {
  const isGlobal = mode === 'global' || mode === 'global-job';
  if (isGlobal && replicas !== undefined) {
    throw new Error('replicas can only be used with replicated or replicated-job mode');
  }
  switch (mode) {
    case 'global':
      return { Global: {} };
    case 'global-job':
      return { GlobalJob: {} };
    case 'replicated-job':
      return { ReplicatedJob: replicas === undefined ? {} : { MaxConcurrent: replicas, TotalCompletions: replicas } };
    case 'replicated':
    case '':
      return { Replicated: replicas === undefined ? {} : { Replicas: replicas } };
    default:
      throw new Error(`Unknown mode: ${mode}`);
  }
}

function convertUpdate(update: ComposeUpdate): UpdateConfig {
  return withoutUndefined<UpdateConfig>({
    Parallelism: update.parallelism ?? 1,
    Delay: update.delay || undefined,
    FailureAction: update.failure_action as UpdateConfig['FailureAction'],
    Monitor: update.monitor || undefined,
    MaxFailureRatio: update.max_failure_ratio ?? 0,
    Order: (update.order ?? '') as UpdateConfig['Order'],
  });
}

function convertResources(resources: ComposeDeploy['resources'] = {}): ResourceRequirements {
  const { limits, reservations } = resources;
  const amounts = (of: { readonly cpus?: string; readonly memory?: number }) => ({
    NanoCPUs: of.cpus ? parseCpus(of.cpus) || undefined : undefined,
    MemoryBytes: of.memory || undefined,
  });
  const generic = (reservations?.generic_resources ?? []).map(({ discrete_resource_spec: spec }): GenericResource => {
    return { DiscreteResourceSpec: { Kind: spec?.kind ?? '', Value: spec?.value ?? 0 } };
  });
  return withoutUndefined<ResourceRequirements>({
    Limits: limits && withoutUndefined({ ...amounts(limits), Pids: limits.pids || undefined }),
    Reservations:
      reservations && withoutUndefined({ ...amounts(reservations), GenericResources: nonEmptyList(generic) }),
  });
}

function convertRestart(
  restart: string | undefined,
  policy: ComposeDeploy['restart_policy'],
): RestartPolicy | undefined {
  if (policy) {
    return withoutUndefined<RestartPolicy>({
      Condition: policy.condition as RestartPolicy['Condition'],
      Delay: policy.delay,
      MaxAttempts: policy.max_attempts,
      Window: policy.window,
    });
  }
  const [name = '', count = ''] = (restart ?? '').split(':');
  if (restart?.startsWith(':')) throw new Error('invalid restart policy format: no policy provided before colon');
  if (count !== '' && !/^[-+]?\d+$/.test(count)) {
    throw new Error('invalid restart policy format: maximum retry count must be an integer');
  }
  if (name === '' || name === 'no') return undefined;
  if (name === 'always' || name === 'unless-stopped') return { Condition: 'any' };
  if (name === 'on-failure') return { Condition: 'on-failure', MaxAttempts: Number(count) };
  throw new Error(`unknown restart policy: ${restart}`);
}

function convertEndpoint({ ports = [] }: ComposeService, mode = ''): EndpointSpec {
  const converted = ports.map((port) =>
    withoutUndefined<PortConfig>({
      Protocol: port.protocol as PortConfig['Protocol'],
      TargetPort: port.target,
      PublishedPort: port.published,
      PublishMode: port.mode as PortConfig['PublishMode'],
    }),
  );
  return withoutUndefined<EndpointSpec>({
    Mode: (mode.toLowerCase() || undefined) as EndpointSpec['Mode'],
    Ports: nonEmptyList(converted.sort(comparePorts)),
  });
}

/** Orders ports as Docker does since 29.3. Earlier versions compare only the published ports. */
function comparePorts(a: PortConfig, b: PortConfig): number {
  return (
    (a.PublishedPort ?? 0) - (b.PublishedPort ?? 0) ||
    (a.TargetPort ?? 0) - (b.TargetPort ?? 0) ||
    byBytes(a.Protocol ?? '', b.Protocol ?? '') ||
    byBytes(a.PublishMode ?? '', b.PublishMode ?? '')
  );
}

/** Docker's built-in networks, which don't support aliases. */
const predefined = new Set(['bridge', 'host', 'none', 'default']);

function convertNetworks(
  name: string,
  service: ComposeService,
  config: ComposeConfig,
  stack: string,
): NetworkAttachmentConfig[] {
  const given = Object.entries(service.networks ?? {});
  const joined = given.length > 0 ? given : [[defaultNetwork, null] as const];
  const attachments = joined.map(([key, attachment]) => {
    const network = config.networks[key];
    if (!network && key !== defaultNetwork) throw new Error(`undefined network ${JSON.stringify(key)}`);
    const Target = networkName(stack, key, network);
    const isOwn = !predefined.has(Target) && !Target.startsWith('container:');
    return withoutUndefined<NetworkAttachmentConfig>({
      Target,
      Aliases: nonEmptyList([...(attachment?.aliases ?? []), ...(isOwn ? [name] : [])]),
      DriverOpts: attachment?.driver_opts,
    });
  });
  return attachments.sort((a, b) => (a.Target! < b.Target! ? -1 : 1));
}
