import type { ServiceSpec } from '../../api';
import { descriptionLabel, imagesLabel } from '../../api';
import { withContainer } from '../../api/spec-edits';
import { hiddenValue } from '../../formats/credentials';
import { interpolateService } from '../../simulation/swarm/controlapi/service-defaults';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import { imageLabel, stackLabel } from '../convert/namespace';
import { taggedImage } from '../deploy/image';
import { withWantedValues } from './hidden-values';
import type { NamesByID } from './predefined';
import { networkOf } from './predefined';

/** Labels that a deployment adds by itself. */
const deploymentLabels: ReadonlySet<string> = new Set([stackLabel, imageLabel, descriptionLabel, imagesLabel]);

const without = (labels: ServiceSpec['Labels']) =>
  Object.fromEntries(Object.entries(labels ?? {}).filter(([name]) => !deploymentLabels.has(name)));

/**
 * Normalizes a spec for comparison: replaces IDs with names, sorts lists, and drops the fields that a deployment
 * doesn't set.
 */
export function comparable(spec: ServiceSpec, names: NamesByID = new Map()): ServiceSpec {
  const { ContainerSpec: container, Networks, Placement, ForceUpdate: _, Runtime, ...task } = spec.TaskTemplate;
  const { Networks: before, ...rest } = spec;
  const { UpdateConfig, RollbackConfig } = interpolateService(spec);
  const networks = (Networks ?? before ?? []).map((attachment) => ({
    ...attachment,
    Target: networkOf(attachment.Target, names),
  }));
  const credentials = container?.Privileges?.CredentialSpec;
  return {
    ...rest,
    Labels: without(spec.Labels),
    Mode: modeOf(spec),
    UpdateConfig: { ...UpdateConfig!, Delay: UpdateConfig!.Delay ?? 0 },
    RollbackConfig: { ...RollbackConfig!, Delay: RollbackConfig!.Delay ?? 0 },
    EndpointSpec: { ...spec.EndpointSpec, Ports: [...(spec.EndpointSpec?.Ports ?? [])].sort(byPort) },
    TaskTemplate: {
      ...task,
      ...(Runtime && Runtime !== 'container' ? { Runtime } : {}),
      // The engine stores a policy without a condition as `any`.
      ...(task.RestartPolicy && {
        RestartPolicy: { ...task.RestartPolicy, Condition: task.RestartPolicy.Condition || 'any' },
      }),
      // The platforms come from the registry, not from the file.
      Placement: { ...Placement, Platforms: [] },
      Networks: networks.sort(by(({ Target = '' }) => Target)),
      ...(container && {
        ContainerSpec: {
          ...container,
          Image: taggedImage(container.Image ?? ''),
          Env: container.Env?.toSorted(by(variableName)),
          Labels: without(container.Labels),
          Isolation: container.Isolation === 'default' ? '' : container.Isolation,
          Secrets: [...(container.Secrets ?? [])].map((secret) => ({ ...secret, SecretID: '' })).sort(by(secretKey)),
          Configs: [...(container.Configs ?? [])].map((config) => ({ ...config, ConfigID: '' })).sort(by(configKey)),
          Privileges: {
            ...container.Privileges,
            CredentialSpec: credentials && {
              ...credentials,
              Config: names.get(credentials.Config ?? '') ?? credentials.Config,
            },
          },
        },
      }),
    },
  };
}

/** Gives a spec the running order of its variables, if only that differs. Another order would replace the tasks. */
export function keepVariableOrder(spec: ServiceSpec, stored: ServiceSpec | undefined): ServiceSpec {
  const sortedIn = (own: ServiceSpec) => own.TaskTemplate.ContainerSpec?.Env?.toSorted(by(variableName));
  const Env = stored?.TaskTemplate.ContainerSpec?.Env;
  return stored && Env && sameSpec(sortedIn(spec), sortedIn(stored)) ? withContainer(spec, { Env }) : spec;
}

/** Normalizes a service's mode. The default is one replica. */
function modeOf({ Mode = {} }: ServiceSpec): ServiceSpec['Mode'] {
  if (Mode.Global || Mode.GlobalJob) return { [Mode.Global ? 'Global' : 'GlobalJob']: { yes: true } };
  if (Mode.ReplicatedJob) {
    const { MaxConcurrent = 1, TotalCompletions = MaxConcurrent } = Mode.ReplicatedJob;
    return { ReplicatedJob: { MaxConcurrent, TotalCompletions } };
  }
  return { Replicated: { Replicas: Mode.Replicated?.Replicas ?? 1 } };
}

type Item<T> = T extends readonly (infer One)[] ? One : never;
type Container = NonNullable<ServiceSpec['TaskTemplate']['ContainerSpec']>;
const secretKey = ({ SecretName, File }: Item<NonNullable<Container['Secrets']>>) => `${SecretName} ${File?.Name}`;
const configKey = ({ ConfigName, File }: Item<NonNullable<Container['Configs']>>) => `${ConfigName} ${File?.Name}`;
/** Of two values for one variable, the later one counts, so those keep their order. */
const variableName = (pair: string) => pair.split('=', 1)[0] ?? '';
const portKey = ({ PublishedPort = 0, TargetPort = 0, Protocol = 'tcp' }) =>
  `${String(PublishedPort).padStart(5, '0')} ${String(TargetPort).padStart(5, '0')} ${Protocol}`;

function by<T>(key: (item: T) => string): (a: T, b: T) => number {
  return (a, b) => (key(a) < key(b) ? -1 : key(a) > key(b) ? 1 : 0);
}
const byPort = by(portKey);

/**
 * Returns the stored spec without false differences from the wanted spec: an image digest added by the registry, values
 * hidden by a snapshot, and defaults printed by `docker service inspect`. Both specs must be normalized.
 */
export function withoutFalseDifferences(stored: ServiceSpec, wanted: ServiceSpec): ServiceSpec {
  const [container, asked] = [stored.TaskTemplate.ContainerSpec, wanted.TaskTemplate.ContainerSpec];
  if (!container || !asked) return stored;
  const TaskTemplate = { ...stored.TaskTemplate };
  const ContainerSpec = { ...container };
  if (!asked.Image?.includes('@')) ContainerSpec.Image = container.Image?.replace(/@.*/, '');
  // Ignore `CreateMountpoint`: the editor's command "Run It Here" sets it, but no stack file can.
  ContainerSpec.Mounts = container.Mounts?.map((mount, at) =>
    mount.BindOptions?.CreateMountpoint && !asked.Mounts?.[at]?.BindOptions?.CreateMountpoint
      ? { ...mount, BindOptions: { ...mount.BindOptions, CreateMountpoint: false } }
      : mount,
  );
  if (hasDefaults(stored)) {
    const defaults = interpolateService(wanted).TaskTemplate;
    if (sameSpec(TaskTemplate.RestartPolicy, defaults.RestartPolicy)) {
      TaskTemplate.RestartPolicy = wanted.TaskTemplate.RestartPolicy;
    }
    if (ContainerSpec.StopGracePeriod === defaults.ContainerSpec?.StopGracePeriod) {
      ContainerSpec.StopGracePeriod = asked.StopGracePeriod;
    }
  }
  const spec = { ...stored, TaskTemplate: { ...TaskTemplate, ContainerSpec } };
  return JSON.stringify(spec).includes(hiddenValue) ? withWantedValues(spec, wanted) : spec;
}

/**
 * True if a spec has every default that `docker service inspect` fills in, so that explicit values can't be
 * distinguished from defaults.
 */
export function hasDefaults({ TaskTemplate: { ContainerSpec, RestartPolicy } }: ServiceSpec): boolean {
  return (
    ContainerSpec?.StopGracePeriod !== undefined &&
    ContainerSpec.DNSConfig !== undefined &&
    RestartPolicy?.Delay !== undefined &&
    RestartPolicy.Condition !== undefined
  );
}
